package explorer

import "redislocklab/simulations/translate"

// The description of bounds.
var _ = translate.Add(translate.Table{
	pollsTooOften: "等待者轮询太频繁，无法穷举所有执行顺序；请加长两次尝试之间的间隔",

	"every interleaving of %s, %s, %s": "$1的所有执行顺序，$2，$3",
	"%s processes":                     "$1 个进程",
	"1 process":                        "1 个进程",
	"up to 1 expiry":                   "最多 1 次过期",
	"up to %s expiries":                "最多 $1 次过期",
	"no expiry":                        "没有过期",
	"up to 1 fault":                    "最多 1 个故障",
	"up to %s faults":                  "最多 $1 个故障",
	"no fault":                         "没有故障",
	"up to 1 pause":                    "最多 1 次暂停",
	"up to %s pauses":                  "最多 $1 次暂停",
	"up to 1 delay":                    "最多 1 次延迟",
	"up to %s delays":                  "最多 $1 次延迟",
	"no delay":                         "没有延迟",
	"no pause":                         "没有暂停",
})
