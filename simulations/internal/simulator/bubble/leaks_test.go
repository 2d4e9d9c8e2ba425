package bubble_test

import (
	"context"
	"net"
	"sync"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/model/cause"
)

func TestLeaks(t *testing.T) {
	goroutine, subscription := want{cause.Leak, true, "goroutine"}, want{cause.Leak, true, "subscription"}
	call := want{cause.NeverReturns, true, ""}
	for _, c := range []struct {
		name string
		want want
		do   func(t *testing.T, l testLock)
	}{
		{"a ticker's goroutine", goroutine, func(_ *testing.T, l testLock) {
			ticker := time.NewTicker(time.Second)
			l.nextLine()
			go func() {
				for range ticker.C {
				}
			}()
		}},
		{"a goroutine that waits for a channel", goroutine, func(t *testing.T, l testLock) {
			stop := make(chan struct{})
			l.nextLine()
			go func() { <-stop }()
		}},
		{"a goroutine that only sleeps", goroutine, func(t *testing.T, l testLock) {
			l.nextLine()
			go time.Sleep(time.Hour)
		}},
		{"a WaitGroup's goroutine", goroutine, func(t *testing.T, l testLock) {
			l.nextLine()
			new(sync.WaitGroup).Go(func() { select {} })
		}},
		{"an AfterFunc that has begun", call, func(t *testing.T, l testLock) {
			stop := make(chan struct{})
			time.AfterFunc(time.Second, func() {
				l.nextLine()
				<-stop
			})
			time.Sleep(time.Minute)
		}},
		{"a call", call, func(t *testing.T, l testLock) {
			l.nextLine()
			<-make(chan struct{})
		}},
		{"a subscription with a channel", subscription, func(t *testing.T, l testLock) {
			l.nextLine()
			_ = l.Subscribe(t.Context(), "free").Channel()
		}},
		{"a subscription that is received from", subscription, func(t *testing.T, l testLock) {
			l.nextLine()
			s := l.Subscribe(context.Background(), "free")
			_, err := s.Receive(context.Background())
			require.NoError(t, err)
		}},
		{"a subscription with a receiver", subscription, func(t *testing.T, l testLock) {
			l.nextLine()
			s := l.Subscribe(context.Background(), "free")
			go func() { // ends with the client
				for err := error(nil); err == nil; {
					_, err = s.Receive(context.Background())
				}
			}()
		}},
		{"a subscription that has lost its connection", subscription, func(t *testing.T, l testLock) {
			l.nextLine()
			s := l.Subscribe(t.Context(), "free")
			_ = s.Channel()
			time.Sleep(time.Second)
			l.server.Crash()
		}},
		{"a subscription, and another that is closed", subscription, func(t *testing.T, l testLock) {
			closed := l.Subscribe(t.Context(), "other")
			l.nextLine()
			_ = l.PSubscribe(t.Context(), "free*").Channel()
			_ = closed.Channel()
			require.NoError(t, closed.Close())
		}},
	} {
		t.Run(c.name, func(t *testing.T) { requireProblem(t, "leaks_test.go", c.want, c.do) })
	}
}

// New may start a goroutine that serves the whole program. That is no fault, but it cannot be simulated.
func TestGoroutineStartedByNew(t *testing.T) {
	requireProblem(t, "leaks_test.go", want{cause.GoroutineOfNew, false, ""}, New)
	requireProblem(t, "leaks_test.go", want{cause.GoroutineOfNew, false, ""}, withGroup{}.New)
}

type withGroup struct{}

func (withGroup) New(_ *testing.T, l testLock) {
	l.nextLine()
	new(sync.WaitGroup).Go(func() { select {} })
}

func New(_ *testing.T, l testLock) {
	l.nextLine()
	go func() { select {} }()
}

func TestCommandThatNeverReturns(t *testing.T) {
	requireProblem(t, "leaks_test.go", want{cause.Leak, true, "goroutine"}, func(t *testing.T, l testLock) {
		l.nextLine()
		go func() {
			for { // the server closes, and the goroutine retries
				if l.BLPop(context.Background(), 0, "free").Err() != nil {
					time.Sleep(time.Second)
				}
			}
		}()
		time.Sleep(time.Second)
	})
}

// A problem names each line once, also in its sentence.
func TestSeveralLeaks(t *testing.T) {
	problem, _ := runLock(t, func(t *testing.T, l testLock) {
		for range 2 {
			go func() { select {} }()
			_ = l.Subscribe(t.Context(), "free").Channel()
		}
	})
	require.Len(t, position.FindAllString(problem.Text, -1), 2, problem.Text)
	require.Equal(t, "T"+problem.Text[1:]+".", problem.Sentence)
}

func TestNoLeak(t *testing.T) {
	problem, _ := runLock(t, func(t *testing.T, l testLock) {
		s := l.Subscribe(t.Context(), "free")
		messages := s.Channel()
		done := make(chan struct{})
		go func() {
			defer close(done)
			<-messages
		}()
		time.Sleep(time.Second)
		require.NoError(t, l.Publish(t.Context(), "free", "now").Err())
		<-done
		require.NoError(t, s.Close())
		time.AfterFunc(time.Hour, func() {})
	})
	require.Nil(t, problem)
}

// A lost connection is no leak if the lock closes the subscription afterwards.
func TestSubscriptionClosedAfterLostConnection(t *testing.T) {
	for name, lose := range map[string]func(l testLock){
		"the server has crashed":      func(l testLock) { l.server.Crash() },
		"the client cannot reconnect": func(l testLock) { l.AddHook(unreachable{}) },
	} {
		t.Run(name, func(t *testing.T) {
			problem, _ := runLock(t, func(t *testing.T, l testLock) {
				s := l.Subscribe(t.Context(), "free")
				_, err := s.Receive(t.Context())
				require.NoError(t, err)
				lose(l)
				ctx, cancel := context.WithTimeout(t.Context(), time.Second)
				defer cancel()
				_, err = s.ReceiveMessage(ctx)
				require.Error(t, err)
				time.Sleep(time.Minute)
				require.NoError(t, s.Close())
			})
			require.Nil(t, problem)
		})
	}
}

// unreachable is a hook with which no new connection succeeds.
type unreachable struct{ gate }

func (unreachable) DialHook(redis.DialHook) redis.DialHook {
	return func(context.Context, string, string) (net.Conn, error) { return nil, net.ErrClosed }
}
