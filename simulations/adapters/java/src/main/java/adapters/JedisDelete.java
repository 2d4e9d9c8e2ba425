package adapters;

/** A lock like that of stage 1: it deletes the key, whoever owns it. */
public class JedisDelete extends JedisLock {
    public JedisDelete(String host, int port, String name) {
        super(host, port, name);
    }

    @Override
    public void unlock() {
        jedis.del(key);
    }
}
