-- lock.lua: acquire the lock, or return when to try again.
-- KEYS[1] the lock, KEYS[2] the queue of waiters.
-- ARGV[1] our token, ARGV[2] the TTL in milliseconds,
-- ARGV[3] 1 if we are subscribed, so that we can join the queue.
-- Returns 0 if the lock is ours, and otherwise in how many milliseconds
-- to try again.
local ttl = tonumber(ARGV[2])
local owner = redis.call('GET', KEYS[1])
-- The key is ours already if an earlier reply was lost.
if not owner or owner == ARGV[1] then
  -- Leave the queue first: if that fails, the lock is not acquired.
  redis.call('LREM', KEYS[2], 0, ARGV[1])
  -- A late request must not shorten our lease.
  if not owner or redis.call('PTTL', KEYS[1]) < ttl then
    redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[2])
  end
  return 0
end

local left = redis.call('PTTL', KEYS[1])
if left < 0 then -- a key of another program, without a lease
  left = ttl
end
local ahead = 0 -- how many waiters are ahead of us
if ARGV[3] == '1' then
  ahead = redis.call('LPOS', KEYS[2], ARGV[1])
  if not ahead then -- we are not in the queue yet
    ahead = redis.call('RPUSH', KEYS[2], ARGV[1]) - 1
  end
  -- The queue expires, so that crashed waiters leave no key behind.
  if redis.call('PTTL', KEYS[2]) < left + ttl then
    redis.call('PEXPIRE', KEYS[2], left + ttl)
  end
end
-- When the lease has ended, the waiters try one millisecond apart.
local retryIn = left + 1 + ahead
return retryIn
