//go:build unix && long

package realredis_test

import (
	"bufio"
	"context"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/simulator/realredis"
	renewal "redislocklab/stage5_renewal"
)

var soakTime = flag.Duration("soak", 5*time.Second, "how long TestSoak takes")

const soakProcesses = 50

// Fifty processes share one lock, and now and then one works for two leases. Processes and connections are
// killed at random, and holders are paused for longer than a lease. No process may enter the critical
// section while another is in it, unless that one is paused.
func TestSoak(t *testing.T) {
	result := runSoak(t, "locker", *soakTime)
	fmt.Printf("%d processes, %s: %s\n", soakProcesses, *soakTime, result)
	require.Empty(t, result.overlaps[:min(5, len(result.overlaps))])
	require.Zero(t, result.losses, "a lock reported a loss to a process that was not paused")
	require.Greater(t, result.entries, int(soakTime.Seconds()), "processes must acquire the lock")
	require.Positive(t, result.kills)
}

func TestSoakDetectsOverlaps(t *testing.T) {
	require.NotEmpty(t, runSoak(t, "intruder", time.Second).overlaps)
}

// soakResult counts the events of a soak.
type soakResult struct {
	entries, kills, pauses, cuts int
	losses                       int // of processes that were not paused
	longestWait                  time.Duration
	overlaps                     []string

	inside map[int]bool
	paused map[int]bool // until their next attempt: no lock can notify a paused process
}

func (r *soakResult) String() string {
	return fmt.Sprintf("%d acquisitions,\n%d processes and %d connections killed, %d holders paused,\nlongest wait %s, %d reported losses, %d overlaps",
		r.entries, r.kills, r.cuts, r.pauses, r.longestWait.Round(time.Millisecond), r.losses, len(r.overlaps))
}

// runSoak lets processes with this role share a lock for d, and then ends them all.
func runSoak(t *testing.T, role string, d time.Duration) *soakResult {
	server := realredis.Start(t)
	read, write, err := os.Pipe()
	require.NoError(t, err)
	r := &soakResult{inside: map[int]bool{}, paused: map[int]bool{}}
	lastEntered := make(chan int, 1)
	allRead := make(chan error)
	go func() {
		defer close(allRead)
		for lines := bufio.NewScanner(read); lines.Scan(); {
			r.record(lines.Text(), lastEntered)
		}
	}()

	processes := map[int]*process{}
	next := 0
	start := func() {
		processes[next] = launch(t, role, server, write, next, 10*time.Millisecond)
		next++
	}
	for range soakProcesses {
		start()
	}
	for end := time.Now().Add(d); time.Now().Before(end); time.Sleep(rand.N(200 * time.Millisecond)) {
		victim := anyOf(processes)
		select {
		case name := <-lastEntered:
			if p := processes[name]; p != nil && rand.IntN(8) == 0 {
				p.pause(t, write)
				r.pauses++
			} else if p != nil && rand.IntN(4) == 0 {
				victim = p
			}
		default:
		}
		victim.kill(write)
		delete(processes, victim.name)
		r.kills++
		start()
		r.cuts += killRandomConnection(t, server)
	}
	for _, p := range processes {
		p.kill(write)
	}
	require.NoError(t, write.Close())
	require.NoError(t, await(allRead), "a process still has the pipe open")
	require.NoError(t, read.Close())
	awaitNoKeys(t, server)
	return r
}

// record processes one line of the events. lastEntered then has the process that entered last.
func (r *soakResult) record(line string, lastEntered chan int) {
	var name, ms int
	var event string
	if n, _ := fmt.Sscan(line, &name, &event, &ms); n < 2 {
		return
	}
	switch event {
	case "waits":
		delete(r.paused, name)
	case "paused":
		r.paused[name] = true
		delete(r.inside, name)
	case "enters":
		if r.paused[name] {
			return
		}
		for other := range r.inside {
			r.overlaps = append(r.overlaps, fmt.Sprintf("process %d entered the critical section while process %d was in it", name, other))
		}
		r.entries++
		r.inside[name] = true
		r.longestWait = max(r.longestWait, time.Duration(ms)*time.Millisecond)
		select {
		case <-lastEntered:
		default:
		}
		lastEntered <- name
	case "loses":
		if !r.paused[name] {
			r.losses++
		}
		delete(r.inside, name)
	case "leaves", "killed":
		delete(r.inside, name)
	}
}

func anyOf(processes map[int]*process) *process {
	for _, p := range processes { // Go iterates in random order
		return p
	}
	return nil
}

