package lab

import "redislocklab/simulations/translate"

// The results of exercises.
var _ = translate.Add(translate.Table{
	notStarted:   "练习 $1 还没有开始。请修改 $2 第 $3 行的 TODO，然后重新测试。",
	commandsInto: "这些命令要在目录 $1 里运行。",

	"Exercise %d":                "练习 $1",
	"Exercise %d, step %d of %d": "练习 $1，第 $2 步（共 $3 步）",
	"step %d: renew":             "第 $1 步：续期",
	"step %d: stop":              "第 $1 步：停止续期",
	"step %d: report the loss":   "第 $1 步：通知锁已丢失",
	"the rules of step %d":       "第 $1 步的规则",

	"holds   the rules of step %d, %d rules": "holds   第 $1 步的规则，共 $2 条",
	"holds   the rules of step %d":           "holds   第 $1 步的规则",
	"BROKEN  the rules of step %d":           "BROKEN  第 $1 步的规则",

	"Your lock has printed in this run:":      "你的锁在这次运行中输出了：",
	"Your handler has printed in this run:":   "你的代码在这次运行中输出了：",
	"The last commands, replies and results:": "最后几条命令、响应和返回值：",

	"The answer is short. The lock of stage %d does more: %s": "答案很短，第 $1 阶段的锁功能更多：$2",

	"go-redis sends a time.Duration as nanoseconds. PX and PEXPIRE need ttl.Milliseconds().":             "go-redis 把 time.Duration 按纳秒发送，而 PX 和 PEXPIRE 需要 ttl.Milliseconds()。",
	"go-redis returns the reply nil as the error redis.Nil. Test for it with errors.Is(err, redis.Nil).": "响应为 nil 时，go-redis 返回错误 redis.Nil，要用 errors.Is(err, redis.Nil) 判断。",
	"Lua counts from 1: the first key is KEYS[1], and the first argument is ARGV[1].":                    "Lua 的下标从 1 开始：第一个 key 是 KEYS[1]，第一个参数是 ARGV[1]。",

	`Lua writes "not equal" as ~=, and does not know !=.`:                                                                                                                                                     "Lua 的“不等于”写作 ~=，不能写 !=。",
	"A script that ends without return replies nil, which go-redis returns as the error redis.Nil. End the script with return 0.":                                                                             "脚本结束时没有 return，响应就是 nil，go-redis 会返回错误 redis.Nil。请在脚本末尾加上 return 0。",
	"Unlock waits until renew has returned, and renew still waits for its next renewal. A time.Sleep or a ticker does not notice that the context has ended: wait in a select that also has a case for Done.": "Unlock 要等 renew 返回，而 renew 还在等下一次续期。time.Sleep 和 ticker 都感知不到 context 已被取消，请改用 select，同时等待 Done。",

	aboutExplain: "函数 explain 在 input.go 里：Redis 版本太低、不支持某条命令时，它在错误里补充所需的版本。你的锁可以不用它。",
	"%s is still the starter: there is nothing to reset. Next: %s": "$1 仍然是起始代码，不需要恢复。下一步：$2",
})

// The error for a REDIS_URL without a host.
var _ = translate.Add(translate.Table{
	"REDIS_URL has no host: name the server, as in redis://localhost:6379": "REDIS_URL 缺少主机名：请写明服务器，例如 redis://localhost:6379",
})

