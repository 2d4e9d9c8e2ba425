"""Prints the replies that redis-py gets from some servers."""

import sys

import redis


def print_replies(address, protocol):
    r = redis.Redis.from_url("redis://" + address, decode_responses=True, protocol=protocol)
    r.flushall()
    print(r.ping(), r.set("key", "a", px=10_000), r.set("key", "b", nx=True), r.get("none"), r.pttl("none"))
    print(r.hset("hash", mapping={"a": 1, "b": 2}), r.hgetall("hash"), r.rpush("list", 1, 2), r.blpop("list", 1), r.incrbyfloat("n", 0.5))
    script = r.register_script("return {KEYS[1], ARGV[1], 2, false}")
    print(script(["key"], ["value"]), script(["key"], ["again"]), r.script_exists(script.sha))
    print(r.pipeline(transaction=False).set("key", "b").get("key").incr("key").execute(raise_on_error=False))
    print(r.pipeline().set("key", "b").get("key").execute(), r.transaction(lambda p: p.multi() or p.get("key"), "key"))
    with r.pipeline() as pipe:
        pipe.watch("key")
        r.append("key", "changed")
        pipe.multi()
        pipe.set("key", "c")
        try:
            print(pipe.execute())
        except redis.WatchError as error:
            print(type(error))
    messages = r.pubsub()
    messages.subscribe("a", "b")
    messages.psubscribe("c*")
    received = [messages.get_message(timeout=5) for _ in range(3)]
    print(r.publish("a", "1"), r.publish("c2", "2"))
    received += [messages.get_message(timeout=5) for _ in range(2)]
    messages.ping()
    messages.unsubscribe()
    received += [messages.get_message(timeout=5) for _ in range(3)]
    for message in received:
        print(message)
    print(r.publish("a", "3"), r.publish("c", "4"), messages.get_message(timeout=5))
    messages.close()


for address in sys.argv[1:]:
    print_replies(address, 2)
    print_replies(address, 3)
    print()
