"""The locks of stages 1 to 3. UNLOCK selects one."""

import os
import uuid

DELETE_OWN = "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0"


class Lock:
    def __init__(self, client, name):
        self.client, self.key, self.token = client, "lock:{%s}" % name, None

    def acquire(self, ttl):
        token = uuid.uuid4().hex
        if not self.client.set(self.key, token, nx=True, px=ttl):
            return False
        self.token = token
        return True

    def release(self):
        if os.environ["UNLOCK"] == "delete":
            self.client.delete(self.key)
        elif os.environ["UNLOCK"] == "compare":
            if self.client.get(self.key) == str(self.token).encode():
                self.client.delete(self.key)
        else:
            self.client.eval(DELETE_OWN, 1, self.key, self.token)
