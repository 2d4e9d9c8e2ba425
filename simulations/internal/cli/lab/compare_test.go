package lab

import (
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/course/workshop"
	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/support/sourcecode"
	"redislocklab/simulations/internal/ui/markdown"
)

// ownDesign shares no private name and no file with the answers.
var ownDesign = findings.Files{
	"mine.go": []byte(`package exercise

func (l *Lock) TryLock() { l.grab() }
func (l *Lock) grab()    {}
func (l *Lock) Lock()    { l.TryLock() }
func (l *Lock) Unlock()  { l.letGo() }
func (l *Lock) unused()  {}
func Buy()               {}
`),
	"other.go": []byte(`package exercise

//go:embed free.lua
var source string

func (l *Lock) letGo() { run(source) }
`),
	"free.lua": []byte("return 42 -- a comment\n"),
}

func comparedCode(t *testing.T, e workshop.Exercise, files findings.Files) string {
	lab := newLab(t)
	answer, err := e.Solution(lab.Root)
	require.NoError(t, err)
	c, err := lab.newComparison(e, files, answer)
	require.NoError(t, err)
	return markdown.Render(c.text(comparedLines), false)
}

func TestComparisonFitsTwoScreens(t *testing.T) {
	for _, e := range workshop.All() {
		starter, err := e.Starter(newLab(t).Root)
		require.NoError(t, err)
		for _, files := range []findings.Files{starter, ownDesign, {}} {
			text := comparedCode(t, e, files)
			require.Contains(t, text, "func ")
			requireFits(t, text, comparedLines+4)
		}
	}
}

func TestComparisonWithAnotherDesignNamesItsPlaces(t *testing.T) {
	acquires, releases := comparedCode(t, workshop.Exercises()[0], ownDesign), comparedCode(t, workshop.Exercises()[2], ownDesign)
	require.Regexp(t, `(?s)SetNX.*TryLock \(mine.go:3\)`, acquires)
	require.NotRegexp(t, `Unlock|letGo|unused`, acquires)
	require.Regexp(t, `(?s)'DEL'.*Unlock \(mine.go:6\)`, releases)
	require.NotRegexp(t, `TryLock|grab|unused`, releases)

	long := comparedCode(t, workshop.Exercises()[1], ownDesign)
	require.Regexp(t, `(?s)"SET".*\n  }\n\n  func .*Del\(.*\n  }\n.*Unlock`, long, "it has whole functions, and names the others")
	require.NotContains(t, long, "…")
}

func TestComparisonWithTheSameDesignShowsTheChanges(t *testing.T) {
	e := workshop.Exercises()[0]
	starter, err := e.Starter(newLab(t).Root)
	require.NoError(t, err)
	require.Regexp(t, `(?m)^ +-.*PEXPIRE(?s:.*)^ +\+.*SetNX`, comparedCode(t, e, starter))
}

func TestEveryFormOfADirectiveReachesItsScript(t *testing.T) {
	for directive, embeds := range map[string]bool{
		"//go:embed lock.lua":               true,
		"//go:embed\ta.lua  lock.lua":       true,
		"//go:embed *.lua":                  true,
		"//go:embed all:*":                  true,
		`//go:embed "a b.lua" "lock.lua"`:   true,
		"//go:embed `lock.lua`":             true,
		"//go:embed unlock.lua":             false,
		"//go:embed lock.lua.txt":           false,
		"//go:embed scripts/lock.lua":       false,
		`//go:embed "my lock.lua"`:          false,
		"// Write //go:embed lock.lua here": false,
	} {
		code := "package p\n\n" + directive + "\nvar source string\n\nfunc Lock() { run(source) }\nfunc unused() {}\n"
		require.Equal(t, embeds, sourcecode.IsEmbedded(sourcecode.EmbedPatterns(code), "lock.lua"), directive)

		all, err := ownPieces(findings.Files{"lock.go": []byte(code), "lock.lua": []byte("return 1")})
		require.NoError(t, err)
		want, names := []string{"Lock", "source"}, []string{}
		if embeds {
			want = append(want, "lock.lua")
		}
		for _, p := range reachedFrom(all, "Lock") {
			names = append(names, p.name)
		}
		require.Equal(t, want, names, directive)
	}
}
