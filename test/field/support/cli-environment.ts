import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createScaledClock } from '../../../src/cli/commands/demo/scaled-clock.ts';
import { simulatedClusterConfigs } from '../../../src/cli/commands/demo/simulated-config.ts';
import { systemClock, type Clock } from '../../../src/lib/clock.ts';
import { startSimulator, type Simulator, type SimulatorAddress } from '../../../src/simulator/simulator.ts';
import type { ClusterState } from '../../../src/simulator/state.ts';
import { readWorld, type World, type WorldCluster } from '../../../src/simulator/world/schema.ts';
import { createTempFolder, runHubInProcess, type Outcome } from '../../cli/support.ts';
import { createTestDatabase } from '../../support/database.ts';
import { startIdleClock } from '../../support/idle-clock.ts';

/** A simulated cluster served over HTTPS, and a CLI with its own database. */
export interface CliEnvironment {
  readonly simulator: Simulator;
  readonly addresses: readonly SimulatorAddress[];
  /** The folder that contains the clusters file and the database. */
  readonly folder: string;
  /** The clock that CLI commands use. */
  readonly clock: Clock;
  /** Returns the simulator state of the first cluster. */
  state(): ClusterState;
  /** Runs a CLI command to completion on the simulator's clock. */
  hub(...args: string[]): Promise<Outcome>;
  /** Runs a CLI command with `--json` and parses the output. */
  hubJson(...args: string[]): Promise<unknown>;
  /** Rewrites the clusters file, merging `change` into every cluster and `sections` into the top level. */
  configure(change: object, sections?: Pick<CliEnvironmentOptions, 'families' | 'links'>): void;
  control(step: Parameters<Simulator['control']>[0]): ReturnType<Simulator['control']>;
  /** Advances simulated time. Has no effect if `simulatorSpeed` is set. */
  advance(ms: number): Promise<void>;
  close(): Promise<void>;
}

export interface CliEnvironmentOptions {
  /** Changes the cluster before it is built. */
  readonly change?: (cluster: WorldCluster) => WorldCluster;
  /** Derives a second cluster from the changed first one. */
  readonly beside?: (cluster: WorldCluster) => WorldCluster;
  /** The clusters file's `replication`. */
  readonly policy?: Readonly<Record<string, unknown>>;
  /** The clusters file's `families`. */
  readonly families?: readonly object[];
  /** The clusters file's `links`. */
  readonly links?: readonly object[];
  /** Runs the simulator this many times faster than real time, and the CLI on real time. */
  readonly simulatorSpeed?: number;
}

/** Opens `test/field/worlds/<name>.yaml`. */
export async function openCliEnvironment(
  name: string,
  options: CliEnvironmentOptions = {},
): Promise<CliEnvironment> {
  const { change = (cluster) => cluster, beside, policy, families, links, simulatorSpeed } = options;
  const read = await readWorld(join(import.meta.dirname, '..', 'worlds', `${name}.yaml`));
  const changed = read.clusters.map((item) => change(adaptForTests(item)));
  const world: World = { clusters: [...changed, ...(beside ? changed.map(beside) : [])] };
  const place = createTempFolder();
  mkdirSync(join(place.folder, 'data'), { mode: 0o700 });
  await createTestDatabase(join(place.folder, 'data', 'template-hub.db'));
  const idle = startIdleClock();
  const clock = simulatorSpeed ? createScaledClock(systemClock, simulatorSpeed) : idle.clock;
  const { simulator, addresses, close } = await startSimulator({ world, clock });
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
    const changed = entries.map((entry) => ({ ...entry, ...change }));
    writeFileSync(
      join(place.folder, 'clusters.json'),
      JSON.stringify({ clusters: changed, families, links, ...sections }),
    );
  };
  configure({});
  const here = simulatorSpeed ? systemClock : clock;
  const hub = (...args: string[]) => runHubInProcess(args, { folder: place.folder, clock: here });
  return {
    simulator,
    addresses,
    folder: place.folder,
    clock: here,
    state: () => simulator.state().clusters[0] ?? fail(),
    hub,
    configure,
    hubJson: async (...args) => JSON.parse((await hub(...args, '--json')).stdout),
    control: (step) => simulator.control(step),
    advance: (ms) => idle.clock.advance(ms),
    close: async () => {
      await close();
      await idle.stop();
      place.remove();
    },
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
