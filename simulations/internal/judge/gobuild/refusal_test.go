package gobuild

import (
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/testlevel"
)

const (
	root      = "../../../.."
	plainLock = `package lock

import (
	"context"
	"time"

	"github.com/redis/go-redis/v9"
)

type Lock struct {
	client redis.UniversalClient
	key    string
}

func New(client redis.UniversalClient, name string) *Lock { return &Lock{client, "lock:{" + name + "}"} }

func (l *Lock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	return l.client.SetNX(ctx, l.key, "mine", ttl).Result()
}

func (l *Lock) Unlock(ctx context.Context) error { return l.client.Del(ctx, l.key).Err() }
`
)

// lockFolder creates a folder with these files, and with plainLock if lock.go is not among them. An empty text omits the
// file.
func lockFolder(t *testing.T, files map[string]string) string {
	dir := filepath.Join(t.TempDir(), "theirs")
	all := map[string]string{"lock.go": plainLock}
	maps.Copy(all, files)
	for name, text := range all {
		path := filepath.Join(dir, filepath.FromSlash(name))
		require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o755))
		if text != "" {
			require.NoError(t, os.WriteFile(path, []byte(text), 0o644))
		}
	}
	return dir
}

// editedLock returns plainLock with one change.
func editedLock(old, new string) map[string]string {
	if strings.Count(plainLock, old) != 1 {
		panic(old)
	}
	return map[string]string{"lock.go": strings.Replace(plainLock, old, new, 1)}
}

