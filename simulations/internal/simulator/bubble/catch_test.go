package bubble_test

import (
	"context"
	"errors"
	"runtime"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/bubble"
	"redislocklab/simulations/internal/simulator/stacktrace"
)

type noHandle struct{ testLock }

func (l noHandle) Unlock(context.Context) error {
	l.nextLine()
	panic("no handle")
}

func TestPanic(t *testing.T) {
	var noMap map[string]int
	var noClient *redis.Client
	for _, c := range []struct {
		name string
		want want
		do   func(l testLock)
	}{
		{"an error", want{cause.Panic, true, ": no token"}, func(l testLock) {
			l.nextLine()
			panic(errors.New("no token\nand more"))
		}},
		{"a string", want{cause.Panic, true, ": no token"}, func(l testLock) {
			l.nextLine()
			panic("no token")
		}},
		{"a nil map", want{cause.Panic, true, ": assignment to entry in nil map"}, func(l testLock) {
			l.nextLine()
			noMap["renewed"]++
		}},
		{"a nil client", want{cause.Panic, true, ": invalid memory address or nil pointer dereference"}, func(l testLock) {
			l.nextLine()
			noClient.Get(context.Background(), "key")
		}},
		{"a channel that is closed twice", want{cause.Panic, true, ": close of closed channel"}, func(l testLock) {
			free := make(chan struct{})
			close(free)
			l.nextLine()
			close(free)
		}},
		{"a panic in a deferred call", want{cause.Panic, true, ": second"}, func(l testLock) {
			defer func() {
				l.nextLine()
				panic("second")
			}()
			panic("first")
		}},
		{"Unlock without an acquisition", want{cause.PanicUnacquired, true, ": no handle"}, func(l testLock) {
			_ = stacktrace.UnlockUnacquired(context.Background(), noHandle{l})
		}},
		{"a second Unlock", want{cause.Panic, true, ": no handle; "}, func(l testLock) {
			_ = stacktrace.UnlockAgain(context.Background(), noHandle{l})
		}},
		{"Goexit", want{cause.Goexit, true, ""}, func(l testLock) {
			l.nextLine()
			runtime.Goexit()
		}},
	} {
		t.Run(c.name+", in New", func(t *testing.T) {
			requireProblem(t, "catch_test.go", c.want, func(t *testing.T, l testLock) { c.do(l) })
		})
		t.Run(c.name+", in TryLock", func(t *testing.T) {
			requireProblem(t, "catch_test.go", c.want, func(t *testing.T, l testLock) {
				go func() {
					defer bubble.Catch()
					c.do(l)
				}()
				time.Sleep(time.Second)
				t.Error("the run continues")
			})
		})
	}
}
