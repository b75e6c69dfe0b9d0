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
import { startTcpProxy } from '../../../support/tcp-proxy.ts';
import { labelDisks } from '../support/audit.ts';
import { countDuplicates, waitForConvergence } from './convergence.ts';
import { disruptions, disrupt, type DisruptionContext, type Victim } from './disruptions.ts';
import type { ServerOptions } from './server.ts';
import { watchWrites } from './write-monitor.ts';

export interface MultiServerOptions {
  readonly runs: number;
  readonly servers: number;
  readonly seed: number;
  /** Receives progress and failure messages. */
  readonly log: (line: string) => void;
}

/**
 * Repeatedly disrupts servers that share one PostgreSQL database. Returns the result line and whether the
 * campaign passed.
 */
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
      const { description, converged, duplicates, stale, takeovers, violations } = report;
      const longest = Math.max(0, ...takeovers).toFixed(1);
      log(`run ${run}: ${description}, ${takeovers.length} runs taken over, the last after ${longest} s`);
      if (!converged || duplicates > 0 || stale.length > 0)
        log(`FAILED run ${run}: ${duplicates} duplicates; ${[...stale, ...violations].join('; ')}`);
    }
  } finally {
    await postgres.stop();
  }
  const converged = reports.filter((report) => report.converged).length;
  const duplicates = reports.reduce((sum, report) => sum + report.duplicates, 0);
  const stale = reports.reduce((sum, report) => sum + report.stale.length, 0);
  const takeover = findPercentile(
    reports.flatMap(({ takeovers }) => takeovers),
    0.99,
  );
  const line = `SCALE runs=${runs} converged=${converged} double_clones=${duplicates} stale_writes=${stale} takeover_p99_s=${takeover.toFixed(1)}`;
  return [line, converged === runs && duplicates === 0 && stale === 0 && takeover <= 35];
}

function findPercentile(values: readonly number[], share: number): number {
  const sorted = values.toSorted((a, b) => a - b);
  return sorted[Math.max(0, Math.ceil(sorted.length * share) - 1)] ?? 0;
}

export interface MultiServerRun extends Pick<DisruptionContext, 'pausePostgres'> {
  /** URL of an empty PostgreSQL database. */
  databaseUrl: string;
  servers: number;
  seed: number;
}

export interface MultiServerReport {
  /** The disruption and the affected server. */
  description: string;
  converged: boolean;
  /** Number of unnecessary clones. */
  duplicates: number;
  stale: readonly string[];
  /** Seconds until each abandoned run was taken over. */
  takeovers: readonly number[];
  /** Descriptions of the violations. */
  violations: readonly string[];
}

/**
 * Clock speed as a multiple of real time. It also multiplies the CPU time in a measured takeover, which is several seconds
 * on a small host, because a server scans each cluster that it takes over.
 */
const speed = 2;
const clusterCount = 20;
/** Template size, chosen so that a copy takes about as long as a takeover. */
const diskBytes = 3 * 1024 ** 3;
/** Maximum real time between a server acquiring a lease and its disruption. */
const disruptWithinMs = 24_000 / speed;
const program = join(import.meta.dirname, 'server.ts');

/** Replicates all clusters with several servers while disrupting one server or a dependency. */
async function runMultiServer(run: MultiServerRun): Promise<MultiServerReport> {
  const { databaseUrl, servers: count, seed, pausePostgres } = run;
  const random = createRandom(seed);
  const disruption = disruptions[seed % disruptions.length] ?? 'SIGKILL';
  const clock = createScaledClock(speed);
  const { simulator, addresses, close } = await startSimulator({ world: buildClusters(), clock, random });
  const ports = addresses.map(({ port }) => port);
  const proxies = disruption === 'ADDRESS' ? await Promise.all(ports.map(startTcpProxy)) : [];
  const clusters = ports.map((port, index) => {
    const location = { clusterId: `lab${index}`, host: '127.0.0.1' };
    const proxy = proxies[index];
    return proxy
      ? { ...location, port: proxy.port, alternatives: [{ host: location.host, port }] }
      : { ...location, port };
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
    await delay(random() * disruptWithinMs);
    const takeovers = await disrupt(victim, disruption, { store, monitor, clock, proxies, pausePostgres });
    const readState = () => simulator.state();
    const rest = await waitForConvergence({
      store,
      before,
      readState,
      submit: () => other.child.send('submit'),
    });
    const crashed = servers
      .filter(({ child }) => (child.exitCode ?? 0) > 0)
      .map(({ name }) => `${name} crashed`);
    const violations = [...rest, ...crashed];
    const duplicates = countDuplicates(before, simulator.state());
    const [stale, description] = [await monitor.readStale(), `${disruption} (${victim.name})`];
    return { description, converged: violations.length === 0, duplicates, stale, takeovers, violations };
  } finally {
    await Promise.all(servers.map(({ child }) => end(child)));
    await Promise.all([monitor.close(), store.close(), ...proxies.map((proxy) => proxy.die())]);
    await close();
  }
}

function buildClusters() {
  const { clusters } = labelDisks(buildWorld({ nodes: 3, local: 1, shared: 0, bytes: diskBytes }));
  return {
    clusters: Array.from({ length: clusterCount }, (_, index) => `lab${index}`).flatMap((id) =>
      clusters.map((cluster) => ({ ...cluster, id, name: id })),
    ),
  };
}

/** Waits up to 20 s for a server to hold a lease. The other servers may have taken all the work. */
async function waitUntilWorking({ prisma }: Store, owner: string): Promise<void> {
  const isWorking = { owner, expiresAt: { gt: new Date(0) } };
  for (
    let iteration = 0;
    iteration < 400 && (await prisma.lease.count({ where: isWorking })) === 0;
    iteration += 1
  )
    await delay(50);
}

/** Picks one server to disrupt and one that survives. */
function choose(servers: readonly Victim[], random: () => number): [Victim, Victim] {
  const first = Math.floor(random() * servers.length);
  const [victim, other] = [servers[first], servers[(first + 1) % servers.length]];
  if (victim === undefined || other === undefined) throw new Error('no servers');
  return [victim, other];
}

function boot(options: ServerOptions): ChildProcess {
  const execArgv = ['--disable-warning=ExperimentalWarning'];
  // The servers of every run load the same modules.
  const env = { ...process.env, NODE_COMPILE_CACHE: join(tmpdir(), 'hub-fault-modules') };
  return fork(program, [JSON.stringify(options)], { execArgv, env });
}

async function end(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  const ended = once(child, 'exit');
  child.kill('SIGKILL');
  await ended;
}
