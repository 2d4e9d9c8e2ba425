//go:build unix && long

package realredis_test

import (
	"bufio"
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/realredis"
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
	allRead := make(chan struct{})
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
	<-allRead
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
