package meaning

import (
	"crypto/sha1"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"time"

	"redislocklab/simulations/sourcecode"
	"redislocklab/simulations/trace"
)

// replies returns the meaning of a script's reply; "" if it has none.
type replies func(reply string) string

// labScripts are the scripts of the lab's locks. They are recognized by their text, so a copy needs no entry, and
// another script with the same name has no meaning.
var labScripts = map[string]replies{
	"stage3_lua/unlock.lua":                oneOrZero(released, notOurs),
	"stage4_blocking/lock.lua":             zeroOrWait,
	"stage4_blocking/unlock.lua":           oneOrZero(released, notOurs),
	"stage5_renewal/lock.lua":              zeroOrWait,
	"stage5_renewal/unlock.lua":            oneOrZero(released, notOurs),
	"stage5_renewal/extend.lua":            oneOrZero(renewed, notOurs),
	"simulations/beyond/fenced/lock.lua":   zeroOrWait,
	"simulations/beyond/fenced/unlock.lua": oneOrZero(released, notOurs),
	"simulations/beyond/fenced/extend.lua": oneOrZero(renewed, notOurs),
	"simulations/beyond/quorum/lock.lua":   oneOrZero(acquired, busy),
	"simulations/beyond/quorum/unlock.lua": oneOrZero(released, notOurs),
	"simulations/beyond/quorum/extend.lua": oneOrZero(renewed, notOurs),
}

func oneOrZero(one, zero string) replies {
	return func(reply string) string { return map[string]string{"1": one, "0": zero}[reply] }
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
		return acquired + ", #" + fence
	case wait == 0:
		return acquired
	}
	precision := 100 * time.Millisecond
	if wait < 1000 {
		precision = 10 * time.Millisecond
	}
	left := (time.Duration(wait) * time.Millisecond).Round(precision)
	return busy + ", " + trace.Seconds(left) + " left"
}

type script struct {
	name    string
	meaning replies
}

// scriptsBySHA reads labScripts, which the locks do not export. Without the lab's source code, it is empty.
var scriptsBySHA = sync.OnceValue(func() map[string]script {
	root, err := sourcecode.Find(".")
	if err != nil {
		return nil
	}
	scripts := map[string]script{}
	for file, meaning := range labScripts {
		text, err := os.ReadFile(filepath.Join(root, file))
		if err == nil {
			scripts[sha(string(text))] = script{path.Base(file), meaning}
		}
	}
	return scripts
})

// scriptOf finds the lab's script that a command runs.
func scriptOf(c trace.Command) (s script, found bool) {
	switch {
	case c.Name != "eval" && c.Name != "evalsha":
	case len(c.Args) == 0: // the command has not been sent yet
		s, found = scriptsBySHA()[c.Script]
	case c.Name == "eval":
		s, found = scriptsBySHA()[sha(c.Args[0])]
	default:
		s, found = scriptsBySHA()[c.Args[0]]
	}
	return s, found
}

func sha(text string) string { return fmt.Sprintf("%x", sha1.Sum([]byte(text))) }
