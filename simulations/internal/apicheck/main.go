// Apicheck compares the exported API of Go modules with a snapshot.
//
//	apicheck -snapshot FILE [-update] MODULE_FOLDER...
//
// Any difference is an error. With -update, additions are written to the snapshot, unless something was removed or
// changed. The snapshot must exist; a new one begins as an empty file.
//
// load.go reads the packages, names.go chooses one name for each type, features.go and type_string.go describe the
// API, and snapshot.go has the format of the file.
package main

import (
	"flag"
	"fmt"
	"os"
)

func main() {
	path := flag.String("snapshot", "", "the `file` with the snapshot")
	update := flag.Bool("update", false, "add new names to the snapshot")
	flag.Parse()
	if *path == "" || flag.NArg() == 0 {
		fmt.Fprintln(os.Stderr, "usage: apicheck -snapshot FILE [-update] MODULE_FOLDER...")
		os.Exit(2)
	}
	if err := check(*path, flag.Args(), *update); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// check returns an error that lists the differences between the modules and the snapshot at path.
func check(path string, modules []string, update bool) error {
	recorded, err := readSnapshot(path)
	if err != nil {
		return err
	}
	current, err := takeSnapshot(modules, recorded.typeNames())
	if err != nil {
		return err
	}
	removed, added := recorded.without(current), current.without(recorded)
	switch {
	case len(removed) > 0:
		return fmt.Errorf("%s%sexported names were removed or changed: restore those marked with -, because users rely on them",
			removed.format("- "), added.format("+ "))
	case update:
		return os.WriteFile(path, []byte(current.format("")), 0o644)
	case len(added) > 0:
		return fmt.Errorf("%sthese exported names are new: if users need them, run \"make update-api\"", added.format("+ "))
	}
	return nil
}

// takeSnapshot describes the modules on all systems. Types keep their recorded names.
func takeSnapshot(modules []string, recorded []typeName) (snapshot, error) {
	current, loader := snapshot{}, newLoader()
	for _, system := range systems {
		packages, err := loader.load(modules, system)
		if err != nil {
			return nil, fmt.Errorf("GOOS=%s: %w", system, err)
		}
		for _, f := range features(packages, recorded) {
			current.add(f, system)
		}
	}
	return current, nil
}
