package userlock

import "redislocklab/simulations/translate"

// What a verdict means.
var _ = translate.Add(translate.Table{
	string(TwoHolders): "两个持有者",
	string(Failure):    "无法正常使用",
	string(Blocked):    "一直阻塞",
	string(Delay):      "延迟",

	meanings[TwoHolders]: "不要使用这把锁：两个进程可能同时持有锁，或者同时写入。",
	meanings[Failure]:    "这把锁还不能使用：正常使用就会失败。",
	meanings[Blocked]:    "影响结论的检查没有发现两个持有者，但锁或者等待者可能一直阻塞。",
	meanings[Delay]:      "在试过的运行里，这些问题只会让进程多等一会儿，最多一个 TTL。影响结论的检查没有发现两个持有者。",
	"Some checks did not run, so the lock may have worse bugs.": "有些检查没有运行，所以这把锁可能还有更严重的问题。",
	"Stage %s shows how to prevent this: %s":                    "第 $1 阶段演示了如何避免：$2",
	"The lock %s shows how to prevent this: %s":                 "锁 $1 演示了如何避免：$2",

	forShortWork: "它适合远在锁过期之前就能完成、并且偶尔重复执行也没关系的业务。",
	needsRenewal: "时间更长的业务需要自动续期的锁，例如第 5 阶段：$1",
	forLongWork:  "它适合偶尔重复执行也没关系的业务。",
	notTold:      "持有者连不上 Redis 时，不会收到锁丢失的通知。第 5 阶段会通知：$1",
	needsVersion: "数据绝对不能出错时，要用乐观锁，或者每次读写都带上 fencing token：$1",
	forData:      "如果存储端在每次读写时都检查并登记 fencing token，它可以保护其中的数据。",
	otherService: "调用外部服务要带上幂等键。",

	"Tested:":     "测试了：",
	"Not tested:": "没有测试：",
	"Assumed:":    "前提：",
	"Advice:":     "建议：",

	"%d races.":                                     "$1 个故障场景。",
	"Every interleaving of %s, %s, %s.":             "$1的所有执行顺序，$2，$3。",
	"The watchdog, during work of up to %d leases.": "看门狗：业务最长持续 $1 个租约。",

	"%s is not called, because its signature is not %s.": "$1：没有调用，因为它的签名不是 $2。",
	"Other methods: %s.": "其他方法：$1。",
	"Promises other than %s. Without PROMISES, the judge checks all that the lock makes.": "$1 以外的保证。不设置 PROMISES 时，会检查这把锁的所有保证。",
	"Some interleavings: %s.":                      "部分执行顺序：$1。",
	"Other interleavings, and the general rules.":  "其他执行顺序，以及通用规则。",
	"Other interleavings.":                         "其他执行顺序。",
	"Other interleavings of a process that waits.": "阻塞等待时的其他执行顺序。",
	"Not run (%s): %s.":                            "没有运行 $1：$2。",

	"The client gives up a command after %s. With a longer read timeout, or none, calls can take longer.": "客户端的读超时是 $1。超时更长或者不设超时，调用可能更久。",
	"All clocks run at the same speed, and Redis does not lose the key.":                                  "没有时钟漂移，Redis 不会丢失 key。",
	"Callers use Lock for long work, because TryLock starts no watchdog.":                                 "耗时长的业务用 Lock 加锁，因为 TryLock 不启动看门狗。",
	"Callers repeat an Unlock that fails. Otherwise, the watchdog may keep the lock for ever.":            "Unlock 失败时，调用方会重试。否则看门狗可能一直续期。",
	"The context passed to TryLock lasts until Unlock, because the watchdog ends with it.":                "传给 TryLock 的 context 在 Unlock 之前不会结束，因为看门狗会随它一起停止。",
	"Callers pass valid arguments, for example no nil client.":                                            "调用方传入的参数合法，例如 client 不是 nil。",

	"The lease is always %s, whatever the TTL.":             "无论传入多大的 TTL，租约总是 $1。",
	"The lease is %s plus %s.":                              "租约是$1 再加 $2。",
	"The lease is %s times the TTL.":                        "租约是 TTL 的 $1 倍。",
	"The lease is the TTL in whole seconds (rounded up).":   "租约是向上取整到秒的 TTL。",
	"The lease is the TTL in whole seconds (rounded down).": "租约是向下取整到秒的 TTL。",
	"the TTL":                                 "传入的 TTL",
	"the TTL in whole seconds (rounded up)":   "向上取整到秒的 TTL",
	"the TTL in whole seconds (rounded down)": "向下取整到秒的 TTL",
	"Callers know this lease. The times of the races are stretched with it.":                            "调用方知道实际的租约。故障场景里的时间按它等比例缩放。",
	"Longer TTLs: for %s, the lease is %s.":                                                             "更长的 TTL：传入 $1 时，租约是 $2。",
	"A watchdog that first renews the lease after more than %s.":                                        "第一次续期晚于 $1 的看门狗。",
	"a lease of %s is too long for races in real time; set it to the TTL of the call, or to %s at most": "租约是 $1，按真实时间运行太慢；请把它设为调用传入的 TTL，或者不超过 $2",
	"a lease of %s is too long for races in real time; set it to the TTL of the call, or to %s at most (for the watchdog of Redisson, with Config.setLockWatchdogTimeout)": "租约是 $1，按真实时间运行太慢；请把它设为调用传入的 TTL，或者不超过 $2（Redisson 的看门狗用 Config.setLockWatchdogTimeout 设置）",

	"the judge has skipped some steps":              "有些步骤被跳过了",
	"every run breaks %s before it can test %s":     "还没有测到 $2，每次运行就已经违反了 $1",
	"a program has one lock object in each process": "外部程序的每个进程只有一个锁对象",
})

// A rule that shows two holders. Other translations of a rule's failure omit the call.
var _ = translate.Add(translate.Table{
	"exclusion: TryLock without a connection: expected false and an error, got true.":                     "exclusion：连接已经断开，TryLock 却返回了 true。",
	"exclusion: TryLock %s: expected false, got true.":                                                    "exclusion：其他持有者还没有释放锁，TryLock 却返回了 true。",
	"exclusion: TryLock after Unlock by a process that does not hold the lock: expected false, got true.": "exclusion：没有持有锁的进程调用 Unlock 之后，TryLock 应该返回 false，却返回了 true。",
})
