package bench

import "redislocklab/simulations/translate"

// What is written into the page about performance. The output of make bench is English.
var _ = translate.Add(translate.Table{
	"%s, %s, %s cores of %s; Redis %s": "$1，$2，$4 $3 核，Redis $5",

	"relative time":       "相对耗时",
	"quartiles":           "四分位数",
	"commands":            "命令数",
	"waiters":             "等待者",
	"p50, ms":             "p50（ms）",
	"longest wait":        "最长等待",
	"commands per second": "每秒命令数",
	"goroutines per lock": "每把锁的 goroutine 数",
	"KiB per lock":        "每把锁占用的内存（KiB）",

	"How long a release takes to reach the next holder":                          "从解锁到下一个进程加锁成功的时间",
	"From a release to the next holder: the median (dot) to the 99th percentile": "从解锁到下一个进程加锁成功：中位数（圆点）到 p99",
	"%d waiters": "$1 个等待者",
})
