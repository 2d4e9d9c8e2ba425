package commands

import (
	"maps"
	"os"
	"slices"
	"strings"

	"redislocklab/simulations/internal/support/i18n"
)

// lockVariables each name a lock of the user.
var lockVariables = theirs.alternatives()

// variableSet has the values of variables by name. A variable that is typed without a value hides the exported one.
type variableSet map[string]string

// readVariables reads NAME=VALUE words. The lab's variables get their right names: "fault=1" sets FAULTS.
func readVariables(words []string) (variableSet, error) {
	v := variableSet{}
	for _, word := range words {
		name, value, _ := strings.Cut(word, "=")
		if right := sameWord(name, variablesOf(table...)); right != "" {
			name = right
		}
		if _, isSet := v[name]; isSet {
			return nil, i18n.Errorf("there are two values for %s", name)
		}
		v[name] = value
	}
	return v, nil
}

// alternatives returns the variables of which only one may set the argument. JAVA_CP accompanies JAVA_LOCK.
func (a Arg) alternatives() []string {
	return slices.DeleteFunc(a.variables(), func(name string) bool { return name == "JAVA_CP" })
}

// wordsFor returns the NAME=VALUE words of one argument of a command. Without a value, it is "NAME=", so that the command
// itself says what is missing.
func (v variableSet) wordsFor(command Command, arg Arg) ([]string, error) {
	alternatives := arg.alternatives()
	values := v.orExported(alternatives)
	if command.Name == "next" { // build systems often export STAGE, which must not move the bookmark
		values = v
	}
	switch given := values.withValue(alternatives); {
	case len(given) == 0:
		return []string{alternatives[0] + "="}, nil
	case len(given) > 1:
		return nil, excludeEachOther(given[0], given[1])
	case given[0] == "JAVA_LOCK":
		return []string{"JAVA_LOCK=" + values["JAVA_LOCK"], "JAVA_CP=" + v.orExported([]string{"JAVA_CP"})["JAVA_CP"]}, nil
	default:
		return []string{given[0] + "=" + values[given[0]]}, nil
	}
}

// orExported returns v if it has a value for one of several alternatives. Otherwise, it adds the exported ones.
func (v variableSet) orExported(alternatives []string) variableSet {
	if len(v.withValue(alternatives)) > 0 {
		return v
	}
	all := variableSet{}
	for _, name := range alternatives {
		all[name] = os.Getenv(name)
	}
	maps.Copy(all, v)
	return all
}

// withValue returns those of the names that have a value.
func (v variableSet) withValue(names []string) []string {
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool { return v[name] == "" })
}

// namesExcept returns the other names, in alphabetical order.
func (v variableSet) namesExcept(known []string) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(v)), func(name string) bool { return slices.Contains(known, name) })
}

func excludeEachOther(first, second string) error {
	return i18n.Errorf("%s and %s cannot be used together: set only one of them", first, second)
}
