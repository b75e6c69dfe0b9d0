import { mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
// The CLI imports these on demand, and the manual clock would not wait for the files to load.
import '../../../src/app/main.ts';
import '../../../src/cli/api/local.ts';
import { simulatedClusterConfigs } from '../../../src/cli/commands/demo/simulated-config.ts';
import { createProxmoxClient } from '../../../src/proxmox/client.ts';
import type { Simulator, SimulatorAddress } from '../../../src/simulator/simulator.ts';
import type { ClusterState } from '../../../src/simulator/state.ts';
import { readWorld, type World, type WorldCluster } from '../../../src/simulator/world/schema.ts';
import { runHubInProcess, type Outcome } from '../../cli/support.ts';
import { createSimulatorTransport } from '../../proxmox/support/simulator-transport.ts';
import { createTestDatabase } from '../database.ts';
import { startIdleClock } from '../idle-clock.ts';
import { withLowVmids } from '../low-vmids.ts';
import { ManualClock } from '../manual-clock.ts';
import { createTestEnvironment } from './environment.ts';

/** A test environment that is used through the CLI. Each command opens the database in `data/` again. */
export interface CliEnvironment {
  readonly simulator: Simulator;
  readonly addresses: readonly SimulatorAddress[];
  /** The folder that contains the clusters file and the database. */
  readonly folder: string;
  /** The simulator's clock. */
  readonly clock: ManualClock;
  /** Connects to the simulator in process. Undefined with `tls`. */
  readonly createClient: typeof createProxmoxClient | undefined;
  /** Returns the simulator state of the first cluster. */
  state(): ClusterState;
  /** Runs a CLI command to completion on the simulator's clock. */
  hub(...args: string[]): Promise<Outcome>;
  /** Runs a CLI command of another installation, whose files are in `folder`. */
  hubIn(folder: string, ...args: string[]): Promise<Outcome>;
  /** Waits for the promise while simulated time passes. */
  drive<Result>(promise: Promise<Result>): Promise<Result>;
  /** Runs a CLI command with `--json` and parses the output. */
  hubJson(...args: string[]): Promise<unknown>;
  /** Rewrites the clusters file, merging `change` into every cluster and `sections` into the top level. */
  configure(change: object, sections?: Pick<CliEnvironmentOptions, 'families' | 'links'>): void;
  control(step: Parameters<Simulator['control']>[0]): ReturnType<Simulator['control']>;
  /** Advances simulated time. */
  advance(ms: number): Promise<void>;
  close(): Promise<void>;
}

export interface CliEnvironmentOptions {
  /** Changes the cluster before it is built. */
  readonly change?: (cluster: WorldCluster) => WorldCluster;
  /** Derives a second cluster from the changed first one. */
  readonly beside?: (cluster: WorldCluster) => WorldCluster;
  /** The clusters file's `replication`, completed by `withLowVmids` unless this is null. */
  readonly policy?: Readonly<Record<string, unknown>> | null;
  /** The clusters file's `families`. */
  readonly families?: readonly object[];
  /** The clusters file's `links`. */
  readonly links?: readonly object[];
  /** Connects over HTTPS instead of in process. Simulated time then passes whenever the process is idle. */
  readonly tls?: boolean;
}

/** Opens `test/data/worlds/<name>.yaml`, or another world if `name` is its absolute path without the extension. */
export async function openCliEnvironment(
  name: string,
  options: CliEnvironmentOptions = {},
): Promise<CliEnvironment> {
  const { change = (cluster) => cluster, beside, policy, families, links } = options;
  const read = await readWorld(resolve(import.meta.dirname, '..', '..', 'data', 'worlds', `${name}.yaml`));
  const changed = read.clusters.map((item) => change(adaptForTests(item)));
  const world: World = { clusters: [...changed, ...(beside ? changed.map(beside) : [])] };
  const ticking = options.tls ? startIdleClock() : undefined;
  const environment = await createTestEnvironment({
    world,
    clock: ticking?.clock ?? new ManualClock(Date.now()),
  });
  const { simulator, folder, clock } = environment;
  mkdirSync(join(folder, 'data'), { mode: 0o700 });
  await createTestDatabase(join(folder, 'data', 'template-hub.db'));
  // Links between simulated clusters need addresses and certificates, even if the CLI does not connect to them.
  const addresses = await simulator.listen({ host: '127.0.0.1', port: 0 });
  const entries = simulatedClusterConfigs(world, addresses).map(
    ({ id, host, port, token, user, password, tls }) => ({
      id,
      host,
      port,
      user,
      token: token?.reveal(),
      password: password?.reveal(),
      fingerprint: tls.mode === 'fingerprint' ? tls.sha256 : undefined,
      replication: policy,
    }),
  );
  const configure: CliEnvironment['configure'] = (change, sections) => {
    const changed = entries
      .map((entry) => ({ ...entry, ...change }))
      .map((entry) => ({
        ...entry,
        replication: policy === null ? (entry.replication ?? undefined) : withLowVmids(entry.replication),
      }));
    writeFileSync(
      join(folder, 'clusters.json'),
      JSON.stringify({ clusters: changed, families, links, ...sections }),
    );
  };
  configure({});
  const drive = async <Result>(promise: Promise<Result>): Promise<Result> => {
    if (!ticking) await environment.drive(promise);
    return promise;
  };
  const createClient = ticking ? undefined : connectInProcess(simulator, addresses);
  const hubIn: CliEnvironment['hubIn'] = async (folder, ...args) => {
    // No two commands start at the same time.
    if (!ticking) await clock.advance(1000);
    return drive(runHubInProcess(args, { folder, clock, createClient }));
  };
  const hub = (...args: string[]) => hubIn(folder, ...args);
  return {
    simulator,
    addresses,
    folder,
    clock,
    createClient,
    drive,
    hubIn,
    state: () => simulator.state().clusters[0] ?? fail(),
    hub,
    configure,
    hubJson: async (...args) => JSON.parse((await hub(...args, '--json')).stdout),
    control: (step) => drive(simulator.control(step)),
    advance: (ms) => clock.advance(ms),
    close: async () => {
      await simulator.close();
      await ticking?.stop();
      await environment.close();
    },
  };
}

/** Returns a client factory that passes requests directly to the simulator that listens at the address. */
export function connectInProcess(
  simulator: Simulator,
  addresses: readonly SimulatorAddress[],
): typeof createProxmoxClient {
  return (options) => {
    const { host, port } = options.connection;
    const address = addresses.find((address) => address.host === host && address.port === port);
    if (!address)
      throw new Error(`Nothing listens at ${host}:${port}. To test this case, set the tls option.`);
    return createProxmoxClient({ ...options, transport: createSimulatorTransport(simulator, address) });
  };
}

/** Bytes per second. High enough that copies finish almost immediately. */
const bandwidth = 100 * 1024 ** 3;

/** Removes fixed addresses so that tests can run in parallel, and speeds up disks and networks. */
function adaptForTests(cluster: WorldCluster): WorldCluster {
  return {
    ...cluster,
    nodes: cluster.nodes.map((node) => ({ ...node, host: undefined, bandwidth })),
    storages: cluster.storages.map((storage) => ({ ...storage, bandwidth })),
  };
}

function fail(): never {
  throw new Error('the world has no cluster');
}
