package report

import (
	"cmp"
	"html/template"
	"net/url"
	"slices"
	"strings"
	"testing"

	"redislocklab/simulations"
	"redislocklab/simulations/articles"
	"redislocklab/simulations/beyond"
	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/check/shopcheck"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/commands"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/internal/ui/picture"
	"redislocklab/simulations/locks"
)

// Run is the run of a race or of a schedule on a lock.
type Run struct {
	Race     string // "gc-pause"; "" for a schedule
	What     string // what happens, in one line
	About    oracle.Invariant
	Schedule string // "" for a race
	Lock     string
	Again    string // the command that repeats the run
	Folder   string // with the source code of the lock; "": the lock is one of the lab's
	Caption  string // of a highlight: what happens in this run
	Search   string // of an exploration of the user's lock: the promises that it checks, and its bounds
	Remark   string // of a violation by the user's lock: its cause and its remedy; "": the run explains itself
	verdict.Report

	NotPromised bool // the lock does not promise what the race tests
}

// Drawn reports whether the run has something to draw. A lock that cannot be judged has no complete run, and neither has
// a race that doesn't apply, even if it began before that became clear.
func (s Run) Drawn() bool {
	return len(s.Trace) > 0 && s.Verdict != verdict.NotJudged && s.Verdict != verdict.NotOffered
}

// Address returns the fragment of the page's URL that opens the run: "race=gc-pause&lock=stage2_owner_token".
func (s Run) Address() string {
	if s.Race == "" {
		return "schedule=" + escape(s.Schedule) + "&lock=" + escape(s.Lock)
	}
	return "race=" + escape(s.Race) + "&lock=" + escape(s.Lock)
}

// escape escapes a name for an address. The names of the lab's own locks stay as they are.
func escape(name string) string {
	return strings.NewReplacer("%2F", "/", "&", "%26", "=", "%3D").Replace(url.PathEscape(name))
}

// Link returns the relative URL of the run.
func (s Run) Link() template.URL { return template.URL("#" + s.Address()) }

// FailsFirstCheck reports whether the lock has failed before the race or the search began.
func (s Run) FailsFirstCheck() bool { return s.Preflight && s.Verdict == verdict.Broken }

// Label names what the run shows: a race, a schedule or the first check.
func (s Run) Label() string {
	if s.FailsFirstCheck() {
		return i18n.Text("first check")
	}
	return cmp.Or(s.Race, s.Schedule)
}

// Name returns the heading of the run.
func (s Run) Name() string { return i18n.Sprintf("%s on %s", s.Label(), s.Lock) }

// Picture returns the drawing of the whole run, because the address of the page can name any step.
func (s Run) Picture() picture.Picture { return picture.Of(s.Trace, s.Verdict == verdict.Broken) }

// Sentence says what happens, what the promise means, and how it was broken.
func (s Run) Sentence() string {
	what := i18n.Capitalize(i18n.Lookup(s.What))
	if s.FailsFirstCheck() {
		what = i18n.Text("Before the races, the judge uses the lock without any fault")
	}
	switch {
	case s.Verdict == verdict.Broken:
	case s.About == "":
		return i18n.Sprintf("%s. This run breaks none of the lock's promises.", what)
	default:
		return i18n.Sprintf("%s. The lock keeps its %s promise: %s", what, s.About, s.meaningOf(s.About))
	}
	promise, steps := s.Violation.Invariant, drawing.Steps(s.Trace)
	if against := steps[len(steps)-1].Against; against > 0 && against < len(steps) {
		// The sentence names no step numbers, because those change beside another run.
		return i18n.Sprintf("%s. The %s promise says that %s This run breaks it in the two shaded steps: %s.",
			what, promise, s.meaningOf(promise), s.Violation.Text)
	}
	return i18n.Sprintf("%s. The %s promise says that %s This run breaks it: %s.",
		what, promise, s.meaningOf(promise), s.Violation.Text)
}

