package bubble

import (
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/simulator/stacktrace"
	"redislocklab/simulations/internal/support/i18n"
)

// OwnClient searches a new lock for a client that is not one of ours, before the lock can use it. It
// returns "the lock opens its own connection to 127.0.0.1:6379", or "" if there is none. It follows
// fields, and therefore misses the variables of the lock's package and those of closures.
func OwnClient(lock any, ours ...redis.UniversalClient) string {
	known, found := clients{}, clients{}
	known.collect(reflect.ValueOf(ours), map[visit]bool{})
	found.collect(reflect.ValueOf(lock), map[visit]bool{})
	maps.DeleteFunc(found, func(pool uintptr, _ string) bool { _, ours := known[pool]; return ours })
	if len(found) == 0 {
		return ""
	}
	return i18n.Sprintf("the lock opens its own connection to %s", slices.Min(slices.Collect(maps.Values(found))))
}

// clients maps the connection pool of a client to the address that it dials. Copies of a client
// share the pool.
type clients map[uintptr]string

// poolField is the field that a client shares with its copies, which WithTimeout makes.
var poolField = map[reflect.Type]string{
	reflect.TypeFor[redis.Client]():         "connPool",
	reflect.TypeFor[redis.SentinelClient](): "connPool",
	reflect.TypeFor[redis.ClusterClient]():  "nodes",
	reflect.TypeFor[redis.Ring]():           "sharding",
}

// visit identifies a value that was searched.
type visit struct {
	pointer uintptr
	of      reflect.Type
}

// collect adds the clients that a value refers to. It calls no method of the value, and visited ends
// cycles.
func (c clients) collect(v reflect.Value, visited map[visit]bool) {
	switch v.Kind() {
	case reflect.Pointer, reflect.Map, reflect.Slice:
		this := visit{v.Pointer(), v.Type()}
		if v.IsNil() || visited[this] {
			return
		}
		visited[this] = true
	}
	switch v.Kind() {
	case reflect.Pointer, reflect.Interface:
		c.collect(v.Elem(), visited)
	case reflect.Map:
		for entries := v.MapRange(); entries.Next(); {
			c.collect(entries.Key(), visited)
			c.collect(entries.Value(), visited)
		}
	case reflect.Slice, reflect.Array:
		for i := range v.Len() {
			c.collect(v.Index(i), visited)
		}
	case reflect.Struct:
		if field, isClient := poolField[v.Type()]; isClient {
			if !v.IsZero() {
				pool := v.FieldByName(field)
				if pool.Kind() == reflect.Interface {
					pool = pool.Elem()
				}
				c[pool.Pointer()] = address(v.FieldByName("opt").Elem())
			}
			return
		}
		if stacktrace.OwnerOf(stacktrace.Frame{Function: v.Type().PkgPath() + "."}) == stacktrace.Library && v.Type().Name() != "" {
			return // no library but the client has clients
		}
		for _, field := range v.Fields() {
			c.collect(field, visited)
		}
	}
}

// address returns the address in the options of a client, or several, sorted.
func address(options reflect.Value) string {
	if single := options.FieldByName("Addr"); single.IsValid() {
		return single.String()
	}
	var all []string
	switch addresses := options.FieldByName("Addrs"); addresses.Kind() {
	case reflect.Slice:
		for i := range addresses.Len() {
			all = append(all, addresses.Index(i).String())
		}
	case reflect.Map: // of a Ring, by name
		for _, name := range addresses.MapKeys() {
			all = append(all, addresses.MapIndex(name).String())
		}
	}
	slices.Sort(all)
	return strings.Join(all, ", ")
}