// A lock that cannot be judged is refused in one sentence, before anything runs.
func TestRefusals(t *testing.T) {
	testlevel.Long(t)
	t.Setenv("GOPROXY", "off")
	for name, test := range map[string]struct {
		files map[string]string
		path  string // in the folder
		cause refusalKind
		names string // what the sentence must name
	}{
		"no such folder":           {path: "nowhere", cause: noSource, names: "theirs/nowhere"},
		"a file":                   {path: "lock.go", cause: noSource, names: "theirs/lock.go"},
		"no Go":                    {files: map[string]string{"lock.go": "", "README.md": "a lock"}, cause: noSource, names: "theirs"},
		"only tests":               {files: map[string]string{"lock.go": "", "lock_test.go": plainLock}, cause: noSource, names: "theirs"},
		"a false build constraint": {files: map[string]string{"lock.go": "//go:build never\n\n" + plainLock}, cause: invalidPackage, names: "theirs: build constraints exclude all Go files"},
		"a type error":             {files: editedLock("return l.client.SetNX", "return l.clint.SetNX"), cause: compilerError, names: "theirs/lock.go:18:11: l.clint undefined"},
		"a syntax error":           {files: editedLock("import (", "imprt ("), cause: compilerError, names: "theirs/lock.go:3:1: expected declaration, found imprt"},
		"no New":                   {files: editedLock("func New(", "func Make("), cause: noEntrypoint, names: "New"},
		"New with three parameters": {files: editedLock("func New(client redis.UniversalClient, name string)", "func New(client redis.UniversalClient, name string, size int)"),
			cause: noEntrypoint, names: "func(client redis.UniversalClient, name string, size int) *lock.Lock"},
		"New for a Redis Cluster": {files: editedLock("New(client redis.UniversalClient, name", "New(client *redis.ClusterClient, name"),
			cause: noEntrypoint, names: "func(client *redis.ClusterClient, name string) *lock.Lock"},
		"no Unlock":               {files: editedLock("Unlock(ctx context.Context) error", "Release(ctx context.Context) error"), cause: noEntrypoint, names: "no method Unlock"},
		"Unlock without a result": {files: editedLock("Unlock(ctx context.Context) error { return", "Unlock(ctx context.Context) { _ ="), cause: noEntrypoint, names: "Unlock has another type"},
		"Subject with another result": {files: map[string]string{"subject.go": "package lock\n\nfunc Subject() string { return \"\" }\n"},
			cause: noEntrypoint, names: "func() string"},
		"go-redis v8": {files: editedLock("redis/go-redis/v9", "go-redis/redis/v8"),
			cause: wrongClient, names: "github.com/go-redis/redis/v8"},
		"go-redis v6": {files: editedLock("redis/go-redis/v9", "go-redis/redis"),
			cause: wrongClient, names: "github.com/go-redis/redis "},
		"redigo": {files: map[string]string{"lock.go": "package lock\n\nimport \"github.com/gomodule/redigo/redis\"\n\nfunc New(conn redis.Conn) {}\n"},
			cause: wrongClient, names: "redigo"},
		"go-redis v8 in another package": {files: map[string]string{
			"go.mod":     "module shop\n\ngo 1.26.0\n\nrequire github.com/go-redis/redis/v8 v8.0.0\n\nreplace github.com/go-redis/redis/v8 => ./old\n",
			"old/go.mod": "module github.com/go-redis/redis/v8\n", "old/redis.go": "package redis\n\ntype Client struct{}\n",
			"store/store.go": "package store\n\nimport \"github.com/go-redis/redis/v8\"\n\ntype Client = redis.Client\n",
			"lock.go":        "package lock\n\nimport \"shop/store\"\n\nfunc New(client *store.Client, name string) {}\n"},
			cause: wrongClient, names: "github.com/go-redis/redis/v8"},
		"several packages": {files: map[string]string{"other.go": "package other\n"}, cause: invalidPackage, names: "theirs: found packages lock (lock.go) and other (other.go)"},
		"a program":        {files: editedLock("package lock", "package main"), cause: notRebuildable, names: "package main"},
		"cgo":              {files: map[string]string{"c.go": "package lock\n\nimport \"C\"\n"}, cause: notRebuildable, names: "cgo"},
		"an import cycle": {files: map[string]string{"go.mod": "module circle\n\ngo 1.26.0\n", "in/in.go": "package in\n\nimport _ \"circle\"\n",
			"more.go": "package lock\n\nimport _ \"circle/in\"\n"}, cause: invalidPackage, names: "import cycle not allowed"},
		"an error in an import of a shared package": {files: map[string]string{"go.mod": "module shop\n\ngo 1.26.0\n",
			"more.go": "package lock\n\nimport _ \"shop/flags\"\n", "flags/flags.go": "package flags\n\nimport _ \"expvar\"\nimport _ \"shop/old\"\n",
			"old/old.go": "package old\n\nvar _ = removed\n"}, cause: compilerError, names: "theirs/old/old.go:3:9: undefined: removed"},
		"a missing module":        {files: map[string]string{"more.go": "package lock\n\nimport _ \"example.com/none/such\"\n"}, cause: compilerError, names: "theirs/more.go:3:8: cannot find module providing package example.com/none/such"},
		"a missing package":       {files: map[string]string{"more.go": "package lock\n\nimport _ \"nonesuch\"\n"}, cause: compilerError, names: "theirs/more.go:3:8: package nonesuch is not in std"},
		"an internal package":     {files: map[string]string{"more.go": "package lock\n\nimport _ \"github.com/redis/go-redis/v9/internal\"\n"}, cause: compilerError, names: "theirs/more.go:3:8: use of internal package"},
		"a type error with a URL": {files: map[string]string{"more.go": "package lock\n\nvar _ int = \"reading file://x\"\n"}, cause: compilerError, names: "theirs/more.go:3:13: cannot use"},
		"a newer Go":              {files: map[string]string{"go.mod": "module newer\n\ngo 1.99\n"}, cause: newerGo, names: "Go 1.99"},
		"an invalid go.mod":       {files: map[string]string{"go.mod": "modul x\n"}, cause: compilerError, names: "theirs/go.mod:1: unknown directive: modul"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := lockFolder(t, test.files)
			lock := Lock{Root: root, Folder: filepath.Join(dir, test.path)}
			_, err := lock.Build(t.Context(), t.TempDir())
			refusal := new(Refusal)
			require.ErrorAs(t, err, &refusal)
			require.Equal(t, test.cause, refusal.kind, refusal.Sentence)
			require.Equal(t, test.cause == compilerError, refusal.Compiler != "")
			require.Contains(t, refusal.Sentence, test.names)
			require.NotContains(t, refusal.Sentence, "\n", "one sentence")
		})
	}
}

func TestFailedDownloadIsNoCompilerError(t *testing.T) {
	testlevel.Long(t)
	disconnects := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }))
	defer disconnects.Close()
	empty := httptest.NewServer(http.NotFoundHandler())
	defer empty.Close()
	t.Setenv("GOMODCACHE", t.TempDir())
	t.Setenv("GONOPROXY", "none")
	for _, proxy := range []string{"off", disconnects.URL, empty.URL} {
		t.Setenv("GOPROXY", proxy)
		for _, module := range []string{"", "module shop\n\ngo 1.16\n\nrequire example.com/other v1.0.0\n"} {
			_, err := Lock{Root: root, Folder: lockFolder(t, map[string]string{"go.mod": module})}.Build(t.Context(), t.TempDir())
			refusal := new(Refusal)
			require.ErrorAs(t, err, &refusal)
			require.Empty(t, refusal.Compiler, proxy)
			require.Equal(t, downloadError, refusal.kind, proxy)
		}
	}
}
