package lab

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestShopExerciseFromStarterToAnswer(t *testing.T) {
	lab := copyLab(t)
	file := filepath.Join(lab.Root, "simulations", "shop", "exercise10", "handler.go")
	write := func(text string) { require.NoError(t, os.WriteFile(file, []byte(text), 0o644)) }

	text := lab.run(exitStatus(1), "exercise", "10", "", showAll)
	require.Regexp(t, `handler.go,\s+from\s+line\s+26\.`, text)
	require.Contains(t, text, "Exercise 14 adds it.")
	timeline := text[strings.Index(text, "  0s"):strings.Index(text, "\nThis is expected")]
	schedule := regexp.MustCompile(`make exercise10 SCHEDULE=(\S+)`).FindStringSubmatch(text)
	require.NotNil(t, schedule, text)
	require.Contains(t, lab.run(exitStatus(1), "exercise", "10", schedule[1]), timeline)

	starter, err := os.ReadFile(file)
	require.NoError(t, err)
	write(strings.Replace(string(starter), "lock := ", "println(order.Buyer); lock := ", 1))
	require.Regexp(t, `printed in this run:\n(  Ann\n  Bob|  Bob\n  Ann)\n`, lab.run(exitStatus(1), "exercise", "10", "", showAll))

	write("package exercise\n")
	require.Contains(t, lab.run(exitStatus(1), "exercise", "10"), "the exercise needs func Buy(")

	answer, err := os.ReadFile(file + ".answer")
	require.NoError(t, err)
	onWindows := "\ufeff" + strings.ReplaceAll(string(answer), "\n", "\r\n")
	write(onWindows)
	require.Equal(t, "In Buy, your code is the same as the answer, except for comments.\n", lab.run(nil, "compare", "10"))

	write(strings.Replace(onWindows, "lock := ", "println(order.Buyer); lock := ", 1))
	text = lab.run(nil, "exercise", "10")
	require.NotContains(t, text, "has printed", "no run has failed")
	require.Contains(t, text, "Next:    make next\n")
	require.Contains(t, text, "A lock must cover the whole sale")
	require.Contains(t, lab.run(nil, "compare", "10"), handlerExercise.asGood)
	require.Contains(t, lab.run(nil, "reset", "10"), "kept: simulations/shop/exercise10/handler.go.yours1\n")
}
