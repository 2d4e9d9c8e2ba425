//go:build unix

// Package pgtest starts a PostgreSQL server for a test (server.go), and connects to it (schema.go).
package pgtest

import (
	"bufio"
	"crypto/rand"
	"fmt"
	"net"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"strconv"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/testlevel"
)

// Server is a PostgreSQL server that listens only on 127.0.0.1, and has a random password.
type Server struct {
	dir      string
	port     int
	password string
}

// supervisorScript tries to start the server on each port that it reads. When its input ends, it stops the server and
// removes the folder. So nothing is left even if the test binary is killed.
const supervisorScript = `
trap '' HUP PIPE
bin=$1 dir=$2
export PGDATA="$dir/data" PGCTLTIMEOUT=300 LC_ALL=C
exec 2>>log
echo "$PASSWORD" >password
"$bin/initdb" --no-sync -U postgres -A password --pwfile password -E UTF8 >&2
while read -r port; do
  "$bin/pg_ctl" start -w -o "-h 127.0.0.1 -p $port -k '' -F -N 200 -B 16MB" >&2
  echo $?
done
"$bin/pg_ctl" stop -w -m immediate >&2
cd / && rm -rf "$dir"
`

// Require returns the folder of the programs of PostgreSQL. It skips t below the long level. Without PostgreSQL, t is
// skipped, or fails if REQUIRE_POSTGRES=1.
func Require(t *testing.T) string {
	t.Helper()
	testlevel.Long(t)
	return programs(t)
}

// Start calls Require, and starts a server that ends with t.
func Start(t *testing.T) *Server {
	t.Helper()
	bin, owner := Require(t), unprivilegedUser(t)
	s := &Server{dir: newFolder(t, owner), password: rand.Text()}

	cmd := exec.Command("sh", "-c", supervisorScript, "supervisor", bin, s.dir)
	cmd.Dir = s.dir
	cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "PASSWORD=" + s.password}
	cmd.SysProcAttr = &syscall.SysProcAttr{Credential: owner, Setpgid: true} // Ctrl-C must not reach it
	input, err := cmd.StdinPipe()
	require.NoError(t, err)
	output, err := cmd.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, cmd.Start())
	t.Cleanup(func() {
		_ = input.Close()
		require.NoError(t, cmd.Wait())
	})

	status := bufio.NewScanner(output)
	for range 5 { // another process may take the port before the server does
		s.port = freePort(t)
		fmt.Fprintln(input, s.port)
		if status.Scan() && status.Text() == "0" {
			return s
		}
	}
	log, _ := os.ReadFile(filepath.Join(s.dir, "log"))
	t.Fatalf("PostgreSQL does not start:\n%s", log)
	return nil
}

// debianPrograms matches the servers of Debian's packages, which are not in the PATH.
var debianPrograms = "/usr/lib/postgresql/*/bin/postgres"

// programs returns the folder of postgres, initdb and pg_ctl.
func programs(t *testing.T) string {
	t.Helper()
	if path, err := exec.LookPath("postgres"); err == nil {
		return filepath.Dir(path)
	}
	if paths, _ := filepath.Glob(debianPrograms); len(paths) > 0 {
		return filepath.Dir(paths[len(paths)-1])
	}
	const missing = "PostgreSQL is not installed: apt-get install postgresql, or add it to the PATH"
	if os.Getenv("REQUIRE_POSTGRES") == "1" {
		t.Fatal(missing)
	}
	t.Skip(missing)
	return ""
}

// unprivilegedUser returns the user "nobody" if the test runs as root, which PostgreSQL does not accept. Otherwise it
// returns nil.
func unprivilegedUser(t *testing.T) *syscall.Credential {
	if os.Geteuid() != 0 {
		return nil
	}
	nobody, err := user.Lookup("nobody")
	require.NoError(t, err)
	uid, err := strconv.Atoi(nobody.Uid)
	require.NoError(t, err)
	gid, err := strconv.Atoi(nobody.Gid)
	require.NoError(t, err)
	return &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)}
}

// newFolder creates a folder for the owner, or for the current user if owner is nil.
func newFolder(t *testing.T, owner *syscall.Credential) string {
	parent := os.TempDir()
	if owner != nil {
		parent = "/tmp" // the TMPDIR of root may be private
	}
	dir, err := os.MkdirTemp(parent, "redislocklab-postgres-")
	require.NoError(t, err)
	t.Cleanup(func() { _ = os.Remove(dir) }) // in case the supervisor does not start
	if owner != nil {
		require.NoError(t, os.Chown(dir, int(owner.Uid), int(owner.Gid)))
	}
	return dir
}

func freePort(t *testing.T) int {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer listener.Close()
	return listener.Addr().(*net.TCPAddr).Port
}
