package commands

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// ErrUnknown is the error of Parse for a word that is no command.
var ErrUnknown = errors.New("there is no command")

var numbered = regexp.MustCompile(`^([a-z]+)(\d+)$`)

// folder matches an argument that can only be a folder. No stage has such a name.
var folder = regexp.MustCompile(`^(\.\.?([/\\]|$)|/|[A-Za-z]:[/\\])`)

// Parse returns the command that words name, and the values of its arguments. The words are those after the name of the
// lab's program, or after make: "replay", "LOCK=../lock", "SCHEDULE=AAAtBA" is the same as "replay-lock", "../lock", "AAAtBA".
func Parse(words []string) (Command, []string, error) {
	at := slices.IndexFunc(words, func(word string) bool { return !named.MatchString(word) })
	if at < 0 {
		return Command{}, nil, fmt.Errorf("%w %q", ErrUnknown, strings.Join(words, " "))
	}
	name, given := words[at], slices.Concat(words[:at], words[at+1:])
	if parts := numbered.FindStringSubmatch(name); parts != nil { // "stage3" is "stage", "3"
		if c, _ := Find(parts[1]); slices.Contains(c.Args, inTarget) {
			name, given = parts[1], append(parts[2:], given...)
		}
	}
	c, found := Find(name)
	if !found && slices.ContainsFunc(table, func(c Command) bool { return c.Target == name }) {
		return c, nil, fmt.Errorf("%s needs make: run make %s in a clone of the repository", name, name)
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

var named = regexp.MustCompile(`^[A-Z_]+=`)

// variable returns the name of an argument that is given by its name, and "" for others.
func variable(given string) string { return strings.TrimSuffix(named.FindString(given), "=") }

// Arguments returns the value of every argument of the command; one that was not given is "". Each can be given by its
// name, as in FORMAT=json. A value without a name is that of the first argument that has none yet.
func (c Command) Arguments(given []string) ([]string, error) {
	given = joinJava(given)
	values, isSet := make([]string, len(c.Args)), make([]bool, len(c.Args))
	for _, arg := range given {
		name, value := variable(arg), arg
		i := slices.Index(isSet, false)
		if name != "" {
			i = slices.IndexFunc(c.Args, func(a Arg) bool { return slices.Contains(a.variables(), name) })
			if _, isProgram := CutProgram(arg); !isProgram { // the name is a part of its value
				value = arg[len(name)+1:]
			}
		}
		switch {
		case i < 0 && name != "":
			return nil, fmt.Errorf("%s has no argument %s; its arguments: %s", c.Name, name, c.arguments())
		case i < 0:
			return nil, fmt.Errorf("%s has at most %d arguments: %s", c.Name, len(c.Args), c.arguments())
		case isSet[i]:
			return nil, fmt.Errorf("%s has two values for %s", c.Name, c.argument(i))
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
		return nil, fmt.Errorf("%s needs more arguments: %s", c.Name, strings.Join(missing, ", "))
	}
	return values, nil
}
