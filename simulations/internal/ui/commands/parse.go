package commands

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"

	"redislocklab/simulations/internal/support/i18n"
)

// ErrUnknown is the error of Parse for a word that is no command.
var ErrUnknown error = i18n.Error("there is no command")

// numbered matches "stage3", and "stage3_lua/", to which a shell completes it.
var numbered = regexp.MustCompile(`^([a-z]+)(\d+(?:_\w+/?)?)$`)

// folder matches an argument that can only be a folder. No stage has such a name.
var folder = regexp.MustCompile(`^((\.\.?|~)([/\\]|$)|/|[A-Za-z]:[/\\])`)

// address matches the address of a server. It may contain a password, so no error may quote it.
var address = regexp.MustCompile(`://|^[^/\\]*:[^/\\]*@`)

const errAddress = i18n.Error("write a server's address as a variable, without spaces: REDIS_URL=redis://HOST:PORT")

// Parse returns the command that words name, and the values of its arguments. The words are those after the name of the
// lab's program, or after make: "replay", "LOCK=../lock", "SCHEDULE=AAAtBA" is the same as "replay-lock", "../lock", "AAAtBA".
// The name of a variable may be in any case, and singular or plural. Settings takes environment variables out of the words.
func Parse(words []string) (Command, []string, error) {
	words = respell(words)
	at := slices.IndexFunc(words, func(word string) bool { return variable(word) == "" })
	if at < 0 {
		return Command{}, nil, i18n.Errorf("%w: only variables were given", ErrUnknown)
	}
	name, given := words[at], slices.Concat(words[:at], words[at+1:])
	if address.MatchString(name) {
		return Command{}, nil, errAddress
	}
	if parts := numbered.FindStringSubmatch(name); parts != nil { // "stage3" is "stage", "3"
		if c, _ := Find(parts[1]); slices.Contains(c.Args, inTarget) {
			name, given = parts[1], append(parts[2:], given...)
		}
	}
	c, found := Find(name)
	if !found && slices.ContainsFunc(table, func(c Command) bool { return c.Target == name }) {
		return c, nil, i18n.Errorf("%s needs make: run make %s in a clone of the repository", name, name)
	} else if !found {
		return c, nil, fmt.Errorf("%w %q", ErrUnknown, name)
	}
	namesLock := func(arg string) bool {
		return folder.MatchString(arg) || slices.Contains(theirs.variables(), variable(arg))
	}
	if forLock, found := Find(c.Name + "-lock"); found && slices.ContainsFunc(given, namesLock) {
		c = forLock
	}
	values, err := c.Arguments(given)
	return c, values, err
}

// variable returns the name of an argument that is given by its name, and "" for others.
func variable(given string) string {
	name, _ := cutVariable(given)
	return name
}

// Arguments returns the value of every argument of the command; one that was not given is "". Each can be given by its
// name, as in FORMAT=json. A value without a name is that of the first argument that has none yet.
func (c Command) Arguments(given []string) ([]string, error) {
	given = joinJava(respell(given))
	values, isSet := make([]string, len(c.Args)), make([]bool, len(c.Args))
	for _, arg := range given {
		name, value := cutVariable(arg)
		_, isProgram := CutProgram(arg)
		if isProgram { // the name is a part of its value
			value = arg
		}
		i := slices.Index(isSet, false)
		if name != "" {
			i = slices.IndexFunc(c.Args, func(a Arg) bool { return slices.Contains(a.variables(), name) })
		}
		switch {
		case i < 0 && name != "":
			return nil, c.noArgument(name)
		case name == "JAVA_CP": // joinJava has found no class
			return nil, i18n.Errorf("JAVA_LOCK is missing: set it to the adapter's class name, such as com.shop.LabAdapter")
		case address.MatchString(value) && !isProgram:
			return nil, errAddress
		case i < 0:
			return nil, i18n.Errorf("%s takes at most %d arguments: %s", c.Name, len(c.Args), c.arguments())
		case isSet[i]:
			return nil, i18n.Errorf("%s was given two values for %s", c.Name, c.argument(i))
		}
		values[i], isSet[i] = value, true
	}
	if len(given) < c.Required {
		var missing []string
		for i := range c.Required {
			if !isSet[i] {
				missing = append(missing, c.argument(i))
			}
		}
		return nil, i18n.Errorf("%s needs more arguments: %s", c.Name, strings.Join(missing, ", "))
	}
	return values, nil
}

// noArgument returns the error for a variable that the command does not read. It never shows the value.
func (c Command) noArgument(name string) error {
	forLock, _ := Find(c.Name + "-lock")
	if err := misspelled(name, variablesOf(c, forLock)); err != nil {
		return err
	}
	if len(c.Args) == 0 {
		return i18n.Errorf("%s has no argument %s", c.Name, name)
	}
	return i18n.Errorf("%s has no argument %s; its arguments are %s", c.Name, name, c.arguments())
}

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
		if !isPattern {
			return name == pattern
		}
		return strings.HasPrefix(name, prefix) && strings.HasSuffix(name, suffix)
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
