package appcheck

import (
	"redislocklab/simulations/translate"
)

var _ = translate.Add(translate.Table{
	negativeBound:   "Expiries、Faults 和 Preemptions 不能是负数",
	missingLimit:    "TimeLimit 和 MaxSteps 必须是正数",
	unknownKind:     "故障类型只能是 Crash、LostRequest、LostReply、Pause 和 Failover",
	wrongCalls:      "测试必须先调用 run.Process（1 到 4 次），再调用一次 run.Wait",
	notRepeatable:   "同一个调度序列得到了不同的运行结果；常见原因是随机的延迟或 TTL、map 的遍历顺序，或者上一次运行留下的数据",
	contendedMutex:  "有 goroutine 在 $1 等待 sync.Mutex，而持有它的代码正停在某一步或 sleep 上；请在 Lock 之前调用 Step，除此之外不要在进程之间共用互斥锁",
	realNetwork:     "代码在 $1 使用了真实的网络连接；访问 Redis 请用 run.Process 提供的客户端，其他服务请用 fake 代替",
	notSimulated:    "代码在 $1 等待模拟环境之外的东西，例如在这次运行之外创建的 channel",
	endlessLoop:     "代码在 $1 死循环，其中没有任何步骤或 sleep",
	busyLoop:        "进程在同一时刻执行了几千步；等待其他进程的循环里需要 sleep",
	foreignContext:  "$1 处的 Step 无法确定自己属于哪个进程；请传入从 run.Process 的 context 派生的 context",
	setupClient:     "进程在 $1 用 run.Redis 的客户端写入，它的命令不算步骤；请使用 run.Process 提供的客户端",
	copiedClient:    "$1 处的命令不算步骤，因为 client.WithTimeout 会丢掉客户端的 hook；请改用 context.WithTimeout",
	unknownCommand:  "内嵌的 Redis 不支持 $1",
	leaksGoroutines: "超过 $1 次运行泄漏了 goroutine，会耗尽内存；请让它们在进程的 context 结束时退出",
	blockedTest:     "测试在 $1 永久阻塞；进程只在 run.Wait 期间运行",
	noSchedule:      "$1 不是调度序列：步骤的写法是 A、A2、Ac、B、t、f",
	notEnabled:      "调度序列与这个测试不符：第 $1 步（$2）无法执行；如果修改过代码，这是正常的",

	processPanics: "进程 $1 在 $2 发生 panic：$3",
	testPanics:    "测试在 $1 发生 panic：$2",
	notEnded:      "模拟时间过了 $2，进程 $1 仍未结束，停在 $3",
	testFailed:    "t 在这次运行中失败了：存在数据竞争，或者传给断言的是 t 而不是 run",
	longRun:       "这次运行在 $1 步之后被终止；如果它本来会结束，请降低轮询的频率",
	outerTest:     "这次运行被 t 或 runtime.Goexit 终止；请把 run 而不是 t 传给断言",
	lostOneWrite:  "主从切换：Redis 丢失最后一次写入",
	lostWrites:    "主从切换：Redis 丢失最后 $1 次写入",
	unknownLine:   "未知位置",

	", ":                   "，",
	"crash":                "崩溃",
	"late request":         "请求迟到",
	"slow reply":           "响应缓慢",
	"late subscription":    "订阅延迟生效",
	"lost request":         "请求丢失",
	"lost reply":           "响应丢失",
	"failover of Redis":    "主从切换",
	"pause":                "进程暂停",
	"no preemption":        "没有抢占",
	"up to 1 preemption":   "最多 1 次抢占",
	"up to %d preemptions": "最多 $1 次抢占",
})
