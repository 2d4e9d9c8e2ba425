package userlock

import "redislocklab/simulations/translate"

// Why a lock cannot be judged, and how it ends the process. Messages of the compiler and of Go stay as they are.
var _ = translate.Add(translate.Table{
	"%s:%d, in %s": "$1:$2（$3）",

	// How the lock ends the process.
	"The process ended during this step. Does the lock call os.Exit or log.Fatal?":                                 "进程在这一步退出了。锁是否调用了 os.Exit 或 log.Fatal？",
	"A subscription is never closed. Does every return path of the lock close it?":                                 "有一个订阅没有关闭。锁的每条返回路径都关闭它了吗？",
	"The lock is blocked at %s: it waits for a mutex that another call holds.":                                     "锁阻塞在 $1：它在等待另一个调用持有的 mutex。",
	"A goroutine of the lock never ends. It is blocked at %s (%s).":                                                "锁的一个 goroutine 永远不结束，阻塞在 $1（$2）。",
	"The lock uses more and more memory at %s.":                                                                    "锁在 $1 不断占用更多内存。",
	"The lock does not return from %s. Is there a loop without an end, or without a pause?":                        "锁没有从 $1 返回。是否有死循环，或者循环里没有休眠？",
	"The lock ends the process at %s:":                                                                             "锁在 $1 使进程退出：",
	"the lock ends the goroutine that calls it, at %s":                                                             "锁在 $1 结束了调用它的 goroutine",
	"the lock panics at %s: %s":                                                                                    "锁在 $1 发生 panic：$2",
	"the lock loops without end at %s":                                                                             "锁在 $1 陷入死循环",
	"the lock leaves a goroutine behind, started at %s":                                                            "锁遗留了一个 goroutine，启动位置：$1",
	"the lock never returns from %s":                                                                               "锁没有从 $1 返回",
	"Unlock does not return":                                                                                       "Unlock 没有返回",
	"Unlock does not release the lock":                                                                             "Unlock 没有释放锁",
	"no process can acquire the lock, although it is free":                                                         "锁已空闲，却没有进程能加锁",
	"Unlock does not release the lock: %s":                                                                         "Unlock 没有释放锁：$1",
	"no process can acquire the lock, although it is free: %s":                                                     "锁已空闲，却没有进程能加锁：$1",
	"the lock still sends commands after its release":                                                              "锁释放以后仍在发送命令",
	"the process ended, but not in the lock: %s":                                                                   "进程退出了，但原因不在锁里：$1",
	"a repeated run of the lock had a different result":                                                            "重复运行这把锁，得到了不同的结果",
	"the system ended the judge's process (%s); is there enough memory?":                                           "操作系统终止了测试进程（$1），内存是否足够？",
	"the judge has not enough memory for every interleaving; use smaller bounds":                                   "内存不足，无法穷举所有执行顺序，请缩小范围",
	"the judge has not enough memory for every interleaving with a fault; use smaller bounds":                      "内存不足，无法穷举带故障的所有执行顺序，请缩小范围",
	"there are too many interleavings to try all; ACTORS=%d FAULTS=%d tries all, which may take long":              "执行顺序太多，没有全部尝试；用 ACTORS=$1 FAULTS=$2 可以穷举，但可能很慢",
	"there are too many interleavings with a fault to try all; ACTORS=%d FAULTS=%d tries all, which may take long": "带故障的执行顺序太多，没有全部尝试；用 ACTORS=$1 FAULTS=$2 可以穷举，但可能很慢",

	endedContext: "Unlock 收到的是加锁时的 context，持有者工作期间它可能已经结束。即使这样也必须释放锁，可以用 context.WithoutCancel",

	// What the judge cannot simulate.
	"%s, so its races run in real time, and there is no server for that: install redis-server, or set REDIS_URL":              "$1，所以只能用真实时间运行，但是没有可用的 Redis：请安装 redis-server，或者设置 REDIS_URL",
	"a program waits or reports a loss in real time, and there is no server for that: install redis-server, or set REDIS_URL": "程序只能在真实时间里等待锁、报告锁丢失，但是没有可用的 Redis：请安装 redis-server，或者设置 REDIS_URL",
	"%s, so its schedules cannot be simulated":                                                            "$1，所以无法模拟它的调度序列",
	"the lock is random: the same schedule does not lead to the same run":                                 "这把锁有随机行为：相同的调度序列得到不同的运行结果",
	"the lock declares that it only counts the answers of its servers, but it does more, or it is random": "这把锁声明只统计各服务器的响应，但它还做了别的事，或者有随机行为",
	"the lock needs several Redis servers, and the judge has one":                                         "这把锁需要多台 Redis 服务器，而这里只模拟一台",
	"the lock opens its own connection (%s)":                                                              "这把锁自己建立连接（$1）",
	"the lock opens its own connection to %s":                                                             "这把锁自己建立到 $1 的连接",
	"the lock has no key in Redis, so the judge cannot see which process holds it":                        "这把锁在 Redis 里没有 key，无法判断哪个进程持有它",
	"the key of the lock is not %s, but perhaps %s; set Subject.Key":                                      "锁的 key 不是 $1，可能是 $2，请设置 Subject.Key",
	"the lease of the lock is not the TTL of its key":                                                     "锁的过期时间不是 key 的 TTL",
	"the key of the lock also contains processes that do not hold it":                                     "锁的 key 里还有不持有锁的进程",
	"Unlock hands the lock to a waiter, and its key does not show the new owner":                          "Unlock 把锁交给等待者，而 key 里看不出新的持有者",
	"the key still exists when the lock is free, and does not show the owner":                             "锁空闲时 key 仍然存在，并且看不出持有者",
	"%s; it seems to serve the whole process":                                                             "$1；它似乎由整个进程共用",
	"New starts a goroutine that never ends, at %s":                                                       "New 在 $1 启动了一个永远不结束的 goroutine",
	"the lock waits at %s for something that is not simulated":                                            "锁在 $1 等待模拟环境以外的事件",
	"the lock does not compile":                                                                           "这把锁不能编译",
})
