package peers

var verdictLegend = []note{
	{"BROKEN", "the race ran and broke the lock, whether or not the library promises otherwise"},
	{cannotRun, "the race cannot run, because it needs a lock that waits, or one with a context that reports a loss"},
}

var goLegend = []note{
	{"default", "the settings in the README of the library"},
	{"tuned", "the settings that a careful user would choose, also for redsync on 3 servers"},
	{"tracking", "client tracking, which needs a real server"},
}

const aboutExplorations = `The explorer checks only the promise owner-only: two processes try once, work and unlock, and one lease can end early. Three servers give too many schedules for it, and it cannot use a real server.`
