package lab

import "redislocklab/simulations/translate"

// What the lab answers if it cannot run a command.
var _ = translate.Add(translate.Table{
	"there is no command %s":                             "没有命令 $1",
	"%s needs make: run %s in a clone of the repository": "$1 需要 make，请在仓库目录内运行 $2",
	"%s has no argument %s; its arguments: %s":           "$1 没有参数 $2；它的参数：$3",
	"%s has no argument %s":                              "$1 没有参数 $2",
	"%s has at most %d arguments: %s":                    "$1 最多有 $2 个参数：$3",
	"%s has two values for %s":                           "$1 的参数 $2 有两个值",
	"%s needs more arguments: %s":                        "$1 还缺少参数：$2",

	"there is no command: only variables are given":                                       "只有变量，缺少命令",
	"there is no variable %s; the nearest name is %s":                                     "没有变量 $1，最接近的是 $2",
	"the home folder is unknown: type the path without ~":                                 "找不到用户主目录，请输入不带 ~ 的路径",
	"the address of a server needs its name, without spaces: REDIS_URL=redis://HOST:PORT": "服务器地址前面要写变量名，中间不能有空格：REDIS_URL=redis://HOST:PORT",

	"there is no race %s; RACE is one of:":                               "没有故障场景 $1；RACE 可以是：",
	"there is no lock %s; STAGE is a number from 1 to 5, or one of:":     "没有锁 $1；STAGE 可以是 1 到 5 的数字，或者：",
	"there is no stage %s: they are 1 to %d":                             "没有第 $1 阶段，只有 1 到 $2",
	"there is no exercise %s: they are 1 to %d":                          "没有练习 $1，只有 1 到 $2",
	"there is no promise %s; PROMISES can contain these:":                "没有保证 $1；PROMISES 可以包括：",
	"there is no SHOW=%s; SHOW=change shows the second part of a lesson": "没有 SHOW=$1；SHOW=change 显示一课的第二部分",
	"there is no SHOW=%s; SHOW=all shows all changes of a stage":         "没有 SHOW=$1；SHOW=all 显示一个阶段的全部改动",
	firstStage: "第 1 阶段是起点，可以与 simulations/articles/article2_setnx_expire.go 对比",

	"Expected:":      "预期：",
	lessonDoesNotFit: "代码的行为与本课的讲解不再一致，所以本课到此为止。",
	serverMayDiffer:  "原因也可能是 REDIS_URL 指定的服务器。不设置这个变量时，故障场景在模拟环境里运行。",
	restoreWithGit:   "可以用 git 还原代码。这会丢弃你对锁的修改，但保留你的练习：",
	restoreByCopying: "要还原代码，请从本项目的压缩包里重新复制 $1，但不要覆盖其中的练习。",
	marksUnexpected:  "^^^^^^ 标出与预期不符，或者违反了另一项保证的结果。其中第一个可以这样查看：$1",

	"STAGE is missing: STAGE=2 is stage 2": "缺少 STAGE，例如 STAGE=2 表示第 2 阶段",
	"RACE or STAGE is missing: %s":         "缺少 RACE 或 STAGE，例如：$1",
	"%s lists all races and locks":         "用 $1 列出所有故障场景和锁",
	"SCHEDULE is missing: %s":              "缺少 SCHEDULE，例如：$1",
	"SCHEDULE or RACE is missing: %s":      "缺少 SCHEDULE 或 RACE，例如：$1",
	"JAVA_LOCK is missing: it is the name of the adapter's class, such as com.shop.LabAdapter": "缺少 JAVA_LOCK，它是适配器的类名，例如 com.shop.LabAdapter",
	"LOCK is missing: %s": "缺少 LOCK，例如：$1",

	"%s: it must be a number from %d to %d":                          "$1：必须是 $2 到 $3 的数字",
	"%s: it must be a time, like 60s or 10m":                         "$1：必须是时间，例如 60s 或 10m",
	"%s is unknown: use FORMAT=json, or no FORMAT for text":          "不支持 $1：可以用 FORMAT=json；不设置 FORMAT 时输出文本",
	"%s is unknown: use RULES=all, or no RULES for the general ones": "不支持 $1：可以用 RULES=all；不设置 RULES 时只列出通用规则",

	"%s is no schedule: it has steps like A, A2, Ac, B, t (simulations/docs/explorer.md)": "$1 不是调度序列：它由 A、A2、Ac、B、t 这样的步骤组成（见 simulations/docs/explorer.md）",
	"step %d of %s, %s, is not enabled there; enabled steps: %s":                          "$2 的第 $1 步 $3 不能执行，此时可以执行：$4",

	// The server of REDIS_URL.
	"REDIS_URL must have the form redis://user:password@host:port/0 (rediss:// for TLS);":                       "REDIS_URL 的格式必须是 redis://user:password@host:port/0（TLS 用 rediss://）；",
	"in a password, write / as %2F, @ as %40, : as %3A, # as %23, ? as %3F, % as %25":                           "密码里的特殊字符要转义：/ 写作 %2F，@ 写作 %40，: 写作 %3A，# 写作 %23，? 写作 %3F，% 写作 %25",
	"REDIS_URL: races in real time need Redis 7.0 or later (PEXPIRETIME)":                                       "REDIS_URL：按真实时间运行需要 Redis 7.0 或更高版本（PEXPIRETIME）",
	"REDIS_URL must name a single server, but this is a Redis Cluster (make test-redis starts its own Cluster)": "REDIS_URL 必须是单个服务器，而这是 Redis Cluster（make test-redis 会自己启动 Cluster）",
	"%s stops or changes its servers, so it needs servers of its own.":                                          "$1 会停止或修改服务器，所以需要专用的服务器。",
	"%s needs %d servers, but REDIS_URL names one.":                                                             "$1 需要 $2 台服务器，而 REDIS_URL 只有一台。",
	"Without REDIS_URL it is simulated":                                                                         "不设置 REDIS_URL 时会模拟运行",
	"the server or this machine is too slow for a run in real time: try again":                                  "服务器或这台机器太慢，无法按真实时间运行，请再运行一次",

	couldNotRun: "有一个场景无法运行，用 go test ./simulations 查看原因",
	needsClone:  "这条命令要修改本项目的文件，请在仓库目录内运行",
})
