//go:build unix

package postgres

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"net/url"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/shop"
)

// paymentFault says how the first commit, or the first call of the provider, fails.
type paymentFault struct {
	call   string // atCommit or atPay; "": none fails
	effect string // noEffect, withEffect or lateEffect
	kills  bool   // the process is killed; otherwise only its connection breaks
}

const (
	atCommit, atPay                  = "commit", "pay"
	noEffect, withEffect, lateEffect = "no effect", "with effect", "late effect"
)

// faultInjector lets one call fail.
type faultInjector struct {
	paymentFault
	struck  atomic.Bool
	kill    chan struct{}   // asks for the end of the process
	killed  chan struct{}   // is closed once the process has ended
	late    context.Context // ends when a late effect may happen
	release func()
	over    chan struct{} // is closed once the call has had its effect, or never will
}

func newFaultInjector(t *testing.T, fault paymentFault) *faultInjector {
	f := &faultInjector{paymentFault: fault, kill: make(chan struct{}, 1), killed: make(chan struct{}), over: make(chan struct{})}
	f.late, f.release = context.WithCancel(t.Context())
	return f
}

// strikes reports whether this is the call that must fail.
func (f *faultInjector) strikes(call string) bool {
	return call == f.call && f.struck.CompareAndSwap(false, true)
}

// fail ends a call that has arrived on conn without a reply.
func (f *faultInjector) fail(conn net.Conn, effect func()) {
	defer close(f.over)
	if f.effect == withEffect {
		effect()
	}
	if f.kills {
		f.kill <- struct{}{}
		<-f.killed
	}
	_ = conn.Close()
	if f.effect == lateEffect {
		<-f.late.Done()
		effect()
	}
}

// proxyTo returns the URL of a proxy in front of PostgreSQL, at which a commit can fail.
func (f *faultInjector) proxyTo(t *testing.T, databaseURL string) string {
	address, err := url.Parse(databaseURL)
	require.NoError(t, err)
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { _ = listener.Close() })
	go func(server string) {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			go f.forward(client, server)
		}
	}(address.Host)
	address.Host = listener.Addr().String()
	return address.String()
}

// commitMessage is what pgx sends for a commit. It then waits for the reply, so the message arrives alone.
var commitMessage = []byte("Q\x00\x00\x00\x0bcommit\x00")

func (f *faultInjector) forward(client net.Conn, address string) {
	defer client.Close()
	server, err := net.Dial("tcp", address)
	if err != nil {
		return
	}
	defer server.Close()

	var muted atomic.Bool
	replied := make(chan struct{})
	go func() {
		defer close(replied)
		relay(client, server, func([]byte) bool { return muted.Load() })
	}()
	relay(server, client, func(message []byte) bool {
		if !bytes.Equal(message, commitMessage) || !f.strikes(atCommit) {
			return false
		}
		muted.Store(true)
		f.fail(client, func() {
			_, _ = server.Write(message)
			<-replied
		})
		return true
	})
}

// relay copies until a connection ends, or until intercept takes what was read.
func relay(to io.Writer, from io.Reader, intercept func([]byte) bool) {
	buffer := make([]byte, 1<<16)
	for {
		n, err := from.Read(buffer)
		if err != nil || intercept(buffer[:n]) {
			return
		}
		if _, err := to.Write(buffer[:n]); err != nil {
			return
		}
	}
}

// providerServer is a payment provider with an HTTP interface.
type providerServer struct {
	faults *faultInjector

	mu   sync.Mutex
	keys map[string]bool
	paid map[string]int // by order
}

func (p *providerServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var payment shop.Payment
	if err := json.NewDecoder(r.Body).Decode(&payment); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	pay := func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		if key := r.Header.Get("Idempotency-Key"); key == "" || !p.keys[key] {
			p.keys[key] = true
			p.paid[payment.OrderID] += payment.Amount
		}
	}
	if !p.faults.strikes(atPay) {
		pay()
		return
	}
	conn, _, err := http.NewResponseController(w).Hijack()
	if err != nil {
		panic(err)
	}
	p.faults.fail(conn, pay)
}

func (p *providerServer) payments() map[string]int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return maps.Clone(p.paid)
}

// providerAt is the shop.Provider that calls the providerServer with this URL.
type providerAt string

func (p providerAt) Pay(ctx context.Context, payment shop.Payment, key string) error {
	body, err := json.Marshal(payment)
	if err != nil {
		return err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, string(p), bytes.NewReader(body))
	if err != nil {
		return err
	}
	request.Header.Set("Idempotency-Key", key)
	response, err := new(http.Transport{DisableKeepAlives: true}).RoundTrip(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("the provider answers %s", response.Status)
	}
	return nil
}
