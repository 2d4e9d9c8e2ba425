package articles;

import java.util.UUID;

/** Article 1, part 2. The fault, which part 3 explains: the owner can change between GET and DEL. */
public class Owner extends SpringListing {
    private static final String PROCESS = UUID.randomUUID() + "-";

    public Owner(String host, int port, String name) {
        super(host, port, name);
    }

    @Override
    protected String value() {
        return PROCESS + Thread.currentThread().getId();
    }

    @Override
    public void unlock() {
        if (value().equals(redis.opsForValue().get(key))) {
            redis.delete(key);
        }
    }
}
