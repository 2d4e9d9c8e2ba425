-- unlock.lua: delete the lock if it is still ours, and wake one waiter
-- if the lock is free.
-- KEYS[1] is the lock and KEYS[2] is the queue of waiters.
-- KEYS[3] records the first woken waiter that has not answered yet.
-- KEYS[4] is the receipt for our release.
-- ARGV[1] is our token and ARGV[2] is the receipt's TTL in milliseconds.
-- It returns 1 if the lock was ours (even when resent), or else 0.
local released = 1
if redis.call('GET', KEYS[1]) == ARGV[1] then
  -- DEL comes first: a full server refuses a script that begins with SET.
  redis.call('DEL', KEYS[1])
  redis.call('SET', KEYS[4], '', 'PX', ARGV[2])
else
  released = redis.call('EXISTS', KEYS[4])
  if redis.call('GET', KEYS[3]) == ARGV[1] then
    -- We were woken but gave up. That is an answer, so we are not frozen.
    redis.call('DEL', KEYS[3])
  end
end
if redis.call('EXISTS', KEYS[2]) == 0 then -- no process is waiting
  return released
end
redis.call('LREM', KEYS[2], 0, ARGV[1])
-- A woken waiter that has been silent for a second is probably frozen, and
-- others may be too. Then wake them all: only live ones will join again.
-- The record's TTL acts as a clock: it starts at an hour, so the part
-- that has run out is the time since the wake-up.
local second, hour = 1000, 3600000 -- an hour outlasts long work
local left = redis.call('PTTL', KEYS[3])
local wakeAll = left > 0 and hour - left >= second
while redis.call('EXISTS', KEYS[1]) == 0 do
  local waiter = redis.call('LPOP', KEYS[2])
  if not waiter then
    -- The queue is empty, so no frozen waiter is left in it. If the record
    -- stayed, later releases would keep waking all waiters.
    redis.call('DEL', KEYS[3])
    break
  end
  -- Each waiter subscribes to a channel named after its token.
  local receivers = redis.pcall('PUBLISH', KEYS[1] .. ':' .. waiter, '')
  local listens = type(receivers) == 'number' and receivers > 0
  if listens and not wakeAll then
    -- NX keeps the oldest record. Otherwise each release would restart the
    -- clock, and a live waiter's answer would hide a frozen one.
    redis.call('SET', KEYS[3], waiter, 'NX', 'PX', hour)
    break -- one waiter is enough
  end
end
return released