// killRandomConnection closes a connection at the server, and returns how many it has closed: 0 or 1.
func killRandomConnection(t *testing.T, server *realredis.Server) int {
	client := server.Client()
	defer client.Close()
	all := strings.Split(strings.TrimSpace(client.ClientList(t.Context()).Val()), "\n")
	var id int
	if _, err := fmt.Sscanf(all[rand.IntN(len(all))], "id=%d", &id); err != nil {
		return 0
	}
	return int(client.Do(t.Context(), "CLIENT", "KILL", "ID", id).Val().(int64))
}

// awaitNoKeys waits until the leases of killed holders have expired.
func awaitNoKeys(t *testing.T, server *realredis.Server) {
	observer := autoClose(t, server.Client())
	require.Eventually(t, func() bool { return observer.DBSize(context.Background()).Val() == 0 }, limit, tick)
}

// process is a second process with one client, which acquires the lock again and again. All processes
// write their events to one pipe, a line for each:
//
//	7 waits
//	7 enters 132    after so many milliseconds
//	7 loses         the lock has reported its loss
//	7 leaves
//	7 paused        written by the process that paused or killed it
//	7 killed
//
// The order of the lines is the order of the events.
type process struct {
	*exec.Cmd
	name  int
	stdin io.Closer // the process ends when this is closed, and so also when this process ends
}

// launch starts a process with one of the roles. It stays in the critical section for about work.
func launch(t *testing.T, role string, server *realredis.Server, events *os.File, name int, work time.Duration) *process {
	t.Helper()
	executable, err := os.Executable()
	require.NoError(t, err)
	p := &process{Cmd: exec.Command(executable), name: name}
	p.Env = append(os.Environ(), "REALREDIS_ROLE="+role, "REALREDIS_ADDR="+server.Addr(),
		fmt.Sprintf("REALREDIS_NAME=%d", name), "REALREDIS_WORK="+work.String())
	p.ExtraFiles = []*os.File{events}
	p.Stderr = os.Stderr
	stdin, err := p.StdinPipe()
	require.NoError(t, err)
	p.stdin = stdin
	require.NoError(t, p.Start())
	return p
}

// pause stops the process for longer than its lease. Another process resumes it, even if this one has
// ended by then.
func (p *process) pause(t *testing.T, events *os.File) {
	resume := exec.Command("sh", "-c", fmt.Sprintf("sleep %.1f; kill -CONT %d", (3*lease/2).Seconds(), p.Process.Pid))
	resume.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} // Ctrl-C does not reach it
	require.NoError(t, resume.Start())
	_ = p.Process.Signal(syscall.SIGSTOP)
	fmt.Fprintf(events, "%d paused\n", p.name)
	go func() { _ = resume.Wait() }()
}

// kill ends the process with SIGKILL.
func (p *process) kill(events *os.File) {
	_ = p.Process.Kill()
	_ = p.Wait()
	_ = p.stdin.Close()
	fmt.Fprintf(events, "%d killed\n", p.name)
}

func runLocker() {
	client := redis.NewClient(&redis.Options{Addr: os.Getenv("REALREDIS_ADDR"), MaxRetries: -1})
	useForever(renewal.New(client, "soak"))
}

// runIntruder uses a lock without exclusion, to test the soak itself.
func runIntruder() { useForever(noExclusion{}) }

type noExclusion struct{}

func (noExclusion) TryLock(context.Context, time.Duration) (bool, error) { return true, nil }
func (noExclusion) Lock(context.Context, time.Duration) error            { return nil }
func (noExclusion) Unlock(context.Context) error                         { return nil }
func (noExclusion) Context() context.Context                             { return context.Background() }

// useForever acquires and releases the lock until stdin is closed.
func useForever(lock renewingLock) {
	go func() {
		_, _ = io.Copy(io.Discard, os.Stdin)
		os.Exit(0)
	}()
	work, err := time.ParseDuration(os.Getenv("REALREDIS_WORK"))
	if err != nil {
		panic(err)
	}
	events := os.NewFile(3, "events")
	report := func(format string, args ...any) {
		fmt.Fprintf(events, os.Getenv("REALREDIS_NAME")+" "+format+"\n", args...)
	}
	ctx := context.Background()
	for {
		report("waits")
		start := time.Now()
		if err := lock.Lock(ctx, lease); err != nil {
			_ = lock.Unlock(ctx) // Redis may have granted it
			continue
		}
		report("enters %d", time.Since(start).Milliseconds())
		stay := work/2 + rand.N(work)
		if rand.IntN(100) == 0 {
			stay = 2 * lease // the watchdog must keep it
		}
		select {
		case <-lock.Context().Done():
			report("loses")
		case <-time.After(stay):
			report("leaves")
		}
		for range 3 { // after a broken connection, Redis may not have executed the first Unlock
			if lock.Unlock(ctx) == nil {
				break
			}
		}
	}
}
