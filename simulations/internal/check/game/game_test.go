package game

import (
	"bytes"
	"context"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/articles"
	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/check/schedule"
	"redislocklab/simulations/internal/model/faults"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/testlevel"
	"redislocklab/simulations/internal/support/toy"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/locks"
)

// levels are the locks of make play.
var levels = slices.Concat(simulations.Stages(), articles.Subjects())

// testedLevels returns the levels that a test plays: at the quick level, only some.
func testedLevels() []locks.Subject {
	if !testlevel.IsLong() {
		return levels[:3]
	}
	return levels
}

// sharedWins is the cache of shortestWin for all tests with the same bounds.
var sharedWins = map[state]verdict.Report{}

// newGame returns a game at a level, before the first command.
func newGame(t *testing.T, level int) *Game {
	g := &Game{T: t, Levels: levels, Bounds: explorer.Bounds{Faults: 1}, current: state{level: level}, shortestWins: sharedWins}
	if !testlevel.IsLong() && levels[level].Name == "stage5_renewal" { // faults on stage 5 take most of the time
		g.Bounds.Faults = 0
	}
	g.DescribeReplay = func(_ locks.Subject, schedule string, _ []oracle.Invariant) string {
		return "Again: " + schedule + "\n"
	}
	end, _ := play(g, "")
	require.Equal(t, Left, end)
	return g
}

// play plays a game with these lines as input, and returns its end and its output.
func play(g *Game, lines ...string) (End, string) {
	out := new(bytes.Buffer)
	g.In, g.Out = strings.NewReader(strings.Join(lines, "\n")), out
	return g.Play(), out.String()
}

func TestEveryLevelIsWonWithItsPar(t *testing.T) {
	for level, lock := range testedLevels() {
		g := newGame(t, level)
		firstCommand := []string{}
		if win := g.shortestWin(g.current); win.Verdict != verdict.Broken {
			bounds := g.Bounds
			bounds.OnlyFaults = faults.Immediate.Letters()
			all := explorer.Explore(t, lock, bounds)
			require.Equal(t, verdict.Holds, all.Verdict, "%s: the game says that it cannot be won", lock.Name)
			require.Equal(t, all.Schedules, win.Schedules, "%s: all schedules were tried", lock.Name)
			require.Contains(t, g.screen(g.current), "can't win this one", lock.Name)
			firstCommand = []string{"p"}
			g.current.goal = g.nextWinnable(g.current)
		}
		win, bounds := g.shortestWin(g.current), g.bounds(g.current)
		require.Equal(t, verdict.Broken, win.Verdict, lock.Name)
		require.Contains(t, g.screen(g.current), fmt.Sprintf("par %d\n", len(schedule.Split(win.Schedule))))

		end, oneByOne := play(newGame(t, level), append(firstCommand, strings.ToLower(strings.Join(schedule.Split(win.Schedule), "\n")), "")...)
		require.Equal(t, Won, end, "%s\n%s", lock.Name, oneByOne)
		end, atOnce := play(newGame(t, level), append(firstCommand, win.Schedule, "")...)
		require.Equal(t, Won, end, "%s\n%s", lock.Name, atOnce)
		lastScreen := func(out string) string { return out[strings.LastIndex(out, "\n"+lock.Name):] }
		require.Equal(t, lastScreen(oneByOne), lastScreen(atOnce))
		require.Contains(t, lastScreen(atOnce), "Again: "+win.Schedule+"\n")
		require.Equal(t, verdict.Broken, explorer.Replay(t, lock, explorer.Bounds{Check: bounds.Check}, win.Schedule).Verdict)
	}
}

