package realredis

import (
	"errors"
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

// errorReply is a server's error reply, as go-redis returns it.
type errorReply string

func (r errorReply) Error() string { return string(r) }
func (errorReply) RedisError()     {}

// These are the servers' real replies to a user who may not run GET, first as a command and then inside a script.
func TestReasonForAMissingPermission(t *testing.T) {
	const script = " script: 367e752ad94165fc08331e93d4b15c5bf77cdc5e, on @user_script:1."
	for server, replies := range map[string][]errorReply{
		"Redis 7.0.15": {
			"NOPERM this user has no permissions to run the 'get' command",
			"ERR The user executing the script can't run this command or subcommand" + script,
		},
		"Redis 7.2.11 and 8.8.0": {
			"NOPERM User restricted has no permissions to run the 'get' command",
			"ERR ACL failure in script: User restricted has no permissions to run the 'get' command" + script,
		},
		"Valkey 9.1.0": {
			"NOPERM User restricted has no permissions to run the 'get' command",
			"ERR ACL failure in script: User restricted has no permissions to run the 'get' command script: on @user_script:1.",
		},
	} {
		t.Run(server, func(t *testing.T) {
			for _, reply := range replies {
				require.Equal(t, "NOPERM (reply of the server)", reason(reply), reply)
				require.Equal(t, reason(reply), reason(errors.Join(reply)), "check joins its errors")
			}
		})
	}
}

func TestReasonForOtherReplies(t *testing.T) {
	for reply, want := range map[errorReply]string{
		// All four servers agree on these two.
		"ERR DB index is out of range":                                 "there is no such database",
		"ERR unknown command 'nosuch', with args beginning with: 'a' ": "unknown command",

		// A full Redis 8.8.0 refuses SUBSCRIBE.
		"OOM command not allowed when used memory > 'maxmemory'.": "OOM (reply of the server)",

		// A script on Valkey 9.1.0 fails for a reason other than permissions.
		"ERR Unknown command called from script script: on @user_script:1.": "ERR (reply of the server)",
	} {
		require.Equal(t, want, reason(reply), reply)
	}
}
