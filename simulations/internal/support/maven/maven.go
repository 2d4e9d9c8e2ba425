// Package maven builds the lab's Java code for tests, unless it is up to date. Start with Project.
package maven

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/internal/support/testlevel"
)

// Project is a folder with a pom.xml. Its paths start in the root of the repository, which each method takes.
type Project struct {
	folder string
	inputs []string // patterns of the files outside of the folder that the build reads
	output string   // as in the pom.xml
}

// The projects of the lab.
var (
	Adapters = Project{folder: "simulations/adapters/java", output: ".build/java"}
	Articles = Project{folder: "simulations/articles/java", inputs: []string{"simulations/articles/*.lua"}, output: ".build/articles"}
)

var errNotInstalled error = i18n.Error("this needs a JDK and Maven")

// ClassPath returns where Java finds the classes and their libraries after Build.
func (p Project) ClassPath(root string) string {
	var paths []string
	for _, part := range []string{"classes", "test-classes", "dependency/*"} {
		paths = append(paths, filepath.Join(root, p.output, part))
	}
	return strings.Join(paths, string(filepath.ListSeparator))
}

// Require builds the project, and returns its class path. It skips t below the long level, and without a JDK or Maven
// unless REQUIRE_LANGUAGES is set.
func (p Project) Require(t *testing.T, root string) (classPath string) {
	t.Helper()
	testlevel.Long(t)
	err := p.Build(root)
	if errors.Is(err, errNotInstalled) && os.Getenv("REQUIRE_LANGUAGES") == "" {
		t.Skip("not tested: ", err)
	}
	if err != nil {
		t.Fatal(err)
	}
	return p.ClassPath(root)
}

// Build compiles the project and copies its libraries. The tests of several packages may call it at once.
func (p Project) Build(root string) error {
	for _, program := range []string{"javac", "mvn"} {
		if _, err := exec.LookPath(program); err != nil {
			return errNotInstalled
		}
	}
	output := filepath.Join(root, p.output)
	if err := os.MkdirAll(output, 0o755); err != nil {
		return err
	}
	record, err := os.OpenFile(filepath.Join(output, "sources.txt"), os.O_RDWR|os.O_CREATE, 0o644)
	if err != nil {
		return err
	}
	defer record.Close()
	if err := lock(record); err != nil {
		return err
	}
	sources, err := p.sources(root)
	if built, _ := os.ReadFile(record.Name()); err != nil || string(built) == sources {
		return err
	}
	if err := record.Truncate(0); err != nil {
		return err
	}
	build := exec.Command("mvn", "-q", "-B", "test-compile", "dependency:copy-dependencies")
	build.Dir = filepath.Join(root, p.folder)
	if printed, err := build.CombinedOutput(); err != nil {
		return fmt.Errorf("mvn in %s: %w: %s", p.folder, err, strings.TrimSpace(string(printed)))
	}
	_, err = record.WriteString(sources)
	return err
}

// sources lists the files that the build reads, with the times of their last changes.
func (p Project) sources(root string) (string, error) {
	files, paths := os.DirFS(root), []string{p.folder}
	for _, pattern := range p.inputs {
		matches, _ := fs.Glob(files, pattern)
		paths = append(paths, matches...)
	}
	var list strings.Builder
	for _, path := range paths {
		err := fs.WalkDir(files, path, func(name string, entry fs.DirEntry, err error) error {
			if err != nil || entry.IsDir() {
				return err
			}
			file, err := entry.Info()
			if err == nil {
				fmt.Fprintln(&list, name, file.ModTime().UTC().Format(time.RFC3339Nano))
			}
			return err
		})
		if err != nil {
			return "", err
		}
	}
	return list.String(), nil
}
