package gobuild

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Each package is "path: imports". Words in its path say what it has; those below shop belong to the project.
func TestSharedPackages(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "large.go"), make([]byte, largeSize), 0o600))
	for name, test := range map[string]struct{ packages, shared string }{
		"a small library":               {"id:; shop: id", ""},
		"a large one, with its imports": {"id:; large: id; wrapper: large; other:; shop: wrapper other", "id large wrapper"},
		"a large part of the project":   {"shop/large:; shop: shop/large", ""},
		"assembly":                      {"asm:; shop/asm:; shop: asm shop/asm", "asm"},
		"cgo":                           {"shop/cgo:; shop: shop/cgo", "shop/cgo"},
		"a registry":                    {"shop/options: flag; shop: shop/options", "shop/options"},
		"a framework's client":          {"large/log:; large/store: large/log " + redisPackage + "; large: large/store; shop: large", "large/log"},
		"another client":                {"large: github.com/gomodule/redigo/redis; shop: large", ""},
		"the internals of a client":     {"large/internal:; large/log: large/internal; large: large/log large/internal " + redisPackage + "; shop: large", ""},
		"shared internals":              {"x/internal:; x/large: x/internal; x/small: x/internal; shop: x/large x/small", "x/internal x/large x/small"},
	} {
		var list []*listedPackage
		for line := range strings.SplitSeq(test.packages, "; ") {
			path, imports, _ := strings.Cut(line, ":")
			p := &listedPackage{ImportPath: path, Dir: dir, Imports: strings.Fields(imports), Deps: strings.Fields(imports),
				Module: &listedModule{Main: strings.HasPrefix(path, "shop")}}
			for word, files := range map[string]*[]string{"large": &p.GoFiles, "asm": &p.SFiles, "cgo": &p.CgoFiles} {
				if strings.Contains(path, word) {
					*files = []string{word + ".go"}
				}
			}
			for _, earlier := range list {
				if slices.Contains(p.Imports, earlier.ImportPath) {
					p.Deps = append(p.Deps, earlier.Deps...)
				}
			}
			list = append(list, p)
		}
		shared := (&buildEnv{module: "go.mod"}).sharedPackages(list)
		require.Equal(t, test.shared, strings.Join(slices.Sorted(maps.Keys(shared)), " "), name)
	}
}

func TestOtherClientsCannotDial(t *testing.T) {
	for function, dials := range map[string]bool{
		"github.com/go-redis/redis/v8.NewClient": true, "github.com/go-redis/redis.NewFailoverClient": true,
		"github.com/gomodule/redigo/redis.DialURL": true, "github.com/gomodule/redigo/redis.DialPassword": false,
		"github.com/go-redis/redis/v8.NewScript": false, "example.com/shop.NewClient": false,
	} {
		require.Equal(t, dials, dialsOtherClient(function), function)
	}
}
