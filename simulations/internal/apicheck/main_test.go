package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const cartType = `
type Cart struct { Items []string; base }
type base struct { ID int }
func (c Cart) Merge(others ...*Cart) error { return nil }
type List[T any] []T
`

const cartSource = "package cart\n" + cartType + `
type Basket = Cart
type Payer interface { Pay(Cart) }
type receipt struct{}
func (*receipt) Print() {}
func Buy(carts List[Cart]) *receipt { return nil }
const Limit = 3
var Orders map[string]<-chan Cart
`

const shopSnapshot = `pkg shop/cart (windows), func Beep()
pkg shop/cart, const Limit untyped int = 3
pkg shop/cart, func Buy(List[Cart]) *receipt
pkg shop/cart, method (*receipt) Print()
pkg shop/cart, method (Cart) Merge(...*Cart) error
pkg shop/cart, package cart
pkg shop/cart, type Basket = Cart
pkg shop/cart, type Cart struct
pkg shop/cart, type Cart struct, Items []string
pkg shop/cart, type Cart struct, promoted ID int
pkg shop/cart, type List[$0 any] []$0
pkg shop/cart, type Payer interface { Pay }
pkg shop/cart, type Payer interface, Pay(Cart)
pkg shop/cart, type receipt struct
pkg shop/cart, var Orders map[string]<-chan Cart
pkg shop/till, package till
pkg shop/till, var Last shop/cart.Cart
`

// shop is a folder with two modules and their snapshot.
type shop struct {
	t   *testing.T
	dir string
}

func newShop(t *testing.T) shop {
	s := shop{t, t.TempDir()}
	s.write("api.txt", shopSnapshot)
	s.write("go.mod", "module shop\ngo 1.26.0")
	s.write("cart/cart.go", cartSource)
	s.write("cart/cart_windows.go", "package cart; func Beep() {}")
	s.write("till/go.mod", "module shop/till\ngo 1.26.0\nrequire shop v0.0.0\nreplace shop => ../")
	s.write("till/till.go", `package till; import "shop/cart"; var Last cart.Basket`)
	return s
}

func (s shop) write(name, text string) {
	path := filepath.Join(s.dir, name)
	require.NoError(s.t, os.MkdirAll(filepath.Dir(path), 0o755))
	require.NoError(s.t, os.WriteFile(path, []byte(text), 0o644))
}

func (s shop) read(name string) string {
	text, err := os.ReadFile(filepath.Join(s.dir, name))
	require.NoError(s.t, err)
	return string(text)
}

func (s shop) replace(name, from, to string) {
	require.Contains(s.t, s.read(name), from)
	s.write(name, strings.Replace(s.read(name), from, to, 1))
}

// moveTypes moves Cart and List to another folder, and leaves aliases.
func (s shop) moveTypes(folder string) {
	s.write(folder+"/model.go", "package model\n"+strings.ReplaceAll(cartType, "Cart", "Trolley"))
	s.replace("cart/cart.go", cartType, `import "shop/`+folder+`"; type Cart = model.Trolley; type List[E any] = model.List[E]`)
}

func (s shop) check() error  { return s.run(false) }
func (s shop) update() error { return s.run(true) }

func (s shop) run(update bool) error {
	return check(filepath.Join(s.dir, "api.txt"), []string{s.dir, filepath.Join(s.dir, "till")}, update)
}

func TestSnapshotHasOnlyThePublicAPI(t *testing.T) {
	t.Setenv("GOOS", "plan9")
	s := newShop(t)
	s.write("api.txt", "")
	s.write("internal/db/db.go", "package db; func Open() {}")
	s.write("tool/main.go", "package main; func Run() {}")
	s.write("cart/cart_test.go", "package cart; func Helper() {}")
	s.write("cart/exercise/lock.go", "}")
	s.write("cart/exercise_more/lock.go", "package lock; func New() {}")
	require.NoError(t, s.update())
	require.Equal(t, shopSnapshot, s.read("api.txt"))
}

func TestBreakingChangesAreRefused(t *testing.T) {
	const cart = "cart/cart.go"
	for name, change := range map[string]struct{ file, from, to, lost string }{
		"function":         {cart, "func Buy", "func buy", "func Buy"},
		"parameter":        {cart, "...*Cart", "[]*Cart", "Merge"},
		"receiver":         {cart, "(c Cart)", "(c *Cart)", "Merge"},
		"field":            {cart, "[]string", "[]int", "Items"},
		"promoted field":   {cart, "ID int", "", "ID"},
		"constant":         {cart, "= 3", "= 4", "Limit"},
		"larger interface": {cart, "Pay(Cart)", "Pay(Cart); Refund()", "Payer"},
		"sealed interface": {cart, "Pay(Cart)", "Pay(Cart); seal()", "Payer"},
		"alias":            {cart, "Basket = Cart", "Basket Cart", "Basket"},
		"unexported type":  {cart, "Print", "print", "Print"},
		"one system":       {"cart/cart_windows.go", "Beep", "beep", "Beep"},
		"fewer systems":    {"till/till.go", "package", "//go:build unix\n\npackage", "windows.*Last"},
		"second module":    {"till/till.go", "Last", "First", "Last"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newShop(t)
			s.replace(change.file, change.from, change.to)
			require.Regexp(t, "(?m)^- pkg .*"+change.lost, s.check())
			require.ErrorContains(t, s.update(), "removed or changed")
			require.Equal(t, shopSnapshot, s.read("api.txt"))
		})
	}
}

func TestAdditionsNeedAnUpdate(t *testing.T) {
	for name, add := range map[string]func(shop){
		"field":                    func(s shop) { s.replace("cart/cart.go", "Items", "Gifts, Items") },
		"another system":           func(s shop) { s.write("cart/cart_linux.go", "package cart; func Beep() {}") },
		"move to a public package": func(s shop) { s.moveTypes("model") },
	} {
		t.Run(name, func(t *testing.T) {
			s := newShop(t)
			add(s)
			require.ErrorContains(t, s.check(), "make update-api")
			require.NoError(t, s.update())
			require.NoError(t, s.check())
		})
	}
}

func TestMovedTypeIsAcceptedAndStaysGuarded(t *testing.T) {
	s := newShop(t)
	s.moveTypes("internal/model")
	s.replace("internal/model/model.go", "others", "more")
	require.NoError(t, s.check())
	s.replace("internal/model/model.go", "Merge", "merge")
	require.ErrorContains(t, s.check(), "- pkg shop/cart, method (Cart) Merge")
}

func TestUpdateRefusesBadInput(t *testing.T) {
	s := newShop(t)
	s.write("cart/more.go", "package cart; var More missing")
	require.ErrorContains(t, s.update(), "undefined: missing")
	s.write("api.txt", "=======\n")
	require.ErrorContains(t, s.update(), "invalid line")
	require.NoError(t, os.Remove(filepath.Join(s.dir, "api.txt")))
	require.ErrorIs(t, s.update(), os.ErrNotExist)
}
