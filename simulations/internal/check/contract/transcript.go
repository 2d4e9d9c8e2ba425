package contract

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
	"unicode"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/model/trace"
	"redislocklab/simulations/internal/simulator/clienthook"
	"redislocklab/simulations/internal/support/i18n"
)

// transcriptLines is enough for the call that fails a rule, and the two calls before it.
const transcriptLines = 7

// earlierCalls is how many results of calls are kept from before these lines.
const earlierCalls = 5

// shownName replaces the lock's name in the output.
const shownName = "stock"

// transcript keeps the latest commands, replies and results of the calls in the test of a rule.
type transcript struct {
	name  string // of the lock
	start time.Time

	mu      sync.Mutex
	lines   []line
	omitted bool   // there were earlier lines
	earlier []line // the last ends of calls among them
	running []call
	latest  time.Duration // the time of the last line, or of the last call

	remarks sync.Map // from a running redis.Cmder to the string that follows its reply
}

// call is a call of the lock. ttl is "" if the method takes none.
type call struct{ process, method, ttl string }

func (c call) String() string { return c.method + "(" + c.ttl + ")" }

// line is a command with its reply, or the end of a call.
type line struct {
	process, text string
	endsCall      bool
	sendsDuration bool // an argument of the command is a time.Duration
	scriptNil     bool // the command is a script, and its reply is nil
	scriptZero    bool // the command is a script, and its reply is 0
	unsuccessful  bool // the command has failed, or its reply says that it did nothing
	returnsNil    bool // the call returns redis.Nil, which may be wrapped in any way
	parsesOK      bool // the call has failed to parse the reply OK as a bool or a number

	command, reply string // the name is in lower case; both are "" if the line is not a command
	args           []string
}

func (t *transcript) add(process string, l line) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.latest = time.Since(t.start)
	l.process, l.text = process, t.format(process, l.text)
	t.lines = append(t.lines, l)
	if len(t.lines) <= transcriptLines {
		return
	}
	if t.lines[0].endsCall {
		t.earlier = append(t.earlier, t.lines[0])
		t.earlier = t.earlier[max(0, len(t.earlier)-earlierCalls):]
	}
	t.lines, t.omitted = t.lines[1:], true
}

// forget removes a process's lines from the latest ones.
func (t *transcript) forget(process string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.lines = slices.DeleteFunc(t.lines, func(l line) bool { return l.process == process })
}

// clear removes all lines, so that a rule with several rounds shows only the one that fails.
func (t *transcript) clear() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.lines, t.earlier, t.omitted = nil, nil, false
}

// annotate adds a remark to the lines that running commands get when their replies arrive.
func (t *transcript) annotate(cmds []redis.Cmder, remark string) {
	for _, cmd := range cmds {
		t.remarks.Store(cmd, remark)
	}
}

// markLateReply notes that Redis has just run these commands. Otherwise, they would seem to run when their replies arrive.
func (t *transcript) markLateReply(cmds []redis.Cmder) {
	t.annotate(cmds, i18n.Sprintf("(late reply: Redis ran it at %gs)", inSeconds(time.Since(t.start))))
}

func inSeconds(d time.Duration) float64 {
	return float64(d.Round(time.Millisecond).Milliseconds()) / 1000
}

func (t *transcript) format(process, text string) string {
	return fmt.Sprintf("%5gs %-4s %s\n", inSeconds(t.latest), process, text)
}

// String returns the latest lines.
func (t *transcript) String() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.join(nil, nil)
}

// show returns a value as String shows it, so that a message and the transcript have the same name for a token.
func (t *transcript) show(value string) string {
	t.mu.Lock()
	defer t.mu.Unlock()
	text := t.join(nil, []line{{text: printable(value)}})
	return text[strings.LastIndex(text, "\n")+1:]
}

// withCalls returns Failure.Calls. It does not read the clock, so it also works from outside of a bubble.
func (t *transcript) withCalls() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	var running []line
	for _, c := range t.running {
		running = append(running, line{text: t.format(c.process, i18n.Sprintf("%s has not returned", c))})
	}
	return t.join(t.earlier, running)
}

// stillWaiting returns Failure.Got for a call that has not returned. It names every call that is running.
func (t *transcript) stillWaiting() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	if len(t.running) == 0 { // the call has returned just as its time was up
		return i18n.Text("no result before the time was up")
	}
	var calls []string
	for _, c := range t.running {
		calls = append(calls, i18n.Sprintf("%s is still waiting in %s", c.process, c.method))
	}
	return i18n.Sprintf("no result: %s", strings.Join(calls, i18n.TextIn("clauses", ", ")))
}

