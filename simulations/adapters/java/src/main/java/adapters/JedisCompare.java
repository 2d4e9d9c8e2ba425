package adapters;

/** A lock like that of stage 2: it reads the owner, and then deletes the key. */
public class JedisCompare extends JedisLock {
    public JedisCompare(String host, int port, String name) {
        super(host, port, name);
    }

    @Override
    public void unlock() {
        if (token != null && token.equals(jedis.get(key))) {
            jedis.del(key);
        }
    }
}
