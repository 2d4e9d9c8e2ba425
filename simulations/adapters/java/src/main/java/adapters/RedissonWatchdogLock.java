package adapters;

/** Redisson's RLock without a lease: the watchdog renews it. */
public class RedissonWatchdogLock extends RedissonLock {
    public RedissonWatchdogLock(String host, int port, String name) {
        super(host, port, name);
    }

    @Override
    protected boolean hasWatchdog() {
        return true;
    }
}
