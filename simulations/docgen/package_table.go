package docgen

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// roles assigns each package to a part of the lab, the core first.
var roles = []struct{ name, packages string }{
	{"engine", "internal/search internal/sim internal/schedule trace"},
	{"check of a lock", "world judge explorer simulations internal/races locks preflight contract verdict"},
	{"check of an application", "internal/appcheck shop internal/shopcheck"},
	{"code of users", "locktest userlock foreign foreign/standin external"},
	{"servers and clock", "embedded internal/lacks realredis clienthook bubble bubble/sync internal/stall"},
	{"more locks", "articles beyond beyond/fenced beyond/native beyond/quorum internal/waiters toy"},
	{"course and commands", "locklab lab commands workshop game"},
	{"output and documents", "drawing picture report markdown terminal internal/meaning internal/printable translate docgen excerpt"},
	{"utilities", "token stacktrace cputime sourcecode internal/apicheck internal/maven"},
}

// packageTable lists the packages of each role. It fails unless roles has exactly the existing packages.
func (g *Generator) packageTable([]string) (string, error) {
	packages, err := g.packages()
	if err != nil {
		return "", err
	}
	unlisted := map[string]bool{}
	for _, p := range packages {
		unlisted[p.name] = true
	}
	rows := [][]string{{g.word("role"), g.word("packages")}}
	for _, role := range roles {
		var links []string
		for name := range strings.FieldsSeq(role.packages) {
			if !unlisted[name] {
				return "", fmt.Errorf("roles in docgen/package_table.go has the unknown package %s", name)
			}
			links = append(links, fmt.Sprintf("[%s](../%s)", name, strings.TrimPrefix(name, "simulations")))
			delete(unlisted, name)
		}
		rows = append(rows, []string{g.word(role.name), strings.Join(links, g.word(", "))})
	}
	if len(unlisted) > 0 {
		return "", fmt.Errorf("add %v to roles in docgen/package_table.go", slices.Sorted(maps.Keys(unlisted)))
	}
	return markdownTable(rows), nil
}
