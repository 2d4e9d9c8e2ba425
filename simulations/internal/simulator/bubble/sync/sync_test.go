package sync_test

import (
	"go/importer"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/bubble"
	"redislocklab/simulations/internal/simulator/bubble/sync"
	"redislocklab/simulations/internal/support/testlevel"
)

// requireWait requires that lock waits in a bubble until unlock is called a minute later. With the
// standard library's mutexes, the clock would not advance.
func requireWait(t *testing.T, unlock, lock func()) {
	synctest.Test(t, func(t *testing.T) {
		start, waited := time.Now(), time.Duration(0)
		go func() {
			lock()
			waited = time.Since(start)
		}()
		synctest.Wait()
		time.Sleep(time.Minute)
		unlock()
		synctest.Wait()
		require.Equal(t, time.Minute, waited)
	})
}

func TestABubbleCanWait(t *testing.T) {
	var mutex sync.Mutex
	mutex.Lock()
	requireWait(t, mutex.Unlock, mutex.Lock)

	var written, read sync.RWMutex
	written.Lock()
	requireWait(t, written.Unlock, written.RLock)
	requireWait(t, written.RUnlock, written.Lock)
	requireWait(t, written.Unlock, written.Lock)
	read.RLocker().Lock()
	requireWait(t, read.RLocker().Unlock, read.Lock)

	var once sync.Once
	synctest.Test(t, func(t *testing.T) {
		start := time.Now()
		go once.Do(func() { time.Sleep(time.Minute) })
		synctest.Wait()
		once.Do(func() { t.Error("twice") })
		require.Equal(t, time.Minute, time.Since(start))
	})
	synctest.Test(t, func(t *testing.T) {
		var mutex sync.Mutex
		changed, ready := sync.NewCond(&mutex), false
		time.AfterFunc(time.Minute, func() {
			mutex.Lock()
			defer mutex.Unlock()
			ready = true
			changed.Broadcast()
		})
		mutex.Lock()
		defer mutex.Unlock()
		for !ready {
			changed.Wait()
		}
	})
}

func TestMutexIsFair(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var mutex sync.Mutex
		var order []int
		mutex.Lock()
		for i := range 5 {
			go func() {
				mutex.Lock()
				defer mutex.Unlock()
				order = append(order, i)
			}()
			synctest.Wait()
		}
		require.False(t, mutex.TryLock())
		mutex.Unlock()
		mutex.Lock() // after those that already wait
		require.Equal(t, []int{0, 1, 2, 3, 4}, order)
		mutex.Unlock()
		require.True(t, mutex.TryLock())
	})
}

func TestWaitingWriterBlocksNewReaders(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var rw sync.RWMutex
		var order []string
		start := func(what string, lock, unlock func()) {
			go func() {
				lock()
				order = append(order, what)
				time.Sleep(time.Second)
				unlock()
			}()
			synctest.Wait()
		}
		rw.RLock()
		require.True(t, rw.TryRLock())
		require.False(t, rw.TryLock())
		start("writes", rw.Lock, rw.Unlock)
		require.False(t, rw.TryRLock())
		start("writes again", rw.Lock, rw.Unlock)
		start("reads", rw.RLock, rw.RUnlock)
		require.Empty(t, order)
		rw.RUnlock()
		synctest.Wait()
		require.Empty(t, order)
		rw.RUnlock()
		time.Sleep(time.Minute)
		synctest.Wait()
		require.Equal(t, []string{"writes", "reads", "writes again"}, order)
		require.True(t, rw.TryLock())
		require.False(t, rw.TryRLock())
		rw.Unlock()
	})
}

func TestMisusePanicsAsInSync(t *testing.T) {
	var mutex sync.Mutex
	var rw sync.RWMutex
	require.PanicsWithValue(t, "sync: unlock of unlocked mutex", mutex.Unlock)
	require.PanicsWithValue(t, "sync: Unlock of unlocked RWMutex", rw.Unlock)
	require.PanicsWithValue(t, "sync: RUnlock of unlocked RWMutex", rw.RUnlock)
	mutex.Lock() // a recovered panic has changed nothing
	rw.Lock()
}

