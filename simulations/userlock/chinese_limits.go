package userlock

import "redislocklab/simulations/translate"

var _ = translate.Add(translate.Table{
	"%s; in real time, %s":                        "$1；按真实时间运行时，$2",
	"the judge has not found the key of the lock": "没有找到锁的 key",
	"an unknown feature, perhaps its own clock":   "原因不明，可能是本机时钟",
})
