package frames

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/stacktrace"
)

func TestLineOfTheUser(t *testing.T) {
	module, tested := mainModule, packageUnderTest
	t.Cleanup(func() { mainModule, packageUnderTest = module, tested })
	mainModule = func() string { return "example.com" }
	packageUnderTest = func() string { return "example.com/shop" }

	// Each stack lists its functions from the inside out. A star marks the one that the timeline shows.
	for name, functions := range map[string]string{
		"a copy in a subpackage":     "renewal.(*Lock).run renewal.(*Lock).release renewal.WithLock.func1 renewal.WithLock *shop.Buy shop.TestBuy",
		"a copy in the same package": "shop.(*Lock).attemptAsync shop.(*Lock).Lock shop.WithLock *shop.SellWithLock shop.TestBuy",
		"a test that calls the copy": "renewal.(*Lock).run renewal.(*Lock).Unlock *shop_test.TestLock",
		"the work under a lock":      "*shop.Buy.func1 shop.WithLock shop.Buy",
		"nested locks":               "shop.(*Lock).run shop.WithLock *shop.Buy.func1 shop.WithLock shop.Buy",
		"a watchdog":                 "shop.(*Lock).extend shop.(*Lock).renewOnce",
		"the user's own lock":        "*shop.(*Lock).running shop.(*Lock).Unlock shop.Buy",
		"a helper package":           "cache.Get *shop.Buy shop_test.TestBuy",
		"a fake in a test file":      "*shop.TestBuy.func1 shop.Buy shop.TestBuy",
		"code in another package":    "renewal.(*Lock).run renewal.WithLock *shop/service.Refund shop.TestRefund",
	} {
		var stack []stacktrace.Frame
		var want, got stacktrace.Frame
		for function := range strings.FieldsSeq(functions) {
			function, marked := strings.CutPrefix(function, "*")
			f := stacktrace.Frame{Function: "example.com/" + function, File: "code.go", Line: len(stack)}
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
