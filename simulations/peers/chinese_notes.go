package peers

import "redislocklab/simulations/translate"

// What the libraries do not promise, and the reasons for their verdicts.
var _ = translate.Add(translate.Table{
	"Without a RetryStrategy, it tries only once":                     "不设置 RetryStrategy 时，它只尝试一次",
	"It tries 32 times, unless you set WithTries":                     "它默认尝试 32 次，可以用 WithTries 修改",
	"The caller has to extend the lease":                              "续期由调用方负责",
	"The caller has to check Until":                                   "调用方要自己检查 Until",
	"There is no fencing token":                                       "没有 fencing token",
	"One server can lose the lock":                                    "只用一台 Redis 时，锁可能丢失",
	"An explicit lease is not renewed":                                "指定了 leaseTime 就不会续期",
	"Only RFencedLock has a fencing token":                            "RFencedLock 才有 fencing token",
	"With the settings for one server, Redisson waits for no replica": "采用单机配置时，Redisson 不等待从节点确认",

	"Each Obtain creates a new token, and does not recognize the key of the last one (redislock.go:60-65).":                                                                                                  "每次 Obtain 都生成新的唯一标识，重试时认不出自己的 key（redislock.go:60-65）。",
	"It waits for the reply, and keeps a lock that comes too late (redislock.go:80). A context does not interrupt go-redis (see ContextTimeoutEnabled).":                                                     "它会一直等到响应，超时以后才拿到的锁也不释放（redislock.go:80）。context 结束时，go-redis 不会中断正在执行的命令（见 ContextTimeoutEnabled）。",
	"A resent release finds no key, and returns an error although it worked.":                                                                                                                                "重发的解锁命令找不到 key，于是解锁明明成功了，却返回错误。",
	"It holds without renewing: the context of the work ends at Until (mutex.go:50), before another process can acquire the lock. The work is cancelled, so dead-connection, which demands renewal, breaks.": "不续期也能通过，是因为业务的 context 在 Until 结束（mutex.go:50），早于其他进程拿到锁。代价是业务被取消，所以要求续期的 dead-connection 未通过。",
	"A resent script does not recognize its own key (lock.go:434-437).":                                                                                                                                      "重发的加锁脚本认不出自己的 key（lock.go:434-437）。",
	"It waits for the reply to a renewal beyond the current lease, and sends no other (lock.go:182-183). Then it deletes the key before it tells the holder (lock.go:293).":                                  "它等待续期响应的时间比锁剩余的时间还长，其间不再续期（lock.go:182-183）。续期失败后，它先删除 key，再通知持有者（lock.go:293）。",
	"When its connection breaks, it checks its key and tells the holder (lock.go:215-228), but not always in time.":                                                                                          "连接断开时，它立即检查 key 并通知持有者（lock.go:215-228），但不是每次都来得及。",
	"They wait for the reply, and keep a lock that comes too late (RedissonLock.java:278-282, RedissonFencedLock.java:241-249, lock.py:232-234).":                                                            "它们会一直等到响应，超时以后才拿到的锁也不释放（RedissonLock.java:278-282，RedissonFencedLock.java:241-249，lock.py:232-234）。",
	"The lock is reentrant: the thread's next attempt raises the hold count to two, and one unlock leaves it held (RedissonLock.java:222, 354).":                                                             "锁是可重入的：同一线程再次加锁，重入次数变为 2，解锁一次只减到 1（RedissonLock.java:222、354）。",
	"It holds, because it never resends these commands (RedissonLock.java:219, 345).":                                                                                                                        "通过，因为它从不重发加锁和解锁的命令（RedissonLock.java:219、345）。",
	"The watchdog only logs a failed renewal (RenewalTask.java:173).":                                                                                                                                        "续期失败时，看门狗只记录日志（RenewalTask.java:173）。",
	"SET NX does not recognize its own key (lock.py:220, 248). redis.Redis(host, port) resends up to ten times (client.py:346); a client from from_url never does.":                                          "SET NX 认不出自己留下的 key（lock.py:220、248）。用 redis.Redis(host, port) 创建的客户端最多重发 10 次（client.py:346），用 from_url 创建的不重发。",
	"It limits the number of attempts, not the time (redlock.js:427).":                                                                                                                                       "它只能限制尝试次数，不能限制等待时间（redlock.js:427）。",
	"A resent release finds no key, and fails (redlock.js:282).":                                                                                                                                             "重发的解锁命令找不到 key，unlock 报错（redlock.js:282）。",
})
