"""A correct lock with a watchdog."""

import threading
import uuid

OWN = "if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end "


class Lock:
    def __init__(self, client, name):
        self.client, self.key = client, "lock:{%s}" % name
        self.token, self.released = "", threading.Event()

    def acquire(self, ttl):
        token = uuid.uuid4().hex
        if not self.client.set(self.key, token, nx=True, px=ttl):
            return False
        self.token, self.released = token, threading.Event()
        threading.Thread(target=self.renew, args=(token, ttl, self.released), daemon=True).start()
        return True

    def renew(self, token, ttl, released):
        while not released.wait(ttl / 4000):
            self.client.eval(OWN + "return redis.call('PEXPIRE', KEYS[1], ARGV[2])", 1, self.key, token, ttl)

    def release(self):
        self.released.set()
        self.client.eval(OWN + "return redis.call('DEL', KEYS[1])", 1, self.key, self.token)
