package commands

import (
	"os"
	"regexp"
	"slices"
	"strings"

	"redislocklab/simulations/internal/spelling"
)

// This file recognises the names of variables as people type them.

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
		if setting := spelling.SameWord(name, settings); setting != "" {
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
		if right := spelling.SameWord(name, all); right != "" {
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
