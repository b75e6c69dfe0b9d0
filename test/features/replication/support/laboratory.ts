import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createJobServices } from '../../../../src/app/job-services.ts';
import type { BuildService } from '../../../../src/features/builds/index.ts';
import type { Link } from '../../../../src/features/links/link.ts';
import type { LinkService } from '../../../../src/features/links/service.ts';
import type { ReplicationHooks, ReplicatorOptions } from '../../../../src/features/replication/runtime.ts';
import type { Replicator } from '../../../../src/features/replication/types.ts';
import type { JobLogger } from '../../../../src/jobs/runtime.ts';
import type { Clock, Random } from '../../../../src/lib/clock.ts';
import { ManualClock } from '../../../../src/lib/manual-clock.ts';
import { createProxmoxClient, type ProxmoxClient } from '../../../../src/proxmox/client.ts';
import type { Transport } from '../../../../src/proxmox/http/transport.ts';
import {
  createSimulator,
  type Simulator,
  type SimulatorOptions,
} from '../../../../src/simulator/simulator.ts';
import type { WorldInput } from '../../../../src/simulator/world/schema.ts';
import { openStore, type Store } from '../../../../src/store/store.ts';
import { createSimulatorTransport } from '../../../proxmox/support/simulator-transport.ts';
import { createTestDatabase, secretKeys } from '../../../support/database.ts';
import type { Mirror } from '../../builds/support/mirror.ts';
import { driveUntil } from './drive-until.ts';
import { Life, type KillPoint, type Stall } from './life.ts';
import { createRandom } from './random.ts';
import { password, user } from './small-world.ts';

export interface LaboratoryOptions {
  world: WorldInput;
  seed?: number;
  /** Wraps the transport to the simulator, for example to corrupt responses. */
  spoil?: (transport: Transport) => Transport;
  logger?: JobLogger;
  attempts?: number;
  intervals?: ReplicatorOptions['intervals'];
  policy?: unknown;
  /** Called for every request that the simulator has handled. */
  onRequest?: SimulatorOptions['onRequest'];
  /** Called for each server that boots. */
  observe?: (server: LabServer, laboratory: Laboratory) => void;
  /** Called once per server with that server's clock. */
  scanListeners?: (clock: Clock) => ReplicationHooks['scanListeners'];
  /** Links between the simulated clusters. Endpoints are node IP addresses. */
  links?: readonly Link[];
  /** Keys that survive `forgetDatabase`. By default, each SQLite database generates its own key. */
  secretKeys?: readonly string[];
  /** Serves cloud images to the simulator, and checksum files to the servers. */
  mirror?: Pick<Mirror, 'download' | 'fetch'>;
}

export interface LabServer {
  life: Life;
  replicator: Replicator;
  store: Store;
  clients: ReadonlyMap<string, ProxmoxClient>;
  links?: LinkService;
  builds?: BuildService;
  /** Sleeps never resolve once the server is killed. */
  clock: Clock;
}

/** A test environment in which servers share a simulator, a database and a manual clock. */
export interface Laboratory {
  clock: ManualClock;
  simulator: Simulator;
  random: Random;
  /** Creates a server without starting it. */
  boot(options?: { killAt?: KillPoint; stall?: Omit<Stall, 'clock'>; policy?: unknown }): LabServer;
  /** Advances the clock until the promise settles or `over` returns true. */
  drive<Result>(promise: Promise<Result>, over?: () => boolean): Promise<Result | undefined>;
  /**
   * Starts a server and waits for its runs to finish. First stops the server that the previous call started,
   * which would otherwise compete for those runs.
   */
  settle(server: LabServer): Promise<void>;
  /** Simulates database loss: kills all servers, and the next server gets an empty database. */
  forgetDatabase(): Promise<void>;
  store: Store;
  close(): Promise<void>;
}

const silent = () => undefined;
export const silentLogger: JobLogger = { debug: silent, info: silent, warn: silent, error: silent };

