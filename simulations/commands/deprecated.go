package commands

import (
	"fmt"
	"strings"
)

// MakeHelp returns rules of make that print the help, in English and in Chinese.
//
// Deprecated: the Makefile prints the files in the folder help instead.
func MakeHelp() string {
	rules := func(chinese bool) (text string) {
		for _, target := range []string{"help", "help-more"} {
			lines := strings.TrimSuffix(makeHelp(target, chinese), "\n")
			text += fmt.Sprintf("%s:\n\t@echo '%s'\n\n", target, strings.ReplaceAll(lines, "\n", "'\n\t@echo '"))
		}
		return strings.TrimSuffix(text, "\n")
	}
	return "ifeq ($(filter zh%,$(LAB_LANG)),)\n" + rules(false) + "else\n" + rules(true) + "endif\n"
}

// MakeRules returns a rule for each target of the Makefile that runs the lab.
//
// Deprecated: the Makefile is no longer generated.
func MakeRules() (rules string) {
	for _, c := range table {
		if c.Name != "" && c.Target != "" && c.Name != c.Target+"-lock" {
			rules += c.Target + ": lab\n\t@$(run-lab)\n"
		}
	}
	return rules
}
