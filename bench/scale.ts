/**
 * Measures scan cost, memory and startup time of a large deployment: `npm run -s bench -- scale [--clusters
 * 100] [--nodes 16] [--templates 60] [--servers 1] [--store postgresql] [--interval 300]`. `--templates` is
 * per node. `--interval` is in seconds, and defaults to the server's. `federation` does the same with many small
 * clusters. docs/development/benchmarks.md explains the result line, which is also printed after an error or Ctrl-C.
 * The benchmark fails only if it cannot finish, or if the server does not keep up with its scans or stops answering.
 */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { parseArgs, promisify } from 'node:util';
import { z } from 'zod';
import { withDeployment, type Deployment } from './scale/deployment.ts';
import { print, ScanWatcher } from './scale/rounds.ts';

const { values } = parseArgs({
  options: {
    clusters: { type: 'string', default: '100' },
    nodes: { type: 'string', default: '16' },
    templates: { type: 'string', default: '60' },
    servers: { type: 'string', default: '1' },
    store: { type: 'string', default: 'postgresql' },
    interval: { type: 'string' },
  },
});
const amount = z.coerce.number().int().positive();
const options = z
  .object({
    clusters: amount,
    nodes: amount,
    templates: amount,
    servers: amount,
    store: z.enum(['postgresql', 'sqlite']),
    interval: amount.optional(),
  })
  .parse(values);

/** The fields of the result line. */
const fields = [
  'rows',
  'first_scan_s',
  'round_over_interval',
  'rescan_statements_per_cluster',
  'calls_per_cluster',
  'rereads_per_cluster',
  'listings_per_cluster',
  'steady_cpu_ms',
  'rescan_over_floor',
  'rss_mb',
  'peak_rss_mb',
  'slowest_answer_s',
  'ready_s',
] as const;
/** The longest time between two scans of a cluster, in scan intervals, that counts as keeping up. */
const maxRoundOverInterval = 1.1;

const figures = new Map<string, number>();
const failures: string[] = [];
const interrupted = new AbortController();
for (const name of ['SIGINT', 'SIGTERM']) process.on(name, () => interrupted.abort());

const sample = { ...options, clusters: Math.min(options.clusters, 5), servers: 1, interval: 1 };
await withDeployment(sample, interrupted.signal, measureRescan).catch(fail);
await withDeployment(options, interrupted.signal, measureSteadyState).catch(fail);

if ((figures.get('round_over_interval') ?? 0) > maxRoundOverInterval)
  fail('the server does not keep up with its scans');
if (figures.get('slowest_answer_s') === Infinity) fail('the server stopped answering');
const line = fields.map((name) => `${name}=${figures.get(name) ?? 'n/a'}`);
process.stdout.write(`SCALE ${line.join(' ')}\n`);
process.exitCode = failures.length === 0 ? 0 : 1;

/** Scans follow each other within seconds here, so that their CPU time includes few re-reads, but still the watch. */
async function measureRescan(deployment: Deployment): Promise<void> {
  await deployment.start();
  const scans = new ScanWatcher(deployment);
  await scans.waitFor('sample, warm-up', 4);
  const { cpuMs, rereads } = await scans.measure('sample, unchanged scans', 4);
  await deployment.stop();
  const floor = [join(import.meta.dirname, 'scale', 'floor.mjs'), deployment.clustersFile];
  const floorMs = Number((await promisify(execFile)(process.execPath, floor)).stdout);
  print(
    `unchanged scan: ${cpuMs.toFixed(1)} ms of CPU time with ${rereads.toFixed(1)} re-reads; got: ${floorMs.toFixed(1)} ms`,
  );
  report({ rescan_over_floor: cpuMs / floorMs });
}

async function measureSteadyState(deployment: Deployment): Promise<void> {
  const { prisma } = deployment.store;
  await deployment.start();
  const scans = new ScanWatcher(deployment);
  try {
    const { seconds } = await scans.waitFor('first scan', 1);
    report({ first_scan_s: seconds, rows: await prisma.template.count() });
    // Each cluster needs one more full scan after all these writes. Making it due now saves most of an interval.
    const interval = await scans.readInterval();
    scans.keepLatest();
    await prisma.cluster.updateMany({
      data: { lastScanAt: new Date(Date.now() - interval * 1000) },
    });
    await scans.waitFor('warm-up', 2);
    const round = await scans.measure('steady state', 1);
    report({
      round_over_interval: round.longestGapSeconds / interval,
      rescan_statements_per_cluster: round.statements,
      calls_per_cluster: round.calls,
      rereads_per_cluster: round.rereads,
      listings_per_cluster: round.listings,
      steady_cpu_ms: round.cpuMs,
      rss_mb: round.megabytes,
    });
  } finally {
    report({ peak_rss_mb: scans.worst.megabytes, slowest_answer_s: scans.worst.answerSeconds });
  }
  await deployment.stop();
  report({ ready_s: await deployment.start() });
}

function report(measured: Partial<Record<(typeof fields)[number], number>>): void {
  for (const [name, value] of Object.entries(measured)) {
    figures.set(name, Number(value.toFixed(value < 100 ? 2 : 0)));
    print(`${name}=${figures.get(name)}`);
  }
}

function fail(cause: unknown): void {
  failures.push(String(cause));
  print(`failed: ${String(cause)}`);
}
