package adapters;

import java.util.concurrent.TimeUnit;
import org.redisson.api.RFencedLock;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;

/** Redisson's RFencedLock with a lease. */
public class RedissonFencedLock extends RedissonLock {
    private Long token;

    public RedissonFencedLock(String host, int port, String name) {
        super(host, port, name);
    }

    @Override
    protected RLock create(RedissonClient redisson, String name) {
        return redisson.getFencedLock(name);
    }

    @Override
    protected boolean acquire(long waitMillis, long leaseMillis) throws InterruptedException {
        token = ((RFencedLock) lock).tryLockAndGetToken(waitMillis, leaseMillis, TimeUnit.MILLISECONDS);
        return token != null;
    }

    public long token() {
        return token;
    }
}
