package workshop

import (
	"bytes"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"redislocklab/simulations/internal/declarations"
	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/userlock"
)

// shippedScript warns if the reader's lock embeds a script of the lab, although the reader has written another one of
// that name in the exercise before. That happens after a copy of lock.go alone. It returns "" otherwise.
func (e Exercise) shippedScript(root string, files userlock.Files) string {
	all := All()
	i := slices.IndexFunc(all, func(other Exercise) bool { return other.Number == e.Number })
	if i < 1 || e.Optional || e.Untouched(root, files) {
		return ""
	}
	saved, _ := readText(e.path(root, e.File()))
	if !bytes.Equal(saved, files[e.File()]) { // these are not the reader's files
		return ""
	}
	previous := all[i-1]
	scripts, _ := readFiles(previous.path(root, ""), func(name string) bool { return filepath.Ext(name) == ".lua" })
	for _, name := range slices.Sorted(maps.Keys(scripts)) {
		own := scripts[name]
		if embeds(files, name) && e.ships(root, name, files[name]) && !previous.ships(root, name, own) && !sameLua(own, files[name]) {
			return i18n.Sprintf("Your lock runs the %s that comes with this exercise. To run your own, copy `%s` to `%s`.",
				name, previous.Folder+"/"+name, e.Folder)
		}
	}
	return ""
}

// ships reports whether a script is one that the lab has put into the exercise's folder: a given or a restored one.
func (e Exercise) ships(root, name string, script []byte) bool {
	starter, _ := e.Starter(root)
	restored, _ := frozen.ReadFile("released/" + name + ".frozen")
	return script != nil && (bytes.Equal(script, starter[name]) || bytes.Equal(script, restored))
}

// embeds reports whether a go:embed directive includes the file.
func embeds(files userlock.Files, name string) bool {
	for _, text := range files {
		if declarations.Matches(declarations.EmbedPatterns(string(text)), name) {
			return true
		}
	}
	return false
}

// sameLua reports whether two scripts differ only in comments and white space.
func sameLua(a, b []byte) bool {
	return slices.Equal(strings.Fields(luaIn("a.lua", a)), strings.Fields(luaIn("b.lua", b)))
}
