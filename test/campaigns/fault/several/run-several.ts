import { fork, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { startSimulator } from '../../../../src/simulator/start.ts';
import { openStore, type Store } from '../../../../src/store/store.ts';
import { createRandom } from '../../../features/replication/support/random.ts';
import { buildWorld } from '../../../features/replication/support/small-world.ts';
import { createScaledClock } from '../../../support/scaled-clock.ts';
import { comeToRest } from './come-to-rest.ts';
import { countDoubles } from './count-doubles.ts';
import { openRoad } from './road.ts';
import type { ServerOptions } from './server.ts';
import { fates, strike, type Surroundings, type Victim } from './strike.ts';
import { watchWrites } from './watch-writes.ts';

export interface SeveralRun extends Pick<Surroundings, 'pausePostgres'> {
  /** An empty database of a PostgreSQL. */
  databaseUrl: string;
  servers: number;
  seed: number;
}

export interface SeveralReport {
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
export async function runSeveral(run: SeveralRun): Promise<SeveralReport> {
  const { databaseUrl, servers: count, seed, pausePostgres } = run;
  const random = createRandom(seed);
  const fate = fates[seed % fates.length] ?? 'SIGKILL';
  const clock = createScaledClock(speed);
  const { simulator, addresses, close } = await startSimulator({ world: buildClusters(), clock, random });
  const ports = addresses.map(({ port }) => port);
  const roads = fate === 'ADDRESS' ? await Promise.all(ports.map(openRoad)) : [];
  const clusters = ports.map((port, index) => {
    const place = { clusterId: `lab${index}`, host: '127.0.0.1' };
    const road = roads[index];
    return road
      ? { ...place, port: road.port, alternatives: [{ host: place.host, port }] }
      : { ...place, port };
  });
  const store = await openStore({ url: databaseUrl });
  const witness = await watchWrites(databaseUrl);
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
    const takeovers = await strike(victim, fate, { store, witness, clock, roads, pausePostgres });
    const look = () => simulator.state();
    const rest = await comeToRest({ store, before, look, ask: () => other.child.send('ask') });
    const crashed = servers
      .filter(({ child }) => (child.exitCode ?? 0) > 0)
      .map(({ name }) => `${name} crashed`);
    const faults = [...rest, ...crashed];
    const doubles = countDoubles(before, simulator.state());
    const [stale, story] = [await witness.readStale(), `${fate} (${victim.name})`];
    return { story, converged: faults.length === 0, doubles, stale, takeovers, faults };
  } finally {
    await Promise.all(servers.map(({ child }) => end(child)));
    await Promise.all([witness.close(), store.close(), ...roads.map((road) => road.die())]);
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
