package external

import "redislocklab/simulations/translate"

var _ = translate.Add(translate.Table{
	"the program has not returned from %s within %s":         "程序在 $2 内没有从 $1 返回",
	"the program has not returned from %s after %d commands": "程序发送了 $2 条命令，仍然没有从 $1 返回",
	"the program uses %s, which cannot be simulated":         "程序用到了无法模拟的功能（$1）",
	ownClockFeature: "本机时钟",
})
