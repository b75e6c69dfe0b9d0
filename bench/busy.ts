/**
 * `npm run -s bench -- busy`: measures a server during a replication run of 248 steps. The server and the
 * simulator run as separate processes. The first phase measures CPU use without clients, as a fraction of one
 * core. The second measures it with 50 list queries at 100 requests per second.
 */
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { z } from 'zod';
import { lists } from './busy/lists.ts';
import { buildBusyWorld, stepsOfRun } from './busy/world.ts';
import { startProgram, waitFor, type Program } from './support/processes.ts';

const seconds = Number(process.env['BENCH_SECONDS'] ?? 30);
const requestsPerSecond = 100;
const port = 18_123;
const url = `http://127.0.0.1:${port}`;

const folder = mkdtempSync(join(tmpdir(), 'template-hub-busy-'));
const programs: Program[] = [];
try {
  const hub = await startHub();
  await waitFor(runIsBusy);
  const own = await measureCpu(hub, () => setTimeout(seconds * 1000));
  const loaded = await measureCpu(hub, sendLists);
  print(`Replication run of ${stepsOfRun} steps with the default policy, ${seconds} s per phase`);
  print(`BUSY loaded_cpu=${loaded.toFixed(3)} own_cpu=${own.toFixed(3)}`);
} finally {
  for (const program of programs.toReversed()) await program.stop();
  rmSync(folder, { recursive: true });
}

async function startHub(): Promise<Program> {
  writeFileSync(join(folder, 'world.json'), JSON.stringify(buildBusyWorld()));
  const clusters = join(folder, 'clusters.json');
  programs.push(
    startProgram(folder, ['simulator', '--world', 'world.json', '--write-clusters', 'clusters.json']),
  );
  await waitFor(async () => existsSync(clusters) || undefined);
  const hub = startProgram(folder, ['serve'], {
    PORT: String(port),
    DATABASE_URL: `file:${join(folder, 'hub.db')}`,
    CLUSTERS_FILE: clusters,
    LOG_LEVEL: 'info',
    // Disable the rate limit, because a single client generates all the load.
    REQUESTS_PER_MINUTE: '0',
  });
  programs.push(hub);
  return hub;
}

/** Returns true once all steps of the run exist and at least two are cloning. */
async function runIsBusy(): Promise<true | undefined> {
  const query = '{ replicationRuns(first: 1) { nodes { status stepsTotal steps { phase } } } }';
  const run = z.object({
    status: z.string(),
    stepsTotal: z.int(),
    steps: z.array(z.object({ phase: z.string() })),
  });
  const shape = z.object({ data: z.object({ replicationRuns: z.object({ nodes: z.tuple([run]) }) }) });
  const [{ stepsTotal, steps }] = shape.parse(await sendQuery(JSON.stringify({ query }))).data.replicationRuns
    .nodes;
  const copying = steps.filter(({ phase }) => phase === 'CLONING').length;
  return stepsTotal === stepsOfRun && copying >= 2 ? true : undefined;
}

/** Returns the fraction of one core that the server uses during `phase`. */
async function measureCpu(hub: Program, phase: () => Promise<void>): Promise<number> {
  const before = hub.readCpu();
  const started = performance.now();
  await phase();
  return (hub.readCpu() - before) / ((performance.now() - started) / 1000);
}

async function sendLists(): Promise<void> {
  const requests: Promise<unknown>[] = [];
  for (let iteration = 0; iteration < seconds * requestsPerSecond; iteration += 1) {
    requests.push(sendQuery(lists[iteration % lists.length] ?? ''));
    await setTimeout(1000 / requestsPerSecond);
  }
  await Promise.all(requests);
}

async function sendQuery(body: string): Promise<unknown> {
  const response = await fetch(`${url}/graphql`, {
    method: 'POST',
    headers: {
      'content-type': 'application/json',
      accept: 'application/graphql-response+json, application/json',
    },
    body,
  });
  const result = z.looseObject({ errors: z.never().optional() }).parse(await response.json());
  return result;
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
