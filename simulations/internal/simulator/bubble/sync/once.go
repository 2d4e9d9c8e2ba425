package sync

import "sync/atomic"

// Once is sync.Once.
type Once struct {
	done  atomic.Bool
	mutex Mutex
}

func (o *Once) Do(f func()) {
	if o.done.Load() {
		return
	}
	o.mutex.Lock()
	defer o.mutex.Unlock()
	if !o.done.Load() {
		defer o.done.Store(true)
		f()
	}
}

// OnceFunc is sync.OnceFunc: if f panics, every call panics with the same value.
func OnceFunc(f func()) func() {
	once := OnceValue(func() struct{} { f(); return struct{}{} })
	return func() { once() }
}

// OnceValue is sync.OnceValue.
func OnceValue[T any](f func() T) func() T {
	once := OnceValues(func() (T, struct{}) { return f(), struct{}{} })
	return func() T {
		value, _ := once()
		return value
	}
}

// OnceValues is sync.OnceValues.
func OnceValues[T1, T2 any](f func() (T1, T2)) func() (T1, T2) {
	var (
		once     Once
		returned bool // f has returned
		panicked any  // the value, if it has not
		value1   T1
		value2   T2
	)
	run := func() {
		defer func() {
			if !returned {
				panicked = recover()
				panic(panicked) // the first time, with the stack of f
			}
		}()
		value1, value2 = f()
		f, returned = nil, true
	}
	return func() (T1, T2) {
		once.Do(run)
		if !returned {
			panic(panicked)
		}
		return value1, value2
	}
}
