package game

import (
	"slices"
	"strings"

	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/check/schedule"
	"redislocklab/simulations/internal/support/i18n"
)

// maxLine is how much of an input line is used.
const maxLine = 1000

// readLine returns the next line of the player, without control characters.
func (g *Game) readLine() (string, error) {
	var line []byte
	for {
		part, more, err := g.input.ReadLine()
		if err != nil {
			return "", err
		}
		line = append(line, part...)
		if len(line) > maxLine {
			line = line[:maxLine]
		}
		if !more {
			return strings.Map(printable, strings.TrimSpace(string(line))), nil
		}
	}
}

// printable replaces control characters, which a terminal would interpret.
func printable(r rune) rune {
	if r < ' ' || r == 0x7f {
		return '?'
	}
	return r
}

// handleCommand executes a line of the player. It returns some lines for the player, or "" if the new
// screen is the answer.
func (g *Game) handleCommand(line string) (answer string, quit bool) {
	if line == "h" || line == "hint" {
		return g.hint(g.current), false
	}
	g.hints = 0
	switch line {
	case "":
		return i18n.Text("Type a move's letter and press Enter.") + "\n", false
	case "q", "quit", "exit":
		return "", true
	case "?", "help":
		return g.help(g.current), false
	case "f", "fault":
		return g.listFaults(g.current), false
	case "undo":
		return g.undo(1), false
	case strings.Repeat("u", len(line)):
		return g.undo(len(line)), false
	case "r", "restart":
		g.current = g.current.start()
	case "p", "promise":
		next := g.nextWinnable(g.current)
		if next == g.current.goal {
			return i18n.Text("No other promise can be broken here.") + "\n", false
		}
		g.current = state{level: g.current.level, goal: next}
	case "n", "next":
		if g.current.level+1 == len(g.Levels) {
			return i18n.Text("This is the last lock.") + "\n", false
		}
		g.current = g.begin(g.current.level + 1)
	default:
		return g.move(line), false
	}
	return "", false
}

func (g *Game) undo(n int) string {
	if made := len(schedule.Split(g.current.moves)); n > made {
		return i18n.Sprintf("You can undo %s at this point.", countMoves(made)) + "\n"
	}
	g.current = g.current.back(n)
	return ""
}

// move makes one or more moves, and stops before the first impossible one.
func (g *Game) move(line string) string {
	moves := ""
	for word := range strings.FieldsSeq(line) { // "a c" is two moves, and "ac" is a move with a crash
		moves += toSchedule(word)
	}
	steps, err := explorer.ParseSchedule(moves)
	if err != nil {
		return i18n.Sprintf("%.20q is not a move. Type a move's letter and press Enter.", line) + "\n"
	}
	for _, step := range steps {
		switch pos := g.replay(g.current); {
		case pos.end() != Left:
			return gameOver()
		case !slices.Contains(pos.Steps, step):
			return i18n.Sprintf("%s is not possible now.", strings.ToLower(step)) + "\n"
		}
		g.current = g.current.then(step)
	}
	return ""
}

// toSchedule converts moves in lower case to a schedule: a, b, c and d become the names of processes, but c
// directly after a process is a crash. A line with an upper-case letter already is a schedule.
func toSchedule(line string) string {
	if line != strings.ToLower(line) {
		return line
	}
	text := []byte(line)
	for i, c := range text {
		isCrash := c == 'c' && i > 0 && text[i-1] < 'a'
		if 'a' <= c && c <= 'd' && !isCrash {
			text[i] = c - 'a' + 'A'
		}
	}
	return string(text)
}