// join returns the latest lines between others. It replaces the name of the lock and the tokens, which are long and say
// nothing. The new name must not look like a placeholder, or a wrong key would look right.
func (t *transcript) join(before, after []line) string {
	var gap []line
	if t.omitted {
		gap = []line{{text: "     …\n"}}
	}
	text := ""
	for _, l := range slices.Concat(before, gap, t.lines, after) {
		text += strings.ReplaceAll(l.text, t.name, shownName)
	}
	tokens := slices.DeleteFunc(trace.TokensIn(text, ""), isChinese)
	slices.SortStableFunc(tokens, func(a, b string) int { return strings.Index(text, a) - strings.Index(text, b) })
	var names []string
	for i, value := range tokens {
		names = append(names, value, fmt.Sprintf("<token%d>", i+1))
	}
	return strings.NewReplacer(names...).Replace(text)
}

// isChinese tells a translated phrase, which has no spaces, from a token.
func isChinese(word string) bool {
	return strings.ContainsFunc(word, func(r rune) bool { return unicode.Is(unicode.Han, r) })
}

// cause returns a common mistake that the lines show; "": none.
func (t *transcript) cause() (found cause.Cause) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for i, l := range t.lines {
		switch {
		case l.sendsDuration:
			return cause.SendsDuration
		case l.parsesOK:
			return cause.ParsesOK
		case l.returnsNil && i > 0 && t.lines[i-1].scriptNil:
			found = cause.ScriptReturnsNil
		case l.returnsNil && found == "":
			found = cause.ReturnsNil
		}
	}
	return found
}

// allSucceeded reports whether every command in the latest lines has succeeded.
func (t *transcript) allSucceeded() bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return !slices.ContainsFunc(t.lines, func(l line) bool { return l.unsuccessful })
}

// last returns the latest line, or an empty one if there is none.
func (t *transcript) last() line {
	t.mu.Lock()
	defer t.mu.Unlock()
	if len(t.lines) == 0 {
		return line{}
	}
	return t.lines[len(t.lines)-1]
}

// recordCommands adds the commands of a client to the transcript; if names are given, only these commands.
func (t *transcript) recordCommands(process string, client redis.UniversalClient, names ...string) {
	client.AddHook(clienthook.Hook(func(ctx context.Context, cmds []redis.Cmder, send clienthook.Send) error {
		err := send(ctx, cmds)
		for _, cmd := range cmds {
			result := cmd.Err()
			if len(cmds) == 1 { // the client stores this error only after the hooks
				result = err
			}
			resent := redis.HasErrorPrefix(result, "NOSCRIPT") // the client sends the text of the script next
			if !resent && (names == nil || slices.Contains(names, cmd.Name())) {
				text := describeCommand(cmd) + " -> " + describeReply(cmd, result)
				if remark, found := t.remarks.LoadAndDelete(cmd); found {
					text += " " + remark.(string)
				}
				t.add(process, line{
					text:          text,
					command:       cmd.Name(),
					args:          describeArgs(cmd),
					reply:         describeReply(cmd, result),
					sendsDuration: slices.ContainsFunc(cmd.Args(), func(arg any) bool { _, is := arg.(time.Duration); return is }),
					scriptNil:     strings.HasPrefix(cmd.Name(), "eval") && errors.Is(result, redis.Nil),
					scriptZero:    strings.HasPrefix(cmd.Name(), "eval") && describeReply(cmd, result) == "0",
					unsuccessful:  isUnsuccessful(cmd, result),
				})
			}
		}
		return err
	}))
}

// isUnsuccessful reports whether the reply is an error, nil or 0. From PUBLISH, 0 only means that no process waits.
func isUnsuccessful(cmd redis.Cmder, err error) bool {
	return err != nil || (describeReply(cmd, err) == "0" && cmd.Name() != "publish")
}

// recordCall notes that a call has begun.
func (t *transcript) recordCall(c call) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.running, t.latest = append(t.running, c), time.Since(t.start)
}

// recordResult adds the end of a call, with the values that it returns.
func (t *transcript) recordResult(c call, err error, values ...string) {
	if err == nil {
		values = append(values, "nil")
	} else {
		values = append(values, fmt.Sprintf("%q", err))
	}
	returnsNil := err != nil && strings.Contains(err.Error(), redis.Nil.Error())
	var syntax *strconv.NumError
	parsesOK := errors.As(err, &syntax) && syntax.Num == "OK"
	t.add(c.process, line{text: c.String() + " = " + strings.Join(values, ", "), endsCall: true, returnsNil: returnsNil, parsesOK: parsesOK})
	t.mu.Lock()
	defer t.mu.Unlock()
	if i := slices.Index(t.running, c); i >= 0 {
		t.running = slices.Delete(t.running, i, i+1)
	}
}
