package docgen

import "redislocklab/simulations/translate"

// What each package does, in the words of its comment.
var _ = translate.Add(translate.Table{
	"role":                    "职责",
	"engine":                  "引擎",
	"check of a lock":         "检验锁",
	"check of an application": "检验业务代码",
	"code of users":           "用户的代码",
	"servers and clock":       "服务器和时钟",
	"more locks":              "其他锁",
	"course and commands":     "课程和命令",
	"output and documents":    "输出和文档",
	"utilities":               "工具",

	"is a ticket shop that shows what a lock is for, and what it cannot do":            "售票的例子：锁有什么用，又有什么做不到",
	"runs handlers of the ticket shop on a model of its database, and checks the data": "在数据库模型上运行售票的 handler，并检查数据",

	"finds the cheapest schedule that ends in a violation":                   "寻找代价最小的出错调度序列",
	"finds a synctest bubble that makes no progress":                         "发现卡住的 synctest bubble",
	`defines the notation for the order of steps in a run, such as "AAAtBA"`: "定义调度序列的写法，例如 AAAtBA",

	"is the runtime: it runs processes one step at a time, injects faults into their Redis commands, and reports what happens": "运行时：让进程逐步执行，向 Redis 命令注入故障，并报告发生的事件",
	"checks an application: it runs the user's processes with every schedule, and the user's assertions decide":                "按所有调度序列运行用户的进程，由用户的断言判定对错",

	"defines the races, one in each file, and the verdict that each lock is expected to get": "故障场景，每个文件一个，以及每把锁的预期结果",

	"contains the locks of three articles with all their faults, so that the simulator can judge them like any other lock": "三篇文章里的锁，保留了所有 bug，可以像其他锁一样检验",

	"compares the exported API of Go modules with a snapshot": "把 Go 模块导出的 API 与快照对比",

	"has three locks that go beyond the stages": "三把进阶的锁",
	"is stage 5 with a fencing token: a number that grows with every acquisition, so that a Store can refuse a write that comes too late": "第 5 阶段的锁加上 fencing token：每次加锁都会递增的数字，存储端用它拒绝迟到的写入",
	"is stage 3 without a script: one command, DELEX, compares and deletes":                                                               "不用 Lua 脚本的第 3 阶段：一条 DELEX 命令完成“判断 + 删除”",
	`is a lock on several independent Redis servers: Redlock, as redis.io specifies it ("Distributed Locks with Redis")`:                  "多台独立 Redis 上的锁：redis.io 规范里的 Redlock",

	"runs a lock in a testing/synctest bubble and explains in one sentence how the lock ends it: by a panic, a leak, a deadlock or a loop without end, with the line of the lock": "在 testing/synctest 的 bubble 里运行锁；锁出现 panic、goroutine 泄漏、死锁或死循环时，用一句话说明原因，并指出所在的行",
	"replaces the standard library's sync for locks that run in a synctest bubble":                                                                                                "锁在 bubble 里运行时，用来代替标准库的 sync",

	"lets one function handle every command between a go-redis client and Redis, so that it can delay, lose or repeat commands": "用一个函数拦截 go-redis 客户端和 Redis 之间的所有命令，可以延迟、丢弃或重发",

	"lists what the lab can do":                            "所有命令的列表",
	"tests rules for locks, on any Redis":                  "检验锁的基本规则，可以用任何 Redis",
	"measures the CPU time that this process has consumed": "测量本进程使用的 CPU 时间",
	"keeps the generated parts of the documents up to date: tables, timelines, code excerpts and pictures that follow from a run or from the source code": "更新文档里自动生成的部分：表格、时序图、代码片段和图片",

	"renders a trace as text": "把 trace 画成文字版时序图",
	"renders a trace as SVG":  "把 trace 画成 SVG 图片",
	"provides a Redis server inside this process, on the fake clock of a synctest bubble":                                                                                                                  "内嵌在本进程里的 Redis 服务端，使用 bubble 的模拟时钟",
	"takes from source files the lines that a lesson or a document shows: a function or a file without comments (source.go), some of its lines (select.go), or the changes between two versions (diff.go)": "从源文件里取出课程和文档要展示的代码：去掉注释的函数或文件（source.go）、其中几行（select.go）、两个版本之间的改动（diff.go）",

	"is a model checker for locks: Explore executes every interleaving within bounds, and Replay one of them": "锁的模型检查器：Explore 在给定范围内穷举执行顺序，Replay 复现其中一个",

	"builds a lock in any folder together with the judge":                                                                                                                    "把任意目录里的锁和 judge 一起编译",
	"replaces some functions that a lock calls while it is judged":                                                                                                           "检验期间，代替锁调用的某些函数",
	"judges a lock that is a program in another language, with its own Redis client":                                                                                         "检验用其他语言编写的锁，锁使用自己的 Redis 客户端",
	"tests a lock on Redis, or the code that uses one, inside an ordinary go test and without a Redis server":                                                                "在普通的 go test 里检验锁或使用锁的代码，不需要 Redis 服务器",
	"lets a player schedule the processes, and win by breaking a lock":                                                                                                       "游戏：玩家决定执行顺序，锁出错就算赢",
	"decides who owns the lock, from what Redis holds, and which promises are broken":                                                                                        "根据 Redis 里的数据判断锁归谁，以及违反了哪些保证",
	"is the program that runs the commands of the lab in every folder":                                                                                                       "可以在任何目录里运行的命令行程序",
	"finds the source code of the lab on this computer: a clone, or a module in the module cache":                                                                            "查找本机上的项目源代码：克隆的仓库，或者模块缓存",
	"runs the commands that package commands lists: it runs races, explores locks, judges exercises, and prints the results":                                                 "执行 commands 包列出的命令：运行故障场景、穷举执行顺序、检验练习，并输出结果",
	"defines the interfaces of a lock, and Subject, which describes a lock to be judged":                                                                                     "锁的接口，以及描述待检验的锁的 Subject",
	"shows Markdown in a terminal: Render":                                                                                                                                   "在终端里显示 Markdown：Render",
	"examines a lock before it is judged: Check":                                                                                                                             "检验之前先检查锁是否可用：Check",
	"runs races on real Redis servers, in real time":                                                                                                                         "在真实的 Redis 上按真实时间运行故障场景",
	"writes everything that the lab can show into one HTML page":                                                                                                             "把所有运行写进一个网页",
	"parses the goroutine stacks that the Go runtime prints: Parse for the text of a crash or a dump, Dump for the goroutines of this process, Callers for program counters": "解析 Go 运行时输出的 goroutine 调用栈：Parse 解析崩溃信息，Dump 返回本进程的 goroutine，Callers 解析程序计数器",

	"shows long output one screen at a time": "分屏显示较长的输出",
	"recognises the random tokens with which locks mark their owner, so that two runs with different tokens can be compared": "识别锁写入的唯一标识，这样唯一标识不同的两次运行也能比较",

	"has small locks for tests":                                        "测试用的小锁",
	"defines the record of a run as data: a Trace is a list of Events": "一次运行的记录：Trace 是 Event 的列表",

	"shows English texts in Chinese":                                          "把英文文字显示为中文",
	"judges a lock in any folder":                                             "检验任意目录里的锁",
	"reports what runs say about a lock":                                      "汇总锁的检验结果",
	"defines the exercises, and judges the locks that readers write in them":  "定义练习，并检验读者写的锁",
	"runs processes that use the same lock, and tells the judge what they do": "运行使用同一把锁的多个进程，并把它们的行为告诉 judge",
})
