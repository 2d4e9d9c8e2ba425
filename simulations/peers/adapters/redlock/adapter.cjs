// Lets the lab use redlock: see simulations/docs/judge-your-lock.md.
const Redis = require("ioredis");
const Redlock = require("redlock");

const retryDelay = 200; // milliseconds
const client = new Redis(process.env.REDIS_URL);
const redlock = (retryCount) => new Redlock([client], { retryCount, retryDelay });

async function run() {
  for (let key, lock; ; ) {
    const [call, argument] = (await client.blpop("lab:calls", 0))[1].split(/ (.*)/s);
    let result = "ok";
    try {
      if (call === "new") {
        key = `lock:{${argument}}`;
        lock = undefined; // or "unlock" could release the lock of an earlier run
        result = "ok lock";
      } else if (call === "unlock") await lock.unlock();
      else {
        const [ttl, limit] = argument.split(" ").map(Number);
        lock = await redlock(call === "lock" ? Math.ceil(limit / retryDelay) : 0).lock(key, ttl);
        result = "true";
      }
    } catch (error) {
      result = error.name === "LockError" && call !== "unlock" ? "false" : "error " + error.message;
    }
    await client.rpush("lab:results", result);
  }
}
run();