// No shorter list of moves wins. The test plays all of them.
func TestParIsMinimal(t *testing.T) {
	testlevel.Long(t)
	g := newGame(t, 0)
	g.Bounds, g.shortestWins = explorer.Bounds{}, map[state]verdict.Report{}
	par := g.par(g.current)
	var playAll func(s state)
	playAll = func(s state) {
		pos := g.replay(s)
		require.NotEqual(t, Won, pos.end(), "par is %d, and %s wins", par, s.moves)
		for _, step := range pos.Steps {
			if pos.moves+1 < par {
				playAll(s.then(step))
			}
		}
	}
	playAll(g.current)
}

// After undo, the screen is the same as in a new game with the remaining moves.
func TestUndoEqualsANewGame(t *testing.T) {
	testlevel.Long(t)
	for level := range levels {
		random, g := rand.New(rand.NewPCG(uint64(level), 0)), newGame(t, level)
		for range 12 {
			line := "u"
			if pos := g.replay(g.current); pos.end() == Left && random.IntN(3) > 0 {
				line = pos.Steps[random.IntN(len(pos.Steps))]
			}
			g.handleCommand(line)
			require.Equal(t, newGame(t, level).screen(g.current), g.screen(g.current), "%s, %s", levels[level].Name, g.current.moves)
		}
	}
}

// The hints lead to a win from any position.
func TestHintsLeadToTheWin(t *testing.T) {
	for level, lock := range testedLevels() {
		random, g := rand.New(rand.NewPCG(uint64(level), 0)), newGame(t, level)
		if g.par(g.current) == 0 {
			require.Contains(t, g.hint(g.current), "Type p")
			g.handleCommand("p")
		}
		for range 4 {
			if pos := g.replay(g.current); pos.end() == Left {
				g.handleCommand(pos.Steps[random.IntN(len(pos.Steps))])
			}
		}
		g.followHints(lock.Name)
	}
}

// "A", "Ar" and "A2" are different moves, although each schedule begins with "A".
func TestHintsAfterAPrefixOfTheBestMove(t *testing.T) {
	testlevel.Long(t)
	for _, test := range []struct {
		lock        locks.Subject
		bounds      explorer.Bounds
		best, moves string
	}{
		{levels[0], explorer.Bounds{Faults: 1, Check: []oracle.Invariant{oracle.Honest}}, "ArA", "A"},
		{levels[4], explorer.Bounds{Check: []oracle.Invariant{oracle.Fenced}}, "AtBBA2", "AtBBA"},
	} {
		g := &Game{T: t, Levels: []locks.Subject{test.lock}, Bounds: test.bounds}
		g.prepare()
		require.Equal(t, test.best, g.shortestWin(g.current).Schedule)
		g.current.moves = test.moves
		g.followHints(test.moves)
	}
}

// followHints does what the hints say until the game is won. name identifies the game in a failure.
func (g *Game) followHints(name string) {
	for n := 0; g.replay(g.current).end() != Won; n++ {
		require.Less(g.T, n, maxMoves, "%s: %s", name, g.current.moves)
		hint, _ := g.handleCommand("h")
		if _, undo, found := strings.Cut(hint, "Undo "); found { // "Undo 2 moves: uu"
			g.handleCommand(undo[strings.LastIndexByte(undo, ' ')+1 : len(undo)-1])
			continue
		} else if hint == gameOver() {
			g.handleCommand("u")
			continue
		}
		g.handleCommand("h")
		move, _ := g.handleCommand("h")
		g.handleCommand(strings.Fields(move)[0])
	}
}

// Everything that the game prints fits into a terminal of 80 columns, and leaves no sentence in English if the output
// is Chinese. Commands, promises and replies stay.
func TestOutputInBothLanguages(t *testing.T) {
	testlevel.Long(t)
	t.Cleanup(func() { i18n.Use("") })
	sentence := regexp.MustCompile(`[a-z]+ [a-z]+ [a-z]+`)
	for _, language := range []string{"", "zh"} {
		i18n.Use(language)
		for level, lock := range testedLevels() {
			output := playEverything(t, level)
			for line := range strings.Lines(output) {
				require.LessOrEqual(t, drawing.Width(strings.TrimSuffix(line, "\n")), 80, "%s\n%s", lock.Name, line)
			}
			if language != "" {
				require.NotRegexp(t, sentence, output, lock.Name)
			}
		}
	}
}

