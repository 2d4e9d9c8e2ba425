package foreign

import "redislocklab/simulations/translate"

const (
	neededNew = "需要函数 New(client redis.UniversalClient, name string)，返回值要有方法 TryLock(context.Context, time.Duration) (bool, error) 和 " +
		"Unlock(context.Context) error；或者函数 Subject() locks.Subject"
)

// Why a lock cannot be built. Messages of the compiler and of the go command stay as they are.
var _ = translate.Add(translate.Table{
	"Go cannot download a module; check the network and GOPROXY: %s": "Go 无法下载模块，请检查网络和 GOPROXY：$1",
	"there is no folder %s":                                                "没有目录 $1",
	"%s is a file; LOCK must be the folder of a package":                   "$1 是文件，LOCK 必须是 package 所在的目录",
	"%s cannot be read":                                                    "无法读取 $1",
	"%s has no Go files; LOCK must be the folder of the lock's package":    "$1 里没有 Go 文件，LOCK 必须是锁的 package 所在的目录",
	"%s has no Go files except tests":                                      "$1 里除了测试没有 Go 文件",
	"%s uses %s, and cannot be built once for each process":                "$1 使用了 $2，无法为每个进程单独编译",
	"%s is a package main, which cannot be imported":                       "$1 是 package main，不能 import",
	"the lock needs Go %s, but this is %s":                                 "这把锁需要 Go $1，当前版本是 $2",
	"the lock uses %s instead of go-redis v9":                              "这把锁使用 $1，而不是 go-redis v9",
	"a program in Go needs a go.mod; in %s, run `%s`":                      "Go 程序需要 go.mod；请在 $1 里运行 `$2`",
	"there is no file %s":                                                  "没有文件 $1",
	"Subject is %s; it must be func() locks.Subject":                       "Subject 的类型是 $1，必须是 func() locks.Subject",
	"package %s has no function %s; " + wanted + " (%s)":                   "package $1 没有函数 $2；" + neededNew + "（见 $3）",
	"%s is %s; " + wanted + " (%s)":                                        "$1 的类型是 $2；" + neededNew + "（见 $3）",
	"%s returns %s, which has no method %s; " + wanted + " (%s)":           "$1 返回 $2，它没有方法 $3；" + neededNew + "（见 $4）",
	"%s returns %s, whose method %s has another type; " + wanted + " (%s)": "$1 返回 $2，它的方法 $3 类型不符；" + neededNew + "（见 $4）",
})
