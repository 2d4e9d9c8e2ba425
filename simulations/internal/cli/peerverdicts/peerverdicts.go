// Package peerverdicts reads and writes the saved verdicts of other lock libraries.
//
// Running those libraries needs Java, Python, Node.js and a Redis server. So make peers SAVE=1 saves their verdicts in
// a file, and make docs generates the tables from that file. A race that is not in the file has not been measured,
// which is no error: a new race can be added without running the libraries.
package peerverdicts

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"

	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/atomicfile"
)

// File is the path of the verdicts, from the folder of the lab's go.mod.
const File = "simulations/peers/verdicts.json"

// Lock is a library with its settings, and one column of a table.
type Lock struct {
	Name   string `json:"name"`
	Group  string `json:"group"`  // the table that shows it: "go" or "languages"
	Renews bool   `json:"renews"` // whether it renews its lease without a call by the holder

	// Races has the verdict of each race that was measured, by the name of the race.
	Races map[string]verdict.Verdict `json:"races"`

	// Explored is the explorer's verdict on the promise owner-only, after this number of schedules. It is empty if the
	// lock was not explored. No page shows these two: the tests of the module peers compare them with new runs.
	Explored  verdict.Verdict `json:"explored,omitempty"`
	Schedules int             `json:"schedules,omitempty"`
}

// Locks are the contents of the file, in the order of the columns.
type Locks []Lock

// Find returns the lock with a name. If there is none, it returns a lock without verdicts.
func (locks Locks) Find(name string) Lock {
	for _, lock := range locks {
		if lock.Name == name {
			return lock
		}
	}
	return Lock{Name: name}
}

// Read returns the saved verdicts. root is the folder of the lab's go.mod.
func Read(root string) (Locks, error) {
	text, err := os.ReadFile(filepath.Join(root, File))
	if err != nil {
		return nil, err
	}
	var locks Locks
	if err := json.Unmarshal(text, &locks); err != nil {
		return nil, fmt.Errorf("%s: %w", File, err)
	}
	for _, lock := range locks {
		for race, v := range lock.Races {
			if !IsVerdict(v) {
				return nil, fmt.Errorf("%s: %s on %s: %q is not a verdict", File, race, lock.Name, v)
			}
		}
	}
	return locks, nil
}

// IsVerdict reports whether the file can have v, which is so unless the run ended without a result.
func IsVerdict(v verdict.Verdict) bool {
	return v == verdict.Holds || v == verdict.Broken || v == verdict.NotOffered
}

// Write replaces the saved verdicts.
func Write(root string, locks Locks) error {
	text, err := json.MarshalIndent(locks, "", "  ")
	if err != nil {
		return err
	}
	return atomicfile.Write(filepath.Join(root, File), append(text, '\n'))
}
