package drawing

import (
	"redislocklab/simulations/trace"
	"redislocklab/simulations/translate"
)

// Raw replies stay as they are: "free", "held", "A's", "nil".
var _ = translate.Add(translate.Table{
	"%s expires":      "$1 过期",
	"(%d more steps)": "（省略 $1 步）",

	"clock": "时刻",
	"owner": "持有者",

	"working":                "执行业务",
	"reply lost":             "响应丢失",
	"late request arrives":   "迟到的请求到达",
	"read timeout":           "读超时",
	"reply delayed":          "响应延迟",
	"reply arrives":          "响应到达",
	"delayed":                "延迟",
	"reply lost, resent":     "响应丢失，自动重发",
	"subscription closed":    "订阅已断开",
	"0 receivers":            "0 个接收者",
	"told: lock lost":        "通知：锁已丢失",
	"paused":                 "暂停",
	"paused before %s":       "在 $1 之前暂停",
	"resumes":                "恢复",
	"crashes":                "崩溃",
	"cut off from Redis":     "与 Redis 断开",
	"reaches Redis again":    "重新连上 Redis",
	"write %s":               "写入$1",
	"write with %s %s":       "写入$2（token $1）",
	"accepted":               "成功",
	"refused":                "被拒绝",
	"(still in %s)":          "（$1 尚未返回）",
	"sends a script":         "发送脚本",
	"sends %s":               "发送 $1",
	"%s: not held":           "$1：未持有锁",
	"%s: gave up":            "$1：放弃等待",
	"%s: no reply":           "$1：无响应",
	"waits":                  "等待",
	"lease ends":             "锁过期",
	"(%s times more)":        "（重复 $1 次）",
	"node %s":                "节点 $1",
	"a script":               "脚本",
	"the lease ends":         "锁过期",
	"the lock is still free": "锁仍然空闲",

	"(last %s: %s times more)": "（以上 $1 步重复 $2 次）",

	"the replica receives nothing more":       "从节点不再收到数据",
	"the replica of %s receives nothing more": "$1 的从节点不再收到数据",
	"%s fails over to its replica":            "$1 主从切换",
	"%s crashes":                              "$1 崩溃",
	"%s restarts empty":                       "$1 重启，数据丢失",
	trace.UnlockWithEndedContext:              "Unlock（context 已结束）",
	"the clock of %s jumps by %s":             "$1 的时钟跳变 $2",

	// How an event breaks a promise. At the end of a line is room for four characters.
	"was %s's":    "原属 $1",
	"is %s's":     "属于 $1",
	"so is %s":    "$1 未结束",
	"too early":   "太早",
	"too late":    "太晚",
	"too long":    "太久",
	"too old":     "已过时",
	"not its own": "未曾加锁",
	"not told":    "没有通知",
	"it is not":   "并未丢失",
	"its own":     "自己的锁",
	"no reply":    "无响应",
	"dead":        "已崩溃",
	"needless":    "本可避免",
	"left behind": "没有释放",
	"for ever":    "永不过期",
	"it was":      "已经释放",
	"waits on":    "仍在等待",
	"and on":      "没有结束",
	"still":       "仍在发送",
})
