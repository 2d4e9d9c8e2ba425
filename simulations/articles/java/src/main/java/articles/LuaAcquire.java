package articles;

/** Article 2, method 3, with a constant token as in the article's demo: each process can release another's lock. */
public class LuaAcquire extends JedisListing {
    private static final String ACQUIRE = script("acquire.lua");
    private static final String UNLOCK = script("unlock.lua");
    private static final String TOKEN = "unique";

    public LuaAcquire(String host, int port, String name) {
        super(host, port, name);
    }

    @Override
    public boolean tryLock(long ttlMillis) {
        return jedis.eval(ACQUIRE, 1, key, TOKEN, String.valueOf(ttlMillis / 1000)).equals(1L);
    }

    @Override
    public void unlock() {
        requireReleased(jedis.eval(UNLOCK, 1, key, TOKEN).equals(1L));
    }
}
