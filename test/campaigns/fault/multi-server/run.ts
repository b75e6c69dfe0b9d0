import { fork, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { startSimulator } from '../../../../src/simulator/simulator.ts';
import { openStore, type Store } from '../../../../src/store/store.ts';
import { createRandom } from '../../../features/replication/support/random.ts';
import { buildWorld } from '../../../features/replication/support/small-world.ts';
import { startPostgres } from '../../../support/postgres.ts';
import { createScaledClock } from '../../../support/scaled-clock.ts';
import { countDuplicates, waitForConvergence } from './convergence.ts';
import { disruptions, disrupt, type DisruptionContext, type Victim } from './disruptions.ts';
import type { ServerOptions } from './server.ts';
import { startTcpProxy } from './tcp-proxy.ts';
import { watchWrites } from './write-monitor.ts';

export interface MultiServerOptions {
  readonly runs: number;
  readonly servers: number;
  readonly seed: number;
  /** Told of what went wrong. */
  readonly log: (line: string) => void;
}

/** Lets several servers work on one PostgreSQL, again and again. Answers one line, and whether all went well. */
export async function runMultiServerCampaign({
  runs,
  servers,
  seed,
  log,
}: MultiServerOptions): Promise<[string, boolean]> {
  const postgres = await startPostgres();
  const reports: MultiServerReport[] = [];
  try {
    for (let run = 0; run < runs; run += 1) {
      const databaseUrl = await postgres.createDatabase(`run${run}`);
      const report = await runMultiServer({
        databaseUrl,
        servers,
        seed: seed * 70_000 + run,
        pausePostgres: postgres.pause,
      });
      reports.push(report);
      const { story, converged, doubles, stale, takeovers, faults } = report;
      const longest = Math.max(0, ...takeovers).toFixed(1);
      log(`run ${run}: ${story}, ${takeovers.length} runs taken over, the last after ${longest} s`);
      if (!converged || doubles > 0 || stale.length > 0)
        log(`FAILED run ${run}: ${doubles} doubles; ${[...stale, ...faults].join('; ')}`);
    }
  } finally {
    await postgres.stop();
  }
  const converged = reports.filter((report) => report.converged).length;
  const doubles = reports.reduce((sum, report) => sum + report.doubles, 0);
  const stale = reports.reduce((sum, report) => sum + report.stale.length, 0);
  const takeover = findPercentile(
    reports.flatMap(({ takeovers }) => takeovers),
    0.99,
  );
  const line = `SCALE runs=${runs} converged=${converged} double_clones=${doubles} stale_writes=${stale} takeover_p99_s=${takeover.toFixed(1)}`;
  return [line, converged === runs && doubles === 0 && stale === 0 && takeover <= 35];
}

function findPercentile(values: readonly number[], share: number): number {
  const sorted = values.toSorted((a, b) => a - b);
  return sorted[Math.max(0, Math.ceil(sorted.length * share) - 1)] ?? 0;
}

export interface MultiServerRun extends Pick<DisruptionContext, 'pausePostgres'> {
  /** An empty database of a PostgreSQL. */
  databaseUrl: string;
  servers: number;
  seed: number;
}

export interface MultiServerReport {
  /** What happened to which server. */
  story: string;
  converged: boolean;
  /** Clones that were made beyond those that were wanted. */
  doubles: number;
  stale: readonly string[];
  /** Of each run that was left behind: seconds until another server had it. */
  takeovers: readonly number[];
  /** What is not as it should be, in words. */
  faults: readonly string[];
}

/** How much faster than real time the clocks go. */
const speed = 8;
const clusterCount = 20;
/** Of a template: its copy takes about as long as others wait for a server that has died. */
const diskBytes = 3 * 1024 ** 3;
/** Real milliseconds within which a server is struck that has begun to work. */
const struckWithinMs = 3_000;
const program = join(import.meta.dirname, 'server.ts');

/** Several servers on one database replicate what is missing on all clusters; one of them, or what they need, is struck meanwhile. */
async function runMultiServer(run: MultiServerRun): Promise<MultiServerReport> {
  const { databaseUrl, servers: count, seed, pausePostgres } = run;
  const random = createRandom(seed);
  const fate = disruptions[seed % disruptions.length] ?? 'SIGKILL';
  const clock = createScaledClock(speed);
  const { simulator, addresses, close } = await startSimulator({ world: buildClusters(), clock, random });
  const ports = addresses.map(({ port }) => port);
  const proxies = fate === 'ADDRESS' ? await Promise.all(ports.map(startTcpProxy)) : [];
  const clusters = ports.map((port, index) => {
    const place = { clusterId: `lab${index}`, host: '127.0.0.1' };
    const road = proxies[index];
    return road
      ? { ...place, port: road.port, alternatives: [{ host: place.host, port }] }
      : { ...place, port };
  });
  const store = await openStore({ url: databaseUrl });
  const monitor = await watchWrites(databaseUrl);
  await store.prisma.cluster.createMany({
    data: clusters.map(({ clusterId: id, host, port }) => ({ id, name: id, host, port })),
  });
  const before = simulator.state();
  const servers = Array.from({ length: count }, (_, index): Victim => {
    const name = `server${index + 1}`;
    return { name, child: boot({ name, databaseUrl, clusters, speed, seed: seed * 10 + index }) };
  });
  try {
    await Promise.all(servers.map(({ child }) => once(child, 'message')));
    for (const { child } of servers) child.send('begin');
    const [victim, other] = choose(servers, random);
    await waitUntilWorking(store, victim.name);
    await delay(random() * struckWithinMs);
    const takeovers = await disrupt(victim, fate, { store, monitor, clock, proxies, pausePostgres });
    const readState = () => simulator.state();
    const rest = await waitForConvergence({
      store,
      before,
      readState,
      submit: () => other.child.send('ask'),
    });
    const crashed = servers
      .filter(({ child }) => (child.exitCode ?? 0) > 0)
      .map(({ name }) => `${name} crashed`);
    const faults = [...rest, ...crashed];
    const doubles = countDuplicates(before, simulator.state());
    const [stale, story] = [await monitor.readStale(), `${fate} (${victim.name})`];
    return { story, converged: faults.length === 0, doubles, stale, takeovers, faults };
  } finally {
    await Promise.all(servers.map(({ child }) => end(child)));
    await Promise.all([monitor.close(), store.close(), ...proxies.map((road) => road.die())]);
    await close();
  }
}

function buildClusters() {
  const { clusters } = buildWorld({ nodes: 3, local: 1, shared: 0, bytes: diskBytes });
  return {
    clusters: Array.from({ length: clusterCount }, (_, index) => `lab${index}`).flatMap((id) =>
      clusters.map((cluster) => ({ ...cluster, id, name: id })),
    ),
  };
}

/** Not for ever: the others may have been faster. */
async function waitUntilWorking({ prisma }: Store, owner: string): Promise<void> {
  const isWorking = { owner, expiresAt: { gt: new Date(0) } };
  for (let turn = 0; turn < 400 && (await prisma.lease.count({ where: isWorking })) === 0; turn += 1)
    await delay(50);
}

/** One that is struck, and one that is not. */
function choose(servers: readonly Victim[], random: () => number): [Victim, Victim] {
  const first = Math.floor(random() * servers.length);
  const [victim, other] = [servers[first], servers[(first + 1) % servers.length]];
  if (victim === undefined || other === undefined) throw new Error('no servers');
  return [victim, other];
}

function boot(options: ServerOptions): ChildProcess {
  const execArgv = ['--disable-warning=ExperimentalWarning'];
  // Three processes a run load the same modules.
  const env = { ...process.env, NODE_COMPILE_CACHE: join(tmpdir(), 'hub-fault-modules') };
  return fork(program, [JSON.stringify(options)], { execArgv, env });
}

async function end(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  const ended = once(child, 'exit');
  child.kill('SIGKILL');
  await ended;
}
