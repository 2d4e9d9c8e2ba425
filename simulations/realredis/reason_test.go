package realredis

import (
	"net"
	"os"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestReasonForAFailedConnection(t *testing.T) {
	for want, numbers := range map[string][]syscall.Errno{ // of Unix, and then of Winsock
		"connection refused":         {syscall.ECONNREFUSED, 10061},
		"the host cannot be reached": {syscall.ENETUNREACH, syscall.EHOSTUNREACH, 10051, 10065},
	} {
		for _, number := range numbers {
			require.Equal(t, want, reason(&net.OpError{Op: "dial", Err: os.NewSyscallError("connect", number)}))
		}
	}
}
