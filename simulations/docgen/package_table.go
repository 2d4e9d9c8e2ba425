package docgen

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
)

// roles assigns each package to a part of the lab, the core first.
var roles = []struct{ name, packages string }{
	{"engine", "internal/search internal/sim internal/schedule trace"},
	{"check of a lock", "world judge explorer simulations locks preflight contract verdict"},
	{"check of an application", "internal/appcheck shop internal/shopcheck"},
	{"code of users", "locktest userlock foreign foreign/standin external"},
	{"servers and clock", "embedded realredis clienthook bubble bubble/sync internal/stall"},
	{"more locks", "articles beyond beyond/fenced beyond/native beyond/quorum toy"},
	{"course and commands", "locklab lab commands workshop game"},
	{"output and documents", "drawing picture report markdown terminal translate docgen excerpt"},
	{"utilities", "token stacktrace cputime sourcecode internal/apicheck"},
}

// packageTable says what each package does, grouped by role. It fails unless roles has exactly the existing packages.
func (g *Generator) packageTable([]string) (string, error) {
	packages, err := g.packages()
	if err != nil {
		return "", err
	}
	unlisted := map[string]goPackage{}
	for _, p := range packages {
		unlisted[p.name] = p
	}
	text := "| role | package | what it does |\n|---|---|---|\n"
	for _, role := range roles {
		heading := role.name
		for name := range strings.FieldsSeq(role.packages) {
			p, found := unlisted[name]
			if !found {
				return "", fmt.Errorf("roles in docgen/package_table.go has the unknown package %s", name)
			}
			text += fmt.Sprintf("| %s | [%s](../%s) | %s |\n", heading, name, strings.TrimPrefix(name, "simulations"), p.purpose())
			heading = ""
			delete(unlisted, name)
		}
	}
	if len(unlisted) > 0 {
		return "", fmt.Errorf("add %v to roles in docgen/package_table.go", slices.Sorted(maps.Keys(unlisted)))
	}
	return text, nil
}

// purpose is the first sentence of the package's comment, without its name.
func (p goPackage) purpose() string {
	name := path.Base(p.name)
	text := strings.TrimPrefix(p.doc, "Package "+name+" ")
	text = strings.TrimPrefix(text, strings.ToUpper(name[:1])+name[1:]+" ") // of a program
	return strings.TrimSuffix(text, ".")
}
