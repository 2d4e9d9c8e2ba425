package userlock

import "redislocklab/simulations/translate"

const chineseNextStep = "；请把 $2 复制为 $3，在里面调用你的锁，然后运行 `$4`"

// A reason that ends with a verb needs an entry of its own, because that verb would match the next step.
var _ = translate.Add(translate.Table{
	registersTwice:  "这把锁向所有模拟的进程共用的包注册了名称",
	"%s" + nextStep: "$1" + chineseNextStep,

	"the adapter fails at %s: panic: %s": "适配程序在 $1 发生 panic：$2",
	"%s" + unacquired:                    "$1；调用 Unlock 之前没有加锁成功过",
	needsNilCheck:                        "加锁失败之后也会调用 Unlock。如果适配器保存了锁的句柄，需要在 Unlock 里检查它是否为 nil。",

	"the lock opens its own connection to %s" + nextStep:       "这把锁自己建立到 $1 的连接" + chineseNextStep,
	"New starts a goroutine that never ends, at %s" + nextStep: "New 在 $1 启动了一个永远不结束的 goroutine" + chineseNextStep,
})
