package articles;

/** Article 3, the lock that is meant to wait without a limit. */
public class BlockForever extends Try {
    protected static final long PAUSE_MILLIS = 100;

    public BlockForever(String host, int port, String name) {
        super(host, port, name);
    }

    public boolean lock(long ttlMillis, long limitMillis) throws InterruptedException {
        while (!tryLock(ttlMillis)) {
            Thread.sleep(PAUSE_MILLIS);
        }
        return true;
    }
}
