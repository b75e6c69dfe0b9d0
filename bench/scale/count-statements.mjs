// Preloaded into a server with `node --import`. Counts SQL writes other than heartbeats and saves the counts
// to COUNTS_FILE. This file is JavaScript because Node's TypeScript support adds about 40 MB of memory.
import { renameSync, writeFileSync } from 'node:fs';

const file = process.env['COUNTS_FILE'];
const writes = /^\s*(?:INSERT|UPDATE|DELETE)(?!.*WHERE 0$)(?!.*["`](?:leases|servers)["`])/is;
const counts = { statements: 0, scans: 0 };
let timer;

if (process.env['DATABASE_URL']?.startsWith('postgres')) {
  const { default: pg } = await import('pg');
  intercept(pg.Client.prototype, 'query', (_client, query) => record(query?.text ?? query));
} else {
  const { default: Database } = await import('better-sqlite3');
  const database = new Database(':memory:');
  const statement = Object.getPrototypeOf(database.prepare('SELECT 1'));
  database.close();
  for (const method of ['run', 'all', 'get', 'iterate'])
    intercept(statement, method, ({ source }) => record(source));
}

function intercept(prototype, method, before) {
  const original = prototype[method];
  prototype[method] = function intercepted(...args) {
    before(this, args[0]);
    return Reflect.apply(original, this, args);
  };
}

function record(text) {
  if (typeof text !== 'string' || !writes.test(text)) return;
  counts.statements += 1;
  timer ??= setTimeout(() => writeCounts(file), 250).unref();
  // Every scan starts with this statement.
  if (/^\s*UPDATE.*["`]clusters["`] SET.*last_scan_started_at/is.test(text)) counts.scans += 1;
}

/** Replaces the file atomically. */
function writeCounts(name) {
  timer = undefined;
  writeFileSync(`${name}.new`, JSON.stringify(counts));
  renameSync(`${name}.new`, name);
}