// meaningOf says what a promise means in this run. In dead-connection, the violation names no earlier command, so the
// meaning says which one it is.
func (s Run) meaningOf(promise oracle.Invariant) string {
	if promise == oracle.Sound { // the oracle describes only the promises that a lock can choose
		return i18n.Text("a process can acquire the lock when it is free, no call panics or runs forever, " +
			"and no goroutine, command or key is left behind.")
	}
	meaning := promise.MeaningIn(s.Trace)
	if s.Race == "dead-connection" && promise == oracle.Honest {
		return i18n.Sprintf("%s So a holder must not lose its lock just because one of its own renewals hangs.", meaning)
	}
	return meaning
}

// Promise says briefly how a promise was broken, or which promise was kept.
func (s Run) Promise() string {
	if s.Verdict == verdict.Broken {
		return s.Violation.String()
	}
	return i18n.Sprintf("%s: %s", s.About, s.About.MeaningIn(s.Trace))
}

// Lab runs everything that the lab can show: every race on every lock, an exploration of each lock on one
// server, and every handler of the shop in every situation.
func Lab(t *testing.T) Page {
	var p Page
	for _, table := range []struct {
		title string
		races []world.Scenario
		locks []locks.Subject
		note  string
	}{
		{i18n.Mark("The five stages and the locks that go beyond them"), simulations.Scenarios(), beyond.Columns(), ""},
		{i18n.Mark("Extra races for the locks that go beyond the stages"), beyond.Scenarios(), beyond.Subjects(), ""},
		{i18n.Mark("The three articles' locks, ported to Go"), simulations.Scenarios(), articles.Subjects(), aboutPorts()},
	} {
		results := Races(t, table.title, table.races, table.locks)
		results.note = table.note
		p.Tables = append(p.Tables, results)
	}
	for _, lock := range slices.Concat(beyond.Columns(), articles.Subjects()) {
		if lock.Nodes < 2 { // the exploration of a quorum takes a minute
			p.Orders = append(p.Orders, OfExploration(lock, explorer.Explore(t, lock, explorer.Bounds{})))
		}
	}
	p.Highlights = p.lessonHighlights()
	p.opening = slices.IndexFunc(p.Highlights, func(h Highlight) bool { return h.Runs[0].Race == openingRace })
	p.Games = Games(t)
	p.shop = exploreShop(t, shopcheck.Handlers(), shopcheck.Situations())
	return p
}

// aboutPorts names the one race in which the Go ports differ from the originals. articles/java_test.go checks this.
func aboutPorts() string {
	return i18n.Text("All eight Go ports fail the race “resent” because go-redis sends a command again when its reply is lost. Jedis does not, so the five Java originals from articles 2 and 3 pass that race. Article 1's three originals use Lettuce, which also resends, so they fail it too.")
}

// Races runs every race on every lock.
func Races(t *testing.T, title string, races []world.Scenario, subjects []locks.Subject) Table {
	table := Table{Title: title, Rows: make([][]Run, len(races))}
	for _, lock := range subjects {
		table.Locks = append(table.Locks, lock.Name)
		runner := simulations.NewRunner(lock)
		for i, race := range races {
			table.Rows[i] = append(table.Rows[i], OfRace(race, lock, runner.Play(t, race)))
		}
	}
	return table
}

// OfRace returns the run of a race on a lock, which had this result.
func OfRace(race world.Scenario, lock locks.Subject, r verdict.Report) Run {
	return Run{
		Race: race.Name, What: race.What, About: race.About, Lock: lock.Name,
		Again:  commands.Make("race", race.Name, lock.Name),
		Report: r,
	}
}

// OneInterleaving is the What of a run that the explorer has found.
const OneInterleaving = "one interleaving of the steps of the processes"

// OfExploration returns the run that an exploration of a lock has found.
func OfExploration(lock locks.Subject, r verdict.Report) Run {
	return Run{
		What: i18n.Mark(OneInterleaving), About: r.Violation.Invariant, Schedule: r.Schedule, Lock: lock.Name,
		Again:  commands.Make("replay", lock.Name, r.Schedule),
		Report: r,
	}
}

// Schedule runs a schedule on a lock, for Page.Asked.
func Schedule(t *testing.T, lock locks.Subject, schedule string) (Run, error) {
	r, err := explorer.TryReplay(t, lock, explorer.Bounds{}, schedule)
	return OfExploration(lock, r), err
}
