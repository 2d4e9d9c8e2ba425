package userlock

import "redislocklab/simulations/translate"

const chineseNextStep = "；请把 $2 复制为 $3，在里面调用你的锁，然后运行 `$4`"

// A reason that ends with a verb needs an entry of its own, because that verb would match the next step.
var _ = translate.Add(translate.Table{
	registersTwice:  "这把锁向所有模拟的进程共用的包注册了名称",
	"%s" + nextStep: "$1" + chineseNextStep,

	"the lock opens its own connection to %s" + nextStep:       "这把锁自己建立到 $1 的连接" + chineseNextStep,
	"New starts a goroutine that never ends, at %s" + nextStep: "New 在 $1 启动了一个永远不结束的 goroutine" + chineseNextStep,
})
