package sequences

import (
	"context"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/support/i18n"
)

// scriptState is how a process has dealt with an emptied script cache.
type scriptState int

const (
	cached   scriptState = iota // it has not noticed anything
	missing                     // it has got NOSCRIPT, and has not sent a script since
	reloaded                    // it has sent one
)

// scriptKeeper is the lock of a program, for which package external keeps the scripts that it has loaded in earlier runs.
type scriptKeeper interface{ ForgetScripts() }

// forgetScripts empties the script cache of the run's embedded server.
func (r *run) forgetScripts() {
	client := r.server.Connect()
	defer client.Close()
	if err := client.ScriptFlush(context.Background()).Err(); err != nil {
		panic(err)
	}
	for _, o := range r.all {
		if keeper, keeps := o.locker.(scriptKeeper); keeps {
			keeper.ForgetScripts()
		}
	}
	r.locked(func() {
		r.scriptsLost = true
		r.record(nil, trace.Event{Kind: trace.Stepped, Call: i18n.Mark("Redis forgets its scripts")})
	})
}

func isNoScript(err error) bool { return redis.HasErrorPrefix(err, "NOSCRIPT") }

// noteScripts is called after each round trip. It reports whether Redis has forgotten its scripts.
func (r *run) noteScripts(p *process, cmds []redis.Cmder, err error) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, cmd := range cmds {
		switch name := cmd.Name(); {
		case r.learning:
			r.conventions.usesHashes = r.conventions.usesHashes || name == "evalsha"
		case r.scriptsLost && (isNoScript(cmd.Err()) || len(cmds) == 1 && isNoScript(err)):
			p.script = missing
		case p.script == missing && (name == "eval" || name == "script"):
			p.script = reloaded
		}
	}
	return r.scriptsLost
}

// withScriptAdvice adds the cause and the fix to the text of a violation that follows NOSCRIPT. It always mentions
// pipelines, because a pipeline with one command looks like a plain command here.
func withScriptAdvice(text string) string {
	return i18n.Sprintf("%s. Redis replies NOSCRIPT because it has forgotten its scripts, as it does after a restart or a failover. "+
		"Load the script again or send its text after that reply. In go-redis, Script.Run does that for you, "+
		"but in a pipeline it cannot fall back to EVAL, so use Script.Eval there", text)
}
