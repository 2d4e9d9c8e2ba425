package docgen

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"unicode"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/articles"
	"redislocklab/simulations/beyond"
)

var (
	linkTarget  = regexp.MustCompile(`\]\(([^()\s]*)\)`)
	heading     = regexp.MustCompile(`(?m)^#+ (.*)$`)
	raceCommand = regexp.MustCompile(`make race RACE=([\w-]+)\s+STAGE=([\w/-]+)`)
	testCommand = regexp.MustCompile("go test [^`\n]*")
	testNames   = regexp.MustCompile(`-run '?\^?([\w|]+)`)
	testFolder  = regexp.MustCompile(` \./([\w/]+)`)
	quotedTest  = regexp.MustCompile("`(Test\\w+)…?`")
)

// brokenReferences returns the links, races and tests that a document names and that do not exist.
func (g *Generator) brokenReferences(path, text string) (broken []string) {
	for _, link := range linkTarget.FindAllStringSubmatch(text, -1) {
		file, anchor, _ := strings.Cut(link[1], "#")
		target := text
		if strings.Contains(file, "://") {
			continue
		} else if file != "" {
			file = filepath.Join(filepath.Dir(path), filepath.FromSlash(file))
			content, _ := os.ReadFile(file)
			target = string(content)
		}
		_, err := os.Stat(file)
		lacksFile := file != "" && err != nil
		lacksAnchor := anchor != "" && !slices.Contains(anchors(target), anchor)
		if lacksFile || lacksAnchor {
			broken = append(broken, link[1])
		}
	}
	for _, command := range raceCommand.FindAllStringSubmatch(text, -1) {
		_, noRace := simulations.FindScenario(command[1], beyond.Rows())
		_, noLock := simulations.FindSubject(command[2], append(beyond.Columns(), articles.Subjects()...))
		if noRace != nil || noLock != nil {
			broken = append(broken, command[0])
		}
	}
	for _, command := range testCommand.FindAllString(text, -1) {
		names, folder := testNames.FindStringSubmatch(command), testFolder.FindStringSubmatch(command)
		if names == nil || folder == nil || names[1] == "NONE" {
			continue
		}
		for name := range strings.SplitSeq(names[1], "|") {
			if !g.hasTest(folder[1], name) {
				broken = append(broken, command)
			}
		}
	}
	for _, test := range quotedTest.FindAllStringSubmatch(text, -1) {
		if !strings.Contains(allTests(), "\nfunc "+test[1]) {
			broken = append(broken, test[0])
		}
	}
	return broken
}

// allTests returns the declarations of all functions for tests, one in a line. A name in a document may be the beginning
// of several.
var allTests = sync.OnceValue(func() string {
	declaration := regexp.MustCompile(`(?m)^func Test\w+`)
	all := "\n"
	_ = filepath.WalkDir("../../../..", func(path string, _ fs.DirEntry, err error) error {
		if err == nil && strings.HasSuffix(path, ".go") {
			source, _ := os.ReadFile(path)
			all += strings.Join(declaration.FindAllString(string(source), -1), "\n") + "\n"
		}
		return nil
	})
	return all
})

// hasTest reports whether a folder has a test or a benchmark whose name contains name.
func (g *Generator) hasTest(folder, name string) bool {
	test := regexp.MustCompile(`(?m)^func \w*` + name + `\w*\(`)
	files, _ := filepath.Glob(filepath.Join(g.Root, filepath.FromSlash(folder), "*_test.go"))
	return slices.ContainsFunc(files, func(file string) bool {
		source, _ := os.ReadFile(file)
		return test.Match(source)
	})
}

// anchors returns the headings of a text as links spell them.
func anchors(text string) (all []string) {
	for _, h := range heading.FindAllStringSubmatch(text, -1) {
		all = append(all, strings.Map(func(r rune) rune {
			switch {
			case r == ' ':
				return '-'
			case r == '-', r == '_', unicode.IsLetter(r), unicode.IsDigit(r):
				return unicode.ToLower(r)
			}
			return -1
		}, h[1]))
	}
	return all
}

func TestDocumentsReferToWhatExists(t *testing.T) {
	g := &Generator{T: t, Root: "../../../.."}
	for _, path := range g.Documents() {
		text, err := os.ReadFile(path)
		require.NoError(t, err)
		require.Empty(t, g.brokenReferences(path, string(text)), path)
	}
	for _, broken := range []string{
		"[a file](no-such.md)", "[a heading](#no-such)", "[one of another file](README.md#no-such)",
		"make race RACE=no-such STAGE=2", "make race RACE=gc-pause STAGE=9", "go test -v -run TestNoSuch ./simulations",
		"go test -run 'TestStaircase|TestNoSuch' ./simulations", "`TestNoSuch`",
	} {
		require.Len(t, g.brokenReferences(filepath.Join(g.Root, "any.md"), broken), 1, broken)
	}
}