// playEverything types every command after each of some random moves, and returns the output.
func playEverything(t *testing.T, level int) string {
	random, g := rand.New(rand.NewPCG(uint64(level), 0)), newGame(t, level)
	var output strings.Builder
	for range 12 {
		_, text := play(g, "?", "f", "h", "h", "h", "x", "A7", "")
		output.WriteString(text)
		if pos := g.replay(g.current); pos.end() == Left {
			g.handleCommand(pos.Steps[random.IntN(len(pos.Steps))])
		} else {
			g.handleCommand("p")
		}
	}
	return output.String()
}

func TestEnds(t *testing.T) {
	sendMany := func(ctx context.Context, l *toy.Locker) {
		for range maxMoves / 2 {
			l.Client.Exists(ctx, l.Key)
		}
	}
	chatty := toy.Locker{Take: func(ctx context.Context, l *toy.Locker, ttl time.Duration) (bool, error) {
		sendMany(ctx, l)
		n, err := l.Attempt(ctx, ttl)
		return n > 0, err
	}, Give: func(ctx context.Context, l *toy.Locker) error {
		sendMany(ctx, l)
		return l.Client.Del(ctx, l.Key).Err()
	}}.Subject()
	for _, test := range []struct {
		lock   locks.Subject
		bounds explorer.Bounds
		input  string
		end    End
	}{
		{levels[1], explorer.Bounds{}, "aaaabbbb", AllDone},
		{levels[1], explorer.Bounds{}, "aaaabbb", Left},
		{levels[1], explorer.Bounds{}, "aaaa\nq\nbbbb", Left},
		{levels[1], explorer.Bounds{Faults: 2}, "acbc", Stuck},
		{chatty, explorer.Bounds{Actors: 1}, strings.Repeat("a", 40) + "t" + strings.Repeat("a", maxMoves-41), TooLong},
		{levels[1], explorer.Bounds{}, "aaatba\nu", Left},
		{levels[1], explorer.Bounds{}, "aaatba\nu\na", Won},
		{levels[0], explorer.Bounds{}, "aatba\nr\naatb", Left},
	} {
		if (test.end == TooLong || test.end == Stuck) && !testlevel.IsLong() {
			continue
		}
		g := newGame(t, 0)
		g.Levels, g.Bounds, g.shortestWins = []locks.Subject{test.lock}, test.bounds, nil
		end, out := play(g, test.input+"\n")
		require.Equal(t, test.end, end, "%s\n%s", test.input, out)
	}
}

// An invalid command gets an answer, keeps the moves, and cannot send control characters to the terminal.
func TestInvalidCommands(t *testing.T) {
	g := newGame(t, 1)
	g.handleCommand("aa")
	for _, line := range []string{"", " ", "x", "ba7", "+", "é", "A+", "aXb", "d", "c", "C", "ax", "tt", "ab c d e", "AA2", "make",
		"undoo", "uh", "h h", "\x1b[31m", "a\x00", "\xff\xfe", strings.Repeat("a", 1<<17) + "x", strings.Repeat("é", 1<<16)} {
		g.input.Reset(strings.NewReader(line + "\n"))
		command, err := g.readLine()
		require.NoError(t, err)
		before := g.current
		answer, quit := g.handleCommand(command)
		require.False(t, quit)
		require.NotEmpty(t, answer, "%q", line)
		require.True(t, strings.HasPrefix(g.current.moves, before.moves), "%q", line)
		g.current = before
		for line := range strings.Lines(answer) {
			require.LessOrEqual(t, utf8.RuneCountInString(line), columns+1)
			require.False(t, strings.ContainsFunc(strings.TrimSuffix(line, "\n"), unicode.IsControl), "%q", line)
		}
	}
}
