package meaning

import "redislocklab/simulations/translate"

var _ = translate.Add(translate.Table{
	acquired: "加锁成功",
	busy:     "被占用",
	renewed:  "续期成功",
	released: "已释放",
	notOurs:  "不是自己的锁",

	"acquired, #%d": "加锁成功，#$1",
	"busy, %s left": "被占用，剩 $1",
	"%d receivers":  "$1 个接收者",
	"1 receiver":    "1 个接收者",

	"A's token": "A 的唯一标识",
	"B's token": "B 的唯一标识",
	"C's token": "C 的唯一标识",
	"D's token": "D 的唯一标识",
})
