// Typo prints what a user of make has probably meant, or nothing. The Makefile runs it only for a word that it does not
// know. It is not part of the lab's program, so that it needs no download, and works while a stage does not compile.
//
//	typo target "GOAL ..."                  prints the right goal
//	typo variable "TYPED ..." "RIGHT ..."   prints "TYPED:RIGHT" for each name with a typing mistake
package main

import (
	"fmt"
	"os"
	"strings"

	"redislocklab/simulations/internal/spelling"
)

func main() {
	switch args := os.Args[1:]; {
	case len(args) == 2 && args[0] == "target":
		fmt.Println(meantGoal(args[1]))
	case len(args) == 3 && args[0] == "variable":
		for _, typed := range strings.Fields(args[1]) {
			if right := spelling.Nearest(typed, strings.Fields(args[2])); right != "" {
				fmt.Println(typed + ":" + right)
			}
		}
	default:
		fmt.Fprintln(os.Stderr, "usage: typo target GOALS, or typo variable TYPED RIGHT")
		os.Exit(2)
	}
}
