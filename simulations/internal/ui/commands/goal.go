package commands

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"redislocklab/simulations/internal/support/i18n"
)

// commandsOf returns the commands that have a goal as their target, and the part of the goal that "%" stands for.
func commandsOf(goal string) (found []Command, number string) {
	for _, c := range All() {
		prefix, isPattern := strings.CutSuffix(c.Target, "%")
		rest, hasPrefix := strings.CutPrefix(goal, prefix)
		if c.Target != "" && hasPrefix && isPattern == (rest != "") {
			found, number = append(found, c), rest
		}
	}
	return found, number
}

// startsLab reports whether make starts the lab for a goal: to run a command, or to read its variables.
func startsLab(goal string) bool {
	found, _ := commandsOf(goal)
	return len(found) > 0 && (found[0].Name != "" || found[0].Args != nil)
}

func (c MakeCall) firstGoalOfLab() string {
	return c.goals[max(slices.IndexFunc(c.goals, startsLab), 0)]
}

// isTarget reports whether the Makefile has a goal. The table of commands lacks some of those that only make runs.
func isTarget(goal string) bool {
	found, _ := commandsOf(goal)
	return len(found) > 0 || strings.HasPrefix(goal, "check-") || slices.Contains([]string{"help", "lab"}, goal)
}

// checkGoals returns an error if the goal is unknown, or if a later one is probably a value. Otherwise, "make play 2" would
// play stage 1 before it finds no target 2.
func (c MakeCall) checkGoals() error {
	isUnknown := func(goal string) bool { return !isTarget(goal) }
	found, _ := commandsOf(c.goal)
	laterIsUnknown := slices.ContainsFunc(c.goals[slices.Index(c.goals, c.goal)+1:], isUnknown)
	meant := meantGoal(c.goals)
	switch {
	case laterIsUnknown && meant != "":
		return i18n.Errorf("Did you mean \"make %s\"?", meant)
	case laterIsUnknown && len(variablesOf(found...)) > 0:
		return i18n.Errorf("each value needs a name, without spaces: STAGE=2 or REDIS_URL=redis://HOST:PORT")
	case startsLab(c.goal):
		return nil
	}
	if nearest := nearestTarget(strings.ToLower(c.goal)); nearest != "" {
		return i18n.Errorf("There is no \"make %s\". Did you mean \"make %s\"?\n\"make help\" lists the commands.", c.goal, nearest)
	}
	return i18n.Errorf("There is no \"make %s\".\n\"make help\" lists the commands.", c.goal)
}

// numberApart matches goals such as "exercise 2", "hint2 3" and "hint 2 3".
var numberApart = regexp.MustCompile(`^([a-z]+) ?(\d+)(?: (\d+))?$`)

// meantGoal returns what to type instead of goals with a number apart, or "": "hint2 N=3" for "hint 2 3".
func meantGoal(goals []string) string {
	parts := numberApart.FindStringSubmatch(strings.Join(goals, " "))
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
	number, fewest := lastNumber.FindString(typed), len(typed)/3+1
	for _, c := range append(All(), Command{Target: "help"}) {
		target, isNumbered := strings.CutSuffix(c.Target, "%")
		if isNumbered { // not every command accepts 1, so the default comes from an example
			target += cmp.Or(number, c.Examples[len(c.Examples)-1].Args[0])
		}
		if mistakes := distance(typed, target); target != "" && mistakes < fewest {
			found, fewest = target, mistakes
		}
	}
	return found
}
