package embedded

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/alicebob/miniredis/v2/server"
)

// maxTTL is far enough below the 292 years of a time.Duration that the simulator can add it to the time of a run.
const maxTTL = 100 * 365 * 24 * time.Hour

// capTTL limits the TTL of a command to maxTTL, because miniredis lets a longer one overflow. It changes args in place,
// so miniredis executes or queues the changed command.
func capTTL(command string, args []string) {
	index, option := findTTL(command, args)
	if option == "" || index >= len(args) {
		return
	}
	now := time.Now().UnixMilli()
	unit, origin := int64(1), now // in milliseconds
	if strings.HasPrefix(option, "EX") {
		unit = 1000
	}
	if strings.HasSuffix(option, "AT") {
		origin = 0
	}
	limit := (now + maxTTL.Milliseconds() - origin) / unit
	switch ttl, err := strconv.ParseInt(args[index], 10, 64); {
	case err != nil: // miniredis rejects it
	case ttl > (math.MaxInt64-origin)/unit || ttl < math.MinInt64/unit:
		args[index] = "out of range" // Redis rejects such a TTL, and miniredis rejects anything but an integer
	case ttl > limit || ttl < -limit:
		args[index] = strconv.FormatInt(min(max(ttl, -limit), limit), 10)
	}
}

// expireOnTime answers a SET, GETEX or RESTORE whose absolute expiry is not in the future. miniredis would keep the key,
// perhaps for ever, or pass the expired TTL on to the next key of that name.
func (s *Server) expireOnTime(peer *server.Peer, command string, args []string) (handled bool) {
	index, option := findTTL(command, args)
	if !strings.HasSuffix(option, "AT") || index >= len(args) {
		return false
	}
	if inTransaction(peer) { // the time of EXEC counts, and the script comes back here then
		s.Server().Dispatch(peer, append([]string{"EVAL", "return redis.pcall(unpack(ARGV))", "0", command}, args...))
		return true
	}
	unixTime, readExpiry := time.Time.UnixMilli, "PEXPIRETIME"
	if option == "EXAT" {
		unixTime, readExpiry = time.Time.Unix, "EXPIRETIME"
	}
	if at, err := strconv.ParseInt(args[index], 10, 64); err != nil || at <= 0 || at > unixTime(time.Now()) {
		return false
	}
	// The command runs with a distant expiry instead, which shows whether options such as NX have let it take effect.
	distant := strconv.FormatInt(unixTime(time.Now().Add(maxTTL/2)), 10)
	s.Server().Dispatch(peer, slices.Concat([]string{command}, args[:index], []string{distant}, args[index+1:]))
	if s.askAs(peer, readExpiry, args[0]) == ":"+distant+"\r\n" {
		s.askAs(peer, "DEL", args[0])
	}
	return true
}

// findTTL returns the index of a command's TTL, and the option of SET that has the same meaning, or "" if there is no TTL.
func findTTL(command string, args []string) (index int, option string) {
	switch command {
	case "EXPIRE", "SETEX", "HEXPIRE":
		return 1, "EX"
	case "PEXPIRE", "PSETEX":
		return 1, "PX"
	case "EXPIREAT":
		return 1, "EXAT"
	case "PEXPIREAT":
		return 1, "PXAT"
	case "RESTORE":
		if len(args) > 3 && hasOption(args[3:], "ABSTTL") {
			return 1, "PXAT"
		}
		return 1, "PX"
	case "SET":
		return findTTLOption(args, 2)
	case "GETEX", "HSETEX":
		return findTTLOption(args, 1)
	}
	return 0, ""
}

// findTTLOption is findTTL for a command whose options begin at args[first] and end before the fields of a hash.
func findTTLOption(args []string, first int) (index int, option string) {
	for i := first; i < len(args) && !strings.EqualFold(args[i], "FIELDS"); i++ {
		if option := strings.ToUpper(args[i]); slices.Contains([]string{"EX", "PX", "EXAT", "PXAT"}, option) {
			return i + 1, option
		}
	}
	return 0, ""
}
