package picture

import "redislocklab/simulations/translate"

var _ = translate.Add(translate.Table{
	"resource": "资源",
	"database": "数据库",
	belief:     "以为持有锁",
})
