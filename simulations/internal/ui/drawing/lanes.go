// Package drawing renders a trace as text. Begin with Lanes, a table with a lane for each process. The
// words in it are in steps.go, event.go and command.go; the package picture uses them, too.
//
// # Marks in a timeline
//
// A command appears at the time when it reaches Redis, without its key and value. These events need an explanation:
//
//	SET NX PX 10s            a command; the option GET is shown only if it finds the process's own token
//	unlock.lua               a script that has its file name in its first line
//	Unlock script, script 2  any other script, named after the function that sends it, or else numbered
//	@1                       the server that received the command, if there are several
//	Unlock: not held         a method of the lock, and the error that it returned
//	write with 2             a write to the protected resource, with the fencing token 2
//	PUBLISH -> 1 receiver    a message; below a script, the script has sent it
//	(9 times more)           the last event is repeated; with "last 2:", the last two are
//	*                        an event of a Redis server, or repeated events of several processes
//
// For the lab's own scripts, and for SET NX, GET and DELEX on a key lock:{name}, a timeline shows after "->" what the reply means.
// Other commands have their raw reply, such as DEL -> 1, and so has every command in JSON.
//
//	acquired, #2       the key now belongs to the process, here with the fencing token 2
//	busy, 9s left      the key exists already
//	renewed, released  the process has extended its lease, or deleted its key
//	not ours           the key is gone or has another owner, so nothing was renewed or deleted
//	A's token, A's     the key contains the owner token of A
//	OK, free           a SET has created the key; with the option GET, free means that there was no previous value
//	nil                a SET with NX has found the key, or a GET has not
//	waits              the command blocks, and Redis replies later
//	no reply           the request was lost, or the client has reached its read timeout
//	delayed            Redis receives the request later
package drawing

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/i18n"
)

// columns is how wide a timeline can be: a terminal, without the indent of a code block.
const columns = 78

// laneWidths has the width of a lane for each number of lanes. It leaves room for any note.
var laneWidths = map[int]int{1: widestLane, 2: widestLane, 3: 16, 4: 11}

const (
	widestLane   = 26
	clockColumns = 7
	ownerColumns = 4
)

// Lanes draws the trace as a table: the clock, one lane for each process that appears, and the actual
// owner of the lock. The processes in also have a lane in any case.
func Lanes(tr trace.Trace, also ...string) string { return lanesOf(tr, also...).draw(Steps(tr)) }

func lanesOf(tr trace.Trace, also ...string) table {
	t := newTable(slices.Compact(slices.Sorted(slices.Values(append(also, Actors(tr)...)))))
	t.spreads = true
	spare := columns - clockColumns - t.span(0, len(t.names)) - len("  ") - len("owner")
	longestNote := 0
	for _, e := range tr {
		width := Width(note(e))
		if e.Kind == trace.LeaseEnded { // its note moves closer to the owner instead of making a lane narrower
			width = min(width, len("<- was B's"))
		}
		longestNote = max(longestNote, width)
	}
	t.extra = max(0, min(spare-longestNote, widestLane-t.width))
	return t
}

// RawLanes is Lanes for programs: it draws RawSteps, and each text stays in its lane.
func RawLanes(tr trace.Trace) string { return newTable(Actors(tr)).draw(RawSteps(tr)) }

// table is the layout of the lanes.
type table struct {
	names   []string
	width   int  // of a lane
	extra   int  // how much wider the last lane is
	spreads bool // a long text continues in the empty lanes to its right
}

func newTable(names []string) table { return table{names: names, width: laneWidths[len(names)]} }

// span is the width of the lanes from first up to end, with the spaces between them.
func (t table) span(first, end int) int {
	width := (end-first)*(t.width+1) - 1
	if end == len(t.names) {
		width += t.extra
	}
	return width
}

func (t table) draw(steps []Step) string {
	var out strings.Builder
	out.WriteString(t.line(i18n.Text("clock"), t.names, i18n.Text("owner"), ""))
	for _, step := range steps {
		for i, cells := range t.cells(step) {
			if i == 0 {
				out.WriteString(t.line(trace.Seconds(step.At), cells, cmp.Or(step.Owner, "-"), note(step.Event)))
			} else {
				out.WriteString(t.line("", cells, "", ""))
			}
		}
	}
	return out.String()
}

// cells returns what the lanes contain in each line of a step.
func (t table) cells(step Step) [][]string {
	if step.Actor == "" && step.Action != "" { // an event of a server, or of several processes, is written across the lanes
		return [][]string{{"* " + step.Action}}
	}
	first := make([]string, len(t.names))
	for i, name := range t.names {
		first[i] = symbols[step.DoingOf(name)]
	}
	lines, at := [][]string{first}, slices.Index(t.names, step.Actor)
	if at < 0 {
		return lines
	}
	end := at + 1
	for t.spreads && end < len(first) && first[end] == "" {
		end++
	}
	for i, text := range Wrap(step.symbol+step.Action, step.Result, t.span(at, end)) {
		if i > 0 {
			lines = append(lines, make([]string, len(t.names)))
		}
		lines[i][at] = text
	}
	return lines
}

