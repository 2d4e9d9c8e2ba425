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
	meanings[Delay]:      "这些问题只会让进程多等一会儿，最多一个 TTL。影响结论的检查没有发现两个持有者，也没有发现锁一直阻塞。",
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
	"Callers pass valid arguments, for example no nil client.":                                            "调用方传入的参数合法，例如 client 不是 nil。",

	"the judge has skipped some steps":              "有些步骤被跳过了",
	"every run breaks %s before it can test %s":     "还没有测到 $2，每次运行就已经违反了 $1",
	"a program has one lock object in each process": "外部程序的每个进程只有一个锁对象",
})
