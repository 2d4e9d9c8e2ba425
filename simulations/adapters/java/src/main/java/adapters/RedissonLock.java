package adapters;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.redisson.Redisson;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.api.redisnode.RedisNodes;
import org.redisson.config.Config;
import org.redisson.config.ConstantDelay;

/** Redisson's RLock with a lease. */
public class RedissonLock implements AutoCloseable {
    private static RedissonClient redisson; // one for all locks of this process
    private static long watchdogTimeout = 30_000; // Redisson's default

    private final String host, name;
    private final int port;
    protected RLock lock;

    public RedissonLock(String host, int port, String name) {
        this.host = host;
        this.port = port;
        this.name = "lock:{" + name + "}";
        open();
    }

    private void open() {
        if (redisson == null) {
            Config config = new Config();
            config.setUseScriptCache(false); // otherwise, loading a script is a command of its own
            config.setLockWatchdogTimeout(watchdogTimeout);
            config.useSingleServer().setAddress("redis://" + host + ":" + port)
                .setTimeout(2500) // 3000 by default
                .setRetryDelay(new ConstantDelay(Duration.ofMillis(500))) // part of a command; random by default
                .setConnectionMinimumIdleSize(1)
                .setConnectionPoolSize(1); // so that commands have an order
            redisson = Redisson.create(config);
        }
        lock = create(redisson, name);
    }

    protected RLock create(RedissonClient redisson, String name) {
        return redisson.getLock(name);
    }

    /** Returns whether the watchdog renews the lock. Then the lease is a setting of the client. */
    protected boolean hasWatchdog() {
        return false;
    }

    /** Returns the lease to request; -1: that of the watchdog. */
    private long prepareLease(long ttlMillis) {
        if (!hasWatchdog()) {
            return ttlMillis;
        }
        if (watchdogTimeout != ttlMillis) {
            watchdogTimeout = ttlMillis;
            disconnect();
            open();
        }
        return -1;
    }

    private static void disconnect() {
        redisson.shutdown();
        redisson = null;
    }

    /** Ends the watchdog, which may still renew this lock. */
    @Override
    public void close() {
        if (hasWatchdog()) {
            disconnect();
        }
    }

    public boolean tryLock(long ttlMillis) throws InterruptedException {
        return acquire(0, prepareLease(ttlMillis));
    }

    public boolean lock(long ttlMillis, long limitMillis) throws InterruptedException {
        return acquire(limitMillis, prepareLease(ttlMillis));
    }

    protected boolean acquire(long waitMillis, long leaseMillis) throws InterruptedException {
        return lock.tryLock(waitMillis, leaseMillis, TimeUnit.MILLISECONDS);
    }

    public void unlock() {
        try {
            lock.unlock();
        } finally { // wait for the command that unlock may only have sent
            redisson.getRedisNodes(RedisNodes.SINGLE).getInstance().ping(1, TimeUnit.MINUTES);
        }
    }
}
