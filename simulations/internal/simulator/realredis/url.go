package realredis

import (
	"context"
	"errors"
	"net"
	"net/url"
	"os"
	"strings"
	"syscall"
	"time"

	"github.com/redis/go-redis/v9"

	"redislocklab/simulations/internal/simulator/world"
	"redislocklab/simulations/internal/support/i18n"
	"redislocklab/simulations/locks"
)

var (
	errNoURL = i18n.Error("REDIS_URL must have the form redis://user:password@host:port/0 (rediss:// for TLS);\n" +
		"in a password, write / as %2F, @ as %40, : as %3A, # as %23, ? as %3F, % as %25")
	errNoHost  = i18n.Error("REDIS_URL has no host: name the server, as in redis://localhost:6379")
	errOld     = i18n.Error("REDIS_URL: races in real time need Redis 7.0 or later (PEXPIRETIME)")
	errCluster = i18n.Error("REDIS_URL must name a single server, but this is a Redis Cluster (make test-redis starts its own Cluster)")
)

// FromEnvironment returns the server that REDIS_URL names, after checking that a race can run on it; nil: the
// variable is empty. Errors do not contain the password.
//
// On that server, a lease takes one second, or ten in a race in which a process waits. Processes are paused and
// replies are lost as in the simulation. The lock quorum cannot run there, because it needs three servers.
func FromEnvironment() (*Redis, error) {
	text := os.Getenv("REDIS_URL")
	if text == "" {
		return nil, nil
	}
	options, err := parseURL(text)
	if err != nil {
		return nil, err
	}
	options.MaxRetries = -1
	server := &Redis{users: options, Connect: func() redis.UniversalClient {
		clientOptions := *options
		return redis.NewClient(&clientOptions)
	}}
	return server, server.check()
}

// parseURL returns the options for the server that a URL names, and does not connect to it. It rejects a URL without a
// host, for which go-redis would use localhost.
func parseURL(text string) (*redis.Options, error) {
	options, err := redis.ParseURL(text)
	u, bad := url.Parse(text)
	if err != nil || bad != nil || !plausible(u) {
		return nil, errNoURL // err may quote the password
	}
	if options.Network != "unix" && u.Hostname() == "" {
		return nil, errNoHost
	}
	return options, nil
}

// plausible reports whether the host and the password are where they belong. A character that is not escaped
// can make a part of the password the host, which a client would then look up in the DNS.
func plausible(u *url.URL) bool {
	return !strings.Contains(u.Path+u.RawQuery+u.Fragment, "@") &&
		(strings.HasPrefix(u.Host, "[") || !strings.Contains(u.Hostname(), ":"))
}

// check tries every command that a run needs in addition to those of the lock. It uses a random key.
func (r *Redis) check() error {
	client := r.Connect()
	defer client.Close()
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	key := "lock:{" + newRunName("") + "}"
	if client.Do(ctx, "CLUSTER", "INFO").Err() == nil {
		return errCluster
	}
	err := errors.Join(
		client.Time(ctx).Err(),
		client.Set(ctx, key, "", time.Second).Err(),
		client.Eval(ctx, lookScript, []string{key}).Err(),
		client.Del(ctx, key).Err(),
		client.Publish(ctx, key+":a", "").Err(),
		subscribe(ctx, client, key+":a"),
	)
	if err == nil {
		return nil
	}
	switch text := err.Error(); {
	case strings.Contains(text, "nknown Redis command"):
		return errOld
	case strings.Contains(text, "MOVED "), strings.Contains(text, "CLUSTERDOWN "):
		return errCluster
	}
	return i18n.Errorf("REDIS_URL: %s", reason(err))
}

func subscribe(ctx context.Context, client redis.UniversalClient, channel string) error {
	subscription := client.Subscribe(ctx, channel)
	defer subscription.Close()
	_, err := subscription.Receive(ctx)
	return err
}

// Windows reports network errors with numbers of its own, which don't match syscall.ECONNREFUSED and the others.
const (
	winsockNoNetwork = syscall.Errno(10051) // WSAENETUNREACH
	winsockRefused   = syscall.Errno(10061) // WSAECONNREFUSED
	winsockNoHost    = syscall.Errno(10065) // WSAEHOSTUNREACH
)

// reason describes an error in fixed words, or with the first word of the server's reply. The complete text
// may quote the URL and its password.
func reason(err error) string {
	var reply redis.Error
	var unknownHost *net.DNSError
	switch {
	case errors.As(err, &reply) && strings.Contains(reply.Error(), "DB index"):
		return i18n.Text("there is no such database")
	case errors.As(err, &reply) && strings.Contains(reply.Error(), "can't run this command"), // Redis 7.0
		redis.HasErrorPrefix(err, "ACL failure in script"): // Redis 7.2 and later, and Valkey
		return i18n.Sprintf("%s (reply of the server)", "NOPERM") // inside a script
	case redis.HasErrorPrefix(err, "unknown command"):
		return i18n.Text("unknown command")
	case errors.As(err, &reply):
		code, _, _ := strings.Cut(reply.Error(), " ")
		return i18n.Sprintf("%s (reply of the server)", code)
	case errors.As(err, &unknownHost):
		return i18n.Text("no such host")
	case errors.Is(err, syscall.ECONNREFUSED), errors.Is(err, winsockRefused):
		return i18n.Text("connection refused")
	case errors.Is(err, syscall.ENOENT):
		return i18n.Text("no such file")
	case errors.Is(err, syscall.ENETUNREACH), errors.Is(err, syscall.EHOSTUNREACH),
		errors.Is(err, winsockNoNetwork), errors.Is(err, winsockNoHost):
		return i18n.Text("the host cannot be reached")
	case errors.Is(err, context.DeadlineExceeded), errors.Is(err, os.ErrDeadlineExceeded):
		return i18n.Text("there was no reply in time")
	}
	return i18n.Text("the server does not speak the protocol of Redis (redis:// or rediss://?)")
}

// CanPlay returns why a race cannot run on the server that REDIS_URL names; nil: it can.
func (r *Redis) CanPlay(s world.Scenario, subject locks.Subject) error {
	switch {
	case s.OwnServers:
		return i18n.Errorf("%s stops or changes its servers, so it needs servers of its own.\nWithout REDIS_URL it is simulated", s.Name)
	case subject.Nodes > 1:
		return i18n.Errorf("%s needs %d servers, but REDIS_URL names one.\nWithout REDIS_URL it is simulated", subject.Name, subject.Nodes)
	}
	return nil
}
