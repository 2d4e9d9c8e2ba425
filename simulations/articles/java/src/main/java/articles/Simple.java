package articles;

/** Article 1, part 1. The fault, which part 2 explains: DEL does not check the owner. */
public class Simple extends SpringListing {
    public Simple(String host, int port, String name) {
        super(host, port, name);
    }

    @Override
    protected String value() {
        return String.valueOf(Thread.currentThread().getId());
    }

    @Override
    public void unlock() {
        redis.delete(key);
    }
}
