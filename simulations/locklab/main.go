// Locklab is the program that runs the commands of the lab in every folder. "locklab race gc-pause 2" runs a race, and
// "locklab help" lists all commands.
//
// Values need no names if they come in the order of the table in simulations/docs/commands.md, unless you skip one:
// "locklab explore 3 FAULTS=1". The folder of a lock is relative to the current one. The program reads the lessons from
// the clone in which it was built, and "locklab report" writes its page there.
//
// If your module requires the lab, only the commands that change its files, such as the exercises, need a clone:
//
//	go run redislocklab/simulations/locklab judge ./lock
package main

import (
	"os"

	"redislocklab/simulations/internal/cli/lab"
)

func main() { lab.Main(os.Args[1:]) }
