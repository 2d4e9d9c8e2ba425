package docgen

import "redislocklab/simulations/internal/course"

// word returns a word of a generated table or title in the language of the current document.
func (g *Generator) word(english string) string {
	if word, found := chineseWords[english]; found && g.translated {
		return word
	}
	return english
}

// words returns the cells of a row in the language of the current document.
func (g *Generator) words(english []string) (row []string) {
	for _, cell := range english {
		row = append(row, g.word(cell))
	}
	return row
}

// chineseWords does not have the names that a reader types, such as those of the races.
var chineseWords = map[string]string{
	asText: "文字版",

	// Races and promises.
	"race":         "故障场景",
	"promise":      "保证",
	"what happens": "发生了什么",

	// The comparison of the stages.
	"stage":                            "阶段",
	"Adds":                             "新增",
	"one SET with NX and a TTL":        "一条带 NX 和过期时间的 SET",
	"an owner token":                   "唯一标识",
	"a Lua script for the release":     "用 Lua 脚本解锁",
	"waiting, with a time limit":       "限时等待",
	"a watchdog that renews the lease": "看门狗续期",
	"Atomic acquisition":               "原子加锁",
	"Safe release":                     "安全解锁：不误删别人的锁",
	"Waiting":                          "阻塞等待",
	"Renewal":                          "自动续期",
	"no":                               "不支持",
	"Suitable for":                     "适用场景",
	"lessons only":                     "仅供学习",
	"short work, without waiting":      "短任务，抢不到锁就放弃",
	"short work, with waiting":         "短任务，抢不到锁就等待",
	"long work":                        "长任务",
	", ":                               "、",

	"yes":                                "支持",
	"Round trips to acquire and release": "加锁加解锁的网络往返次数",
	"Needs from Redis":                   "对 Redis 的要求",
	"7.0, scripts":                       "7.0，Lua 脚本",
	"6.0.6, scripts, one connection per waiter":      "6.0.6，Lua 脚本，每个等待者一个连接",
	"the same, and one command per third of the TTL": "同左，另外每三分之一个 TTL 一条命令",
	"The caller must":                               "调用方要做的事",
	"retry, and finish within the lease":            "自己重试，并在锁过期前执行完",
	"the same":                                      "同左",
	"finish within the lease":                       "在锁过期前执行完",
	"stop when `Context()` ends, and always unlock": "`Context()` 取消后停止业务，并且一定要解锁",

	// The comparison of article 2.
	"SETNX with EXPIRE":                          "SETNX + EXPIRE",
	"Complexity (not measured)":                  "实现复杂度（未实测）",
	"simple":                                     "简单",
	"simple, with the library":                   "简单，由库完成",
	"higher: you write scripts":                  "稍复杂，要写脚本",
	"Atomicity: `crash-before-expire` (stage 1)": "原子性：`crash-before-expire`（第 1 阶段）",
	"Renewal: `overrun` (stage 5)":               "锁续期：`overrun`（第 5 阶段）",
	"Release guarantee: `misdelete`, `gc-pause` (stages 2 and 3)":  "锁释放保障：`misdelete`、`gc-pause`（第 2、3 阶段）",
	"%s with a unique token; %s with the constant one of its demo": "传入唯一标识时 %s；像示例那样传入常量时 %s",
	"Performance: commands to acquire and release":                 "性能：加锁加解锁的命令数",
	"Dependencies (not measured)":                                  "依赖（未实测）",
	"a Redis client":                                               "Redis 客户端",
	"Redisson, in Java":                                            "Redisson（Java）",
	"Suitable for (our conclusion)":                                "适用场景（我们的结论）",
	"long work, with waiting (stage 5)":                            "长任务，可以等待（第 5 阶段）",
	"short work, without waiting (stage 3)":                        "短任务，不等待（第 3 阶段）",
	"Error handling: `lost-reply` (stage 4)":                       "错误处理：`lost-reply`（第 4 阶段）",

	// The costs of a failure.
	"cost of a failure":   "未通过的后果",
	course.TwoHolders:     "两个持有者",
	course.Blocked:        "锁永远不释放",
	course.BlockedForATTL: "锁白白占用，最多一个 TTL",
	course.LateWait:       "等待时间过长",
	course.WrongError:     "返回的结果或错误不对",
	course.LostEarly:      "本来保得住的锁丢了",

	// The summaries of the races.
	"a crash while acquiring the lock":       "加锁途中进程崩溃",
	"Unlock after the lease has ended":       "锁过期以后才解锁（误删）",
	"a pause inside Unlock":                  "解锁途中遇到 GC 停顿",
	"a release while others wait":            "解锁时有进程在等待",
	"a time limit on a slow network":         "网络很慢时限时等待",
	"the holder crashes while another waits": "持有者崩溃，有进程在等待",
	"the reply to TryLock is lost":           "加锁的响应丢失",
	"the client sends a command twice":       "客户端自动重发命令",
	"the work outlasts the lease":            "业务没执行完，锁先过期",
	"the holder cannot reach Redis":          "持有者连不上 Redis",
	"one connection never replies":           "一个连接始终没有响应",
	"a long pause before a write":            "写入之前长时间暂停",
	"a replica takes over without the lock":  "主从切换，锁还没同步",
}
