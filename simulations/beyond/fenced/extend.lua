-- extend.lua: renew the lease if the lock is still ours.
-- KEYS[1] is the lock, ARGV[1] is our token, and ARGV[2] is the TTL in
-- milliseconds. It returns 1 on success, or 0 if the lock is not ours.
if redis.call('GET', KEYS[1]) == ARGV[1] then
  return redis.call('PEXPIRE', KEYS[1], ARGV[2])
end
return 0
