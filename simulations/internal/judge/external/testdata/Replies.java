import java.util.List;
import java.util.Map;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPooled;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.Response;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.exceptions.JedisNoScriptException;
import redis.clients.jedis.params.SetParams;

/** Prints the replies that Jedis gets from some servers. */
public class Replies {
    public static void main(String[] args) {
        for (String address : args) {
            printReplies(HostAndPort.from(address));
            System.out.println();
        }
    }

    private static void printReplies(HostAndPort address) {
        for (RedisProtocol protocol : RedisProtocol.values()) {
            DefaultJedisClientConfig config = DefaultJedisClientConfig.builder().protocol(protocol).build();
            try (Jedis jedis = new Jedis(address, config); JedisPooled pool = new JedisPooled(address, config)) {
                jedis.flushAll();
                print(jedis.set("key", "a", SetParams.setParams().px(10_000)), jedis.set("key", "b", SetParams.setParams().nx()), jedis.get("none"));
                print(jedis.hset("hash", Map.of("a", "1")), jedis.hgetAll("hash"), jedis.incrByFloat("n", 0.5), jedis.pttl("none"));
                printScript(jedis);
                Pipeline pipeline = jedis.pipelined();
                Response<String> set = pipeline.set("key", "b"), get = pipeline.get("key");
                pipeline.sync();
                print(set.get(), get.get());
                for (boolean changed : new boolean[] {false, true}) {
                    jedis.watch("key");
                    if (changed) {
                        pool.append("key", "changed");
                    }
                    Transaction transaction = jedis.multi();
                    transaction.get("key");
                    transaction.set("key", "c");
                    print(transaction.exec());
                }
                jedis.subscribe(new JedisPubSub() {
                    @Override
                    public void onSubscribe(String channel, int count) {
                        print("subscribed", channel, count, pool.publish(channel, "message"));
                    }

                    @Override
                    public void onMessage(String channel, String message) {
                        print(channel, message);
                        unsubscribe();
                    }

                    @Override
                    public void onUnsubscribe(String channel, int count) {
                        print("unsubscribed", channel, count);
                    }
                }, "channel");
                print(jedis.ping());
            }
        }
    }

    private static void printScript(Jedis jedis) {
        String script = "return {KEYS[1], 2, false}";
        jedis.scriptFlush();
        try {
            jedis.evalsha("0123456789012345678901234567890123456789", List.of("key"), List.of());
        } catch (JedisNoScriptException e) {
            print(e.getMessage());
        }
        print(jedis.eval(script, List.of("key"), List.of()), jedis.evalsha(jedis.scriptLoad(script), List.of("key"), List.of()));
    }

    private static void print(Object... values) { System.out.println(java.util.Arrays.deepToString(values)); }
}
