package articles;

import java.util.UUID;

/**
 * Article 2, method 1. The faults: a process that crashes between SETNX and EXPIRE leaves a lock that never expires, and
 * the release compares the value with itself.
 */
public class SetnxExpire extends JedisListing {
    public SetnxExpire(String host, int port, String name) {
        super(host, port, name);
    }

    @Override
    public boolean tryLock(long ttlMillis) {
        String value = UUID.randomUUID().toString(); // unique, but not stored for unlock
        if (jedis.setnx(key, value) == 0) {
            return false;
        }
        jedis.expire(key, ttlMillis / 1000);
        return true;
    }

    @Override
    public void unlock() {
        String value = jedis.get(key);
        requireReleased(value != null && value.equals(jedis.get(key)));
        jedis.del(key);
    }
}
