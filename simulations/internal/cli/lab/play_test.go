package lab

import (
	"os"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/check/game"
	"redislocklab/simulations/internal/support/testlevel"
)

func TestPlayExitStatus(t *testing.T) {
	testlevel.Long(t)
	for moves, end := range map[string]error{
		"AAAtBA": nil, "aaatba": nil, "aaaabbbb": exitStatus(game.AllDone), "aaa": exitStatus(game.Left), "acbc": exitStatus(game.Left),
	} {
		newLab(t).run(end, "play", "2", moves)
	}
	newLab(t).run(exitStatus(game.Stuck), "play", "2", "acbc", "", "", "2")

	typed := newLab(t)
	typed.In = strings.NewReader("a\na\na\nt\nb\na\n")
	require.Contains(t, typed.run(nil, "play", "2"), "Picture:  make report STAGE=2 SCHEDULE=AAAtBA\n")
}

// make would print an error message after a game that a person has typed and not won.
func TestTypedGameIsNoErrorOfMake(t *testing.T) {
	keyboard := "/dev/ptmx"
	if runtime.GOOS == "windows" {
		keyboard = "CONIN$"
	}
	for _, c := range []struct {
		input, moves string
		fromMake     bool
		want         error
	}{
		{os.DevNull, "", true, exitStatus(game.Left)},
		{keyboard, "", true, nil},
		{keyboard, "", false, exitStatus(game.Left)},
		{keyboard, "aaa", true, exitStatus(game.Left)},
	} {
		input, err := os.OpenFile(c.input, os.O_RDWR, 0)
		if err != nil {
			t.Skip("there is no terminal here: ", err)
		}
		lab := newLab(t)
		lab.In, lab.fromMake = input, c.fromMake
		require.Equal(t, c.want, lab.endGame(game.Left, c.moves), "%+v", c)
		require.NoError(t, input.Close())
	}
}

// The replay command of a game works for a promise that the lock does not make, too.
func TestReplayRepeatsAWonGame(t *testing.T) {
	won := newLab(t).run(nil, "play", "3", "AtB", "3", "", "", "exclusion")
	_, line, _ := strings.Cut(won, "Again:    make replay ")
	line, _, _ = strings.Cut(line, "\n")
	require.Equal(t, "STAGE=3 SCHEDULE=AtB ACTORS=3 PROMISES=exclusion", line)
	require.Contains(t, newLab(t).run(nil, "replay", "3", "AtB", "3", "exclusion"), "AtB on stage3_lua: BROKEN")
}

func TestReplayCommandOfAGameWithThreePromises(t *testing.T) {
	won := newLab(t).run(nil, "play", "3", "At", "", "", "", "exclusion,told,owner-only")
	require.Contains(t, won, "make replay STAGE=3 SCHEDULE=At PROMISES=exclusion,told,owner-only\n")
}

func TestLostReplyWinsOnAUsersLockOnlyOnRequest(t *testing.T) {
	testlevel.Long(t)
	const lock, moves = "simulations/internal/judge/userlock/testdata/locks/polling", "?\naaabrbbbb\n"
	lab := newLab(t)
	lab.In = strings.NewReader(moves)
	require.NotContains(t, oneLine(lab.run(exitStatus(game.Left), "play", "LOCK="+lock)), "does not lock out")

	for _, promises := range []string{"PROMISES=no-orphan", "PROMISES=owner-only,no-orphan,bounded-wait"} {
		lab.In = strings.NewReader(moves)
		require.Regexp(t, "(?s)B is locked out by its own key.*Again:.*"+promises, lab.run(nil, "play", "LOCK="+lock, promises))
	}
}

func TestPlayLockInAFolder(t *testing.T) {
	testlevel.Long(t)
	won := newLab(t).run(nil, "play-lock", "stage2_owner_token", "AAAtBA")
	require.Contains(t, won, "owner-only")
	require.Contains(t, won, "make replay LOCK=stage2_owner_token SCHEDULE=AAAtBA\n")
	labWithBuiltStages(t).run(exitStatus(game.Left), "play-lock", "stage2_owner_token", "AAA")
	require.Contains(t, newLab(t).run(notJudged, "play-lock", "no-folder", "AAA"), "no-folder")
}
