import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createJobServices } from '../../../src/app/job-services.ts';
import { familyFacts, optionalFeatures } from '../../../src/app/optional-features.ts';
import type { BuildService } from '../../../src/features/builds/index.ts';
import type { FamilyFacts } from '../../../src/features/classes/index.ts';
import type { Link } from '../../../src/features/links/link.ts';
import type { LinkService } from '../../../src/features/links/service.ts';
import type { ScanListener } from '../../../src/features/replication/runtime.ts';
import type { ReplicatorOptions } from '../../../src/features/replication/runtime.ts';
import type { Replicator } from '../../../src/features/replication/types.ts';
import type { JobService } from '../../../src/jobs/index.ts';
import type { JobLogger } from '../../../src/jobs/runtime.ts';
import type { Clock, Random } from '../../../src/lib/clock.ts';
import { createProxmoxClient, type ProxmoxClient } from '../../../src/proxmox/client.ts';
import type { Transport } from '../../../src/proxmox/http/transport.ts';
import { createSimulator, type Simulator, type SimulatorOptions } from '../../../src/simulator/simulator.ts';
import type { WorldInput } from '../../../src/simulator/world/schema.ts';
import type { Store } from '../../../src/store/store.ts';
import type { Mirror } from '../../features/builds/support/mirror.ts';
import { createRandom } from '../../features/replication/support/random.ts';
import { password, user } from '../../features/replication/support/small-world.ts';
import { createSimulatorTransport } from '../../proxmox/support/simulator-transport.ts';
import { createTestDatabase, openTestStore, secretKeys } from '../database.ts';
import { withLowVmids } from '../low-vmids.ts';
import { ManualClock } from '../manual-clock.ts';
import { driveUntil } from './drive-until.ts';
import { ServerLifetime, type KillPoint, type Stall } from './server-lifetime.ts';

export interface EnvironmentOptions extends Pick<ReplicatorOptions, 'allowEarlyStop'> {
  world: WorldInput;
  seed?: number;
  /** Defaults to a clock that only `drive` advances. */
  clock?: ManualClock;
  /** Wraps the transport to the simulator, for example to corrupt responses. */
  injectFaults?: (transport: Transport) => Transport;
  logger?: JobLogger;
  attempts?: number;
  /** Defaults to `rarePolling`. Pass `{}` for the intervals of the product. */
  intervals?: ReplicatorOptions['intervals'];
  /** Completed by `withLowVmids`. */
  policy?: unknown;
  /** Whether a server replicates when it starts. Default: true. */
  runAtStart?: boolean;
  /** Whether the clusters have a trust rule that covers every VMID. Default: true. */
  isTrusted?: boolean;
  /** Called for every request that the simulator has handled. */
  onRequest?: SimulatorOptions['onRequest'];
  /** Called for each server that boots. */
  observe?: (server: TestServer, environment: TestEnvironment) => void;
  /** Called once per server with that server's clock. */
  scanListeners?: (clock: Clock) => readonly ScanListener[];
  /** Links between the simulated clusters. Endpoints are node IP addresses. */
  links?: readonly Link[];
  /** Keys that survive `forgetDatabase`. By default, each SQLite database generates its own key. */
  secretKeys?: readonly string[];
  /** Serves cloud images to the simulator, and checksum files to the servers. */
  mirror?: Pick<Mirror, 'download' | 'fetch'>;
}

export interface TestServer {
  lifetime: ServerLifetime;
  jobs: JobService;
  replicator: Replicator;
  store: Store;
  clients: ReadonlyMap<string, ProxmoxClient>;
  familyFacts: FamilyFacts;
  links?: LinkService;
  builds?: BuildService;
  /** Sleeps never resolve once the server is killed. */
  clock: Clock;
}

/** A test environment in which servers share a simulator, a database and a manual clock. */
export interface TestEnvironment {
  clock: ManualClock;
  simulator: Simulator;
  random: Random;
  /** A temporary folder, which `close` deletes. */
  folder: string;
  /** The URL of the initial database. */
  databaseUrl: string;
  /** Creates a server without starting it. */
  boot(
    options?: { killAt?: KillPoint; stall?: Omit<Stall, 'clock'>; store?: Store } & Pick<
      EnvironmentOptions,
      'policy' | 'allowEarlyStop'
    >,
  ): TestServer;
  /** Opens the initial database again, as another process would. The caller must close it. */
  connect(): Promise<Store>;
  /** Advances the clock until the promise settles or `over` returns true. */
  drive<Result>(promise: Promise<Result>, over?: () => boolean): Promise<Result | undefined>;
  /**
   * Starts a server and waits for its runs to finish. First stops the server that the previous call started,
   * which would otherwise compete for those runs.
   */
  settle(server: TestServer): Promise<void>;
  /** Simulates database loss: kills all servers, and the next server gets an empty database. */
  forgetDatabase(): Promise<void>;
  /** Copies the SQLite database, like a disk snapshot. The result kills all servers and rolls back to the copy. */
  snapshotDatabase(): Promise<() => Promise<void>>;
  store: Store;
  close(): Promise<void>;
}

/** Idle polls and lease renewals cost more than the work of a scenario that waits for minutes. */
const rarePolling = { pollMs: 60_000, leaseMs: 240_000 };

const silent = () => undefined;
export const silentLogger: JobLogger = { debug: silent, info: silent, warn: silent, error: silent };

