package embedded

import (
	"fmt"
	"reflect"
	"strings"
	"time"

	"redislocklab/simulations/internal/simulator/oracle"
)

// Look returns what a key holds; nil: the key does not exist.
func (s *Server) Look(key string) *oracle.Held {
	if s.down || !s.Exists(key) {
		return nil
	}
	held := oracle.Held{Parts: s.parts(key), Sets: s.log.leaseSetsOf(key)}
	if ttl := s.TTL(key); ttl > 0 {
		held.Ends = time.Now().Add(ttl)
	}
	return &held
}

// parts returns the value of a key of any type, by field, member, element or entry. A string has one part, "".
func (s *Server) parts(key string) map[string]string {
	parts := map[string]string{}
	switch s.Type(key) {
	case "string":
		parts[""], _ = s.Get(key)
	case "hash":
		fields, _ := s.HKeys(key)
		for _, field := range fields {
			parts[field] = s.HGet(key, field)
		}
	case "set":
		members, _ := s.SMembers(key)
		for _, member := range members {
			parts[member] = "in it"
		}
	case "zset":
		scores, _ := s.SortedSet(key)
		for member, score := range scores {
			parts[member] = fmt.Sprint(score)
		}
	case "list":
		items, _ := s.List(key)
		for _, item := range items {
			parts[item] = "in it"
		}
	case "stream":
		entries, _ := s.Stream(key)
		for _, entry := range entries {
			parts[entry.ID] = strings.Join(entry.Values, "\n")
		}
	}
	return parts
}

// Writes returns how often the keys have been written, including deletion and expiry. EXEC fails if this
// number has changed since WATCH.
func (s *Server) Writes(keys ...string) (n int) {
	versions := reflect.ValueOf(s.DB(0)).Elem().FieldByName("keyVersion") // of miniredis
	s.Lock()
	defer s.Unlock()
	for _, key := range keys {
		if version := versions.MapIndex(reflect.ValueOf(key)); version.IsValid() {
			n += int(version.Uint())
		}
	}
	return n
}

// Dump returns all keys with their values and TTLs, as text.
func (s *Server) Dump() string {
	text := ""
	for _, key := range s.Keys() {
		var value any = s.parts(key)
		if items, err := s.List(key); err == nil {
			value = items // in their order
		}
		text += fmt.Sprintln(key, value, int64(s.TTL(key)))
	}
	return text
}
