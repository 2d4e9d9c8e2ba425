package shopcheck

import (
	"redislocklab/simulations/translate"
)

var _ = translate.Add(translate.Table{
	"a stock that is out of date":     "加锁之前查到的库存",
	"a lock inside a transaction":     "事务还没提交就解锁",
	"one ticket per buyer":            "一人一单",
	"a sale without the lock":         "加锁失败仍然下单",
	"a handler that waits for itself": "锁不可重入，自己等自己",
	"a pause beyond the lease":        "进程暂停到锁过期",

	staleTask:   "Buy 写库存时持有锁，秒杀最后一张票时却仍然超卖。请让它根据最新的库存做判断。",
	commitTask:  "Buy 在事务内部加锁和解锁，相当于在 Java 的 @Transactional 方法里加锁。请保证下一个持有者能读到这笔订单。",
	nameTask:    "Buy 在锁内做了一人一单的校验，但用户连点两次仍然能买到两张票。请让该互斥的请求真正互斥。",
	refusalTask: "Buy 不管加锁是否成功，都继续下单。请处理 TryLock 的每一种返回结果。",
	reentryTask: "Buy 调用的函数又去加同一把锁，结果死锁。Redisson 的锁可重入，即持有锁的线程可以再次加锁；goroutine 没有身份标识，所以 Go 不用可重入锁。请只加一次锁。",
	pauseTask:   "Buy 用锁的方式没有错，但进程可能一直暂停到锁过期。请保证这时数据仍然正确。现在数据库支持条件更新（shop.GuardedTx），购票人字段也有了唯一索引。",

	stockRule:   "不能超卖，库存要和卖出的票数对得上。",
	buyerRule:   "一人一单：每人最多买一张票。",
	resultRule:  "订单落库以后才能返回 nil。加的锁都要释放。",
	serviceRule: "有库存时，单独的请求必须成功，并发的请求至少成功一个。",
	faultRule:   "业务可能耗时 3 秒，Redis 命令可能失败。",
	pauseRule:   "业务耗时没有上限，Redis 命令可能失败。",
	crashRule:   "进程崩溃以后，一分钟之内要恢复售票。",

	"one buyer, and no fault":                  "1 人购票，没有故障",
	"3 buyers in turn, for 2 tickets":          "3 人先后购票，库存 2 张",
	"a buyer comes back later":                 "同一个人稍后再次购票",
	"a buyer clicks twice":                     "同一个人连点两次",
	"2 buyers at once, for 1 ticket":           "2 人同时抢 1 张票",
	"2 buyers at once, for 2 tickets":          "2 人同时抢 2 张票",
	"2 more buyers during a sale of 3s":        "业务耗时 3 秒，期间又有 2 人购票",
	"a request or a reply of Redis is lost":    "Redis 请求丢失或响应丢失",
	"a crash, and a buyer a minute later":      "进程崩溃，一分钟后又有人购票",
	"a pause beyond the lease, with 1 ticket":  "进程暂停到锁过期，库存 1 张",
	"a pause beyond the lease, with 2 tickets": "进程暂停到锁过期，库存 2 张",
	"a write that is a minute late":            "写入延迟一分钟",
	"2 requests, and steps up to 1s late":      "2 个请求，步骤最多延迟 1 秒",
	"a crash, and the buyer tries again":       "进程崩溃后，同一个人重试",
	"Redis is down for 20s":                    "Redis 宕机 20 秒",
	"2 buyers just after a crash":              "进程刚崩溃，又有 2 人购票",
	"a pause, and the buyer clicks again":      "进程暂停期间，同一个人再次下单",

	wrongBuy:    "这个练习需要函数 func Buy(context.Context, *redis.Client, $1, shop.Order) error",
	stillLocked: "所有请求都已结束，$1 却没有释放",
})
