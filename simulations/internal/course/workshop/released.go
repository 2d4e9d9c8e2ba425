package workshop

import (
	"bytes"
	"crypto/sha256"
	"embed"
	"encoding/hex"
	"regexp"
	"slices"

	"redislocklab/simulations/internal/judge/findings"
	"redislocklab/simulations/internal/support/atomicfile"
)

// releasedStarters has, for some exercises, the beginning of the SHA-256 of their earlier starters.
var releasedStarters = map[int][]string{
	1:  {"16e21bc24e30b869"},
	2:  {"2f9043c1c8dd9a92"},
	3:  {"2e4e1a468c1bf6d2"},
	4:  {"824a2696cf9a91ee"},
	5:  {"cdcc3e686e4d7da2", "fd2b8216407c1f40"},
	9:  {"e7d39f8297e8ec4b"},
	10: {"91f6a21297e73e69"},
	11: {"83303dfc30178b2b"},
	12: {"d0013a330795f5a5"},
	13: {"2d1b5b8104a9b22c"},
	14: {"34e2a9aad1569473", "0c4ded846b7655d7"},
	16: {"7abace5f63d28a0e"},
}

// isReleasedStarter reports whether text is an earlier starter. A reader who has kept one has not begun the exercise.
func (e Exercise) isReleasedStarter(text []byte) bool {
	sum := sha256.Sum256(text)
	return slices.Contains(releasedStarters[e.Number], hex.EncodeToString(sum[:8]))
}

// Exercise 5 of the first release began with the lock of stage 4, and lock.go called functions of wait.go. A reader
// who has begun with it keeps lock.go, but an update of the lab removes the other files.

// releasedFiles has the files that such a lock.go needs.
var releasedFiles = []string{"wait.go", "lock.lua", "unlock.lua"}

// frozen has their text. It must not follow changes of stage 4, because the reader's lock.go does not either.
//
//go:embed released/*.frozen
var frozen embed.FS

var definesBeside = regexp.MustCompile(`(?m)^func \(.*\) beside\(`)

// restoreReleased adds the missing files to files and to the exercise's folder, where an editor needs them, too.
func (e Exercise) restoreReleased(root string, files findings.Files) error {
	if e.Number != 5 || !bytes.Contains(files["lock.go"], []byte(".beside(")) {
		return nil
	}
	for _, text := range files {
		if definesBeside.Match(text) {
			return nil
		}
	}
	for _, name := range releasedFiles {
		if files[name] != nil {
			continue
		}
		text, err := frozen.ReadFile("released/" + name + ".frozen")
		if err != nil {
			return err
		}
		files[name] = text
		if err := atomicfile.Write(e.path(root, name), text); err != nil {
			return err
		}
	}
	return nil
}
