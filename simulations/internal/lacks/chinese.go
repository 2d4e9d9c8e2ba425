package lacks

import "redislocklab/simulations/translate"

var _ = translate.Add(translate.Table{
	"the script header #!lua": "脚本头 #!lua",
	"a command of the script": "脚本里的某条命令",
	"an option of DELEX":      "DELEX 的某个选项",
})
