package commands

import "redislocklab/simulations/internal/support/i18n"

// The groups of the help.
var (
	lessons   = i18n.Mark("Lessons")
	exercises = i18n.Mark("Exercises")
	races     = i18n.Mark("Races")
	explorer  = i18n.Mark("Explorer")
	yourLock  = i18n.Mark("Your lock")
	project   = i18n.Mark("Project")
	tests     = i18n.Mark("Tests")
	costs     = i18n.Mark("Costs")
	workshop  = i18n.Mark("Workshop")
	documents = i18n.Mark("Documents")
)

// table has all commands, in the order of the help: what a reader needs first is at the top.
var table = []Command{
	{
		Group: lessons, Name: "next", Target: "next", Args: []Arg{"STAGE"}, Endless: true,
		Source:   Clone,
		Busy:     i18n.Mark("finding your place in the course"),
		Examples: []Example{{Help: i18n.Mark("do the next step of the course"), inCourse: true}},
	}, {
		Group: lessons, Name: "lesson", Target: "stage%", Args: []Arg{inTarget, "SHOW"}, Required: 1, Endless: true,
		Source: AnySource,
		Busy:   i18n.Mark("running the lesson's races"),
		Examples: []Example{
			{Args: []string{"0"}, Help: i18n.Mark("see why a lock is needed"), inCourse: true},
			{Args: []string{"1"}, Help: i18n.Mark("read the first of five lessons"), inCourse: true},
		},
	}, {
		Group: lessons, Name: "diff", Target: "diff%", Args: []Arg{inTarget, "SHOW"}, Required: 1,
		Source:   AnySource,
		Examples: []Example{{Args: []string{"2"}, Help: i18n.Mark("show what stage 2 changes")}},
	}, {
		Group: lessons, Name: "shop", Target: "shop", Args: []Arg{"HANDLER", "CASE", "SHOW"}, Endless: true,
		Source:   AnySource,
		Busy:     i18n.Mark("running the shop"),
		Examples: []Example{{Help: i18n.Mark("use a lock in a ticket shop"), inCourse: true}},
	}, {
		Group: lessons, Name: "payment", Target: "payment", Args: []Arg{"SHOW"}, Endless: true,
		Source:   AnySource,
		Busy:     i18n.Mark("running the shop"),
		Examples: []Example{{Help: i18n.Mark("learn how to pay an order once")}},
	}, {
		Group: lessons, Name: "job", Target: "job", Args: []Arg{"SHOW"}, Endless: true,
		Source:   AnySource,
		Busy:     i18n.Mark("running the shop"),
		Examples: []Example{{Help: i18n.Mark("learn how to run a job once")}},
	},

	{
		Group: exercises, Name: "exercise", Target: "exercise%", Args: []Arg{inTarget, run, "SHOW"}, Required: 1, Endless: true,
		Source:   Clone,
		Busy:     i18n.Mark("building and testing your lock"),
		Examples: []Example{{Args: []string{"1"}, Help: i18n.Mark("test the lock that you wrote"), inCourse: true}},
	}, {
		Group: exercises, Name: "hint", Target: "hint%", Args: []Arg{inTarget, "N"}, Required: 1,
		Source:   AnySource,
		Examples: []Example{{Args: []string{"1", "2"}, Help: i18n.Mark("show the second of three hints"), inCourse: true}},
	}, {
		Group: exercises, Name: "watch", Target: "watch%", Args: []Arg{inTarget}, Required: 1, Endless: true,
		Source: Clone,
		Busy:   i18n.Mark("building and testing your lock"), OwnScreen: true,
		Examples: []Example{{Args: []string{"1"}, Help: i18n.Mark("test your lock after every change")}},
	}, {
		Group: exercises, Name: "compare", Target: "compare%", Args: []Arg{inTarget}, Required: 1,
		Source:   Clone,
		Busy:     i18n.Mark("building and testing your lock"),
		Examples: []Example{{Args: []string{"1"}, Help: i18n.Mark("compare it with a correct lock"), inCourse: true}},
	}, {
		Group: exercises, Name: "reset", Target: "reset%", Args: []Arg{inTarget}, Required: 1,
		Source:   Clone,
		Examples: []Example{{Args: []string{"1"}, Help: i18n.Mark("start over and back up your files"), inCourse: true}},
	}, {
		Group: exercises, Name: "carry", Target: "carry%", Args: []Arg{inTarget}, Required: 1, Endless: true,
		Source:   Clone,
		Busy:     i18n.Mark("building and testing your lock"),
		Examples: []Example{{Args: []string{"4"}, Help: i18n.Mark("start exercise 4 from your lock")}},
	}, {
		Group: exercises, Name: "progress", Target: "progress", Endless: true,
		Source:   Clone,
		Busy:     i18n.Mark("building and testing your locks"),
		Examples: []Example{{Help: i18n.Mark("show which exercises are done")}},
	},

	{
		Group: races, Name: "race", Target: "race", Args: []Arg{"RACE", "STAGE"},
		Busy: i18n.Mark("running the race"),
		Examples: []Example{
			{Args: []string{"gc-pause", "2"}, Help: i18n.Mark("run one race on one lock"), inCourse: true},
			{Help: i18n.Mark("list all races and locks")},
		},
	}, {
		Group: races, Name: "matrix", Target: "matrix", Args: []Arg{"STAGE"},
		Busy:     i18n.Mark("running every race on every lock"),
		Examples: []Example{{Help: i18n.Mark("run every race on every stage")}},
	}, {
		Group: races, Name: "beyond", Target: "beyond",
		Source:   AnySource,
		Busy:     i18n.Mark("running the page's races"),
		Examples: []Example{{Help: i18n.Mark("show locks beyond stage 5")}},
	}, {
		Group: races, Name: "report", Target: "report", Args: []Arg{"STAGE", "SCHEDULE"},
		Source:   Clone,
		Busy:     i18n.Mark("running every race on every lock"),
		Examples: []Example{{Help: i18n.Mark("write all runs to a web page"), inCourse: true}},
	}, {
		Group: races, Target: "peers", Args: []Arg{"RACE", "SAVE"},
		Examples: []Example{{
			Help:        i18n.Mark("test redsync and other libraries"),
			WithoutMake: i18n.Mark("in `simulations/peers`: `go test -c -o peers.exe .` and `./peers.exe \"-test.run=TestShow\" -show all`"),
		}},
	},

	{
		Group: explorer, Name: "explore", Target: "explore", Args: []Arg{"STAGE", "ACTORS", "EXPIRIES", "FAULTS", "SAMPLE"}, Required: 1, Endless: true,
		Busy:     i18n.Mark("trying the interleavings"),
		Examples: []Example{{Args: []string{"3"}, Help: i18n.Mark("try every interleaving of a lock")}},
	}, {
		Group: explorer, Name: "replay", Target: "replay", Args: []Arg{"STAGE", "SCHEDULE", "ACTORS", "PROMISES"}, Required: 2,
		Busy:     i18n.Mark("repeating the run"),
		Examples: []Example{{Args: []string{"2", "AAAtBA"}, Help: i18n.Mark("repeat one run")}},
	},

	{
		Group: explorer, Name: "play", Target: "play", Args: []Arg{"STAGE", "MOVES", "ACTORS", "EXPIRIES", "FAULTS", "PROMISES"}, Endless: true, OwnScreen: true,
		Busy:     i18n.Mark("looking for the shortest win"),
		Examples: []Example{{Args: []string{"2"}, Help: i18n.Mark("break a lock in a game"), inCourse: true}},
	},

	{
		Group: yourLock, Name: "judge", Target: "judge", Args: []Arg{theirs, "ACTORS", "EXPIRIES", "FAULTS", "PROMISES", "FORMAT", "RULES", "SHOW"}, Required: 1, Endless: true,
		Busy:     i18n.Mark("building and testing the lock"),
		Examples: []Example{{Args: []string{"../my-project/lock"}, Help: i18n.Mark("test your own lock")}},
	}, {
		Group: yourLock, Name: "replay-lock", Target: "replay", Args: []Arg{theirs, run, "PROMISES", "ACTORS"}, Required: 2, Endless: true,
		Source:   AnySource,
		Busy:     i18n.Mark("building the lock"),
		Examples: []Example{{Args: []string{"../my-project/lock", "AAAtBA"}, Note: i18n.Mark("repeat one run of your own lock")}},
	}, {
		Group: yourLock, Name: "play-lock", Target: "play", Args: []Arg{theirs, "MOVES", "ACTORS", "EXPIRIES", "FAULTS", "PROMISES"}, Required: 1, Endless: true, OwnScreen: true,
		Source:   AnySource,
		Busy:     i18n.Mark("building the lock"),
		Examples: []Example{{Args: []string{"../my-project/lock"}, Note: i18n.Mark("break your own lock in the game")}},
	}, {
		Group: yourLock, Name: "report-lock", Target: "report", Args: []Arg{theirs, "ACTORS", "EXPIRIES", "FAULTS", "PROMISES"}, Required: 1, Endless: true,
		Source:   Clone,
		Busy:     i18n.Mark("building and testing the lock"),
		Examples: []Example{{Args: []string{"../my-project/lock"}, Note: i18n.Mark("show your own lock's races in a web page")}},
	},

	{
		Group: project, Target: "test-stages",
		Examples: []Example{{
			Help:        i18n.Mark("test stages and races: seconds"),
			WithoutMake: "`go test -vet=off ./stage1_setnx ./stage2_owner_token ./stage3_lua ./stage4_blocking ./stage5_renewal ./simulations`",
		}},
	}, {
		Group: project, Target: "test",
		Examples: []Example{{
			Help:        i18n.Mark("run the quick tests: a minute"),
			WithoutMake: "`go test ./...`",
			inCourse:    true,
		}},
	}, {
		Group: project, Target: "help-more",
		Examples: []Example{{Help: i18n.Mark("list the other commands"), inCourse: true}},
	},

	{
		Group: tests, Target: "test-redis",
		Examples: []Example{{
			Help:        i18n.Mark("test on real servers: minutes"),
			WithoutMake: i18n.Mark("(not on Windows) `go test -tags long -count=1 -parallel 6 -timeout 40m ./simulations/internal/simulator/realredis`"),
		}},
	}, {
		Group: tests, Target: "soak",
		Examples: []Example{{
			Help:        i18n.Mark("stress-test stage 5 (a minute)"),
			WithoutMake: i18n.Mark("(not on Windows) `go test -tags long -count=1 -v -run TestSoak ./simulations/internal/simulator/realredis -args -soak 60s`"),
		}},
	}, {
		Group: tests, Target: "check",
		Examples: []Example{{
			Help: i18n.Mark("check everything: over an hour"),
			WithoutMake: i18n.Mark("(not on Windows) the tests: `go test -tags long -p 1 -timeout 40m ./...`, also in " +
				"`simulations/peers` and `simulations/shop/postgres`; `.ci/maintainers.mk` has the commands of the checks"),
		}},
	}, {
		Group: tests, Name: "exercises-check", Endless: true,
		Source:   Clone,
		Busy:     i18n.Mark("testing the exercises"),
		Examples: []Example{{Help: i18n.Mark("check starters and answers")}},
	}, {
		Group: tests, Name: "docs-check",
		Source:   Clone,
		Busy:     i18n.Mark("checking the documents"),
		Examples: []Example{{Help: i18n.Mark("check the generated documents")}},
	},

	{
		Group: costs, Target: "bench", Args: []Arg{"SAVE"},
		Examples: []Example{{
			Help:        i18n.Mark("measure each lock: minutes"),
			WithoutMake: i18n.Mark("(not on Windows) in `simulations/peers`: `go test -c -o bench.test ./bench` and `./bench.test -test.run TestMeasure -measure`"),
		}},
	},

	{
		Group: workshop, Target: "room",
		Examples: []Example{{Help: i18n.Mark("pack the lab for use offline")}},
	},

	{
		Group: documents, Name: "docs", Target: "docs",
		Source:   Clone,
		Busy:     i18n.Mark("updating the documents"),
		Examples: []Example{{Help: i18n.Mark("update the generated documents")}},
	}, {
		Group: documents, Name: "growth", Target: "growth", Endless: true,
		Busy:     i18n.Mark("counting the schedules"),
		Examples: []Example{{Help: i18n.Mark("count the schedules: minutes")}},
	}, {
		Group: documents, Target: "bench-explore",
		Examples: []Example{{
			Help:        i18n.Mark("measure the speed of the explorer"),
			WithoutMake: "`go test -run NONE -bench \"Explore\\|Floor\" -benchtime 1x ./simulations/internal/check/explorer`",
		}},
	},
}
