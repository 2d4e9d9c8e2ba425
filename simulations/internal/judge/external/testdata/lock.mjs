// The locks of stages 1 to 3. UNLOCK selects one.
import { randomUUID } from "node:crypto";

const deleteOwn = "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0";

export class Lock {
  constructor(client, name) {
    this.client = client;
    this.key = `lock:{${name}}`;
  }

  async acquire(ttl) {
    const token = randomUUID();
    if ((await this.client.set(this.key, token, { NX: true, PX: ttl })) === null) return false;
    this.token = token;
    return true;
  }

  async release() {
    if (process.env.UNLOCK === "delete") await this.client.del(this.key);
    else if (process.env.UNLOCK === "compare") {
      if ((await this.client.get(this.key)) === this.token) await this.client.del(this.key);
    } else await this.client.eval(deleteOwn, { keys: [this.key], arguments: [this.token] });
  }
}
