// Preloaded into a server with `node --import`. Each message advances the clock by `skipMs`, and gets the CPU time and
// SQL statements so far. This file is JavaScript because Node's TypeScript support adds about 40 MB of memory.
import { createRequire } from 'node:module';

// The server may belong to another checkout, which has its own driver.
const Database = createRequire(process.argv[1])('better-sqlite3');
const database = new Database(':memory:');
const statement = Object.getPrototypeOf(database.prepare('SELECT 1'));
database.close();

let statements = 0;
// Prisma uses only these methods. This leaves out `PRAGMA data_version`, which reads no table.
for (const method of ['run', 'all']) {
  const original = statement[method];
  statement[method] = function counted(...args) {
    statements += 1;
    return Reflect.apply(original, this, args);
  };
}

const readRealTime = Date.now;
let skippedMs = 0;
Date.now = () => readRealTime() + skippedMs;

process.on('message', ({ skipMs }) => {
  skippedMs += skipMs;
  const { user, system } = process.cpuUsage();
  process.send({ cpuMs: (user + system) / 1000, statements });
});
process.on('disconnect', () => process.exit(0));
process.channel.unref();
