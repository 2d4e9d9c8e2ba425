package main

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
)

// systems has the values of GOOS that a snapshot covers, whichever system takes it.
var systems = []string{"darwin", "linux", "windows"}

// feature is one fact about the API of a package, such as "func New(string) *Lock".
type feature struct{ pkg, text string }

// snapshot says on which systems each feature exists. Its file has one line per feature, which names the systems
// unless the feature exists on all of them:
//
//	pkg shop/cart, func New() *Cart
//	pkg shop/cart (darwin linux), func Fork() error
type snapshot map[feature][]string

var (
	snapshotLine   = regexp.MustCompile(`^pkg (\S+)(?: \(([a-z ]+)\))?, (.+)$`)
	typeDefinition = regexp.MustCompile(`^type ([^ \[]+)[^=]*$`)
)

func readSnapshot(path string) (snapshot, error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	s := snapshot{}
	for line := range strings.Lines(string(text)) {
		parts := snapshotLine.FindStringSubmatch(strings.TrimSpace(line))
		if parts == nil {
			return nil, fmt.Errorf("%s: invalid line %q", path, line)
		}
		existsOn := systems
		if parts[2] != "" {
			existsOn = strings.Fields(parts[2])
		}
		for _, system := range existsOn {
			s.add(feature{parts[1], parts[3]}, system)
		}
	}
	return s, nil
}

// format returns the sorted lines, each with a prefix.
func (s snapshot) format(prefix string) string {
	var lines []string
	for f, existsOn := range s {
		where := f.pkg
		if len(existsOn) < len(systems) {
			where += " (" + strings.Join(existsOn, " ") + ")"
		}
		lines = append(lines, fmt.Sprintf("%spkg %s, %s\n", prefix, where, f.text))
	}
	slices.Sort(lines)
	return strings.Join(lines, "")
}

func (s snapshot) add(f feature, system string) {
	if !slices.Contains(s[f], system) {
		s[f] = append(s[f], system)
	}
}

// without returns what s has and other lacks.
func (s snapshot) without(other snapshot) snapshot {
	rest := snapshot{}
	for f, existsOn := range s {
		for _, system := range existsOn {
			if !slices.Contains(other[f], system) {
				rest.add(f, system)
			}
		}
	}
	return rest
}

// typeNames returns the names under which s defines types. It omits aliases.
func (s snapshot) typeNames() []typeName {
	var names []typeName
	for f := range s {
		if parts := typeDefinition.FindStringSubmatch(f.text); parts != nil {
			names = append(names, typeName{f.pkg, parts[1]})
		}
	}
	return names
}
