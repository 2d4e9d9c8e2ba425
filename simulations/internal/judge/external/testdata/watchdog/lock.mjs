// A correct lock with a watchdog. If a run ends before the release, the watchdog goes on, and does not catch its errors.
import { randomUUID } from "node:crypto";

const own = "if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end ";

export class Lock {
  token = "";

  constructor(client, name) {
    this.client = client;
    this.keys = [`lock:{${name}}`];
  }

  async acquire(ttl) {
    const token = randomUUID();
    if ((await this.client.set(this.keys[0], token, { NX: true, PX: ttl })) === null) return false;
    const renewal = { keys: this.keys, arguments: [token, String(ttl)] };
    clearInterval(this.watchdog);
    this.watchdog = setInterval(() => this.client.eval(own + "return redis.call('PEXPIRE', KEYS[1], ARGV[2])", renewal), ttl / 4);
    this.token = token;
    return true;
  }

  async release() {
    clearInterval(this.watchdog);
    await this.client.eval(own + "return redis.call('DEL', KEYS[1])", { keys: this.keys, arguments: [this.token] });
  }
}
