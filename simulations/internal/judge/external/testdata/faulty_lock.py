"""A lock that is correct, unless BUG names a bug. With RESEND, its client resends commands."""

import os
import uuid

import redis
from redis.backoff import NoBackoff
from redis.retry import Retry

BUG = os.environ.get("BUG")
ACQUIRE = "return redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2])"
RELEASE = "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0"
hashes = {}


class Lock:
    def __init__(self, client, name):
        client.set_retry(Retry(NoBackoff(), 3 if os.environ.get("RESEND") else 0))
        self.client, self.key, self.token = client, "lock:{%s}" % name, None

    def run(self, script, *args):
        if script not in hashes:
            hashes[script] = self.client.script_load(script)
        try:
            return self.client.evalsha(hashes[script], 1, self.key, *args)
        except redis.exceptions.NoScriptError:
            if BUG == "loads-once":
                raise
            return self.client.evalsha(self.client.script_load(script), 1, self.key, *args)

    def acquire(self, ttl):
        token = self.token if self.token and BUG == "keeps-token" else uuid.uuid4().hex
        try:
            if not self.run(ACQUIRE, token, ttl):
                return False
        except redis.exceptions.ReadOnlyError:
            if BUG != "accepts-error":
                raise
        self.token = token
        return True

    def release(self):
        self.run(RELEASE, self.token or "")
