package commands

import (
	"cmp"
	"os"
	"regexp"
	"slices"
	"strings"
)

// This file recognises the names of variables as people type them. Make accepts the same spellings (spellings.awk), and
// leaves typing mistakes to this file (package typo).

// settings are the environment variables that the lab reads.
var settings = []string{"LAB_LANG", "REDIS_URL", "NO_COLOR"}

// toolVariables are the environment variables of the programs that the lab starts. "%" stands for any text, as in make.
var toolVariables = strings.Fields(`GO% CGO_% CC CXX %PATH %HOME %_PROXY %_proxy LC_% TERM TMPDIR TZ SHELL REQUIRE_%
	JAVA_TOOL_OPTIONS NODE_%`)

// Settings separates the environment variables among the words of a command line, such as REDIS_URL=…, from the others.
// As with make, the last value counts.
func Settings(words []string) (environment map[string]string, others []string) {
	environment = map[string]string{}
	for _, word := range words {
		name, value := cutVariable(word)
		if setting := sameWord(name, settings); setting != "" {
			environment[setting] = value
		} else if isToolVariable(name) {
			environment[name] = value
		} else {
			others = append(others, word)
		}
	}
	return environment, others
}

func isToolVariable(name string) bool {
	return slices.ContainsFunc(toolVariables, func(pattern string) bool {
		prefix, suffix, isPattern := strings.Cut(pattern, "%")
		return name == pattern || isPattern && strings.HasPrefix(name, prefix) && strings.HasSuffix(name, suffix)
	})
}

var named = regexp.MustCompile(`^-{0,2}([A-Za-z_][\w-]*)=`)

// cutVariable returns the name and the value of an argument. The name is "" for a value alone, which includes an existing
// folder such as "env=test".
func cutVariable(word string) (name, value string) {
	parts := named.FindStringSubmatch(word)
	if parts == nil {
		return "", word
	}
	if _, err := os.Stat(word); err == nil && parts[1] != strings.ToUpper(parts[1]) {
		return "", word
	}
	return parts[1], word[len(parts[0]):]
}

// respell returns the arguments with the names that the table has for their variables: "fault=1" becomes "FAULTS=1".
func respell(given []string) []string {
	given, all := slices.Clone(given), variablesOf(table...)
	for i, word := range given {
		name, value := cutVariable(word)
		if right := sameWord(name, all); right != "" {
			given[i] = right + "=" + value
		}
	}
	return given
}

// variablesOf returns the variables that some commands read, in their order and without duplicates.
func variablesOf(commands ...Command) (names []string) {
	for _, c := range commands {
		for _, arg := range c.Args {
			for _, name := range arg.variables() {
				if !slices.Contains(names, name) {
					names = append(names, name)
				}
			}
		}
	}
	return names
}

// letters returns a name in capitals, without the marks between its words.
func letters(name string) string {
	return strings.ToUpper(strings.NewReplacer("_", "", "-", "").Replace(name))
}

// singular returns the letters of a name without the ending of a plural.
func singular(name string) string {
	if stem, found := strings.CutSuffix(letters(name), "IES"); found {
		return stem + "Y"
	}
	return strings.TrimSuffix(letters(name), "S")
}

// sameWord returns the name that differs from the typed one only in case, in number or in the marks between its words, or
// "".
func sameWord(typed string, names []string) string {
	for _, name := range names {
		if singular(name) == singular(typed) {
			return name
		}
	}
	return ""
}

// NearestName returns the name that is most like the typed one, or "". A name may have a mistake for every three of its
// letters, but no more than two.
func NearestName(typed string, names []string) (found string) {
	fewest := 3
	for _, name := range names {
		mistakes := min(distance(letters(typed), letters(name)), distance(singular(typed), singular(name)))
		if mistakes < fewest && mistakes <= len(letters(name))/3 {
			found, fewest = name, mistakes
		}
	}
	return found
}

// numberApart matches goals such as "exercise 2", "hint2 3" and "hint 2 3".
var numberApart = regexp.MustCompile(`^([a-z]+) ?(\d+)(?: (\d+))?$`)

// MeantGoal returns what to type after make instead of goals that it does not know, or "": "stage3" for "stgae3", and
// "hint2 N=3" for "hint 2 3". Of the goals, it repeats only numbers, because they could contain a password.
func MeantGoal(goals string) string {
	if !strings.Contains(goals, " ") {
		return nearestTarget(strings.ToLower(goals))
	}
	parts := numberApart.FindStringSubmatch(goals)
	if parts == nil {
		return ""
	}
	name, number, n := parts[1], parts[2], parts[3]
	c, _ := Find(name)
	switch {
	case c.Target != name+"%":
		return ""
	case n == "":
		return name + number
	case slices.Contains(c.Args, "N"):
		return name + number + " N=" + n
	}
	return ""
}

var lastNumber = regexp.MustCompile(`\d+$`)

// nearestTarget returns the target that is most like the typed one, or "". It may have a mistake for every three letters.
func nearestTarget(typed string) (found string) {
	number, fewest := cmp.Or(lastNumber.FindString(typed), "1"), len(typed)/3+1
	for _, c := range append(All(), Command{Target: "help"}) {
		target := strings.Replace(c.Target, "%", number, 1)
		if mistakes := distance(typed, target); target != "" && mistakes < fewest {
			found, fewest = target, mistakes
		}
	}
	return found
}

// distance counts the letters to insert, delete, replace or swap with their neighbour.
func distance(a, b string) int {
	d := make([][]int, len(a)+1) // between the first i letters of a and the first j of b
	for i := range d {
		d[i] = make([]int, len(b)+1)
		for j := range d[i] {
			if i == 0 || j == 0 {
				d[i][j] = i + j
				continue
			}
			d[i][j] = min(d[i-1][j], d[i][j-1], d[i-1][j-1]) + 1
			if a[i-1] == b[j-1] {
				d[i][j] = d[i-1][j-1]
			} else if i > 1 && j > 1 && a[i-1] == b[j-2] && a[i-2] == b[j-1] {
				d[i][j] = min(d[i][j], d[i-2][j-2]+1)
			}
		}
	}
	return d[len(a)][len(b)]
}
