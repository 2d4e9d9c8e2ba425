package faultsim

import (
	"crypto/sha1"
	"fmt"
	"runtime"
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/ui/drawing"
)

// send is a helper through which a lock sends all its scripts.
func send(script string) trace.Event {
	e := ofProgram("eval", script)
	e.Callers = new([32]uintptr)
	runtime.Callers(1, e.Callers[:])
	return e
}

func acquire(script string) trace.Event { return send(script) }
func release(script string) trace.Event { return send(script) }

// ofProgram returns an event without a stack.
func ofProgram(command, script string) trace.Event {
	if command != "eval" {
		script = fmt.Sprintf("%x", sha1.Sum([]byte(script)))
	}
	return trace.Event{Kind: trace.Carried, Command: new(Runtime).TraceCommandHead(command, script)}
}

func TestScriptsAreToldApart(t *testing.T) {
	const named = "-- unlock.lua: one\n"
	for want, events := range map[string]trace.Trace{
		`["acquire script" "release script" "acquire script"]`: {acquire("a"), release("b"), ofProgram("evalsha", "a")},
		`["script 1" "script 2" "release script"]`:             {acquire("a"), acquire("b"), release("c")},
		`["send script" "send script"]`:                        {acquire("a"), release("a")},
		`["script 1" "script 2" "script 1"]`:                   {ofProgram("evalsha_ro", "a"), ofProgram("eval", "b"), ofProgram("eval", "a")},
		`["unlock.lua" "unlock.lua"]`:                          {ofProgram("evalsha", named), release(named)},
		`["unlock.lua (1)" "unlock.lua (2)"]`:                  {release(named), release(named + "b")},
	} {
		NameScripts(events)
		var names []string
		for _, e := range events {
			names = append(names, drawing.Action(e))
		}
		require.Equal(t, want, fmt.Sprintf("%q", names))
	}
}

type serverError string

func (e serverError) Error() string { return string(e) }
func (serverError) RedisError()     {}

func TestErrorOfScriptIsShown(t *testing.T) {
	const wrongType = "WRONGTYPE Operation against a key holding the wrong kind of value"
	for sent, shown := range map[string]string{
		wrongType + " script: ad66cc4f88e9dd25832b3745b99614303d7ee94f, on @user_script:1.": wrongType + " on @user_script:1.",
		"not the owner": "not the owner",
		"LOADING Redis is loading the dataset in memory": "LOADING",
	} {
		e := ofProgram("eval", "a")
		e.Command.Reply = TraceReply(redis.NewCmd(t.Context(), "eval", "a", 0), serverError(sent))
		require.Equal(t, "a script -> "+shown, drawing.Words(e))
	}
}
