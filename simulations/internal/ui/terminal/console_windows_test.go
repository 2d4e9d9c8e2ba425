package terminal

import (
	"os"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestConsoleIsSwitchedToEscapeCodes(t *testing.T) {
	screen, err := os.OpenFile("CONOUT$", os.O_RDWR, 0)
	if err != nil {
		t.Skip("there is no console here: ", err)
	}
	defer screen.Close()
	require.True(t, IsTerminal(screen))
	mode := func() (mode uint32) {
		require.NoError(t, syscall.GetConsoleMode(syscall.Handle(screen.Fd()), &mode))
		return mode
	}
	before := mode()
	defer setConsoleMode.Call(screen.Fd(), uintptr(before))

	const virtualTerminal = 0x4
	for name, stream := range map[string]*syscall.Handle{"stdout": &syscall.Stdout, "stderr": &syscall.Stderr} {
		setConsoleMode.Call(screen.Fd(), uintptr(before&^virtualTerminal))
		require.Zero(t, mode()&virtualTerminal)
		original := *stream
		*stream = syscall.Handle(screen.Fd())
		enabled := enableEscapeCodes()
		*stream = original
		require.True(t, enabled, name)
		require.Equal(t, before|escapeCodesMode, mode(), name)
	}
}
