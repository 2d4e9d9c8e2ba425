"""Lets the lab use the Lock of redis-py: see simulations/docs/judge-your-lock.md."""
import os

import redis

client = redis.Redis(os.environ["REDIS_HOST"], int(os.environ["REDIS_PORT"]), decode_responses=True, socket_timeout=None)
while True:
    call, _, argument = client.blpop("lab:calls")[1].partition(" ")
    result = "ok"
    try:
        if call == "new":
            name, result = "lock:{%s}" % argument, "ok lock"
            lock = client.lock(name)  # or "unlock" could release the lock of an earlier run
        elif call == "unlock":
            lock.release()
        else:
            ttl, _, limit = argument.partition(" ")
            attempt = client.lock(name, timeout=int(ttl) / 1000)
            waits = {"blocking_timeout": int(limit) / 1000} if call == "lock" else {"blocking": False}
            if attempt.acquire(**waits):
                lock, result = attempt, "true"
            else:
                result = "false"
    except Exception as error:
        result = "error " + repr(error)
    client.rpush("lab:results", result)
