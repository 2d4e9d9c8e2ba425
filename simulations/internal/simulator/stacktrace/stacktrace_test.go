package stacktrace

import (
	"runtime"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"
)

const crash = `the lock prints this
panic: no token [recovered, repanicked]

goroutine 35 gp=0xc000007 m=0 [running, synctest bubble 3]:
panic({0x5a1e40?, 0x6a3b10?})
	/usr/local/go/src/runtime/panic.go:783 +0x132 fp=0xc0 sp=0xc1
redislocklab/stage3_lua.(*Lock).TryLock.func1(0xc0000b4000, {0x6, 0x7}, ...)
	/home/me/stage3_lua/lock.go:52 +0x25
...12 frames elided...
created by redislocklab/stage3_lua.(*Lock).TryLock in goroutine 7
	/home/me/stage3_lua/lock.go:51 +0x1d

goroutine 7 [chan receive (durable)]:
main.main()
	C:/me/main.go:3
exit status 2
`

func TestParseFindsTheGoroutinesOfACrash(t *testing.T) {
	all := Parse(crash)
	require.Len(t, all, 2)
	require.True(t, strings.HasPrefix(all[0].Text, "goroutine 35 "))
	require.Equal(t, []string{"running", "3"}, []string{all[0].State, all[0].Bubble})
	require.Equal(t, []Frame{
		{"panic", "/usr/local/go/src/runtime/panic.go", 783},
		{"redislocklab/stage3_lua.(*Lock).TryLock.func1", "/home/me/stage3_lua/lock.go", 52},
	}, all[0].Frames)
	require.Equal(t, Frame{"redislocklab/stage3_lua.(*Lock).TryLock", "/home/me/stage3_lua/lock.go", 51}, all[0].CreatedBy)
	require.Equal(t, []string{"chan receive (durable)", ""}, []string{all[1].State, all[1].Bubble})
	require.Equal(t, []Frame{{"main.main", "C:/me/main.go", 3}}, all[1].Frames)
	require.Zero(t, all[1].CreatedBy)
	require.Equal(t, "lock.go:52", all[0].Frames[1].String())
	require.Empty(t, Parse("goroutine 7 printed this\n\nand this"))
}

func TestParseFindsThisGoroutineInADump(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var pcs [8]uintptr
		caller := Callers(pcs[:runtime.Callers(1, pcs[:])])[0]
		for _, g := range Parse(Dump()) {
			if g.Bubble == CurrentBubble() && strings.HasPrefix(g.State, "run") {
				i := len(g.Frames) - 1
				for g.Frames[i].Function != caller.Function {
					i--
				}
				require.Equal(t, caller.File, g.Frames[i].File)
				return
			}
		}
		t.Error("this goroutine is not in the dump")
	})
}
