/** Scans a simulated cluster, and serves the result offline with the build of any checkout. */
import { execFile } from 'node:child_process';
import { cpSync, mkdtempSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { startSimulator } from '../../src/simulator/simulator.ts';
import { password, user } from '../../test/features/replication/support/small-world.ts';
import { buildScaleWorld, type ScaleOptions } from '../scale/world.ts';
import { startProbedServer, type ProbedServer } from '../support/probed-server.ts';

export type Size = Omit<ScaleOptions, 'clusters'>;

export interface LookupServer extends ProbedServer {
  /** Sends a GraphQL request. @throws {Error} if any of its fields is null or fails. */
  ask(body: string): Promise<void>;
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

/** Starts a server on a copy of a folder from `scanCluster`. */
export async function startServer(checkout: string, scanned: string): Promise<LookupServer> {
  const folder = mkdtempSync(`${scanned}-server-`);
  cpSync(scanned, folder, { recursive: true });
  const server = await startProbedServer({
    cli: getCli(checkout),
    folder,
    env,
    flags: ['--offline'],
    // Version 0.14 shares the results of equal lookups within a second, whatever their URL.
    skipMs: 1000,
  });
  let measurements = 0;
  return {
    ...server,
    measure: (work) => {
      measurements += 1;
      return server.measure(work);
    },
    ask: async (body) => {
      const headers = { 'content-type': 'application/json' };
      // The URL is part of the cache key, so no response from an earlier measurement is reused.
      const target = `${server.url}/graphql?measurement=${measurements}`;
      const response = await fetch(target, { method: 'POST', headers, body });
      const text = await response.text();
      if (!response.ok || /"errors":|:null/.test(text)) throw new Error(`${body} was answered with ${text}`);
    },
  };
}
