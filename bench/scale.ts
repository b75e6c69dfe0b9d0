/**
 * Measures scan cost, memory and startup time of a large deployment: `npm run -s bench -- scale [--clusters
 * 100] [--nodes 16] [--templates 60] [--servers 1] [--store postgresql] [--interval 60]`. `--templates` is
 * per node and `--interval` is in seconds.
 *
 * The simulator runs in this process and each server in its own. The servers scan all clusters, rescan them
 * unchanged within the interval, and restart on the populated database. The `federation` benchmark does the
 * same with many small clusters.
 */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { z } from 'zod';
import { startSimulator } from '../src/simulator/simulator.ts';
import { openStore } from '../src/store/store.ts';
import { password, user } from '../test/features/replication/support/small-world.ts';
import { startPostgres } from '../test/support/postgres.ts';
import { buildScaleWorld } from './scale/world.ts';
import { startProgram, type Program } from './support/processes.ts';

const { values } = parseArgs({
  options: {
    clusters: { type: 'string', default: '100' },
    nodes: { type: 'string', default: '16' },
    templates: { type: 'string', default: '60' },
    servers: { type: 'string', default: '1' },
    store: { type: 'string', default: 'postgresql' },
    interval: { type: 'string', default: '60' },
  },
});
const amount = z.coerce.number().int().positive();
const [clusterCount, serverCount] = [amount.parse(values.clusters), amount.parse(values.servers)];
const firstPort = 18_140;
/** Scan interval in seconds. */
const interval = amount.parse(values.interval);
/** `readySeconds` applies only to a single server, because servers that start together compete for CPU. */
const limits = { statements: 2, calls: 3, megabytes: 400, readySeconds: 3 };

const folder = mkdtempSync(join(tmpdir(), 'template-hub-scale-'));
const postgres = values.store === 'postgresql' ? await startPostgres() : undefined;
const databaseUrl = (await postgres?.createDatabase('scale')) ?? `file:${join(folder, 'hub.db')}`;
let calls = 0;
const { addresses, close } = await startSimulator({
  world: buildScaleWorld({
    clusters: clusterCount,
    nodes: amount.parse(values.nodes),
    templates: amount.parse(values.templates),
  }),
  onRequest: () => {
    calls += 1;
  },
});
let servers: Program[] = [];
const store = await openStore({ url: databaseUrl });
try {
  writeClusters();
  const startedAt = performance.now();
  await startServers();
  await scanAll(startedAt);
  const [rows, firstSeconds, firstCalls] = [
    await store.prisma.template.count(),
    secondsSince(startedAt),
    calls,
  ];
  print(
    `first scan: ${firstSeconds.toFixed(0)} s, ${(firstCalls / clusterCount).toFixed(0)} calls per cluster`,
  );
  const before = { ...(await readSettledCounts()), calls, cpu: readCpu() };
  const again = performance.now();
  await scanAll(again);
  const round = secondsSince(again);
  const after = await readSettledCounts();
  const scans = after.scans - before.scans;
  const [statements, called] = [
    (after.statements - before.statements) / scans,
    (calls - before.calls) / scans,
  ];
  const memory = Math.max(...servers.map((server) => server.readMemory())) / 1024 ** 2;
  const cpu = ((readCpu() - before.cpu) / scans) * 1000;
  print(
    `rescan without changes: ${scans} scans in ${round.toFixed(0)} s, ${cpu.toFixed(0)} ms of CPU time each`,
  );
  await stopServers();
  const ready = await startServers();
  print(
    `SCALE rows=${rows} rescan_statements_per_cluster=${statements.toFixed(2)} calls_per_cluster=${called.toFixed(2)} ` +
      `rss_mb=${memory.toFixed(0)} ready_s=${ready.toFixed(2)}`,
  );
  const passed =
    round <= interval * 1.1 &&
    statements <= limits.statements &&
    called <= limits.calls &&
    memory < limits.megabytes &&
    (serverCount > 1 || ready < limits.readySeconds);
  process.exitCode = passed ? 0 : 1;
} finally {
  await stopServers();
  await store.close();
  await close();
  await postgres?.stop();
  rmSync(folder, { recursive: true });
}

function writeClusters(): void {
  const entries = addresses.map(({ cluster, host, port, fingerprint }) => {
    return { id: cluster, name: cluster, host: `${host}:${port}`, user, password, fingerprint };
  });
  writeFileSync(join(folder, 'clusters.json'), JSON.stringify(entries));
}

/** Starts the servers and returns the seconds until all are ready. */
async function startServers(): Promise<number> {
  const startedAt = performance.now();
  servers = Array.from({ length: serverCount }, (_, index) =>
    startProgram(folder, ['serve'], {
      PORT: String(firstPort + index),
      DATABASE_URL: databaseUrl,
      SECRET_KEY: 'benchmark secret key of at least 32 characters',
      CLUSTERS_FILE: 'clusters.json',
      SCAN_INTERVAL: `${interval}s`,
      REPLICATION_INTERVAL: '0',
      REPLICATE_AT_START: 'false',
      LOG_LEVEL: 'warn',
      NODE_OPTIONS: `--import=${join(import.meta.dirname, 'scale', 'count-statements.mjs')}`,
      COUNTS_FILE: getCountsPath(index),
    }),
  );
  await Promise.all(
    servers.map((_, index) => waitUntilReady(`http://127.0.0.1:${firstPort + index}/readyz`)),
  );
  return secondsSince(startedAt);
}

async function waitUntilReady(url: string): Promise<void> {
  while (
    !(await fetch(url).then(
      ({ ok }) => ok,
      () => false,
    ))
  )
    await delay(20);
}

async function stopServers(): Promise<void> {
  await Promise.all(servers.splice(0).map((server) => server.stop()));
}

/** Waits until every cluster has been scanned after `since`, a `performance.now()` timestamp. */
async function scanAll(since: number): Promise<void> {
  const at = new Date(Date.now() - (performance.now() - since));
  const lastScanStartedAt = { gte: at };
  while (
    (await store.prisma.cluster.count({ where: { lastScanStartedAt, lastScanAt: { not: null } } })) <
    clusterCount
  )
    await delay(500);
}

function getCountsPath(index: number): string {
  return join(folder, `counts${index}.json`);
}

/**
 * Reads the counters while no scan is running, to avoid counting part of one. With a thousand clusters a scan
 * is always running, but the error is then negligible.
 */
async function readSettledCounts(): Promise<{ statements: number; scans: number }> {
  let now = readCounts();
  for (let tries = 0; tries < 10; tries += 1) {
    const before = now;
    await delay(600);
    now = readCounts();
    if (now.statements === before.statements) break;
  }
  return now;
}

/** Sums the write statements and scans of all servers. */
function readCounts(): { statements: number; scans: number } {
  const shape = z.object({ statements: z.int(), scans: z.int() });
  const sum = { statements: 0, scans: 0 };
  for (const file of servers.map((_, index) => getCountsPath(index)).filter((name) => existsSync(name))) {
    const { statements, scans } = shape.parse(JSON.parse(readFileSync(file, 'utf8')));
    sum.statements += statements;
    sum.scans += scans;
  }
  return sum;
}

function readCpu(): number {
  return servers.reduce((sum, server) => sum + server.readCpu(), 0);
}

function secondsSince(moment: number): number {
  return (performance.now() - moment) / 1000;
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
