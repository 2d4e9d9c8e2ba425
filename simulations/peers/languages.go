package peers

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"

	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/internal/maven"
)

// language installs the libraries of another language into the folder .build.
type language struct {
	needs     string   // what must be installed already
	programs  []string // the same, as names of programs
	folder    string   // in which install runs
	install   []string // a command
	installed string   // a file that the command writes. It is up to date if it is newer than the files of the folder

	build func() error // if it is not nil, it replaces needs, programs and install

	once sync.Once
	err  error // why the libraries cannot be used
}

// The versions of the libraries.
const (
	redissonVersion = "3.50.0" // as in simulations/external/java/pom.xml
	redisPyVersion  = "8.2.1"
	redlockVersion  = "4.2.0"
	ioredisVersion  = "6.2.0"
)

var (
	java   = &language{build: func() error { return maven.Adapters.Build("../..") }}
	python = &language{
		needs: i18n.Mark("Python 3 with pip"), programs: []string{"python3"}, folder: "adapters/redis-py",
		install:   []string{"python3", "-m", "pip", "install", "-q", "--target", "../../../../.build/python", "redis==" + redisPyVersion},
		installed: "../../.build/python/redis-" + redisPyVersion + ".dist-info/METADATA",
	}
	node = &language{
		needs: i18n.Mark("Node.js with npm"), programs: []string{"node", "npm"}, folder: "adapters/redlock",
		install: []string{"npm", "install", "--silent", "--no-save", "--prefix", "../../../../.build/node-" + redlockVersion,
			"redlock@" + redlockVersion, "ioredis@" + ioredisVersion},
		installed: "../../.build/node-" + redlockVersion + "/node_modules/redlock/package.json",
	}
)

// prepare installs the libraries, unless that has been done.
func (l *language) prepare() error {
	l.once.Do(func() {
		if l.build != nil {
			l.err = l.build()
			return
		}
		for _, program := range l.programs {
			if _, err := exec.LookPath(program); err != nil {
				l.err = i18n.Errorf("this needs %s", i18n.Lookup(l.needs))
				return
			}
		}
		if l.upToDate() {
			return
		}
		command := exec.Command(l.install[0], l.install[1:]...)
		command.Dir = l.folder
		if output, err := command.CombinedOutput(); err != nil {
			lines := strings.Split(strings.TrimSpace(string(output)), "\n")
			l.err = i18n.Errorf("%s failed: %s", strings.Join(l.install[:3], " "), lines[len(lines)-1])
		}
	})
	return l.err
}

func (l *language) upToDate() bool {
	installed, err := os.Stat(l.installed)
	if err != nil {
		return false
	}
	newer := errors.New("a file is newer")
	return filepath.WalkDir(l.folder, func(_ string, entry os.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		if file, err := entry.Info(); err != nil || file.ModTime().After(installed.ModTime()) {
			return errors.Join(err, newer)
		}
		return nil
	}) == nil
}
