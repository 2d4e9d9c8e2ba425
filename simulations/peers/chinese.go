package peers

import "redislocklab/simulations/translate"

// What make peers prints and writes into the page, without the notes on the libraries.
var _ = translate.Add(translate.Table{
	": ": "：",
	".":  "。",

	"race":          "故障场景",
	"lock":          "锁",
	"reason":        "原因",
	"lock and race": "锁和故障场景",
	"library":       "库",
	"version":       "版本",
	"language":      "语言",
	"Redis client":  "Redis 客户端",
	"feature":       "功能",

	"Libraries in Go":              "Go 库",
	"Libraries in other languages": "其他语言的库",
	"interleavings":                "所有执行顺序",
	"schedules":                    "调度序列数",
	"yes":                          "有",
	"no":                           "无",

	"Not offered:":                           "不提供所需功能：",
	"Reasons, in the code of the libraries:": "原因（见库的源码）：",
	"Features:":                              "功能：",

	"%s on %s: BROKEN": "$1（$2）：未通过",
	"The library does not offer what this race needs. %s.":             "这个库不提供该场景所需的功能。$1。",
	"No library breaks in %s.":                                         "没有库在 $1 中未通过。",
	"make peers RACE=wait-budget shows the runs that break in a race.": "用 make peers RACE=wait-budget 查看一个场景里出错的运行。",
	"there is no race %s; RACE is one of:":                             "没有故障场景 $1；RACE 可以是：",

	"with the settings that a careful user would choose; redsync*3: on 3 servers": "采用谨慎的设置；redsync*3 使用 3 台 Redis",
	"without client tracking, so that the simulation can run it":                  "不使用 client tracking，这样才能在模拟环境里运行",
	"without a lease: the watchdog of Redisson renews the lock":                   "不设置 leaseTime，由 Redisson 的看门狗续期",
	"not offered: see below":         "不提供所需功能，见下文",
	"not run, because this needs %s": "没有运行，因为需要 $1",
	"not run, because %s failed: %s": "没有运行，因为 $1 失败：$2",
	"not run, because this machine was too slow for a run in real time: try again": "没有运行，因为这台机器太忙，无法实时运行，请重试",
	"a JDK and Maven":   "JDK 和 Maven",
	"Python 3 with pip": "Python 3 和 pip",
	"Node.js with npm":  "Node.js 和 npm",

	aboutExplorations: "最后两行穷举所有执行顺序：2 个进程各尝试加锁一次，执行业务，然后解锁，其中一个锁可能提前过期；检验的保证是 owner-only。“-”表示没有穷举：这把锁会同时发送几条命令，执行顺序太多，或者它需要真实的 Redis。",
	aboutPrograms:     "每把锁使用一台 Redis。带 + 的锁在真实的 Redis 上实时运行，有进程等待的场景也是这样。最后两行与 Go 库的表格一样，穷举所有执行顺序，只能在模拟环境里进行。",

	// Features.
	"try":             "尝试加锁",
	"wait":            "阻塞等待",
	"time limit":      "等待超时",
	"wake-up":         "唤醒",
	"renewal":         "自动续期",
	"reports loss":    "通知锁丢失",
	"fencing token":   "fencing token",
	"several servers": "多台 Redis",
	"lost reply":      "响应丢失",
	"cancel":          "取消",
	"double release":  "重复解锁",

	"A wait ends when its context ends or, on a slow network, when the reply to the last command arrives. With rueidislock, cancel the context, because a deadline also ends the lock (lock.go:260-265).": "context 结束时停止等待；网络很慢时，最迟在收到已发送命令的响应以后停止。使用 rueidislock 时要主动取消 context，因为 context 的超时也会释放锁（lock.go:260-265）。",
	"A release wakes a waiter. Without it, waiters poll.": "解锁时唤醒等待者。没有这个功能时，等待者只能轮询。",
	"The library renews the lease by itself.":             "由库自动续期。",
	"The lock reports its loss before another process can acquire it. rueidislock does so too late (see partition). With redsync*, the caller creates a context that ends at Until.": "在其他进程可能拿到锁之前通知持有者。rueidislock 通知得太晚（见 partition）；redsync* 由调用方创建一个在 Until 结束的 context。",
	"The lock uses several independent servers.":       "使用多台互相独立的 Redis。",
	"The lock is one key, and a Cluster client works.": "锁只是一个 key，可以使用 Cluster 客户端。",
	"A lost reply does not lock out the process: its next attempt recognizes its own lock, or the lock was released. redislock* needs a token of the caller.": "响应丢失以后，进程仍然可以加锁：重试时能认出自己的锁，或者锁已经释放。redislock* 需要由调用方提供唯一标识。",
	"A cancelled attempt returns immediately, and leaves no key.":                   "取消加锁时立即返回，不留下 key。",
	"A second release returns an error. In rueidislock, a release returns nothing.": "第二次解锁返回错误。rueidislock 的解锁没有返回值。",
	"All but redlock have one, but exceed it on a slow network.":                    "除 redlock 以外都可以设置等待超时，但是网络很慢时会超过。",
	"redlock can use several independent servers. This was not tested.":             "redlock 可以使用多台互相独立的 Redis，这里没有检验。",
})
