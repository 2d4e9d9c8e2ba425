package adapters;

import java.util.List;
import java.util.UUID;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisPooled;
import redis.clients.jedis.params.SetParams;

/** A lock like that of stage 3, with Jedis. */
public class JedisLock {
    private static final String UNLOCK =
        "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0";

    protected static JedisPooled jedis; // one for all locks of this process
    protected final String key;
    protected String token;

    public JedisLock(String host, int port, String name) {
        if (jedis == null) {
            jedis = new JedisPooled(new HostAndPort(host, port), DefaultJedisClientConfig.builder()
                .socketTimeoutMillis(60_000) // a simulated process can be paused for long
                .build());
        }
        key = "lock:{" + name + "}";
    }

    public boolean tryLock(long ttlMillis) {
        String attempt = UUID.randomUUID().toString();
        if (jedis.set(key, attempt, SetParams.setParams().nx().px(ttlMillis)) == null) {
            return false;
        }
        token = attempt;
        return true;
    }

    public void unlock() {
        jedis.eval(UNLOCK, List.of(key), List.of(String.valueOf(token)));
    }

    // If your lock tells its holder about a loss, add these lines to your adapter. Set the flag in the lock's callback and
    // clear it before each acquisition. If the lock has a flag of its own, return that instead.
    // private volatile boolean lost;
    // public boolean isLost() { return lost; }
}
