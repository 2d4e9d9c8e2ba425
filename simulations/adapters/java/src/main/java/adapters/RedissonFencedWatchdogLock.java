package adapters;

/** Redisson's RFencedLock without a lease: the watchdog renews it. */
public class RedissonFencedWatchdogLock extends RedissonFencedLock {
    public RedissonFencedWatchdogLock(String host, int port, String name) {
        super(host, port, name);
    }

    @Override
    protected boolean hasWatchdog() {
        return true;
    }
}
