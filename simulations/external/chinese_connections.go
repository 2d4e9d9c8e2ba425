package external

import "redislocklab/simulations/translate"

var _ = translate.Add(translate.Table{
	"the program sends %s after MULTI, which the lab does not support": "程序在 MULTI 之后发送了 $1，模拟环境不支持这种用法",
	sharesConnection: "锁和适配器的 BLPOP 不能共用一个连接",
	"the lab does not send %s to a real server, because it changes more than the keys of the lock":       "$1 会改动锁的 key 以外的数据，所以不会发给真实的服务器",
	"the key %s lacks the name of the lock, so it may be one of yours: judge the lock without REDIS_URL": "key $1 不含锁名，可能是你自己的数据：请去掉 REDIS_URL 再测试",
})