// The tasks, as the starters have them.
var _ = translate.Add(translate.Table{
	"A process that crashes between SETNX and PEXPIRE leaves a key that never expires. Replace both with one command, so that the key never exists without a TTL.":                             "进程如果在 SETNX 和 PEXPIRE 之间崩溃，key 就永远不会过期。请把两条命令合成一条，让 key 从一开始就带有 TTL。",
	"A holder that unlocks after its lease has ended deletes the key of the next holder. Store a token in the key, and change Unlock so that it deletes the key only if it has this token.":    "持有者在锁过期以后解锁，会误删下一个持有者的锁。请在 value 里存入唯一标识，并修改 Unlock：只有唯一标识相同才删除 key。",
	"A process can be paused between GET and DEL, so that its DEL arrives too late. Replace both with one Lua script, in a string or in a new file unlock.lua that you embed.":                 "进程可能在 GET 和 DEL 之间暂停，DEL 到达时锁已经是别人的。请把两条命令换成一个 Lua 脚本，可以写成字符串，也可以新建 unlock.lua 再用 embed 嵌入。",
	"The new method Lock waits until the holder's lease has ended. But most holders unlock long before that. Change Lock so that a waiter acquires the lock within half a second of Unlock.":   "新方法 Lock 一直等到锁过期，但持有者通常早就解锁了。请修改 Lock，让等待者在 Unlock 之后半秒内拿到锁。",
	"The work can take longer than the lease. Complete the watchdog in three steps. The rest of the file keeps the rules of exercises 3 and 4.":                                                "业务耗时可能超过租约。请分三步写完看门狗。文件里的其余代码已经满足练习 3 和练习 4 的规则。",
	"Unlock reads the value twice, and deletes the key if both values are equal. So a process can delete the lock of another. Find out with which value Unlock must compare the key.":          "Unlock 读取两次 value，两次相同就删除 key，所以会误删别人的锁。想一想 Unlock 应该拿 value 和什么比较。",
	"The script compares and deletes atomically, but a late release by A still deletes the lock of B. Find out which token B has stored.":                                                      "脚本里的“判断 + 删除”是原子的，但 A 迟到的解锁仍然误删了 B 的锁。看一看 B 存入的唯一标识是什么。",
	"Lock counts only its own sleeps. On a slow network each TryLock takes time, too, so the wait exceeds its limit. When ctx ends, Lock must return, and release a lock acquired after that.": "Lock 只计算休眠的时间。网络慢的时候，每次 TryLock 也要耗时，等待就会超过时限。ctx 结束时 Lock 必须返回，此后才加上的锁要释放掉。",

	"The lock is one key, lock:{name}, with the requested TTL. Do not use a second key.":                                                           "锁只有一个 key：lock:{name}，TTL 与参数一致。不要使用第二个 key。",
	"If another process holds the lock, TryLock returns false and no error, and changes nothing.":                                                  "锁被其他进程持有时，TryLock 返回 false，不返回错误，也不做任何修改。",
	"If the key is gone, Unlock returns ErrNotHeld. Then the *Lock can acquire the lock again.":                                                    "key 不存在时，Unlock 返回 ErrNotHeld，之后这个 *Lock 可以再次加锁。",
	"Every acquisition stores a new, random token in the key, even on the same *Lock.":                                                             "每次加锁都随机生成新的唯一标识并存入 value，同一个 *Lock 也一样。",
	"If the key is gone or has another token, Unlock changes nothing in Redis, and returns ErrNotHeld. Then the *Lock can acquire the lock again.": "key 不存在或唯一标识不同时，Unlock 不修改 Redis，返回 ErrNotHeld，之后这个 *Lock 可以再次加锁。",
	"The methods keep their checks and errors (input.go). If they cannot reach Redis, they return the error, and Unlock can be called again.":      "保留各个方法原有的检查和错误（input.go）。连不上 Redis 时返回该错误，Unlock 可以重试。",

	"A waiter does not miss a release, even if it is paused between any two commands.":                                 "即使在任意两条命令之间暂停，等待者也不会错过解锁。",
	"When ctx ends, Lock returns the error of ctx, and does not acquire the lock later. Unlock works even after that.": "ctx 结束时，Lock 返回 ctx 的错误，之后不再加锁。ctx 结束后 Unlock 仍然有效。",
	"No goroutine and no subscription remains after Lock.":                                                             "Lock 返回后，不遗留 goroutine 和订阅。",
	"The rules of exercise 3 still apply, but you may use more keys if they have a TTL.":                               "练习 3 的规则仍然适用，但可以使用其他带 TTL 的 key。",
	"Lock returns at the deadline of ctx or when ctx is cancelled, even while a command is running.":                   "ctx 超时或被取消时，即使命令还在执行，Lock 也要返回。",
	"A waiter acquires the lock within half a second of Unlock, or when the lease of a crashed holder ends.":           "等待者在 Unlock 之后半秒内拿到锁；持有者崩溃时，在锁过期后拿到锁。",
	"The rules of exercise 3 still apply.":                                                                             "练习 3 的规则仍然适用。",

	"Renew. Every third of the TTL, set the TTL of the key again, but only if the key still has our token. Return when a renewal fails.":                                                                                                                           "第 1 步，续期：每隔三分之一个 TTL 重新设置过期时间，前提是唯一标识仍然是自己的。续期失败就返回。",
	"Stop. In stop, end the context of the watchdog with cause ErrNotHeld, and wait until renew has returned. No renewal may follow.":                                                                                                                              "第 2 步，停止续期：在 stop 里以 ErrNotHeld 为原因取消看门狗的 context，并等待 renew 返回。此后不能再续期。",
	"Report the loss. End the context with cause ErrLost if a renewal finds no key or another token, or when timeLeft runs out, even while a command hangs. After an error of Redis, now try again at the next third. If the lock was lost, stop returns ErrLost.": "第 3 步，通知锁已丢失：续期时发现 key 不存在或唯一标识不同，或者 timeLeft 用完（即使命令还卡着），就以 ErrLost 为原因取消 context。Redis 报错时改为过三分之一个 TTL 再试。如果锁已丢失，stop 返回 ErrLost。",
	"Stage 5 adds to this: it wakes one waiter instead of polling, returns at the deadline even while a command hangs, and recovers from a lost reply.":                                                                                                            "第 5 阶段的锁在此基础上还做到：唤醒一个等待者而不是轮询；命令卡住时也按时返回；响应丢失后能够恢复。",
})
