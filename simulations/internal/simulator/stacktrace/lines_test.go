package stacktrace

import (
	"cmp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestLineOfTheUser(t *testing.T) {
	module, tested := mainModule, packageUnderTest
	t.Cleanup(func() { mainModule, packageUnderTest = module, tested })
	mainModule = func() string { return "example.com" }
	packageUnderTest = func() string { return "example.com/shop" }

	// Each stack lists its functions from the inside out. A star marks the one that the timeline shows. A function
	// is in code.go unless another file follows an @.
	for name, functions := range map[string]string{
		"a copy in a subpackage":       "renewal.(*Lock).run@cluster.go renewal.(*Lock).release renewal.WithLock.func1 renewal.WithLock *shop.Buy shop.TestBuy",
		"a copy in the same package":   "shop.(*Lock).attemptAsync@attempt.go shop.(*Lock).Lock shop.WithLock *shop.SellWithLock shop.TestBuy",
		"a test that calls the copy":   "renewal.(*Lock).run@cluster.go renewal.(*Lock).Unlock *shop_test.TestLock",
		"the work under a lock":        "*shop.Buy.func1 shop.WithLock shop.Buy",
		"nested locks":                 "shop.(*Lock).run@cluster.go shop.WithLock *shop.Buy.func1 shop.WithLock shop.Buy",
		"a watchdog":                   "shop.(*Lock).extend shop.(*Lock).renewOnce@renew.go",
		"the user's own lock":          "*shop.(*Lock).running shop.(*Lock).Unlock shop.Buy",
		"a copy with renamed files":    "shop.(*Lock).run@lock_cluster.go shop.(*Lock).Unlock *shop.Buy",
		"the user's own run":           "*shop.(*Lock).run shop.Buy",
		"the work under that run":      "*shop.Buy.func1 shop.(*Lock).run shop.Buy",
		"a closure in that run":        "*shop.(*Lock).run.func1 shop.(*Lock).run shop.Buy",
		"run in another stage file":    "*shop.(*Lock).run@renew.go shop.Buy",
		"the user's own attempt":       "*shop.(*Lock).attemptAsync shop.(*Lock).Lock shop.Buy",
		"the user's own watchdog":      "*shop.(*Lock).renewOnce shop.(*Lock).renewLoop",
		"the user's own cluster.go":    "*shop.(*Lock).send@cluster.go shop.Buy",
		"a copy inside the user's run": "renewal.(*Lock).run@cluster.go renewal.WithLock *shop.Buy.func1 shop.(*Lock).run shop.Buy",
		"a helper package":             "cache.Get *shop.Buy shop_test.TestBuy",
		"a fake in a test file":        "*shop.TestBuy.func1 shop.Buy shop.TestBuy",
		"code in another package":      "renewal.(*Lock).run@cluster.go renewal.WithLock *shop/service.Refund shop.TestRefund",
	} {
		var stack []Frame
		var want, got Frame
		for function := range strings.FieldsSeq(functions) {
			function, marked := strings.CutPrefix(function, "*")
			function, file, _ := strings.Cut(function, "@")
			f := Frame{Function: "example.com/" + function, File: cmp.Or(file, "code.go"), Line: len(stack)}
			if strings.Contains(function, ".Test") {
				f.File = "code_test.go"
			}
			if marked {
				want = f
			}
			stack = append(stack, f)
		}
		if own := OfUser(stack); len(own) > 0 {
			got = Preferred(own)
		}
		require.Equal(t, want, got, name)
	}
}
