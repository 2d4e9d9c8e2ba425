package articles

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/check/explorer"
	"redislocklab/simulations/internal/judge/external"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/support/maven"
	"redislocklab/simulations/internal/ui/commands"
	"redislocklab/simulations/internal/ui/drawing"
	"redislocklab/simulations/locks"
)

// javaClasses has the classes in the folder java, by the name of the same lock in Go.
var javaClasses = map[string]string{
	"article1/simple":        "Simple",
	"article1/owner":         "Owner",
	"article1/lua":           "Lua",
	"article2/setnx-expire":  "SetnxExpire",
	"article2/lua-acquire":   "LuaAcquire",
	"article3/try":           "Try",
	"article3/block-forever": "BlockForever",
	"article3/block-budget":  "BlockBudget",
}

// Each lock in Java does the same as the one in Go. One program has all of them, because Java starts slowly.
func TestJavaIsLikeGo(t *testing.T) {
	program := external.New(commands.Java("articles.AnyListing", maven.Articles.Require(t, "../..")), ".")
	defer program.Close()
	for _, inGo := range Subjects() {
		t.Run(inGo.Name, func(t *testing.T) {
			inJava := listingOf(program.Subject(), javaClasses[inGo.Name])
			requireSameRaces(t, inJava, inGo)
			if _, waits := inGo.Sample().(locks.Waiter); waits {
				t.Run("wait", func(t *testing.T) {
					requireSameWaits(t, listingOf(program.RealTime(), javaClasses[inGo.Name]), inGo)
				})
				return // the explorer lets the lock in Go wait, which the simulation cannot do in Java
			}
			bounds := explorer.Bounds{Faults: 1}
			got, want := explorer.Explore(t, inJava, bounds), explorer.Explore(t, inGo, bounds)
			require.Equal(t, want.Verdict, got.Verdict, "%s", got)
			require.Equal(t, want.Schedule, got.Schedule)
			require.Equal(t, want.Schedules, got.Schedules)
			require.Equal(t, want.States, got.States)
		})
	}
}

// requireSameRaces plays the races in which no process waits. The race "resent" depends on the client: Lettuce, which
// Spring uses for article 1, sends a command again like go-redis, and Jedis does not.
func requireSameRaces(t *testing.T, inJava, inGo locks.Subject) {
	javaRunner, goRunner := simulations.NewRunner(inJava), simulations.NewRunner(inGo)
	for _, race := range simulations.Scenarios() {
		if race.Waits {
			continue
		}
		got, want := javaRunner.Play(t, race), goRunner.Play(t, race)
		if race.Name == "resent" {
			require.Equal(t, strings.HasPrefix(inGo.Name, "article1/"), got.Verdict == verdict.Broken, "%s", got)
			continue
		}
		require.Equal(t, want.Verdict, got.Verdict, "%s\n%s", race.Name, got)
		require.Equal(t, eventsOf(want), eventsOf(got), race.Name)
	}
}

// eventsOf describes the events of a run, without what depends on the client: the order of the options of SET, and the
// text of errors.
func eventsOf(report verdict.Report) (lines []string) {
	for _, e := range report.Trace {
		e.Error = ""
		words := strings.Fields(drawing.Words(e))
		slices.Sort(words)
		lines = append(lines, fmt.Sprintf("%s %s %s, owner %s", e.At, e.Actor, words, e.Owner))
	}
	return lines
}

// requireSameWaits plays the other races, for the lock in Java in real time.
func requireSameWaits(t *testing.T, inJava, inGo locks.Subject) {
	const lease = 2 * time.Second // the locks truncate it to seconds
	server := realredis.Start(t)
	connected := realredis.Redis{Connect: func() redis.UniversalClient { return server.Client() }}
	for _, race := range simulations.Scenarios() {
		if race.Waits {
			got, err := realredis.Play(t, race, inJava, lease, connected)
			if errors.Is(err, realredis.ErrSlow) {
				t.Skip(err)
			}
			require.NoError(t, err)
			require.Equal(t, simulations.Play(t, race, inGo).Verdict, got.Verdict, "%s\n%s", race.Name, got)
		}
	}
}

// listingOf returns the lock of a class, from the program that has all of them.
func listingOf(program locks.Subject, class string) locks.Subject {
	choose := func(s locks.Subject) locks.Subject {
		return locks.Subject{Name: class, Key: key, New: func(client redis.UniversalClient, name string) locks.Locker {
			return s.New(client, class+" "+name)
		}}
	}
	s := choose(program)
	s.As = func(process int) locks.Subject { return choose(program.As(process)) }
	return s
}
