package articles;

import java.util.List;
import org.springframework.core.io.ClassPathResource;
import org.springframework.data.redis.core.script.RedisScript;

/** Article 1, part 3. The release ignores the reply 0, so a holder does not learn that its lease had ended. */
public class Lua extends Owner {
    private static final RedisScript<Long> UNLOCK = RedisScript.of(new ClassPathResource("unlock.lua"), Long.class);

    public Lua(String host, int port, String name) {
        super(host, port, name);
    }

    @Override
    public void unlock() {
        redis.execute(UNLOCK, List.of(key), value());
    }
}
