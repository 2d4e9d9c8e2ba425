package shopcheck

import (
	"redislocklab/simulations/translate"
)

var _ = translate.Add(translate.Table{
	"no lock":                               "不加锁",
	"a local mutex":                         "本地互斥锁",
	"the lock of stage 3":                   "第 3 阶段的锁",
	"the lock of stage 5":                   "第 5 阶段的锁",
	"a fencing token on writes only":        "只在写入时带 fencing token",
	"a fencing token on reads and writes":   "读写都带 fencing token",
	"a conditional update":                  "条件更新",
	"the stock in Redis, with a Lua script": "库存放在 Redis，用 Lua 扣减",
	"simultaneous requests":                 "并发请求",
	"slow work":                             "业务超时",
	"a long pause":                          "长时间暂停",
	"a crash":                               "进程崩溃",
	"a failover of Redis":                   "Redis 主从切换",

	"read the stock":                    "查询库存",
	"read the stock with token %d":      "带 token $1 查询库存",
	"%d, version %d":                    "$1，version $2",
	"does %s have a ticket?":            "$1 买过票吗？",
	"add a ticket for %s":               "给 $1 出票",
	"set the stock to %d":               "把库存改为 $1",
	"set the stock to %d if version %d": "version 为 $2 则把库存改为 $1",
	"set the stock to %d with token %d": "带 token $2 把库存改为 $1",
	"decrement the stock if > 0":        "库存大于 0 则扣减",
	"work for %s":                       "执行业务 $1",
	"commit":                            "提交事务",
	"roll back":                         "回滚",
	"rejected":                          "被拒绝",
	"waits for the row":                 "等待行锁",
	"stock %d, sold %d":                 "库存 $1，已售 $2",

	"%d tickets sold, but there was only 1":                              "超卖：卖出 $1 张票，但库存只有 1 张",
	"%d tickets sold, but there were only %d":                            "超卖：卖出 $1 张票，但库存只有 $2 张",
	"%s has 2 tickets, but each buyer may have only 1":                   "违反一人一单：$1 买到了 2 张票",
	"a sale to %s was reported, but not stored":                          "告诉 $1 购票成功，但数据库里没有这张票",
	"the stock went from %d to %s, but the number of tickets sold is %d": "库存从 $1 变成了 $2，但卖出了 $3 张票",
	"%d of %d requests succeeded, but at least %d must":                  "$2 个请求中有 $1 个成功，至少应该有 $3 个",
	"a buyer got no ticket, although there was one":                      "还有库存，用户却买不到票",
	"the request of %s has failed: %s":                                   "$1 的请求失败：$2",

	tooManyRuns: "这个 handler 的执行顺序太多，无法穷举",
	unknownName: "$1 只能是：$2",
})
