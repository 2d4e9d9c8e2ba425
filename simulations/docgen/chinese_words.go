package docgen

import (
	"strings"

	"redislocklab/simulations/translate"
)

// word returns a word of a generated table or title in the language of the current document.
func (g *Generator) word(english string) string {
	if word, found := chineseWords[english]; found && g.translated {
		return word
	}
	return english
}

// head translates the first line of a table.
func (g *Generator) head(table string) string {
	head, rest, _ := strings.Cut(table, "\n")
	cells := strings.Split(head, " | ")
	for i, cell := range cells {
		name := strings.Trim(cell, "| ")
		cells[i] = strings.Replace(cell, name, g.word(name), 1)
	}
	return strings.Join(cells, " | ") + "\n" + rest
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
	"Lines of code":                    "代码行数",
	"Atomic acquisition":               "原子加锁",
	"Safe release":                     "安全解锁：不误删别人的锁",
	"Waiting":                          "阻塞等待",
	"Renewal":                          "自动续期",
	"no":                               "不支持",
	"[Cost](#costs)":                   "[开销](#开销)",
	"Suitable for":                     "适用场景",
	"lessons only":                     "仅供学习",
	"short work, without waiting":      "短任务，抢不到锁就放弃",
	"short work, with waiting":         "短任务，抢不到锁就等待",
	"long work":                        "长任务",
	"Known limits":                     "已知局限",
	"lost reply":                       "响应丢失",
	"resent command":                   "客户端自动重发",
	"network partition":                "网络分区",
	"dead connection":                  "失效的连接",
	"long pause":                       "进程长时间暂停",
	"failover":                         "主从切换",
	", ":                               "、",

	// The measured costs.
	"lock":                     "锁",
	"Lock and Unlock":          "加锁并解锁",
	"handoff, ms":              "唤醒下一个等待者（ms）",
	"commands per acquisition": "每次加锁的命令数",
}

// Parts of the documents that other packages write.
var _ = translate.Add(translate.Table{
	"Runs: %s. %s, %s, %s cores of %s; Redis %s": "测量 $1 次。$2，$3，$5 $4 核，Redis $6",

	"promises":                          "保证",
	"every interleaving":                "所有执行顺序",
	"schedules, or the one that breaks": "调度序列数，或者出错的调度序列",
	"lock":                              "锁",
	"commands to acquire it":            "加锁的命令数",
	"commands to release it":            "解锁的命令数",
	"states":                            "状态数",
	"with make":                         "使用 make",
	"without make":                      "不用 make",
	"command":                           "命令",
	"variables":                         "变量",
	"number":                            "编号",
	"number, %s":                        "编号，$1",
	"RACE or SCHEDULE":                  "RACE 或 SCHEDULE",
	"LOCK or PROGRAM or JAVA_LOCK with JAVA_CP, RACE or SCHEDULE, PROMISES":                        "LOCK 或 PROGRAM 或 JAVA_LOCK 和 JAVA_CP, RACE 或 SCHEDULE, PROMISES",
	"LOCK or PROGRAM or JAVA_LOCK with JAVA_CP, ACTORS, EXPIRIES, FAULTS, PROMISES, FORMAT, RULES": "LOCK 或 PROGRAM 或 JAVA_LOCK 和 JAVA_CP, ACTORS, EXPIRIES, FAULTS, PROMISES, FORMAT, RULES",
	"LOCK or PROGRAM or JAVA_LOCK with JAVA_CP, MOVES, ACTORS, EXPIRIES, FAULTS, PROMISES":         "LOCK 或 PROGRAM 或 JAVA_LOCK 和 JAVA_CP, MOVES, ACTORS, EXPIRIES, FAULTS, PROMISES",
	"(not on Windows) %s":        "（不支持 Windows）$1",
	"in `simulations/peers`: %s": "在 `simulations/peers` 里：$1",

	"%s; in `simulations/peers` and `simulations/shop/postgres`: %s": "$1；在 `simulations/peers` 和 `simulations/shop/postgres` 里：$2",
	"`go test -c %s` and `%s`":                                       "`go test -c $1` 和 `$2`",

	"what it does": "作用",
	"stage":        "阶段",
	"package":      "包",
})
