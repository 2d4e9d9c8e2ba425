// Package intercept replaces some functions that a lock calls while it is judged. A client of its own would
// leave the simulation, and os.Exit would not say where it was called. time.go makes timestamps differ and
// random delays repeat, and watch.go ends a process that makes no progress.
package intercept

import (
	"fmt"
	"path/filepath"
	"reflect"
	"runtime"
	"runtime/debug"
	"strings"

	"redislocklab/simulations/internal/judge/childreport"
	"redislocklab/simulations/internal/model/cause"
	"redislocklab/simulations/internal/simulator/bubble"
	"redislocklab/simulations/internal/simulator/stacktrace"
)

// Dial replaces a function that creates a client, such as redis.NewClient. The replacement ends the process
// and reports the line of the lock and the address.
func Dial[F any](newClient F) F {
	return reflect.MakeFunc(reflect.TypeOf(newClient), func(args []reflect.Value) []reflect.Value {
		to, at := address(args[0]), caller()
		childreport.End(childreport.Ending{Kind: childreport.OwnConnection, Reason: cause.Lock.OpensConnection(to, at), Brief: to, At: at})
		return nil
	}).Interface().(F)
}

// End replaces a function that ends the process, such as os.Exit. The replacement reports the stack first.
func End[F any](name string, end F) F {
	return reflect.MakeFunc(reflect.TypeOf(end), func([]reflect.Value) []reflect.Value {
		childreport.End(childreport.Ending{
			Kind: childreport.Exit, Reason: "fatal error: the lock calls " + name, Brief: name, Stacks: string(debug.Stack()), Calls: bubble.Calls(),
		})
		return nil
	}).Interface().(F)
}

// Guard wraps a function with which a goroutine of the lock begins. A panic in it then ends the run, and not the process.
// If Guard were inlined, its frame would be named after the lock.
//
//go:noinline
func Guard[F any](begin F) F {
	value := reflect.ValueOf(begin)
	return reflect.MakeFunc(value.Type(), func(args []reflect.Value) []reflect.Value {
		defer bubble.CatchPanic()
		if value.Type().IsVariadic() {
			return value.CallSlice(args)
		}
		return value.Call(args)
	}).Interface().(F)
}

// address returns the address in the options of a client, or "".
func address(options reflect.Value) string {
	options = reflect.Indirect(options)
	if options.Kind() != reflect.Struct {
		return ""
	}
	for _, name := range []string{"Addr", "Addrs", "SentinelAddrs"} {
		if field := options.FieldByName(name); field.IsValid() && !field.IsZero() {
			return strings.Trim(fmt.Sprint(field.Interface()), "[]")
		}
	}
	return ""
}

// caller returns the innermost line of the lock: "lock.go:18".
func caller() string {
	pcs := make([]uintptr, 32)
	for frames := runtime.CallersFrames(pcs[:runtime.Callers(1, pcs)]); ; {
		frame, more := frames.Next()
		if strings.HasPrefix(frame.Function, stacktrace.JudgedModule+"/") || !more {
			return fmt.Sprintf("%s:%d", filepath.Base(frame.File), frame.Line)
		}
	}
}

// Pid replaces os.Getpid in a simulated process. nth counts the processes from 0. The numbers are not consecutive, as
// those of a counter would be.
func Pid(nth int, _ func() int) func() int { return func() int { return 1001 + 17*nth } }

// Zero sets a variable to its zero value.
func Zero[T any](x *T) { *x = *new(T) }
