-- unlock.lua: delete the lock if it is still ours, and wake one waiter
-- if the lock is free.
-- KEYS[1] is the lock, KEYS[2] is the queue of waiters, and KEYS[3] is
-- the receipt for our release.
-- ARGV[1] is our token and ARGV[2] is the receipt's TTL in milliseconds.
-- It returns 1 if the lock was ours (even when resent), or else 0.
local released = 1
if redis.call('GET', KEYS[1]) == ARGV[1] then
  -- DEL comes first: a full server refuses a script that begins with SET.
  redis.call('DEL', KEYS[1])
  redis.call('SET', KEYS[3], '', 'PX', ARGV[2])
else
  released = redis.call('EXISTS', KEYS[3])
end
if redis.call('EXISTS', KEYS[2]) == 0 then -- no process is waiting
  return released
end
redis.call('LREM', KEYS[2], 0, ARGV[1])
while redis.call('EXISTS', KEYS[1]) == 0 do
  local waiter = redis.call('LPOP', KEYS[2])
  if not waiter then
    break
  end
  -- Each waiter subscribes to a channel named after its token.
  local receivers = redis.pcall('PUBLISH', KEYS[1] .. ':' .. waiter, '')
  if type(receivers) == 'number' and receivers > 0 then
    break -- otherwise this waiter is gone, so try the next one
  end
end
return released