export async function createTestEnvironment(options: EnvironmentOptions): Promise<TestEnvironment> {
  const { world, seed = 1, injectFaults = (transport) => transport, logger = silentLogger } = options;
  const random = createRandom(seed);
  const clock = options.clock ?? new ManualClock();
  const { onRequest } = options;
  const clusterIds = world.clusters.map(({ id }) => id);
  const simulator = createSimulator({
    world,
    clock,
    random,
    onRequest,
    download: options.mirror?.fetch,
  });
  const folder = mkdtempSync(join(tmpdir(), 'template-hub-lab-'));
  const lifetimes: ServerLifetime[] = [];
  let previous: TestServer | undefined;
  const createDatabase = (number: number) => createTestDatabase(join(folder, `hub-${number}.db`));
  const url = await createDatabase(1);
  const environment: TestEnvironment = {
    clock,
    simulator,
    random,
    folder,
    databaseUrl: url,
    store: await openFresh(url, options),
    connect: () => openTestStore({ url, secretKeys: options.secretKeys ?? secretKeys }),
    boot: ({
      killAt,
      stall,
      policy = options.policy,
      allowEarlyStop = options.allowEarlyStop,
      store: opened = environment.store,
    } = {}) => {
      const lifetime = new ServerLifetime(killAt, stall && { ...stall, clock });
      lifetimes.push(lifetime);
      const store = lifetime.watchStore(opened);
      const serverClock = lifetime.watchClock(clock);
      const connect = (clusterId: string): ProxmoxClient => {
        const transport = lifetime.watchTransport(
          injectFaults(createSimulatorTransport(simulator, { cluster: clusterId })),
        );
        const host = hostOf(clusterId);
        const connection = { clusterId, host, user, password, tls: { mode: 'insecure' } as const };
        return createProxmoxClient({ connection, clock: serverClock, random, transport });
      };
      const clients = new Map(clusterIds.map((id) => [id, connect(id)]));
      const policies = new Map(clusterIds.map((id) => [id, withLowVmids(policy)]));
      const { attempts, intervals = rarePolling } = options;
      const owner = `server-${lifetimes.length}`;
      const connectLink = ({ to, token }: Link, { host }: { host: string }): ProxmoxClient => {
        const node = nodeAt(world, host);
        const transport = lifetime.watchTransport(
          injectFaults(createSimulatorTransport(simulator, { cluster: to, node })),
        );
        const connection = { clusterId: to, host, token: token.reveal(), tls: { mode: 'insecure' } as const };
        return createProxmoxClient({ connection, clock: serverClock, random, transport, attempts: 1 });
      };
      const tools = { store, clients, clock: serverClock, random, logger };
      const services = createJobServices({
        features: optionalFeatures,
        ...tools,
        policies,
        owner,
        attempts,
        allowEarlyStop,
        runAtStart: options.runAtStart ?? true,
        intervals: { runMs: 0, ...intervals },
        links: options.links,
        connect: connectLink,
        download: options.mirror?.download,
        scanListeners: options.scanListeners?.(serverClock),
      });
      const server = { ...services, familyFacts, lifetime, store, clients, clock: serverClock };
      options.observe?.(server, environment);
      return server;
    },
    drive: (promise, over) => driveUntil(clock, lifetimes, { promise, over }),
    settle: async (server) => {
      const { jobs, lifetime } = server;
      if (previous && previous.lifetime !== lifetime) await stop(environment, previous);
      previous = server;
      const settling = jobs.start().then(() => jobs.settled());
      await environment.drive(settling, () => lifetime.killed);
    },
    forgetDatabase: async () => {
      for (const lifetime of lifetimes) lifetime.kill();
      await environment.store.close();
      environment.store = await openFresh(await createDatabase(lifetimes.length + 2), options);
    },
    snapshotDatabase: async () => {
      const file = join(folder, `snapshot-${clock.now()}.db`);
      await environment.store.prisma.$executeRaw`VACUUM INTO ${file}`;
      return async () => {
        for (const lifetime of lifetimes) lifetime.kill();
        await environment.store.close();
        environment.store = await openTestStore({
          url: `file:${file}`,
          secretKeys: options.secretKeys ?? secretKeys,
        });
      };
    },
    close: async () => {
      for (const lifetime of lifetimes) lifetime.kill();
      clock.end();
      await environment.store.close();
      rmSync(folder, { recursive: true, force: true });
    },
  };
  return environment;
}

async function stop(environment: TestEnvironment, { jobs, lifetime }: TestServer): Promise<void> {
  if (!lifetime.killed) await environment.drive(jobs.stop(), () => lifetime.killed);
}

function nodeAt({ clusters }: WorldInput, host: string): string | undefined {
  return clusters.flatMap(({ nodes }) => nodes).find(({ ip }) => ip === host)?.name;
}

function hostOf(clusterId: string): string {
  return `${clusterId}.test`;
}

async function openFresh(url: string, options: EnvironmentOptions): Promise<Store> {
  const store = await openTestStore({ url, secretKeys: options.secretKeys ?? secretKeys });
  // Families with `removeOriginals` require a trust rule.
  const trust =
    options.isTrusted === false
      ? undefined
      : JSON.stringify({ vmidRanges: [{ first: 100, last: 999_999_999 }] });
  for (const { id } of options.world.clusters)
    await store.prisma.cluster.create({ data: { id, name: id, host: hostOf(id), trust } });
  return store;
}
