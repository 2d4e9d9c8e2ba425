// Package childreport is the only channel through which the process that judges a lock reports to the one that has started
// it. The channel is a file with a Report, which the child replaces whenever there is something new. So the parent has
// the latest report even if the child dies.
package childreport

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"sync"
	"time"

	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/password"
)

// Report is everything that a child has reported.
type Report struct {
	Results   json.RawMessage `json:",omitempty"` // an examine.Results
	Lacks     string          // the first feature that the lock has used and the embedded Redis lacks
	TrySleeps time.Duration   // how long a program sleeps before it reports a refusal; 0: it doesn't
	Restarts  bool            // many runs need new processes of a program
	Ending    Ending          // zero unless the child has called End
}

// Ending says why the lab has ended a child before it has finished.
type Ending struct {
	Kind   Kind
	Reason string // in the language of the parent
	Brief  string // Reason without the output of a program; for Exit, the function; for OwnConnection, the address
	At     string // for OwnConnection, the line of the lock
	Stacks string // of the goroutines that may explain it, as the Go runtime prints them
	Calls  string // of the lock in the run that has ended, in whole lines; "": they are unknown
}

// Kind is the kind of an Ending.
type Kind string

const (
	Refused       Kind = "refused"         // a program does not work, or does not keep to the protocol
	NeedsRealTime Kind = "needs real time" // a program sends commands between two calls, or subscribes
	MetLimit      Kind = "met limit"       // a program uses a feature that the simulation lacks, so it needs real time too
	OwnConnection Kind = "own connection"  // a lock in Go creates a client
	Exit          Kind = "exit"            // a lock in Go calls os.Exit, or a function that does
	Stuck         Kind = "stuck"           // there is no progress
	OutOfMemory   Kind = "out of memory"
)

const (
	fileVariable     = "REDISLOCKLAB_REPORT"
	languageVariable = "REDISLOCKLAB_LANGUAGE"
)

// Environment returns the variables that make a child report to this file, in the language of this process.
func Environment(file string) []string {
	return []string{fileVariable + "=" + file, languageVariable + "=" + i18n.Language()}
}

// Read returns the latest report of a child, with the passwords of addresses masked. It is empty if there is none.
func Read(file string) (r Report, err error) {
	text, err := os.ReadFile(file)
	if os.IsNotExist(err) {
		return r, nil
	}
	if err == nil {
		err = json.Unmarshal(password.MaskJSON(text), &r)
	}
	return r, err
}

var (
	file   = os.Getenv(fileVariable) // "": this process is no child
	mu     sync.Mutex
	report Report
)

// The lock may end the process while its package is initialized. That package imports this one, so this runs first.
func init() {
	if file != "" {
		i18n.Use(os.Getenv(languageVariable))
		os.Unsetenv(fileVariable) // not for the programs that the child starts
	}
}

// Send changes the report, and passes it to the parent, if there is one.
func Send(change func(*Report)) error {
	mu.Lock()
	defer mu.Unlock()
	change(&report)
	return write()
}

// End tells the parent why this process ends, and ends it. Without a parent, it prints that.
func End(ending Ending) {
	mu.Lock() // for ever: the first ending counts
	report.Ending = ending
	if file == "" {
		fmt.Fprintf(os.Stderr, "\n%s\n\n%s", ending.Reason, ending.Stacks)
	} else if err := write(); err != nil { // a silent exit would be blamed on the lock
		fmt.Fprintf(os.Stderr, "\nfatal error: %v\n", err)
	}
	os.Exit(1)
}

// write replaces the file in one step, because the parent may read it at any time.
func write() error {
	if file == "" {
		return nil
	}
	text, err := json.Marshal(report)
	if err != nil {
		return err
	}
	if err := os.WriteFile(file+".new", text, 0o600); err != nil {
		return err
	}
	for range 100 { // Windows refuses while the parent reads the file
		err = os.Rename(file+".new", file)
		if err == nil {
			break
		}
		time.Sleep(10 * time.Millisecond)
	}
	return err
}

const markSuffix = ".mark"

var markFile = sync.OnceValues(func() (*os.File, error) { return os.Create(file + markSuffix) })

// Mark records in one line what the child does now. Unlike Send, it is cheap enough for each of many thousand runs.
func Mark(line string) error {
	if file == "" {
		return nil
	}
	f, err := markFile()
	if err == nil {
		_, err = f.WriteAt([]byte(line+"\n"), 0)
	}
	return err
}

// LastMark returns the last mark of a child that has ended; "" if there is none. file is that of its reports.
func LastMark(file string) string {
	text, _ := os.ReadFile(file + markSuffix)
	line, _, _ := strings.Cut(string(text), "\n") // the rest is from longer marks
	return line
}
