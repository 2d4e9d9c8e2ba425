package password

import (
	"encoding/json"
	"fmt"
	"io"
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// requireMasked checks Mask, MaskJSON, and a Writer with pieces of every size.
func requireMasked(t *testing.T, want, text string) {
	t.Helper()
	require.Equal(t, want, Mask(text))

	document, err := json.Marshal(map[string][]string{"texts": {"redis://host:1", text, "a@b"}})
	require.NoError(t, err)
	var decoded map[string][]string
	require.NoError(t, json.Unmarshal(MaskJSON(document), &decoded))
	require.Equal(t, []string{"redis://host:1", want, "a@b"}, decoded["texts"])

	for size := 1; size <= len(text); size++ {
		var out strings.Builder
		w := Writer{To: &out}
		for piece := range slices.Chunk([]byte(text), size) {
			_, err := w.Write(piece)
			require.NoError(t, err)
		}
		require.NoError(t, w.Flush())
		require.Equal(t, want, out.String(), "in pieces of %d bytes", size)
	}
}

func TestEveryAddressIsMasked(t *testing.T) {
	t.Setenv("REDIS_URL", "")
	for _, form := range []string{
		"redis://:%s@host", "rediss://user:%s@host:6380/3\n", "REDIS://me@work:%s@[::1]:6379", "unix://:%s@/tmp/redis.sock",
		"dial tcp: address redis://:%s@host:6379: too many colons", `parse "redis://:%s@host:x": ask me@work`,
		"[redis://:%[1]s@one,redis://two:6379,redis://:%[1]s@three]", "地址redis://:%s@host。",
	} {
		for _, secret := range []string{"order", "p%40ss%2F", "a:b@c", "a&b$1'(", "12345"} {
			requireMasked(t, fmt.Sprintf(form, mask), fmt.Sprintf(form, secret))
		}
	}
}

func TestTheVariableIsMaskedInAnyForm(t *testing.T) {
	for _, secret := range []string{"order", "a/b#c?d", `a"b\c`, "a@b/c"} {
		address, masked := "redis://user:"+secret+"@host:6379", "redis://user:"+mask+"@host:6379"
		t.Setenv("REDIS_URL", address)
		requireMasked(t, masked, address)
		requireMasked(t, fmt.Sprintf("parse %q", masked), fmt.Sprintf("parse %q", address))
		requireMasked(t, strings.TrimPrefix(masked, "redis://"), strings.TrimPrefix(address, "redis://"))
	}
}

// requireMaskedInQuotes also checks the text as %q and JSON print it, and twice in one word.
func requireMaskedInQuotes(t *testing.T, want, text string) {
	t.Helper()
	inJSON := func(s string) string {
		quoted, err := json.Marshal(s)
		require.NoError(t, err)
		return string(quoted)
	}
	requireMasked(t, want, text)
	requireMasked(t, fmt.Sprintf("cannot use %q: no", want), fmt.Sprintf("cannot use %q: no", text))
	requireMasked(t, inJSON(want), inJSON(text))
	requireMasked(t, fmt.Sprintf("%q,%[1]q", want), fmt.Sprintf("%q,%[1]q", text))
}

var oddSecrets = []string{
	"order", "Ses/ame", "a?b#c", `a"b\c`, `ab\`, "a@b/c", "a+b=c", "two  words", "密码/é", "<a>/b", "100%/",
}

func TestTheDecodedPasswordIsMasked(t *testing.T) {
	for _, c := range []struct{ variable, rebuilt string }{
		{"redis://%s@host/9", "redis://app:%s@host:6379/9"},
		{"redis://%s@host:6380", "app:%s@host:6380"},
		{"rediss://%s@[::1]:6380", "rediss://:%s@[::1]:6380"},
		{"redis://%s@host?client_name=me@work", "redis://app:%s@host:6379"},
		{"unix://%s@/tmp/redis.sock", "unix://app:%s@/tmp/redis.sock"},
	} {
		for _, secret := range append(oddSecrets, "a&b/c", "a%2Fb/", "a\nb") {
			t.Setenv("REDIS_URL", fmt.Sprintf(c.variable, url.UserPassword("app", secret)))
			requireMaskedInQuotes(t, fmt.Sprintf(c.rebuilt, mask), fmt.Sprintf(c.rebuilt, secret))
		}
	}
}

func TestEveryQueryIsMasked(t *testing.T) {
	t.Setenv("REDIS_URL", "")
	for _, form := range []string{
		"redis://host:6379/9?password=%s", "rediss://host?db=1&password=%s", "unix:///tmp/redis.sock?password=%s\n",
		"REDIS://host?Password=%s", "redis://host?password=%s&db=1 is down", "redis://:%[1]s@host?password=%[1]s",
		"redis://host?password=%[1]s&password=%[1]s", "redis://one?password=%[1]s&db=1,redis://two?password=%[1]s",
		`parse "redis://host?password=%s": no`, `{"url":"redis://host?db=1\u0026password=%s"}`,
		"地址redis://host?password=%s。",
	} {
		for _, secret := range []string{"order", "p%40ss%2F", "a:b@c", "a$1'("} {
			requireMasked(t, fmt.Sprintf(form, mask), fmt.Sprintf(form, secret))
		}
	}
}

func TestTheQueryOfTheVariableIsMaskedInAnyForm(t *testing.T) {
	for _, before := range []string{"redis://host:6379/9?password=", "redis://host?db=1&password=", "host:6379?password="} {
		for _, secret := range oddSecrets {
			t.Setenv("REDIS_URL", before+secret)
			requireMaskedInQuotes(t, before+mask, before+secret)
		}
	}
}

func TestThePasswordIsMaskedInTheOtherPlace(t *testing.T) {
	for _, secret := range append(oddSecrets, "a&b") {
		for _, variable := range []string{
			"redis://host:6379?password=" + url.QueryEscape(secret),
			fmt.Sprintf("redis://%s@host:6379", url.UserPassword("", secret)),
		} {
			t.Setenv("REDIS_URL", variable)
			for _, rebuilt := range []string{"redis://:%s@host:6379/9", "redis://host:6379?password=%s"} {
				requireMaskedInQuotes(t, fmt.Sprintf(rebuilt, mask), fmt.Sprintf(rebuilt, secret))
			}
		}
	}
}

// A lock that prints dots makes the Writer hold back its longest word.
func BenchmarkEndlessWord(b *testing.B) {
	b.Setenv("REDIS_URL", "redis://:"+strings.Repeat("Ses%2Fame", 4)+"@host")
	w := Writer{To: io.Discard}
	for b.Loop() {
		fmt.Fprint(&w, ".")
	}
}

func TestNothingBeforeThePasswordPreventsMasking(t *testing.T) {
	for _, address := range []string{"redis://app:se/cret@host:6379", "redis://:se/cret@host:6379"} {
		t.Setenv("REDIS_URL", address)
		for _, before := range []string{"", "app", "default", "redis://default", `"cannot reach\n`, `\napp`, "\x1b[31mapp"} {
			requireMasked(t, before+":"+mask+"@host:6379", before+":se/cret@host:6379")
		}
	}
}

func TestOtherTextStays(t *testing.T) {
	for _, address := range []string{
		"redis://:order@host", "redis://order@host", "redis://host:6379",
		"redis://:%6Frder@host", "redis://host?password=order",
	} {
		t.Setenv("REDIS_URL", address)
		for _, text := range []string{
			"SET lock:{order} order lock:order@2", "redis://host:6379\nme@work",
			"redis://host:6379/0?client_name=me@work",
			"redis://order@host:6379", "redis://:@host", "redis://[::1]:6379,me@work", "go-redis/v9@v9.7.0/redis.go:12",
			"password=order", "redis://host needs password=order", "https://host/login?password=new", "redis://host?password=",
			"redis://host?password_file=a&no_password=1",
		} {
			requireMasked(t, text, text)
		}
	}
}

func TestAWriterHoldsBackLittle(t *testing.T) {
	t.Setenv("REDIS_URL", "redis://:two%20words@host")
	var out strings.Builder
	w := Writer{To: &out}
	fmt.Fprint(&w, "> ")
	require.Equal(t, "> ", out.String(), "a player must see the prompt")
	fmt.Fprint(&w, strings.Repeat("a", 3*longestWord))
	require.Len(t, w.word, longestWord)
}
