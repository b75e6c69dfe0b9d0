/** Simulated clusters in this process, a new database, and servers in their own processes. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { z } from 'zod';
import { startSimulator } from '../../src/simulator/simulator.ts';
import { openStore, type Store } from '../../src/store/store.ts';
import { password, user } from '../../test/features/replication/support/small-world.ts';
import { startPostgres } from '../../test/support/postgres.ts';
import { reservePort } from '../../test/support/reserve-port.ts';
import { startProgram, type Program } from '../support/processes.ts';
import { buildScaleWorld, type ScaleOptions } from './world.ts';

interface DeploymentOptions extends ScaleOptions {
  servers: number;
  store: 'postgresql' | 'sqlite';
  /** The scan interval in seconds. */
  interval?: number;
}

/** The numbers of requests for a guest's configuration, for a storage's volumes, and for anything else. */
export type Requests = Record<'rereads' | 'listings' | 'calls', number>;

export interface Deployment extends ReturnType<typeof createServers> {
  readonly store: Store;
  readonly clustersFile: string;
  /** The requests so far, by cluster ID. */
  readonly requests: ReadonlyMap<string, Requests>;
  readonly signal: AbortSignal;
}

/** Calls `use` with a deployment whose servers have not started, and removes it afterwards. */
export async function withDeployment(
  options: DeploymentOptions,
  signal: AbortSignal,
  use: (deployment: Deployment) => Promise<void>,
): Promise<void> {
  signal.throwIfAborted();
  const world = buildScaleWorld(options);
  const requests = new Map(world.clusters.map(({ id }) => [id, { rereads: 0, listings: 0, calls: 0 }]));
  const folder = mkdtempSync(join(tmpdir(), 'template-hub-scale-'));
  const postgres = options.store === 'postgresql' ? await startPostgres() : undefined;
  const databaseUrl = (await postgres?.createDatabase('scale')) ?? `file:${join(folder, 'hub.db')}`;
  const store = await openStore({ url: databaseUrl });
  const { addresses, close } = await startSimulator({
    world,
    onRequest: ({ cluster = '', path }) => {
      const counts = requests.get(cluster);
      const kind = /\/\d+\/config/.test(path) ? 'rereads' : path.includes('/content') ? 'listings' : 'calls';
      if (counts) counts[kind] += 1;
    },
  });
  const entries = addresses.map(({ cluster, host, port, fingerprint }) => {
    return { id: cluster, name: cluster, host: `${host}:${port}`, user, password, fingerprint };
  });
  const clustersFile = join(folder, 'clusters.json');
  writeFileSync(clustersFile, JSON.stringify(entries), { mode: 0o600 });
  const ports = await Promise.all(Array.from({ length: options.servers }, () => reservePort()));
  const servers = createServers(folder, ports, {
    DATABASE_URL: databaseUrl,
    SECRET_KEY: 'benchmark secret key of at least 32 characters',
    CLUSTERS_FILE: clustersFile,
    ...(options.interval !== undefined && { SCAN_INTERVAL: `${options.interval}s` }),
    REPLICATION_INTERVAL: '0',
    REPLICATE_AT_START: 'false',
    LOG_LEVEL: 'warn',
    NODE_OPTIONS: `${process.env['NODE_OPTIONS'] ?? ''} --import=${join(import.meta.dirname, 'count-statements.mjs')}`,
  });
  try {
    await use({ ...servers, store, clustersFile, requests, signal });
  } finally {
    await servers.stop();
    await store.close();
    await close();
    await postgres?.stop();
    rmSync(folder, { recursive: true });
  }
}

const countsSchema = z.object({ statements: z.int(), scans: z.int() });
const readyTimeoutMs = 120_000;

function createServers(folder: string, ports: readonly number[], variables: Record<string, string>) {
  let programs: Program[] = [];
  const getCountsPath = (port: number) => join(folder, `counts${port}.json`);
  /** Returns the seconds until all servers have said that they are ready, or undefined after a timeout. */
  const timeAnswer = async () => {
    const startedAt = performance.now();
    const signal = AbortSignal.timeout(readyTimeoutMs);
    for (const port of ports)
      while (!signal.aborted && programs.length > 0 && !(await isReady(port, signal))) await delay(20);
    return signal.aborted ? undefined : (performance.now() - startedAt) / 1000;
  };
  return {
    timeAnswer,
    /** Starts the servers and returns the seconds until all are ready. */
    start: async () => {
      programs = ports.map((port) =>
        startProgram(folder, ['serve'], {
          ...variables,
          PORT: String(port),
          COUNTS_FILE: getCountsPath(port),
        }),
      );
      const seconds = await timeAnswer();
      if (seconds === undefined) throw new Error('A server did not become ready');
      return seconds;
    },
    stop: async () => {
      await Promise.all(programs.splice(0).map((program) => program.stop()));
    },
    /** Returns the CPU seconds of all servers. Throws if one has exited. */
    readCpu: () => programs.reduce((sum, program) => sum + program.readCpu(), 0),
    /** Returns the resident MiB of the largest server. */
    readMegabytes: () => Math.max(...programs.map((program) => program.readMemory() || 0)) / 1024 ** 2,
    /** Sums the write statements and scans of all servers. */
    readCounts: () =>
      ports
        .map((port) => countsSchema.parse(JSON.parse(readFileSync(getCountsPath(port), 'utf8'))))
        .reduce((a, b) => ({ statements: a.statements + b.statements, scans: a.scans + b.scans })),
  };
}

function isReady(port: number, signal: AbortSignal): Promise<boolean> {
  return fetch(`http://127.0.0.1:${port}/readyz`, { signal }).then(
    ({ ok }) => ok,
    () => false,
  );
}
