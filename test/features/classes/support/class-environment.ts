import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createJobServices } from '../../../../src/app/job-services.ts';
import type { ClassResult } from '../../../../src/features/classes/operations/submission.ts';
import { createClassService, type ClassService } from '../../../../src/features/classes/service.ts';
import type { Replicator } from '../../../../src/features/replication/types.ts';
import type { RunRow } from '../../../../src/jobs/rows.ts';
import type { JobLogger } from '../../../../src/jobs/runtime.ts';
import { ManualClock } from '../../../../src/lib/manual-clock.ts';
import { createProxmoxClient, type ProxmoxClient } from '../../../../src/proxmox/client.ts';
import { createSimulator, type Simulator } from '../../../../src/simulator/simulator.ts';
import type { GuestState } from '../../../../src/simulator/state.ts';
import { openStore, type Store } from '../../../../src/store/store.ts';
import { createSimulatorTransport } from '../../../proxmox/support/simulator-transport.ts';
import { createTestDatabase, secretKeys } from '../../../support/database.ts';
import { driveUntil } from '../../../support/environment/drive-until.ts';
import { ServerLifetime } from '../../../support/environment/server-lifetime.ts';
import { createRandom } from '../../replication/support/random.ts';
import { buildClassWorld, clusterId, password, user, type ClassWorld } from './class-world.ts';

/** A simulator, a database and the class service, sharing a manual clock. */
export interface ClassEnvironment {
  clock: ManualClock;
  simulator: Simulator;
  store: Store;
  replicator: Replicator;
  classes: ClassService;
  /** A client with administrator privileges. */
  client: ProxmoxClient;
  /** Advances the clock until the promise settles. */
  drive<Result>(promise: Promise<Result>): Promise<Result>;
  /** Waits for a request and for its run to finish. */
  finish(request: Promise<ClassResult>): Promise<RunRow>;
  /** Returns the guests in the simulator. */
  guests(): readonly GuestState[];
  close(): Promise<void>;
}

const silent = () => undefined;
const silentLogger: JobLogger = { debug: silent, info: silent, warn: silent, error: silent };

export async function openClassEnvironment(world: ClassWorld = {}): Promise<ClassEnvironment> {
  const random = createRandom(1);
  const clock = new ManualClock();
  const simulator = createSimulator({ world: buildClassWorld(world), clock, random });
  const folder = mkdtempSync(join(tmpdir(), 'template-hub-classes-'));
  const opened = await openStore({ url: await createTestDatabase(join(folder, 'hub.db')), secretKeys });
  await opened.prisma.cluster.create({ data: { id: clusterId, name: clusterId, host: 'lab.test' } });
  const lifetime = new ServerLifetime();
  const store = lifetime.watchStore(opened);
  const transport = lifetime.watchTransport(createSimulatorTransport(simulator, { cluster: clusterId }));
  const connection = { clusterId, host: 'lab.test', user, password, tls: { mode: 'insecure' } as const };
  const lived = lifetime.watchClock(clock);
  const client = createProxmoxClient({ connection, clock: lived, random, transport });
  const base = { store, clients: new Map([[clusterId, client]]), clock: lived, random, logger: silentLogger };
  const { replicator } = createJobServices({ ...base, intervals: { runMs: 0 }, runAtStart: false });
  const classes = createClassService({ ...base, replicator });
  const drive = async <Result>(promise: Promise<Result>): Promise<Result> => {
    await driveUntil(clock, [lifetime], { promise });
    return promise;
  };
  await drive(replicator.start());
  await drive(replicator.scan(clusterId));
  return {
    clock,
    simulator,
    store: opened,
    replicator,
    classes,
    client,
    drive,
    finish: async (request) => {
      const { run } = await drive(request);
      if (run === undefined) throw new Error('The request did not create a run.');
      return drive(replicator.finished(run.id));
    },
    guests: () => simulator.state().clusters[0]?.guests ?? [],
    close: async () => {
      await drive(replicator.stop());
      lifetime.kill();
      clock.end();
      await opened.close();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
