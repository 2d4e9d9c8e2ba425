package locktest

import "redislocklab/simulations/translate"

var _ = translate.Add(translate.Table{
	"BROKEN, but the lock does not promise to hold here":                "未通过，但这把锁不保证能应对这个场景",
	"this test has called TestLock before: use a subtest for each lock": "这个测试已经调用过 TestLock：每把锁请用一个单独的子测试",

	"%s: %s, %d schedules":                 "$1：$2，共 $3 个调度序列",
	"every interleaving of %s, %s, %s: %s": "$1的所有执行顺序，$2，$3：$4",
	"not judged: %s":                       "无法判定：$1",
	"Again: %s":                            "复现：$1",

	cannotExplore:    "无法穷举这个测试：$1",
	needsPreemptions: "没有穷举完：$1 次运行已经用完 $2 步的工作量上限；请加上 locktest.Preemptions(2)，或者调大 locktest.MaxSteps",
	needsSteps:       "没有穷举完：$1 次运行已经用完 $2 步的工作量上限；请调大 locktest.MaxSteps，或者调小 Preemptions、Expiries、Faults",
	passes:           "全部 $1 次运行都通过：$2 个进程，$3",
	replayPasses:     "只运行了 $1，结果通过：",
	randomSelect:     "代码做了随机选择（很可能在 select 里），这些选择的结果没有全部尝试",
	equalSteps:       "同一个进程的多个 goroutine 有无法区分的步骤，可能漏掉了部分执行顺序；请让每个 goroutine 先调用一个描述不同的 Step",
	noExpiry:         "没有尝试 key 过期，因为没有任何一步之前存在带 TTL 的 key",
	runFails:         "有一次运行失败：",
	failsSometimes:   "这个调度序列不是每次都失败。常见原因：随机延迟、select 有多个分支同时就绪，或者上一次运行留下的数据。",
	repeatRun:        "复现这次运行：",
})
