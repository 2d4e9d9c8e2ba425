package simulations

import "redislocklab/simulations/translate"

// What happens in the races.
var _ = translate.Add(translate.Table{
	"the process crashes between two commands of TryLock, or after the last":                  "进程在 TryLock 的两条命令之间，或最后一条之后崩溃",
	"Redis fails over to a replica that has not received the lock":                            "Redis 主从切换，而从节点还没有收到这把锁",
	"the process is paused inside Unlock until its lease has ended":                           "进程在 Unlock 执行到一半时暂停，直到锁过期",
	"two processes wait, and each release hands the lock to one":                              "两个进程在等待，每次解锁唤醒其中一个",
	"the holder crashes while another process waits":                                          "持有者崩溃，另一个进程正在等待",
	"the reply to TryLock is lost, and the client does not resend the command":                "TryLock 的响应丢失，而且客户端不重发命令",
	"the process is paused until its lease has ended, and then unlocks":                       "进程暂停到锁过期，恢复后解锁",
	"the work takes longer than the lease":                                                    "业务执行时间超过锁的过期时间",
	"Redis never replies on one connection of the holder":                                     "持有者有一个连接一直收不到响应",
	"the network is slow, and then the holder cannot reach Redis":                             "网络变慢，随后持有者与 Redis 断开",
	"the connection breaks after a command, and the client resends it (go-redis: by default)": "命令执行后连接断开，客户端自动重发（go-redis 默认如此）",
	"the process is paused between its check and its write":                                   "进程在检查锁和写入数据之间暂停",
	"the network is slow, and the wait has a time limit":                                      "网络变慢，而等待有超时限制",
})
