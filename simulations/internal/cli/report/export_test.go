package report

import (
	"testing"

	"redislocklab/simulations/internal/check/shopcheck"
)

// ShopPage returns a page with only these cells of the shop, because the whole table takes seconds.
func ShopPage(t *testing.T, handlers []shopcheck.Handler, situations ...shopcheck.Situation) Page {
	return Page{shop: exploreShop(t, handlers, situations)}
}