func (t table) line(clock string, cells []string, owner, note string) string {
	lanes := ""
	for i, cell := range cells {
		lanes = Pad(i*(t.width+1), lanes) + cell
	}
	row := strings.Repeat(" ", max(0, clockColumns-Width(clock))) + clock + " "
	if len(cells) > 0 {
		row += Pad(t.span(0, len(t.names)), lanes) + " "
	}
	row += Pad(min(ownerColumns, columns-Width(row+" "+note)), owner) + " " + note // a long note is closer to the owner
	return strings.TrimRight(row, " ") + "\n"
}

// symbols are drawn in a lane while its process has no event.
var symbols = map[trace.Doing]string{trace.Working: "|", trace.Standing: ":"}

// Actors are the names of the processes that do something in the trace.
func Actors(tr trace.Trace) (names []string) {
	for _, name := range []string{"A", "B", "C", "D"} {
		if slices.ContainsFunc(tr, func(e trace.Event) bool { return e.Actor == name || e.DoingOf(name) != trace.Nothing }) {
			names = append(names, name)
		}
	}
	return names
}

// Wrap breaks an action and its result into lines of at most width columns, between the two if possible.
func Wrap(action, result string, width int) (lines []string) {
	text, at := []rune(action), -1
	if result != "" {
		text, at = []rune(action+" -> "+result), utf8.RuneCountInString(action)
	}
	for Width(string(text)) > width {
		fits := fitting(text, width)
		cut := at
		if cut <= len("  ") || cut > fits { // the line begins with the result, or does not reach it
			for cut = fits; cut > 0 && text[cut] != ' ' && !wide(text[cut]); cut-- {
			}
		}
		if cut <= len("  ") { // one long word
			cut = fits
		}
		lines = append(lines, string(text[:cut]))
		rest := []rune(strings.TrimSpace(string(text[cut:])))
		at -= len(text) - len(rest) - len("  ")
		text = append([]rune("  "), rest...)
	}
	return append(lines, string(text))
}

// fitting returns how many letters of a text take at most width columns.
func fitting(text []rune, width int) (letters int) {
	for letters < len(text) && Width(string(text[:letters+1])) <= width {
		letters++
	}
	return letters
}

// maxRows limits a timeline. Its middle is omitted.
const maxRows = 80

// Rows draws the run of an application in that many columns: one row for each step, with its keys, values and source
// line. Each process has its own indentation. Lanes would be too narrow for the keys.
func Rows(tr trace.Trace, columns int) string {
	steps := rowSteps(tr)
	if omitted := len(steps) - maxRows; omitted > 1 {
		steps = slices.Replace(steps, maxRows/2, maxRows/2+omitted, gap(steps[maxRows/2:maxRows/2+omitted]))
	}
	return drawRows(steps, columns)
}

func rowSteps(tr trace.Trace) []Step {
	steps := stepsWith(tr, wording{actionWithArguments, explainedResult})
	for i, step := range steps {
		if step.Group.Times > 0 { // a row has more room than a lane
			steps[i].Action = i18n.Sprintf("(the last %d steps repeat %d more times)", step.Group.Steps, step.Group.Times)
		}
	}
	return steps
}

func drawRows(steps []Step, columns int) string {
	clockWidth, sourceWidth := 0, 0
	for _, step := range steps {
		clockWidth = max(clockWidth, len(trace.Seconds(step.At)))
		sourceWidth = max(sourceWidth, Width(step.Source))
	}
	var out strings.Builder
	for _, step := range steps {
		process := "*"
		if step.Actor != "" {
			process = strings.Repeat("   ", int(step.Actor[0]-'A')) + step.Actor
		}
		head := fmt.Sprintf("%*s  %s ", clockWidth, trace.Seconds(step.At), process)
		source, width := step.Source, max(24, columns-len(head)-sourceWidth-1)
		for _, line := range Wrap(step.Action, step.Result, width) {
			out.WriteString(strings.TrimRight(head+Pad(width, line)+" "+source, " ") + "\n")
			head, source = strings.Repeat(" ", len(head)), ""
		}
	}
	return out.String()
}

// actionWithArguments is Action with the keys and values of a command. The token in the SET of a lock says nothing new,
// and neither do the arguments of the lab's own scripts.
func actionWithArguments(raw trace.Event) string {
	e, known := trace.Explain(raw)
	switch {
	case known && (e.Command.Name == "set" || isScript(e.Command)):
		return WithKey(raw)
	case e.Command.Name != "":
		return commandWithArguments(e.Command)
	}
	return Action(raw)
}

func commandWithArguments(c trace.Command) string {
	if c.Transaction != nil {
		return "EXEC " + joinCommands(c.Transaction, commandWithArguments)
	}
	args := c.Args
	if isScript(c) {
		args = args[min(2, len(args)):] // without the script and the number of keys
	}
	text := commandName(c)
	for _, arg := range args {
		if arg == "" {
			arg = `""`
		}
		text += " " + shorten(arg)
	}
	return text
}
