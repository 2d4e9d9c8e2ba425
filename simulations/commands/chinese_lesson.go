package commands

import "redislocklab/simulations/translate"

var _ = translate.Add(translate.Table{"read its optional part": "阅读选读部分"})
