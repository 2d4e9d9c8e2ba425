package judge

import "redislocklab/simulations/translate"

var _ = translate.Add(translate.Table{
	"%s deleted the lock that %s holds":                                                            "$1 删除了 $2 持有的锁",
	"%s deleted the lock that %s holds: both use the same token":                                   "$1 删除了 $2 持有的锁：两者使用了相同的唯一标识",
	"%s overwrote the lock that %s holds":                                                          "$1 覆盖了 $2 持有的锁",
	"%s changed the lease of the lock that %s holds":                                               "$1 修改了 $2 持有的锁的过期时间",
	"%s acquired the lock that %s holds":                                                           "$1 拿到了 $2 正持有的锁",
	"a command of %s freed the lock that %s was acquiring":                                         "$1 的一条命令释放了 $2 正在获取的锁",
	"a command of %s lets other processes acquire the lock that %s holds":                          "$1 的一条命令让其他进程能拿到 $2 持有的锁",
	"a command of %s lets other processes acquire the lock that %s holds: both use the same token": "$1 的一条命令让其他进程能拿到 $2 持有的锁：两者使用了相同的唯一标识",
	"the lease of %s has ended after %s, although its TTL was %s":                                  "$1 的锁在 $2 后过期，而它的 TTL 是 $3",

	"%s and %s are in the critical section at the same time": "$1 和 $2 同时在临界区里",
	"%s's lock reports success, but %s":                      "$1 的锁返回加锁成功，但$2",
	"Redis did not grant it the lock":                        " Redis 里它并没有拿到锁",
	"it has sent no command":                                 "它没有发送任何命令",

	"%s is told that its lock is lost, but it still holds it for %s":             "$1 收到锁已丢失的通知，但它还会持有锁 $2",
	"%s is told that its lock is lost, because %s, but it still holds it for %s": "$1 收到锁已丢失的通知（原因：$2），但它还会持有锁 $3",
	"%s had lost the lock, but its Unlock reported success":                      "$1 的锁早已丢失，但 Unlock 返回成功",
	"%s has lost the lock, but its lock has not reported that":                   "$1 的锁已丢失，但没有通知它",

	"%s is locked out by its own key: only the reply was lost":               "$1 被自己的 key 挡住，无法加锁：加锁命令已经执行，只是响应丢失",
	"%s is locked out by its own key":                                        "$1 被自己的 key 挡住，无法加锁",
	"%s is told that another process holds the lock, but the key is its own": "$1 得到“锁由其他进程持有”的结果，但 key 是它自己的",
	"%s has released the lock, but its Unlock reports that it did not":       "$1 已经释放了锁，但 Unlock 返回失败",
	"%s has lost its lock, but it could reach Redis":                         "$1 丢失了锁，但它一直能连上 Redis",
	"%s crashed, and its lock is still not free after its TTL of %s":         "$1 已崩溃，过了 TTL（$2）锁仍未释放",
	"%s crashed, and its lock never expires":                                 "$1 已崩溃，它的锁永不过期",
	"%s crashed, and its lock stays for %s, although its TTL was %s":         "$1 已崩溃，它的锁还会保留 $2，而它的 TTL 是 $3",
	"%s does not use its lock any more, but has not released it":             "$1 不再使用锁，但没有释放它",
	"%s has finished, but has not released its lock":                         "$1 已结束，但没有释放锁",
	"%s has finished, and its lock outlives its TTL":                         "$1 已结束，过了 TTL 它的锁仍未过期",
	"%s has finished, but its lock still sends commands":                     "$1 已结束，但它的锁还在发送命令",
	"no process holds the lock, but no process can acquire it":               "没有进程持有锁，但也没有进程能加锁",

	"%s waited %s, but its time limit was %s":                                             "$1 等待了 $2，而等待超时是 $3",
	"%s gave up after %s, but its time limit was %s, and Redis has answered":              "$1 等了 $2 就放弃，但等待超时是 $3，而且 Redis 响应正常",
	"%s is still waiting, but its time limit ended at %s":                                 "$1 仍在等待，但它在 $2 就应该超时返回",
	"the lock was free for %s while a process waited for it":                              "锁空闲了 $1，却还有进程在等待",
	"no process has held the lock for %s, but the process that waits does not acquire it": "$1 内没有进程持有锁，但等待的进程仍拿不到它",
	"the lock is free, but %s still waits for it":                                         "锁已空闲，但 $1 仍在等待",
	"the resource accepted a write by %s after one by a newer holder":                     "在新持有者写入之后，资源仍接受了 $1 的写入",
	"a call does not return, or never stops sending commands":                             "调用没有返回，或者不停地发送命令",

	"%s has released its lock, but has then created the key again": "$1 已经释放了锁，之后却又创建了 key",

	CrashHalf:      "进程崩溃后，锁最多再占用一个 TTL。",
	halfOfNoOrphan: "no-orphan（仅限崩溃）",

	meanings[0].sentence: "任何命令都不会删除或修改其他进程设置的 key。",
	meanings[1].sentence: "两个进程不会同时在临界区里，除非其中一个处于暂停状态，或者已收到锁丢失的通知。",
	meanings[2].sentence: "进程崩溃后，锁最多再占用一个 TTL。支持阻塞等待的锁还保证：响应丢失后，发送命令的进程不会被自己的 key 挡住。",
	meanings[3].sentence: "等待不会超过设定的超时；锁空闲以后，半秒内就有等待者拿到它。",
	meanings[4].sentence: "锁丢失时，只要持有者没有暂停，它就会在其他进程能加锁之前收到通知。",
	meanings[5].sentence: "进程不会因为自己先前的命令而加锁失败，或者得到“未持有锁”的结果。",
	meanings[6].sentence: "资源收到过更大的 fencing token 以后，会拒绝较小的。",
})
