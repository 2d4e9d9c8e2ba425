package main

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"redislocklab/simulations/commands"
	"redislocklab/simulations/internal/spelling"
)

// numberApart matches goals such as "exercise 2", "hint2 3" and "hint 2 3".
var numberApart = regexp.MustCompile(`^([a-z]+) ?(\d+)(?: (\d+))?$`)

// meantGoal returns what to type after make instead of goals that it does not know, or "": "stage3" for "stgae3", and
// "hint2 N=3" for "hint 2 3". Of the goals, it repeats only numbers, because they could contain a password.
func meantGoal(goals string) string {
	if !strings.Contains(goals, " ") {
		return nearestTarget(strings.ToLower(goals))
	}
	parts := numberApart.FindStringSubmatch(goals)
	if parts == nil {
		return ""
	}
	name, number, n := parts[1], parts[2], parts[3]
	c, _ := commands.Find(name)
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
	for _, c := range append(commands.All(), commands.Command{Target: "help"}) {
		target := strings.Replace(c.Target, "%", number, 1)
		if mistakes := spelling.Distance(typed, target); target != "" && mistakes < fewest {
			found, fewest = target, mistakes
		}
	}
	return found
}
