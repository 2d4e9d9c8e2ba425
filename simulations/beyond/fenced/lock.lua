-- lock.lua: acquire the lock, or return when to try again.
-- KEYS[1] the lock, KEYS[2] the queue of waiters, KEYS[3] the counter of acquisitions.
-- ARGV[1] our token, ARGV[2] the TTL in milliseconds, ARGV[3] 1 to join the queue.
-- Returns 0 and our fencing token if the lock is ours, and otherwise in how many milliseconds
-- to try again: when the lease has ended, plus one for each waiter ahead in the queue.
local owner = redis.call('GET', KEYS[1])
if not owner or owner == ARGV[1] then -- ours already: an earlier reply was lost
  redis.call('LREM', KEYS[2], 0, ARGV[1]) -- first: if it fails, the lock is not acquired
  local fence = tonumber(owner and redis.call('GET', KEYS[3]) or redis.call('INCR', KEYS[3]))
  if not fence or fence >= 2^53 then -- above that, Lua cannot distinguish neighbouring numbers
    return redis.error_reply('ERR the counter of fencing tokens is no number below 2^53')
  end
  if not owner or redis.call('PTTL', KEYS[1]) < tonumber(ARGV[2]) then -- a late request must not shorten our lease
    redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[2])
  end
  return {0, fence}
end
local left = redis.call('PTTL', KEYS[1])
if left < 0 then -- a key of another program, without a lease: try again after one of ours
  left = tonumber(ARGV[2])
end
local position = 0
if ARGV[3] == '1' then
  position = redis.call('LPOS', KEYS[2], ARGV[1]) or redis.call('RPUSH', KEYS[2], ARGV[1]) - 1
  if redis.call('PTTL', KEYS[2]) < left + ARGV[2] then
    redis.call('PEXPIRE', KEYS[2], left + ARGV[2]) -- crashed waiters leave no key behind
  end
end
return {left + 1 + position} -- one after the other, so that they do not all try at once
