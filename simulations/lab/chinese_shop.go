package lab

import (
	"redislocklab/simulations/translate"
)

var _ = translate.Add(translate.Table{
	"The simplest run that damages the data:":                "让数据出错的最简单的时序：",
	"The data is right in all %s runs. This is one of them:": "全部 $1 次运行的数据都正确，下面是其中一次：",
	"Tried: two buyers, %s.":                                 "穷举范围：两个买家，$1。",
	"The handler is %s in %s.":                               "代码是 $2 里的 $1。",

	breaksAnyway:  "即使没有暂停或故障，这种写法也会让数据出错。",
	unaffected:    "这种写法在 Redis 里没有会受这种暂停或故障影响的数据。",
	slowIsNoPause: "这里没有注入进程暂停，是业务本身的耗时超过了租约。",
})
