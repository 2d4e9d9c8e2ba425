package verdict

import "redislocklab/simulations/translate"

var _ = translate.Add(translate.Table{
	secondHalf: "这是 no-orphan 里关于响应丢失的部分，只有支持阻塞等待的锁才保证它。",

	string(Holds):     "通过",
	string(Broken):    "未通过",
	string(Stopped):   "已停止",
	string(NotJudged): "无法判定",

	"the fault of the race was never injected":                                     "场景里的故障没有注入成功",
	"the lease is much longer than the TTL, so the race does not wait for its end": "租约比 TTL 长得多，场景没有等它过期",
	"a process does not hold the lock when the race needs that":                    "场景需要某个进程持有锁，而它没有持有",

	"Not for this lock: %s.":                                                  "不适用于这把锁：$1。",
	"Not judged: %s.":                                                         "无法判定：$1。",
	"the lock has no Lock(ctx, ttl)":                                          "这把锁没有 Lock(ctx, ttl) 方法",
	"the lock has no Context()":                                               "这把锁没有 Context() 方法",
	"the race needs %s Redis servers, and the lock uses %s":                   "这个场景需要 $1 台 Redis 服务器，而这把锁使用 $2 台",
	"The embedded Redis does not support %s.":                                 "内嵌的 Redis 不支持 $1。",
	"%s is unknown to the embedded Redis":                                     "内嵌的 Redis 不支持 $1",
	"REDIS_URL=redis://127.0.0.1:6379 runs the race on your own server.":      "设置 REDIS_URL=redis://127.0.0.1:6379，可以在你自己的服务器上运行。",
	"%s sent %s at %s.":                                                       "$1 发送 $2 的代码在 $3。",
	"%s sent %s at %s, and %s at %s.":                                         "$1 发送 $2 的代码在 $3，发送 $4 的代码在 $5。",
	"The lock is nondeterministic: this run broke the promise at attempt %s.": "这把锁的行为不确定：第 $1 次尝试时违反了保证。",
})
