package lab

import (
	"bytes"
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/check/races"
	"redislocklab/simulations/internal/cli/report"
	"redislocklab/simulations/internal/judge/conclusion"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/judge/userlock"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/ui/commands"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/locks"
)

// report writes all runs to one HTML page. STAGE and SCHEDULE add a run to it.
func (l *Lab) report(args arguments) error {
	stage, schedule := args.stage, args.schedule
	var added []report.Run
	if stage+schedule != "" {
		if schedule == "" {
			return i18n.Errorf("SCHEDULE is missing: %s", commands.Make("report", "2", "AAAtBA"))
		}
		subject, err := simulations.FindSubject(stage, subjects())
		if err != nil {
			return err
		}
		run, err := report.Schedule(l.T, subject, schedule)
		if err != nil {
			return err
		}
		added = append(added, run)
	}
	page := report.Lab(l.T)
	page.Asked = added
	return l.writePage(page, "index.html")
}

// writePage writes a page into the folder report, and prints its address.
func (l *Lab) writePage(page report.Page, name string) error {
	var text bytes.Buffer
	if err := page.Write(&text); err != nil {
		return err
	}
	file := filepath.Join(l.Root, "report", name)
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		return err
	}
	if err := os.WriteFile(file, text.Bytes(), 0o644); err != nil {
		return err
	}
	address := file
	for _, run := range page.Asked { // the start page does not link to it
		address += "#" + run.Address()
	}
	runs := bytes.Count(text.Bytes(), []byte("<article ")) // page.Runs omits those of the shop
	_, err := fmt.Fprintln(l.Out, i18n.Sprintf("%s: %s runs, %s KB. Open it in a browser.", address, drawing.Thousands(runs), drawing.Thousands(text.Len()/1000)))
	return err
}

// reportLock judges a lock of the user, and writes the result to an HTML page: args are the folder, the number of
// processes, expiries and faults, and the promises.
func (l *Lab) reportLock(args arguments) error {
	lock, err := parseLock(args)
	if err != nil {
		return err
	}
	judged, err := l.runLock(lock)
	if err != nil {
		return err
	}
	result := lock.Conclude(judged)
	if len(result.Findings) == 0 && result.Verdict == verdict.NotJudged {
		return l.printWithoutRun(result)
	}
	return l.writePage(l.lockPage(lock, result), "lock.html")
}

// lockReport makes the page about a lock of the user.
type lockReport struct {
	conclusion.Conclusion
	lock   userlock.Lock
	source string // the folder of the source code; "" if the lock is not written in Go
}

// lockPage shows how the lock breaks its promises, and compares it with two stages.
func (l *Lab) lockPage(lock userlock.Lock, c conclusion.Conclusion) report.Page {
	r := lockReport{Conclusion: c, lock: lock, source: lock.Folder}
	if r.source != "" && !filepath.IsAbs(r.source) {
		r.source = filepath.Join(cmp.Or(l.Dir, l.Root), r.source)
	}
	page := report.Page{Title: c.Folder + ": " + verdictLine(c)}
	if c.Verdict == verdict.NotJudged && !reasonFits(c) {
		page.Summary = []string{i18n.Sprintf("%s.", introduceReason(c.Reason))}
	}
	page.Summary = slices.Concat(page.Summary, c.Guidance, labelled(i18n.Text("Tested:"), c.Tested),
		labelled(i18n.Text("Not tested:"), c.NotTested), labelled(i18n.Text("Assumed:"), c.Assumptions))
	table := r.raceTable(l)
	if table.Rows != nil { // the lock has not ended the process before
		page.Tables = []report.Table{table}
	}
	for _, f := range c.Explorations {
		run := r.run(f)
		if run.FailsFirstCheck() { // the search never began
			continue
		}
		run.Search = i18n.Sprintf("%s, in %s", promiseNames(f, f.Checked...), f.Bounds)
		page.Orders = append(page.Orders, run)
	}
	for _, f := range c.Violations {
		run := r.run(f)
		if !run.Drawn() {
			text := fmt.Sprintf("%s: %s", f.Invariant, f.Sentence())
			page.Undrawn = append(page.Undrawn, report.Undrawn{Text: text, Remark: conclusion.Remark(f)})
			continue
		}
		highlight := report.Highlight{Title: f.Run.Violation.String() + " " + consequenceOf(f), Runs: []report.Run{run}}
		playedRace := f.Race != "" && !run.FailsFirstCheck()
		for _, row := range table.Rows {
			if c.Renews != nil { // without a watchdog, stage 3 does less work in some races
				row = row[len(row)-1:]
			}
			for _, other := range row {
				if playedRace && other.Race == f.Race && other.Verdict == verdict.Holds && len(highlight.Runs) == 1 {
					highlight.Runs = append(highlight.Runs, other)
				}
			}
		}
		page.Highlights = append(page.Highlights, highlight)
	}
	return page
}

