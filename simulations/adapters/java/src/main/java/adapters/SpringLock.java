package adapters;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;

/** A lock like that of stage 3, with Spring's StringRedisTemplate. */
public class SpringLock {
    private static final RedisScript<Long> UNLOCK = RedisScript.of(
        "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0", Long.class);

    protected static StringRedisTemplate redis; // one for all locks of this process
    protected final String key;
    protected String token;

    public SpringLock(String host, int port, String name) {
        if (redis == null) {
            LettuceConnectionFactory factory = new LettuceConnectionFactory(host, port);
            factory.afterPropertiesSet();
            factory.start();
            redis = new StringRedisTemplate(factory);
        }
        key = "lock:{" + name + "}";
    }

    public boolean tryLock(long ttlMillis) {
        String attempt = UUID.randomUUID().toString();
        if (!Boolean.TRUE.equals(redis.opsForValue().setIfAbsent(key, attempt, Duration.ofMillis(ttlMillis)))) {
            return false;
        }
        token = attempt;
        return true;
    }

    public void unlock() {
        redis.execute(UNLOCK, List.of(key), String.valueOf(token));
    }
}