export async function createLaboratory(options: LaboratoryOptions): Promise<Laboratory> {
  const { world, seed = 1, spoil = (transport) => transport, logger = silentLogger } = options;
  const random = createRandom(seed);
  const clock = new ManualClock();
  const { onRequest } = options;
  const clusterIds = world.clusters.map(({ id }) => id);
  const simulator = createSimulator({ world, clock, random, onRequest, download: options.mirror?.fetch });
  const folder = mkdtempSync(join(tmpdir(), 'template-hub-lab-'));
  const lives: Life[] = [];
  let previous: LabServer | undefined;
  const laboratory: Laboratory = {
    clock,
    simulator,
    random,
    store: await openFresh(folder, 1, options),
    boot: ({ killAt, stall, policy = options.policy } = {}) => {
      const life = new Life(killAt, stall && { ...stall, clock });
      lives.push(life);
      const store = life.watchStore(laboratory.store);
      const serverClock = life.watchClock(clock);
      const connect = (clusterId: string): ProxmoxClient => {
        const transport = life.watchTransport(
          spoil(createSimulatorTransport(simulator, { cluster: clusterId })),
        );
        const host = hostOf(clusterId);
        const connection = { clusterId, host, user, password, tls: { mode: 'insecure' } as const };
        return createProxmoxClient({ connection, clock: serverClock, random, transport });
      };
      const clients = new Map(clusterIds.map((id) => [id, connect(id)]));
      const policies = new Map(clusterIds.map((id) => [id, policy ?? {}]));
      const { attempts, intervals } = options;
      const owner = `server-${lives.length}`;
      const connectLink = ({ to, token }: Link, { host }: { host: string }): ProxmoxClient => {
        const node = nodeAt(world, host);
        const transport = life.watchTransport(
          spoil(createSimulatorTransport(simulator, { cluster: to, node })),
        );
        const connection = { clusterId: to, host, token: token.reveal(), tls: { mode: 'insecure' } as const };
        return createProxmoxClient({ connection, clock: serverClock, random, transport, attempts: 1 });
      };
      const tools = { store, clients, clock: serverClock, random, logger };
      const services = createJobServices({
        ...tools,
        policies,
        owner,
        attempts,
        intervals: { runMs: 0, ...intervals },
        links: options.links,
        connect: connectLink,
        download: options.mirror?.download,
        scanListeners: options.scanListeners?.(serverClock),
      });
      const server = { ...services, life, store, clients, clock: serverClock };
      options.observe?.(server, laboratory);
      return server;
    },
    drive: (promise, over) => driveUntil(clock, lives, { promise, over }),
    settle: async (server) => {
      const { replicator, life } = server;
      if (previous && previous.life !== life) await stop(laboratory, previous);
      previous = server;
      const settling = replicator.start().then(() => replicator.settled());
      await laboratory.drive(settling, () => life.killed);
    },
    forgetDatabase: async () => {
      for (const life of lives) life.kill();
      await laboratory.store.close();
      laboratory.store = await openFresh(folder, lives.length + 2, options);
    },
    close: async () => {
      for (const life of lives) life.kill();
      clock.end();
      await laboratory.store.close();
      rmSync(folder, { recursive: true, force: true });
    },
  };
  return laboratory;
}

async function stop(laboratory: Laboratory, { replicator, life }: LabServer): Promise<void> {
  if (!life.killed) await laboratory.drive(replicator.stop(), () => life.killed);
}

function nodeAt({ clusters }: WorldInput, host: string): string | undefined {
  return clusters.flatMap(({ nodes }) => nodes).find(({ ip }) => ip === host)?.name;
}

function hostOf(clusterId: string): string {
  return `${clusterId}.test`;
}

async function openFresh(folder: string, number: number, options: LaboratoryOptions): Promise<Store> {
  const file = join(folder, `hub-${number}.db`);
  const store = await openStore({
    url: await createTestDatabase(file),
    secretKeys: options.secretKeys ?? secretKeys,
  });
  // Families with `removeOriginals` require a trust rule.
  const trust = JSON.stringify({ vmidRanges: [{ first: 100, last: 999_999_999 }] });
  for (const { id } of options.world.clusters)
    await store.prisma.cluster.create({ data: { id, name: id, host: hostOf(id), trust } });
  return store;
}
