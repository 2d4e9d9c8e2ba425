package commands

import (
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/drawing"
)

// Every folder reaches the lab as it is, if a reader copies the folded command into a shell.
func TestCopiedCommandsKeepTheirValues(t *testing.T) {
	if _, err := exec.LookPath("make"); err != nil {
		t.Skip("make is not installed")
	}
	for _, folder := range []string{
		"../lock", "Alock", "my project/lock", "it's/lock", "a$b/$(c)/`d`", "#1/*?", `back\slash`, "锁/lock", "A=1 LOCK=2",
		Program("it's $x"), Java("com.shop.Lab$Adapter", "../my shop/classes:../lib/*"), strings.Repeat("long/", 30),
	} {
		command := Fold(76, "", Make("replay-lock", folder, "AAAtBA", "owner-only,no-orphan,bounded-wait,exclusion,told"))
		for line := range strings.SplitSeq(command, "\n") {
			require.True(t, drawing.Width(line) <= 76 || strings.Contains(line, folder), "only one value may be wider: %s", line)
		}
		command = strings.Replace(command, "make ", `make --no-print-directory --old-file=lab LAB="printf '[%s]'" `, 1)
		run := exec.Command("sh", "-c", command)
		run.Dir = "../.."
		output, err := run.CombinedOutput()
		require.NoError(t, err, "%s\n%s", command, output)
		require.Equal(t, "[replay-lock]["+folder+"][AAAtBA][owner-only,no-orphan,bounded-wait,exclusion,told][]", string(output), command)
	}
}

// Build systems often export STAGE. It must not move the bookmark.
func TestNextTakesStageOnlyFromTheCommandLine(t *testing.T) {
	if _, err := exec.LookPath("make"); err != nil {
		t.Skip("make is not installed")
	}
	for arguments, want := range map[string]string{"next": "[next][]", "-e next": "[next][]", "next STAGE=3": "[next][3]"} {
		for _, exported := range []string{"", "2", "production"} {
			run := exec.Command("sh", "-c", "STAGE="+exported+` make --no-print-directory --old-file=lab LAB="printf '[%s]'" `+arguments)
			run.Dir = "../.."
			output, err := run.CombinedOutput()
			require.NoError(t, err, "%s", output)
			require.Equal(t, want, string(output), "STAGE=%s make %s", exported, arguments)
		}
	}
}

func TestFold(t *testing.T) {
	require.Equal(t, "Again: make replay STAGE=2", Fold(26, "Again: ", "make replay STAGE=2"))
	require.Equal(t, "Again: make replay STAGE=2 \\\n    SCHEDULE=AB", Fold(30, "Again: ", "make replay STAGE=2 SCHEDULE=AB"))
	require.Equal(t, "make judge \\\n    LOCK='a B=c'", Fold(13, "", "make judge LOCK='a B=c'"), "a quoted value stays whole")
}
