package lab

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"

	"redislocklab/simulations"
	"redislocklab/simulations/commands"
	"redislocklab/simulations/drawing"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/report"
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
