package meaning

import (
	"crypto/sha1"
	"fmt"
	"strconv"
	"strings"
	"time"

	"redislocklab/simulations/internal/i18n"
	"redislocklab/simulations/trace"
)

// replies returns the meaning of a script's reply, in the language of the output; "" if it has none.
type replies func(reply string) string

type script struct {
	file    string // the first of its copies
	meaning replies
}

// labScripts are the scripts of the lab's locks, by the SHA-1 of their text. So a copy needs no entry, and neither a script
// that a reader has changed nor another one with the same name gets a meaning that may be wrong.
var labScripts = map[string]script{
	"e064ca3812f9c22ddbd5002a0d9e0f3e6606534c": {"stage3_lua/unlock.lua", oneOrZero(released, notOurs)},
	"65cc77f41c9a1e7958bcad887568963716f41004": {"stage4_blocking/lock.lua", zeroOrWait},
	"aa10df41d11221c874c100e21b7291b4509222c3": {"stage4_blocking/unlock.lua", oneOrZero(released, notOurs)},
	"334d728da781c7c04a80097afe43246e43b92428": {"stage5_renewal/extend.lua", oneOrZero(renewed, notOurs)},
	"3e4398d18a8e0c41878960a486b0e4a1d556449e": {"simulations/beyond/fenced/lock.lua", zeroOrWait},
	"b63fd922f86d7abebc625237079db62ebe4cfc60": {"simulations/beyond/quorum/lock.lua", oneOrZero(acquired, busy)},
	"d2e8e22bc6445f385cb909862adcde3c1223242a": {"simulations/beyond/quorum/unlock.lua", oneOrZero(released, notOurs)},
}

func oneOrZero(one, zero string) replies {
	return func(reply string) string { return i18n.Lookup(map[string]string{"1": one, "0": zero}[reply]) }
}

// zeroOrWait explains 0, perhaps with a fencing token, or the milliseconds until the next attempt. These are a few more
// than the lease has left, so they are rounded.
func zeroOrWait(reply string) string {
	first, fence, fenced := strings.Cut(strings.Trim(reply, "[]"), " ")
	wait, err := strconv.Atoi(first)
	switch {
	case err != nil:
		return ""
	case wait == 0 && fenced:
		return i18n.Sprintf("acquired, #%s", fence)
	case wait == 0:
		return i18n.Lookup(acquired)
	}
	precision := 100 * time.Millisecond
	if wait < 1000 {
		precision = 10 * time.Millisecond
	}
	left := (time.Duration(wait) * time.Millisecond).Round(precision)
	return i18n.Sprintf("busy, %s left", trace.Seconds(left))
}

// scriptOf finds the lab's script that a command runs.
func scriptOf(c trace.Command) (s script, found bool) {
	switch {
	case c.Name != "eval" && c.Name != "evalsha":
	case len(c.Args) == 0: // the command has not been sent yet
		s, found = labScripts[c.Script]
	case c.Name == "eval":
		s, found = labScripts[sha(c.Args[0])]
	default:
		s, found = labScripts[c.Args[0]]
	}
	return s, found
}

func sha(text string) string { return fmt.Sprintf("%x", sha1.Sum([]byte(text))) }
