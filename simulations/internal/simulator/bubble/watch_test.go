package bubble_test

import (
	"context"
	"crypto/sha256"
	"os"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/support/testlevel"
)

// gate is a hook that holds every command, as the simulator does while another process runs.
type gate chan struct{}

func (gate) DialHook(next redis.DialHook) redis.DialHook { return next }

func (gate) ProcessPipelineHook(next redis.ProcessPipelineHook) redis.ProcessPipelineHook {
	return next
}

func (g gate) ProcessHook(redis.ProcessHook) redis.ProcessHook {
	return func(context.Context, redis.Cmder) error {
		<-g
		return nil
	}
}

func TestMutexHeldDuringCommand(t *testing.T) {
	testlevel.Long(t)
	duringCommand := want{cause.Mutex, false, "during a command"}
	command := func(l testLock) { l.Get(context.Background(), "key") }
	for name, do := range map[string]func(l testLock){
		"in two calls": func(l testLock) {
			var mu sync.Mutex
			go func() {
				mu.Lock()
				defer mu.Unlock()
				command(l)
			}()
			synctest.Wait()
			l.nextLine()
			mu.Lock()
		},
		"in a call and a watchdog": func(l testLock) {
			var mu sync.Mutex
			go func() {
				time.Sleep(time.Second)
				l.nextLine()
				mu.Lock()
				command(l)
			}()
			mu.Lock()
			command(l)
		},
		"RWMutex with a reader": func(l testLock) {
			var mu sync.RWMutex
			go func() {
				mu.RLock()
				command(l)
			}()
			synctest.Wait()
			l.nextLine()
			mu.Lock()
		},
		"RWMutex with a writer": func(l testLock) {
			var mu sync.RWMutex
			go func() {
				mu.Lock()
				command(l)
			}()
			synctest.Wait()
			l.nextLine()
			mu.RLock()
		},
		"Once": func(l testLock) {
			var once sync.Once
			go once.Do(func() { command(l) })
			synctest.Wait()
			l.nextLine()
			once.Do(func() {})
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			requireProblem(t, "watch_test.go", duringCommand, func(t *testing.T, l testLock) {
				l.AddHook(make(gate))
				go do(l)
				time.Sleep(time.Minute)
				synctest.Wait()
			})
		})
	}
}

func TestMutexNeverUnlocked(t *testing.T) {
	requireProblem(t, "watch_test.go", want{cause.Mutex, false, "waits for"}, func(t *testing.T, l testLock) {
		var mu sync.Mutex
		mu.Lock()
		l.nextLine()
		mu.Lock()
	})
}

// A mutex with constant contention is no problem, because it is unlocked again and again.
func TestBusyMutexIsNoProblem(t *testing.T) {
	problem, _ := runLock(t, func(t *testing.T, l testLock) {
		var mu sync.Mutex
		var all sync.WaitGroup
		work := make([]byte, 1<<17)
		for range 4 {
			all.Go(func() {
				for range 200 { // more than 1000 commands at one instant would wait for the clock
					mu.Lock()
					l.Get(t.Context(), "key")
					sha256.Sum256(work)
					mu.Unlock()
				}
			})
		}
		all.Wait()
	})
	require.Nil(t, problem)
}

func TestEndlessLoop(t *testing.T) {
	testlevel.Long(t)
	t.Parallel()
	var stop atomic.Bool
	defer stop.Store(true)
	never := make(chan struct{}) // from outside of the bubble, which therefore stays blocked after the test
	requireProblem(t, "watch_test.go", want{cause.EndlessLoop, true, ""}, func(t *testing.T, l testLock) {
		go func() {
			l.nextLine()
			for !stop.Load() {
			}
			<-never
		}()
		synctest.Wait()
	})
}

func TestSystemCall(t *testing.T) {
	testlevel.Long(t)
	t.Parallel()
	r, w, err := os.Pipe()
	require.NoError(t, err)
	defer w.Close()
	never := make(chan struct{})
	requireProblem(t, "watch_test.go", want{cause.NotSimulated, false, ""}, func(t *testing.T, l testLock) {
		l.nextLine()
		_, _ = r.Read(make([]byte, 1))
		<-never
	})
}
