package game

import "redislocklab/simulations/translate"

var _ = translate.Add(translate.Table{
	"%d moves, par %d": "已走 $1 步，最少 $2 步",
	"1 move, par %d":   "已走 1 步，最少 $1 步",
	"%d moves":         "$1 步",
	"1 move":           "1 步",

	// The goal.
	"The processes %s use this lock. You choose which of them takes the next step, and you win when the lock breaks one of %s; ? explains them. Type the letter of a move, then Enter.": "进程 $1 使用这把锁，由你决定下一步执行哪个进程。锁违反 $2 中的任意一项，你就赢了，输入 ? 查看含义。输入一步的字母，再按回车。",
	"The processes %s use this lock. You choose which of them takes the next step, and you win when the lock breaks %s: %s Type the letter of a move, then Enter.":                      "进程 $1 使用这把锁，由你决定下一步执行哪个进程。锁违反 $2，你就赢了。$2 的含义：$3输入一步的字母，再按回车。",
	"This lock keeps its own promises in all %s schedules: %s.": "在全部 $1 个调度序列里，这把锁都遵守它自己的保证：$2。",
	"Break one of %s; ? explains them.":                         "目标：让锁违反 $1 中的任意一项，输入 ? 查看含义。",
	"Break %s: %s":                                              "目标：让锁违反 $1。$2",

	// The list of the promises.
	"owner-only: %s":   "owner-only：$1",
	"exclusion: %s":    "exclusion：$1",
	"no-orphan: %s":    "no-orphan：$1",
	"bounded-wait: %s": "bounded-wait：$1",
	"told: %s":         "told：$1",
	"honest: %s":       "honest：$1",
	"fenced: %s":       "fenced：$1",

	// The moves.
	"%s  %s: write to the protected resource":                       "$1  $2: 写入受保护的资源",
	"%s: write to the protected resource":                           "$1: 写入受保护的资源",
	"%s  %s: write to the protected resource;":                      "$1  $2: 写入受保护的资源；",
	"%s: write to the protected resource;":                          "$1: 写入受保护的资源；",
	"%s  %s: resume":                                                "$1  $2: 恢复执行",
	"%s: resume":                                                    "$1: 恢复执行",
	"%s  %s: continue, and send nothing":                            "$1  $2: 继续执行，不发送命令",
	"%s: continue, and send nothing":                                "$1: 继续执行，不发送命令",
	"t  the lease ends":                                             "t  锁过期",
	"t  time passes: %s":                                            "t  时间前进 $1",
	"f  a fault: a crash, a lost request, a lost reply, or a pause": "f  故障：崩溃、请求丢失、响应丢失或者暂停",

	// Why a move is impossible.
	"%s: it has crashed": "$1：已崩溃",
	"%s: it is paused until another move has been made":    "$1：已暂停，先走别的一步",
	"%s: it waits for the lock":                            "$1：正在等待锁",
	"%s: it waits":                                         "$1：正在等待",
	"%s: it has finished":                                  "$1：已执行完",
	"time: no process holds the lock, so no lease can end": "时间：没有进程持有锁，所以不会有锁过期",
	"time: the lock has no TTL, so it never expires":       "时间：锁没有 TTL，永不过期",
	"time: the only expiry has been used":                  "时间：唯一一次过期已经用完",
	"time: all %d expiries have been used":                 "时间：$1 次过期已经全部用完",
	"time: no lease can expire in this game":               "时间：这一局里锁不会过期",
	"a fault: no process can take a step with one":         "故障：没有进程可以执行带故障的一步",
	"a fault: the only one has been used":                  "故障：唯一一个故障已经用完",
	"a fault: all %d have been used":                       "故障：$1 个故障已经全部用完",

	// The faults.
	"A fault happens at a move. Type both letters:":         "故障发生在某一步。两个字母一起输入：",
	"No fault is possible now.":                             "现在不能发生故障。",
	"%s  the process crashes before it sends the command":   "$1  进程在发送命令之前崩溃",
	"%s  Redis executes it, and then the process crashes":   "$1  Redis 执行命令以后，进程崩溃",
	"%s  the request is lost":                               "$1  请求丢失",
	"%s  Redis executes it, but the reply is lost":          "$1  Redis 执行命令，但响应丢失",
	"%s  Redis executes it, and then the process is paused": "$1  Redis 执行命令以后，进程暂停",
	"the process crashes before it sends the command":       "进程在发送命令之前崩溃",
	"Redis executes it, and then the process crashes":       "Redis 执行命令以后，进程崩溃",
	"the request is lost":                                   "请求丢失",
	"Redis executes it, but the reply is lost":              "Redis 执行命令，但响应丢失",
	"Redis executes it, and then the process is paused":     "Redis 执行命令以后，进程暂停",

	// The commands.
	"h hint  u undo  r restart  p another promise  n next level  ? help  q quit":     "h 提示  u 撤销  r 重新开始  p 换一项保证  n 下一关  ? 帮助  q 退出",
	"a    A takes its next step; aab makes three moves":                              "a    A 执行下一步；aab 连续走三步",
	"ac   a step of A with a fault: it crashes; f lists the faults":                  "ac   A 在这一步发生故障：崩溃；f 列出所有故障",
	"t    time passes until a lease ends, or until a process can take a step":        "t    时间前进，直到锁过期，或者有进程可以执行下一步",
	"uuu  undoes three moves, also after the end":                                    "uuu  撤销三步，结束以后也可以",
	"par  the smallest number of moves that wins":                                    "最少 取胜所需的最少步数",
	"This game allows %s. For more, start it with EXPIRIES=2, FAULTS=2 or ACTORS=3.": "这一局的范围：$1。要扩大范围，用 EXPIRIES=2、FAULTS=2 或 ACTORS=3 重新启动。",
	"Type the letter of a move, then Enter.":                                         "输入一步的字母，再按回车。",
	"%s is not a move. Type the letter of a move, then Enter.":                       "$1 不是有效的一步。输入一步的字母，再按回车。",
	"%s is not possible now.":                                                        "现在不能走 $1。",
	"You can undo %s at this point.":                                                 "现在最多能撤销 $1。",
	"No other promise can be broken here.":                                           "这把锁没有其他可以违反的保证。",
	"This is the last lock.":                                                         "这是最后一把锁。",

	// The hints.
	"%s can be broken in %s. Type h for more.":                                                                            "$2就能让锁违反 $1。再输入 h 查看更多提示。",
	"Let time pass next. Type h for more.":                                                                                "下一步让时间前进。再输入 h 查看更多提示。",
	"%s moves next. Type h for more.":                                                                                     "下一步执行 $1。再输入 h 查看更多提示。",
	"This cannot be won from here. Undo %s: %s":                                                                           "从这里已经不能取胜。撤销 $1：$2",
	"There is no hint: too many schedules are possible from here.":                                                        "没有提示：从这里开始的执行顺序太多。",
	"There are too many schedules to try them all, so a win may be impossible.":                                           "执行顺序太多，无法穷举，所以不一定能取胜。",
	"This cannot be won: the search tried %s schedules (%s), and none of them wins. Type p to break another promise: %s.": "这一局无法取胜：试了 $1 个调度序列（$2），都不能取胜。输入 p 换一项保证：$3。",
	"This cannot be won: the search tried %s schedules (%s), and none of them wins.":                                      "这一局无法取胜：试了 $1 个调度序列（$2），都不能取胜。",
	"Searching for a win: %s schedules tried …":                                                                           "正在寻找取胜的走法：已试 $1 个调度序列……",

	// The end.
	"This run has ended. u undoes a move, r restarts.":                         "这次运行已经结束。u 撤销一步，r 重新开始。",
	"All processes have finished, and no promise was broken. u undoes a move.": "所有进程都已执行完，锁没有违反保证。u 撤销一步。",
	"No process can move, and no promise was broken. u undoes a move.":         "没有进程能继续执行，锁没有违反保证。u 撤销一步。",
	"The run ends after %s, and no promise was broken. u undoes a move.":       "走了 $1，运行结束，锁没有违反保证。u 撤销一步。",
	"BROKEN  You have won in %s; %d are enough. n starts the next lock.":       "BROKEN  你用 $1取胜，最少只要 $2 步。输入 n 进入下一把锁。",
	"BROKEN  You have won in %s. n starts the next lock.":                      "BROKEN  你用 $1取胜。输入 n 进入下一把锁。",
	"BROKEN  You have won in %s; %d are enough.":                               "BROKEN  你用 $1取胜，最少只要 $2 步。",
	"BROKEN  You have won in %s.":                                              "BROKEN  你用 $1取胜。",
})