func TestOnce(t *testing.T) {
	calls := 0
	count := func() int { calls++; return calls }
	value := sync.OnceValue(count)
	one, two := sync.OnceValues(func() (int, int) { return count(), count() })()
	require.Equal(t, []int{1, 2, 3, 3}, []int{one, two, value(), value()})
	for range 2 {
		require.Equal(t, 3, value())
	}
	fails := sync.OnceFunc(func() { calls++; panic("no token") })
	for range 2 {
		require.PanicsWithValue(t, "no token", fails)
	}
	require.Equal(t, 4, calls)
}

func TestMutualExclusion(t *testing.T) {
	var mutex sync.Mutex
	var rw sync.RWMutex
	var all sync.WaitGroup
	first, second := 0, 0
	for range 8 {
		all.Go(func() {
			for range 1000 {
				mutex.Lock()
				first++
				mutex.Unlock()
				rw.Lock()
				second++
				rw.Unlock()
				rw.RLock()
				_ = second
				rw.RUnlock()
			}
		})
	}
	all.Wait()
	require.Equal(t, []int{8000, 8000}, []int{first, second})
}

// A killed process leaves its mutex locked. Its other goroutines, which wait for that mutex, must not
// keep the bubble from ending.
func TestWaitersOfAKilledProcessEnd(t *testing.T) {
	require.NoError(t, bubble.Run(t, func(*testing.T) {
		var plain sync.Mutex
		var shared sync.RWMutex
		go func() {
			plain.Lock()
			shared.Lock()
			runtime.Goexit()
		}()
		synctest.Wait()
		go func() { plain.Lock() }()
		go func() { shared.RLock() }()
		synctest.Wait()
	}))
}

// A new version of Go may extend sync. Every exported name and method must exist here, with the same type.
func TestExportsEverythingThatSyncExports(t *testing.T) {
	testlevel.Long(t)
	compiled, err := exec.Command("go", "list", "-export", "-deps", "-f", "{{.ImportPath}} {{.Export}}", "sync", "redislocklab/simulations/internal/simulator/bubble/sync").Output()
	require.NoError(t, err)
	files := strings.Fields(string(compiled))
	from := importer.ForCompiler(token.NewFileSet(), "gc", func(path string) (io.ReadCloser, error) {
		return os.Open(files[slices.Index(files, path)+1])
	})
	theirs, err := from.Import("sync")
	require.NoError(t, err)
	ours, err := from.Import("redislocklab/simulations/internal/simulator/bubble/sync")
	require.NoError(t, err)
	withoutPath := func(*types.Package) string { return "" }
	require.NotEmpty(t, theirs.Scope().Names())
	for _, name := range theirs.Scope().Names() {
		want := theirs.Scope().Lookup(name)
		if !want.Exported() {
			continue
		}
		have := ours.Scope().Lookup(name)
		require.NotNil(t, have, name)
		if _, isType := want.(*types.TypeName); !isType {
			require.Equal(t, types.TypeString(want.Type(), withoutPath), types.TypeString(have.Type(), withoutPath), name)
			continue
		}
		methods := types.NewMethodSet(types.NewPointer(want.Type()))
		for i := range methods.Len() {
			method := methods.At(i).Obj()
			if !method.Exported() {
				continue
			}
			same, _, _ := types.LookupFieldOrMethod(types.NewPointer(have.Type()), true, ours, method.Name())
			require.NotNil(t, same, "%s.%s", name, method.Name())
			require.Equal(t, types.TypeString(method.Type(), withoutPath), types.TypeString(same.Type(), withoutPath), "%s.%s", name, method.Name())
		}
	}
}
