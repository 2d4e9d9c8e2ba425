package articles;

import java.util.UUID;
import redis.clients.jedis.params.SetParams;

/** Article 3, the lock that does not wait. In the article, the caller must pass a unique request ID. */
public class Try extends JedisListing {
    private static final String UNLOCK = script("unlock.lua");

    private final String request = UUID.randomUUID().toString(); // a good caller

    public Try(String host, int port, String name) {
        super(host, port, name);
    }

    @Override
    public boolean tryLock(long ttlMillis) {
        return jedis.set(key, request, SetParams.setParams().nx().ex(ttlMillis / 1000)) != null;
    }

    @Override
    public void unlock() {
        requireReleased(jedis.eval(UNLOCK, 1, key, request).equals(1L));
    }
}
