package peers

import (
	_ "embed"
	"fmt"
	"strings"

	"redislocklab/simulations/internal/i18n"
)

//go:embed go.mod
var goMod string

// Version returns the version of a Go module that this module requires.
func Version(module string) string {
	_, after, _ := strings.Cut(goMod, "\t"+module+" ")
	version, _, _ := strings.Cut(after, "\n")
	return version
}

// Versions returns the Go libraries and go-redis, each with its version: "bsm/redislock v0.9.4".
func Versions() []string {
	var list []string
	for _, name := range []string{"bsm/redislock", "go-redsync/redsync/v4", "redis/go-redis/v9", "redis/rueidis"} {
		list = append(list, name+" "+Version("github.com/"+name))
	}
	return list
}

// library is a library with the version that make peers runs.
type library struct{ name, url, language, version, client string }

func libraries() []library {
	goRedis := "go-redis " + Version("github.com/redis/go-redis/v9")
	rueidis := Version("github.com/redis/rueidis")
	return []library{
		{"redislock", "https://github.com/bsm/redislock", "Go", Version("github.com/bsm/redislock"), goRedis},
		{"redsync", "https://github.com/go-redsync/redsync", "Go", Version("github.com/go-redsync/redsync/v4"), goRedis},
		{"rueidislock", "https://github.com/redis/rueidis/tree/main/rueidislock", "Go", rueidis, "rueidis " + rueidis},
		{"Redisson", "https://github.com/redisson/redisson", "Java", redissonVersion, "Redisson"},
		{"redis-py", "https://github.com/redis/redis-py", "Python", redisPyVersion, "redis-py"},
		{"redlock", "https://github.com/mike-marcacci/node-redlock", "Node.js", redlockVersion, "ioredis " + ioredisVersion},
	}
}

// libraryTable returns the versions. In a document, the names are links.
func libraryTable(links bool) Table {
	table := Table{Names: []string{i18n.Mark("library"), i18n.Mark("version"), i18n.Mark("language"), i18n.Mark("Redis client")}, Headings: []string{i18n.Mark("version"), i18n.Mark("language"), i18n.Mark("Redis client")}}
	for _, l := range libraries() {
		name := l.name
		if links {
			name = fmt.Sprintf("[%s](%s)", l.name, l.url)
		}
		table.Rows = append(table.Rows, []string{name, l.version, l.language, l.client})
	}
	return table
}