// labelled returns the sentences as one paragraph after a label; nil if there are none.
func labelled(label string, sentences []string) []string {
	if len(sentences) == 0 {
		return nil
	}
	return []string{label + " " + strings.Join(sentences, " ")}
}

// raceTable has a column for the lock, one for its races on a real server if there are any, and two for stages.
func (r lockReport) raceTable(l *Lab) report.Table {
	table := report.Table{Title: i18n.Text("Your lock, compared with stages 3 and 5"), Locks: []string{r.Folder}}
	if r.ServerRaces != nil {
		table.Locks = append(table.Locks, r.Folder+realServer)
	}
	stages := []locks.Subject{simulations.Stages()[2], simulations.Stages()[4]}
	runners, traits := make([]*races.Simulation, len(stages)), []races.Traits{{}, {Renews: []string{"TryLock", "Lock"}, Notifies: true}}
	for i, stage := range stages {
		table.Locks = append(table.Locks, stage.Name)
		runners[i] = races.NewSimulation(stage, traits[i])
	}
	for _, f := range r.Races {
		if r.run(f).FailsFirstCheck() { // the race never began, and a highlight shows that check
			f = findings.Finding{Race: f.Race, Verdict: verdict.NotOffered, Reason: f.Sentence()}
		}
		row := []report.Run{r.run(f)}
		if r.ServerRaces != nil {
			onServer := findings.Finding{Race: f.Race, OnServer: true, Verdict: verdict.NotOffered, Reason: i18n.Text("the race is only simulated")}
			if i := slices.IndexFunc(r.ServerRaces, func(other findings.Finding) bool { return other.Race == f.Race }); i >= 0 {
				onServer = r.ServerRaces[i]
			} else if f.Verdict == verdict.NotOffered && f.Cause != cause.RunsInRealTime { // it has not been simulated either
				onServer.Reason = f.Reason
			}
			row = append(row, r.run(onServer))
		}
		race, _ := races.Find(f.Race)
		for i, stage := range stages {
			run := report.OfRace(race.Scenario, stage, runners[i].Play(l.T, race))
			if race.Further() { // make race knows only the course's races
				run.Again = commands.Make("replay-lock", l.path(stage.Name), race.Name)
			}
			row = append(row, run)
		}
		table.Rows = append(table.Rows, row)
	}
	return table
}

// realServer follows the name of a lock whose race ran on a real server.
const realServer = " (real server)"

// run returns the run of a race, or the one that an exploration has found.
func (r lockReport) run(f findings.Finding) report.Run {
	run := report.Run{Race: f.Race, Lock: r.Folder, Again: replayLockCommand(r.lock, r.Conclusion, f), Folder: r.source, NotPromised: !r.Counts(f)}
	if f.OnServer {
		run.Lock += realServer
	}
	if f.Run != nil {
		run.Report, run.Schedule = *f.Run, f.Run.Schedule
	}
	run.Verdict, run.Reason, run.Schedules = f.Verdict, f.Reason, f.Schedules
	if f.Verdict == verdict.Broken && !run.NotPromised {
		run.Remark = conclusion.Remark(f)
	}
	run.What, run.About = report.OneInterleaving, f.Invariant
	if f.Sequences {
		run.What = i18n.Mark("one sequence of calls")
	}
	if race, err := races.Find(f.Race); err == nil {
		run.What, run.About = race.What, race.About
	}
	return run
}
