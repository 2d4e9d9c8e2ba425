package peers

import "redislocklab/simulations/translate"

// What make peers prints and writes into the page, without the notes on the libraries.
var _ = translate.Add(translate.Table{
	": ": "：",
	".":  "。",

	"race":         "故障场景",
	"lock":         "锁",
	"library":      "库",
	"version":      "版本",
	"language":     "语言",
	"Redis client": "Redis 客户端",

	"Libraries in Go":              "Go 库",
	"Libraries in other languages": "其他语言的库",
	"schedules":                    "调度序列数",
	"yes":                          "有",
	"no":                           "无",

	"What the libraries do not promise:":     "库本身不保证的情况：",
	"Reasons, in the code of the libraries:": "原因（见库的源码）：",
	"Features:":                              "功能：",

	"%s on %s: BROKEN":                                                 "$1（$2）：未通过",
	"The library does not promise this. %s.":                           "这个库不保证这一点。$1。",
	"No library breaks in %s.":                                         "没有库在 $1 中未通过。",
	"make peers RACE=wait-budget shows the runs that break in a race.": "用 make peers RACE=wait-budget 查看一个场景里未通过的运行。",
	"there is no race %s; RACE is one of:":                             "没有故障场景 $1；RACE 可以是：",

	"redislock default":            "redislock 默认",
	"redislock tuned":              "redislock 调整后",
	"redsync default":              "redsync 默认",
	"redsync tuned":                "redsync 调整后",
	"redsync on 3 servers":         "redsync 3 台 Redis",
	"rueidislock without tracking": "rueidislock 不用 tracking",
	"rueidislock with tracking":    "rueidislock 使用 tracking",
	"RLock with lease":             "RLock 指定租约",
	"RLock with watchdog":          "RLock 看门狗",
	"RFencedLock with lease":       "RFencedLock 指定租约",
	"RFencedLock with watchdog":    "RFencedLock 看门狗",

	"redsync|on 3|servers":           "redsync|3 台|Redis",
	"rueidis-|lock|without|tracking": "rueidis-|lock|不用|tracking",
	"rueidis-|lock|with|tracking":    "rueidis-|lock|使用|tracking",
	"RLock|with|lease":               "RLock|指定租约",
	"RLock|with|watchdog":            "RLock|看门狗",
	"RFenced-|Lock with|lease":       "RFenced-|Lock|指定租约",
	"RFenced-|Lock with|watchdog":    "RFenced-|Lock|看门狗",

	exploration:     "探索器：|owner-only",
	notExplored:     "未穷举",
	notRun:          "未运行",
	"not run":       "未运行",
	"default":       "默认",
	"tuned":         "调整后",
	"with lease":    "指定租约",
	"with watchdog": "看门狗",

	"the race ran and broke the lock, whether or not the library promises otherwise":                     "场景运行了，锁违反了保证，不论这个库是否声称能做到",
	"the race cannot run, because it needs a lock that waits, or one with a context that reports a loss": "场景无法运行：它需要锁能阻塞等待，或者能通过 context 通知锁丢失",
	"the settings in the README of the library":                                                          "与库的 README 相同的设置",
	"the settings that a careful user would choose, also for redsync on 3 servers":                       "谨慎的设置，3 台 Redis 的 redsync 也采用它",
	"client tracking, which needs a real server":                                                         "即 client tracking，需要真实的 Redis",
	"the caller passes a leaseTime to Redisson":                                                          "调用方给 Redisson 传入 leaseTime",
	"the caller passes none, so Redisson renews the lease":                                               "不传 leaseTime，由 Redisson 自动续期",

	"this needs %s": "需要 $1",
	"%s failed: %s": "$1 失败：$2",
	"this machine was too slow for a run in real time: try again": "这台机器太忙，无法实时运行，请重试",
	"a JDK and Maven":   "JDK 和 Maven",
	"Python 3 with pip": "Python 3 和 pip",
	"Node.js with npm":  "Node.js 和 npm",

	aboutExplorations: "探索器只检验 owner-only 这一项保证：2 个进程各尝试加锁一次，执行业务，然后解锁，其中一个锁可能提前过期。3 台 Redis 的执行顺序太多，真实的 Redis 也无法穷举。",
	aboutPrograms:     "每把锁使用一台 Redis。有看门狗或者有进程等待时，场景在真实的 Redis 上实时运行。与 Go 库一样，探索器只检验 owner-only；它需要模拟时钟，而看门狗只能使用真实时钟。",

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
	"The lock reports its loss before another process can acquire it. rueidislock does so too late (see partition). With redsync tuned, the caller creates a context that ends at Until.": "在其他进程可能拿到锁之前通知持有者。rueidislock 通知得太晚（见 partition）；调整后的 redsync 由调用方创建一个在 Until 结束的 context。",
	"The lock uses several independent servers.":       "使用多台互相独立的 Redis。",
	"The lock is one key, and a Cluster client works.": "锁只是一个 key，可以使用 Cluster 客户端。",
	"A lost reply does not lock out the process: its next attempt recognizes its own lock, or the lock was released. redislock tuned needs a token of the caller.": "响应丢失以后，进程仍然可以加锁：重试时能认出自己的锁，或者锁已经释放。redislock 需要由调用方提供唯一标识。",
	"A cancelled attempt returns immediately, and leaves no key.":                   "取消加锁时立即返回，不留下 key。",
	"A second release returns an error. In rueidislock, a release returns nothing.": "第二次解锁返回错误。rueidislock 的解锁没有返回值。",
	"All but redlock have one, but exceed it on a slow network.":                    "除 redlock 以外都可以设置等待超时，但是网络很慢时会超过。",
	"redlock can use several independent servers. This was not tested.":             "redlock 可以使用多台互相独立的 Redis，这里没有检验。",
})
