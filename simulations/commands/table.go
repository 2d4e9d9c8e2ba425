package commands

// table has all commands, in the order of the help: what a reader needs first is at the top.
var table = []Command{
	{
		Group: "Lessons", Name: "lesson", Target: "stage%", Args: []Arg{inTarget, "SHOW"}, Required: 1, Endless: true,
		Source: AnySource,
		Busy:   "running the races of the lesson",
		Examples: []Example{
			{Args: []string{"0"}, Help: "see why a lock is needed"},
			{Args: []string{"1"}, Help: "read the first of five lessons"},
			{Args: []string{"1", "change"}, Note: "read only its second part, the solution"},
			{Args: []string{"1", "more"}, Note: "read its optional part"},
		},
	}, {
		Group: "Lessons", Name: "diff", Target: "diff%", Args: []Arg{inTarget, "SHOW"}, Required: 1,
		Source: AnySource,
		Examples: []Example{
			{Args: []string{"2"}, Help: "show what stage 2 changes"},
			{Args: []string{"4", "all"}, Note: "show all changes, not only the idea"},
		},
	}, {
		Group: "Lessons", Name: "shop", Target: "shop", Args: []Arg{"HANDLER", "CASE", "SHOW"}, Endless: true,
		Source: AnySource,
		Busy:   "running the shop",
		Examples: []Example{
			{Help: "learn how to use a lock"},
			{Args: []string{"stage5", "pause"}, Note: "show whether a handler keeps the data right"},
		},
	},

	{
		Group: "Exercises", Name: "exercise", Target: "exercise%", Args: []Arg{inTarget, run}, Required: 1, Endless: true,
		Source: Clone,
		Busy:   "building and testing your lock",
		Examples: []Example{
			{Args: []string{"1"}, Help: "test the lock that you wrote"},
			{Args: []string{"3", "overrun"}, Note: "run one race on your lock"},
		},
	}, {
		Group: "Exercises", Name: "hint", Target: "hint%", Args: []Arg{inTarget, "N"}, Required: 1,
		Source:   AnySource,
		Examples: []Example{{Args: []string{"1", "2"}, Help: "show the second of three hints"}},
	}, {
		Group: "Exercises", Name: "watch", Target: "watch%", Args: []Arg{inTarget}, Required: 1, Endless: true,
		Source: Clone,
		Busy:   "building and testing your lock", OwnScreen: true,
		Examples: []Example{{Args: []string{"1"}, Help: "test it after every change"}},
	}, {
		Group: "Exercises", Name: "compare", Target: "compare%", Args: []Arg{inTarget}, Required: 1,
		Source:   Clone,
		Busy:     "building and testing your lock",
		Examples: []Example{{Args: []string{"1"}, Help: "compare it with a correct lock"}},
	}, {
		Group: "Exercises", Name: "reset", Target: "reset%", Args: []Arg{inTarget}, Required: 1,
		Source:   Clone,
		Examples: []Example{{Args: []string{"1"}, Help: "start again, and keep your files"}},
	}, {
		Group: "Exercises", Name: "progress", Target: "progress", Endless: true,
		Source:   Clone,
		Busy:     "building and testing your locks",
		Examples: []Example{{Help: "show which exercises are done"}},
	},

	{
		Group: "Races", Name: "race", Target: "race", Args: []Arg{"RACE", "STAGE"},
		Busy: "running the race",
		Examples: []Example{
			{Args: []string{"gc-pause", "2"}, Help: "run one race on one lock"},
			{Help: "list all races and locks"},
		},
	}, {
		Group: "Races", Name: "matrix", Target: "matrix", Args: []Arg{"STAGE"},
		Busy: "running every race on every lock",
		Examples: []Example{
			{Help: "run every race on every stage"},
			{Args: []string{"setnx-expire"}, Note: "run every race on one lock"},
		},
	}, {
		Group: "Races", Name: "beyond", Target: "beyond",
		Source:   AnySource,
		Busy:     "running the races of the page",
		Examples: []Example{{Help: "show locks beyond stage 5"}},
	}, {
		Group: "Races", Name: "report", Target: "report", Args: []Arg{"STAGE", "SCHEDULE"},
		Source: Clone,
		Busy:   "running every race on every lock",
		Examples: []Example{
			{Help: "write all runs to a web page"},
			{Args: []string{"2", "AAAtBA"}, Note: "write that page with one more run"},
		},
	}, {
		Group: "Races", Target: "peers", Args: []Arg{"RACE", "SAVE"},
		Examples: []Example{{
			Help:        "test redsync and other libraries",
			WithoutMake: "in `simulations/peers`: `go test -c -o peers.exe .` and `./peers.exe \"-test.run=TestShow\" -show all`",
		}},
	},

	{
		Group: "Explorer", Name: "explore", Target: "explore", Args: []Arg{"STAGE", "ACTORS", "EXPIRIES", "FAULTS", "SAMPLE"}, Required: 1, Endless: true,
		Busy: "trying the interleavings",
		Examples: []Example{
			{Args: []string{"3"}, Help: "try every interleaving of a lock"},
			{Args: []string{"3", "3", "2", "1"}, Note: "allow more processes, expiries and faults"},
			{Args: []string{"5", "3", "2", "1", "60s"}, Note: "try random schedules for a minute"},
		},
	}, {
		Group: "Explorer", Name: "replay", Target: "replay", Args: []Arg{"STAGE", "SCHEDULE", "ACTORS", "PROMISES"}, Required: 2,
		Busy: "repeating the run",
		Examples: []Example{
			{Args: []string{"2", "AAAtBA"}, Help: "repeat one run"},
			{Args: []string{"2", "AAAtBA", "3"}, Note: "repeat it with three processes"},
		},
	},

	{
		Group: "Explorer", Name: "play", Target: "play", Args: []Arg{"STAGE", "MOVES", "ACTORS", "EXPIRIES", "FAULTS", "PROMISES"}, Endless: true, OwnScreen: true,
		Busy:     "looking for the shortest win",
		Examples: []Example{{Args: []string{"2"}, Help: "break a lock in a game"}},
	},

	{
		Group: "Your lock", Name: "judge", Target: "judge", Args: []Arg{theirs, "ACTORS", "EXPIRIES", "FAULTS", "PROMISES", "FORMAT", "RULES"}, Required: 1, Endless: true,
		Busy: "building and testing the lock",
		Examples: []Example{
			{Args: []string{"../my-project/lock"}, Help: "test your own lock"},
			{Args: []string{Program("python3 adapter.py")}, Note: "test a lock in another language"},
			{Args: []string{Java("com.shop.LabAdapter", "../shop/target/classes:../shop/target/dependency/*")}, Note: "test a lock in Java"},
			{Args: []string{"../my-project/lock", "", "", "", "", "", "all"}, Note: "also list the conventions that it breaks"},
		},
	}, {
		Group: "Your lock", Name: "replay-lock", Target: "replay", Args: []Arg{theirs, run, "PROMISES", "ACTORS"}, Required: 2, Endless: true,
		Source:   AnySource,
		Busy:     "building the lock",
		Examples: []Example{{Args: []string{"../my-project/lock", "AAAtBA"}, Note: "repeat one run of your own lock"}},
	}, {
		Group: "Your lock", Name: "play-lock", Target: "play", Args: []Arg{theirs, "MOVES", "ACTORS", "EXPIRIES", "FAULTS", "PROMISES"}, Required: 1, Endless: true, OwnScreen: true,
		Source:   AnySource,
		Busy:     "building the lock",
		Examples: []Example{{Args: []string{"../my-project/lock"}, Note: "break your own lock in the game"}},
	}, {
		Group: "Your lock", Name: "report-lock", Target: "report", Args: []Arg{theirs, "ACTORS", "EXPIRIES", "FAULTS", "PROMISES"}, Required: 1, Endless: true,
		Source:   Clone,
		Busy:     "building and testing the lock",
		Examples: []Example{{Args: []string{"../my-project/lock"}, Note: "show the races of your own lock in a web page"}},
	},

	{
		Group: "Project", Target: "test-stages",
		Examples: []Example{{
			Help:        "test stages and races: seconds",
			WithoutMake: "`go test -vet=off ./stage1_setnx ./stage2_owner_token ./stage3_lua ./stage4_blocking ./stage5_renewal ./simulations`",
		}},
	}, {
		Group: "Project", Target: "test",
		Examples: []Example{{
			Help:        "run the quick tests: a minute",
			WithoutMake: "`go test -short -vet=off ./...`",
		}},
	}, {
		Group: "Project", Target: "help-more",
		Examples: []Example{{Help: "list checks, costs and documents"}},
	},

	{
		Group: "Tests", Target: "test-redis",
		Examples: []Example{{
			Help:        "test on real servers: minutes",
			WithoutMake: "(not on Windows) `go test -count=1 -parallel 6 -timeout 20m ./simulations/realredis`",
		}},
	}, {
		Group: "Tests", Target: "soak",
		Examples: []Example{{
			Help:        "kill random processes: a minute",
			WithoutMake: "(not on Windows) `go test -count=1 -v -run TestSoak ./simulations/realredis -args -soak 60s`",
		}},
	}, {
		Group: "Tests", Target: "check",
		Examples: []Example{{
			Help: "run all tests and checks: minutes",
			WithoutMake: "`gofmt -l .`, `go vet ./...`, `go tool -modfile=.ci/tools.mod staticcheck ./...`, `go mod tidy -diff`, " +
				"`./lab.exe exercises-check`, `go test -race -short ./...`, `go test -timeout 20m ./...`, `./lab.exe docs-check`; " +
				"in `simulations/peers` and `simulations/shop/postgres`: `go vet ./...`, staticcheck, `go mod tidy -diff`, `go test ./...`",
		}},
	}, {
		Group: "Tests", Name: "exercises-check", Endless: true,
		Source:   Clone,
		Busy:     "testing the exercises",
		Examples: []Example{{Help: "check starters and answers"}},
	}, {
		Group: "Tests", Name: "docs-check",
		Source:   Clone,
		Busy:     "checking the documents",
		Examples: []Example{{Help: "check the generated documents"}},
	},

	{
		Group: "Costs", Target: "bench", Args: []Arg{"SAVE"},
		Examples: []Example{{
			Help:        "measure each lock: minutes",
			WithoutMake: "(not on Windows) in `simulations/peers`: `go test -c -o bench.test ./bench` and `./bench.test -test.run TestMeasure -measure`",
		}},
	},

	{
		Group: "Workshop", Target: "room",
		Examples: []Example{{Help: "pack the lab for use offline"}},
	},

	{
		Group: "Documents", Name: "docs", Target: "docs",
		Source:   Clone,
		Busy:     "updating the documents",
		Examples: []Example{{Help: "update the generated documents"}},
	}, {
		Group: "Documents", Name: "growth", Target: "growth", Endless: true,
		Busy:     "counting the schedules",
		Examples: []Example{{Help: "count the schedules: minutes"}},
	}, {
		Group: "Documents", Target: "bench-explore",
		Examples: []Example{{
			Help:        "measure the speed of the explorer",
			WithoutMake: "`go test -run NONE -bench \"Explore\\|Floor\" -benchtime 1x ./simulations/explorer`",
		}},
	},
}
