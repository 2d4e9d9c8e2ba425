//go:build unix && long

package realredis_test

import (
	"context"
	"errors"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations"
	"redislocklab/simulations/internal/simulator/clienthook"
	"redislocklab/simulations/internal/simulator/oracle"
	"redislocklab/simulations/internal/simulator/realredis"
	"redislocklab/simulations/internal/simulator/verdict"
	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/locks"
)

// hinderedLock calls hinder before each call. If that returns an error, the call fails with it.
type hinderedLock struct {
	locks.Locker
	hinder func(method string) error
}

func (l hinderedLock) TryLock(ctx context.Context, ttl time.Duration) (bool, error) {
	if err := l.hinder("TryLock"); err != nil {
		return false, err
	}
	return l.Locker.TryLock(ctx, ttl)
}

func (l hinderedLock) Unlock(ctx context.Context) error {
	if err := l.hinder("Unlock"); err != nil {
		return err
	}
	return l.Locker.Unlock(ctx)
}

// hindered returns a stage in which one process is hindered: 0 is A.
func hindered(stage, process int, hinder func(method string) error) locks.Subject {
	usual := simulations.Stages()[stage-1]
	subject, other := usual, usual
	other.New = func(client redis.UniversalClient, name string) locks.Locker {
		return hinderedLock{usual.New(client, name), hinder}
	}
	subject.As = func(i int) locks.Subject {
		if i == process {
			return other
		}
		return usual
	}
	return subject
}

func slow(method string, delay time.Duration) func(string) error {
	return func(called string) error {
		if called == method {
			time.Sleep(delay)
		}
		return nil
	}
}

// slowSecondCall delays every second call of TryLock.
func slowSecondCall(delay time.Duration) func(string) error {
	var calls atomic.Int32
	return func(called string) error {
		if called == "TryLock" && calls.Add(1)%2 == 0 {
			time.Sleep(delay)
		}
		return nil
	}
}

func timesOut(string) error { return errors.New("i/o timeout") }

func findRace(t *testing.T, name string) world.Scenario {
	race, err := simulations.FindScenario(name, simulations.Scenarios())
	require.NoError(t, err)
	return race
}

// playInTime plays a race. If the machine is too slow for that, t is skipped.
func playInTime(t *testing.T, race world.Scenario, subject locks.Subject, lease time.Duration, servers ...realredis.Redis) verdict.Report {
	report, err := realredis.Play(t, race, subject, lease, servers...)
	if errors.Is(err, realredis.ErrSlow) {
		t.Skip(err)
	}
	require.NoError(t, err)
	return report
}

// Each race breaks this stage if all calls are in time, so it must not hold if one is late.
func TestRaceDoesNotHoldBecauseACallIsLate(t *testing.T) {
	t.Parallel()
	server := asRedis(realredis.Start(t))
	const a, b = 0, 1
	for _, test := range []struct {
		race, problem string
		subject       locks.Subject
		want          verdict.Verdict
	}{
		{"stop-the-world", "B is slow", hindered(3, b, slow("TryLock", lease/4)), verdict.Broken},
		{"stop-the-world", "B times out", hindered(3, b, timesOut), verdict.NotJudged},
		{"overrun", "B is slow", hindered(3, b, slow("TryLock", lease/4)), verdict.Broken},
		{"overrun", "B times out", hindered(3, b, timesOut), verdict.NotJudged},
		{"misdelete", "B times out", hindered(1, b, timesOut), verdict.NotJudged},
		{"gc-pause", "B times out", hindered(2, b, timesOut), verdict.NotJudged},
		{"gc-pause", "A unlocks too late", hindered(2, a, slow("Unlock", lease/4)), verdict.NotJudged},
		{"lost-reply", "A tries again too late", hindered(3, a, slowSecondCall(lease/2)), verdict.NotJudged},
	} {
		t.Run(test.race+"/"+test.problem, func(t *testing.T) {
			t.Parallel()
			report := playInTime(t, findRace(t, test.race), test.subject, lease, server)
			require.Equal(t, test.want, report.Verdict, "%s", report)
		})
	}
}

// A program creates its lock only after its call from the previous run has returned. Unlike other tests, this one cannot
// skip at every ErrSlow, so it does that only if a lock that is created at once gets it too.
func TestTimeBeforeARunIsNoDelay(t *testing.T) {
	server, prompt := asRedis(realredis.Start(t)), simulations.Stages()[2]
	race := world.Scenario{About: oracle.Exclusion, Story: func(w *world.World) {
		w.A.TryLock(world.TTL)
		w.Advance(time.Second)
		w.MustOwn(w.A)
	}}
	late := prompt
	late.New = func(client redis.UniversalClient, name string) locks.Locker {
		time.Sleep(lease / 3) // for each of the three processes
		return prompt.New(client, name)
	}
	report, err := realredis.Play(t, race, late, lease, server)
	if errors.Is(err, realredis.ErrSlow) {
		playInTime(t, race, prompt, lease, server)
	}
	require.NoError(t, err)
	require.Equal(t, verdict.Holds, report.Verdict, "%s", report)

	_, err = realredis.Play(t, world.Scenario{About: race.About, Story: func(w *world.World) {
		time.Sleep(lease / 2)
		race.Story(w)
	}}, late, lease, server)
	require.ErrorIs(t, err, realredis.ErrSlow, "a delay during the run still counts")
}

// delayOnce returns the server with clients in which the first command with this name is delayed.
func delayOnce(server *realredis.Server, command string, delay time.Duration) realredis.Redis {
	var once sync.Once
	return realredis.Redis{Connect: func() redis.UniversalClient {
		client := server.Client()
		client.AddHook(clienthook.Hook(func(ctx context.Context, cmds []redis.Cmder, send clienthook.Send) error {
			if cmds[0].Name() == command {
				once.Do(func() { time.Sleep(delay) })
			}
			return send(ctx, cmds)
		}))
		return client
	}}
}

// If the lab relied on one slow reply to TIME, it would expect the end of each lease too early.
func TestSlowReplyDoesNotShiftTheClock(t *testing.T) {
	t.Parallel()
	server := delayOnce(realredis.Start(t), "time", lease/2)
	race := findRace(t, "stop-the-world")
	playInTime(t, race, simulations.Stages()[2], lease, server).Require(t, verdict.Broken, race.About)
}

// The holder cannot renew its lease while the lab is paused, which is not the fault of the lock.
func TestRunIsRepeatedAfterAPauseOfTheLab(t *testing.T) {
	t.Parallel()
	url, observer := userServer(t)
	cmd := raceCommand(t, url, "dead-connection", "5")
	output := new(strings.Builder)
	cmd.Stdout, cmd.Stderr = output, output
	require.NoError(t, cmd.Start())
	require.Eventually(t, func() bool { // until the race lets time pass; its lease is half as long as usual
		keys := observer.Keys(t.Context(), "lock:{lab-*-order}").Val()
		return len(keys) == 1 && observer.PTTL(t.Context(), keys[0]).Val() < lease*2/5
	}, limit, tick)
	require.NoError(t, cmd.Process.Signal(syscall.SIGSTOP))
	time.Sleep(lease / 2) // the lease ends meanwhile, but the next event of the race is hardly late
	require.NoError(t, cmd.Process.Signal(syscall.SIGCONT))
	_ = cmd.Wait()
	if strings.Contains(output.String(), "too slow") {
		t.Skip(realredis.ErrSlow)
	}
	require.Contains(t, output.String(), "holds")
	require.NotContains(t, output.String(), "BROKEN")
}
