package races

import "redislocklab/simulations/translate"

var _ = translate.Add(translate.Table{
	simultaneous.What:  "两个进程同时加锁",
	longWork.What:      "持有者执行业务，另一个进程不断重试",
	workAfterWait.What: "长时间等待之后，同上",
	waitLimit.What:     "等待超时",
	secondUse.What:     "再次使用同一个锁对象",
	oneProcess.What:    "两个 goroutine 各有一个锁对象",
	shortTTL.What:      "TTL 不到一秒",
	NoWakeUp.What:      "等待者一直没有被唤醒",
	renewalPause.What:  "持有者在续期中途暂停",
	renewalCrash.What:  "持有者续期几次之后崩溃",
	afterUnlock.What:   "解锁之后继续观察 key",

	"the lease does not depend on the TTL":                             "租约与传入的 TTL 无关",
	"a call does not return, although the lock is free":                "锁是空闲的，调用却一直没有返回",
	"the lock has no watchdog":                                         "这把锁没有看门狗",
	"the lock refuses a second use with an error":                      "再次使用同一个锁对象时，锁返回错误",
	"the lock refuses a TTL below one second with an error":            "TTL 不到一秒时，锁返回错误",
	"a process is refused without an error, although the lock is free": "锁是空闲的，加锁却失败了，也没有返回错误",
})
