/** An adapter with all methods, and without Redis. */
public class CompleteLock {
    private long token;

    public CompleteLock(String host, int port, String name) {}

    public boolean tryLock(long ttlMillis) {
        token = ttlMillis;
        return true;
    }

    public boolean lock(long ttlMillis, long limitMillis) {
        token = limitMillis;
        return ttlMillis < limitMillis;
    }

    public long token() { return token; }

    public boolean isLost() { return true; }

    public void unlock() { throw new IllegalStateException("not held"); }
}
