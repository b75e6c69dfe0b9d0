/**
 * How large one service may be: `npm run -s bench -- scale [--clusters 100] [--nodes 16] [--templates 60] [--servers 1]
 * [--store postgresql] [--interval 60]`, with so many templates on each node. The clusters are simulated in this process; the
 * servers are the product's own command, a process each. They scan everything once, and then once more within the interval, in
 * seconds, with nothing changed; then they are started again on what they know. `npm run -s bench -- federation` is the same with
 * many small clusters.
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
/** Each cluster is scanned so often, seconds. */
const interval = amount.parse(values.interval);
/** The time to start is that of one server: several that start at once share the processors of this machine. */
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
  const began = performance.now();
  await startServers();
  await scanAll(began);
  const [rows, firstSeconds, firstCalls] = [await store.prisma.template.count(), secondsSince(began), calls];
  print(
    `first scan: ${firstSeconds.toFixed(0)} s, ${(firstCalls / clusterCount).toFixed(0)} calls a cluster`,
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
    `scan without changes: ${scans} scans, ${cpu.toFixed(0)} ms of a processor each, all of them within ${round.toFixed(0)} s`,
  );
  await stopServers();
  const ready = await startServers();
  print(
    `SCALE rows=${rows} rescan_statements_per_cluster=${statements.toFixed(2)} calls_per_cluster=${called.toFixed(2)} ` +
      `rss_mb=${memory.toFixed(0)} ready_s=${ready.toFixed(2)}`,
  );
  const isWell =
    round <= interval * 1.1 &&
    statements <= limits.statements &&
    called <= limits.calls &&
    memory < limits.megabytes &&
    (serverCount > 1 || ready < limits.readySeconds);
  process.exitCode = isWell ? 0 : 1;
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

/** @returns seconds until all are ready. */
async function startServers(): Promise<number> {
  const began = performance.now();
  servers = Array.from({ length: serverCount }, (_, index) =>
    startProgram(folder, ['serve'], {
      PORT: String(firstPort + index),
      DATABASE_URL: databaseUrl,
      SECRET_KEY: 'a key that only this bench has, of 32 characters',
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
  return secondsSince(began);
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

/** Until every cluster was scanned since a moment of `performance`. */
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
 * The same between two scans: of one under way a part of its statements would count. Where there is always one, as with a
 * thousand clusters, that part is too small to matter.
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

/** What all servers have written, and how often they have scanned a cluster. */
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
