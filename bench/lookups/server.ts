/** Scans a simulated cluster, and serves the result offline with the build of any checkout. */
import { execFile, fork } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import Database from 'better-sqlite3';
import { z } from 'zod';
import { startSimulator } from '../../src/simulator/simulator.ts';
import { password, user } from '../../test/features/replication/support/small-world.ts';
import { reservePort } from '../../test/support/reserve-port.ts';
import { buildScaleWorld, type ScaleOptions } from '../scale/world.ts';
import { stop, waitFor } from '../support/processes.ts';
import { serverFlags } from '../support/server-command.ts';

export type Size = Omit<ScaleOptions, 'clusters'>;

const costSchema = z.object({ cpuMs: z.number(), statements: z.number() });
export type Cost = z.output<typeof costSchema>;

export interface LookupServer {
  /** Sends a GraphQL request. @throws {Error} if any of its fields is null or fails. */
  ask(body: string): Promise<void>;
  /** Returns what the server spends during `work`, which shares no response with earlier requests. */
  measure(work: () => Promise<unknown>): Promise<Cost>;
  /** Writes to the server's database. This takes SQL, because our Prisma client does not fit an earlier schema. */
  write(sql: string): void;
  stop(): Promise<void>;
}

const env = {
  ...process.env,
  DATABASE_URL: 'file:hub.db',
  CLUSTERS_FILE: 'clusters.json',
  REQUESTS_PER_MINUTE: '0',
  LOG_LEVEL: 'error',
};

const getCli = (checkout: string) => resolve(checkout, 'dist', 'src', 'cli', 'main.js');

/** Returns a new folder in `parent`, with the clusters file and the database of one scanned cluster. */
export async function scanCluster(checkout: string, size: Size, parent: string): Promise<string> {
  const folder = mkdtempSync(join(parent, 'scan-'));
  const { addresses, close } = await startSimulator({ world: buildScaleWorld({ ...size, clusters: 1 }) });
  try {
    const entries = addresses.map(({ cluster, host, port, fingerprint }) => {
      return { id: cluster, name: cluster, host: `${host}:${port}`, user, password, fingerprint };
    });
    writeFileSync(join(folder, env.CLUSTERS_FILE), JSON.stringify(entries), { mode: 0o600 });
    const options = { cwd: folder, env, maxBuffer: Infinity };
    await promisify(execFile)(process.execPath, [getCli(checkout), 'scan'], options);
    return folder;
  } finally {
    await close();
  }
}

/** Starts a server on a copy of a folder from `scanCluster`. The server also ends when this process does. */
export async function startServer(checkout: string, scanned: string): Promise<LookupServer> {
  const folder = mkdtempSync(`${scanned}-server-`);
  cpSync(scanned, folder, { recursive: true });
  const port = await reservePort();
  const url = `http://127.0.0.1:${port}`;
  const child = fork(getCli(checkout), ['serve', '--offline', '--host=127.0.0.1', `--port=${port}`], {
    cwd: folder,
    env,
    execArgv: [...serverFlags, `--import=${join(import.meta.dirname, 'probe.mjs')}`],
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
  });
  await waitFor(async () => (await fetch(`${url}/readyz`)).ok || undefined);
  const database = new Database(join(folder, 'hub.db'));
  let measurements = 0;
  const readCost = async () => {
    child.send('cost');
    return costSchema.parse((await once(child, 'message'))[0]);
  };
  return {
    ask: async (body) => {
      const headers = { 'content-type': 'application/json' };
      // The URL is part of the cache key, so no response from an earlier measurement is reused.
      const target = `${url}/graphql?measurement=${measurements}`;
      const response = await fetch(target, { method: 'POST', headers, body });
      const text = await response.text();
      if (!response.ok || /"errors":|:null/.test(text)) throw new Error(`${body} was answered with ${text}`);
    },
    measure: async (work) => {
      measurements += 1;
      const before = await readCost();
      await work();
      const after = await readCost();
      return { cpuMs: after.cpuMs - before.cpuMs, statements: after.statements - before.statements };
    },
    write: (sql) => void database.exec(`BEGIN IMMEDIATE; ${sql}; COMMIT`),
    stop: async () => {
      database.close();
      await stop(child);
    },
  };
}
