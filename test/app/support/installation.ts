/** Identical installations with two linked clusters, for comparing the results of their scans. */
import { optionalFeatures } from '../../../src/app/optional-features.ts';
import { createStages } from '../../../src/app/stages.ts';
import { createFamilyService } from '../../../src/features/families/index.ts';
import { recordConfiguredLinks } from '../../../src/features/links/index.ts';
import { listProblems } from '../../../src/features/status/index.ts';
import type { ObservedTemplate } from '../../../src/inventory/observation.ts';
import { createVault } from '../../../src/lib/vault.ts';
import type { ControlStepInput } from '../../../src/simulator/control/schema.ts';
import { toCopySource } from '../../../src/store/copy-source.ts';
import { copyStore, type Row } from '../../../src/store/copy.ts';
import { readDatabaseId } from '../../../src/store/database-id.ts';
import type { Store } from '../../../src/store/store.ts';
import { openSites, readSites } from '../../features/links/support/two-sites.ts';
import { buildTemplate, machine } from '../../features/replication/support/small-world.ts';
import { silentLogger, type TestEnvironment } from '../../support/environment/environment.ts';
import { ManualClock } from '../../support/manual-clock.ts';

export const clusterIds = ['north', 'south'] as const;
export const originalVmid = 9000;
export const machineVmid = 500;
export const link = { from: 'north', to: 'south', rules: { bridge: { '*': 'lan' } } };

const settings = { secretKeys: ['the first key'] };

export function defineTemplate(vmid: number, config: Record<string, string> = {}) {
  const template = buildTemplate(vmid, 'north1', { storage: 'files', bytes: 2 ** 20 });
  const net0 = 'virtio=BC:24:11:40:00:01,bridge=vmbr0';
  return { ...template, config: { ...template.config, net0, ...config } };
}

/** Replicates one original in north to every node of both clusters. North also has a VM. */
export async function createOrigin(): Promise<TestEnvironment> {
  const guests = [defineTemplate(originalVmid), { ...machine(machineVmid, 'north1'), disks: [] }];
  const clusters = (await readSites()).clusters.map((cluster) => ({
    ...cluster,
    guests: cluster.id === 'north' ? guests : [],
  }));
  const origin = await openSites({ ...settings, policy: {}, world: { clusters } });
  await recordConfiguredLinks(origin.store.prisma, clusterIds, [link]);
  const server = origin.boot();
  await origin.settle(server);
  await origin.drive(server.replicator.request({ clusterId: 'south', trigger: 'COMMAND' }));
  await origin.drive(server.jobs.settled());
  await origin.drive(server.jobs.stop());
  return origin;
}

export type Installation = Awaited<ReturnType<typeof copyInstallation>>;

/** Copies the clusters, the database and the time. Its server scans and replicates only when asked. */
export async function copyInstallation(origin: TestEnvironment, allowEarlyStop: (id: string) => boolean) {
  const proven = new Map<string, ObservedTemplate[]>();
  const interruptions: (() => Promise<unknown>)[] = [];
  const environment = await openSites({
    ...settings,
    world: origin.simulator.snapshot(),
    clock: new ManualClock(origin.clock.now()),
    scanListeners: () => [
      async ({ observation }) => {
        proven.set(observation.clusterId, observation.templates);
        await interruptions.shift()?.();
      },
    ],
  });
  const { store, clock, random, simulator, drive } = environment;
  await copyStore({
    from: toCopySource(origin.store),
    to: store,
    force: true,
    confirm: async () => undefined,
  });
  await store.prisma.recoveryState.updateMany({ data: { databaseId: await readDatabaseId(store) } });
  const keys = [...settings.secretKeys];
  const vault = createVault({ read: () => keys });
  const server = environment.boot({ store: { ...store, vault }, allowEarlyStop });
  const stages = createStages({ ...server, random, logger: silentLogger }, optionalFeatures);
  const otherStore = await environment.connect();
  const other = environment.boot({ store: { ...otherStore, vault }, allowEarlyStop: () => false });
  return {
    clock,
    simulator,
    /** The secret keys, current key first. */
    keys,
    /** Each of the next scans runs one of these just after it has recorded the templates. */
    interruptions,
    /** The server's own database connection, and that of another process. */
    stores: { own: server.store, other: other.store },
    families: createFamilyService(other),
    control: (step: ControlStepInput) => simulator.control(step),
    scan: async (order: readonly string[]) => {
      await clock.advance(1000);
      // The simulator's lists lag, and are not refreshed at all after the clock has gone back.
      for (const cluster of order) await simulator.control({ do: 'broadcast', cluster });
      for (const id of order) await drive(server.replicator.scan(id));
      await stages.reconcile('families');
    },
    scanElsewhere: (id: string) => drive(other.replicator.scan(id)),
    /** Reads all rows and problems, and the templates that the scans passed on to the other features. */
    readState: async () => ({
      rows: await readRows(store),
      problems: await listProblems(server.store, clock),
      proven,
    }),
    close: async () => {
      await otherStore.close();
      await environment.close();
    },
  };
}

/** Omits the columns that come from the real clock or identify the database. */
async function readRows({ prisma, tables }: Store) {
  const rows = new Map<string, Row[]>();
  for (const { name } of tables.values()) {
    const found = await prisma.$queryRawUnsafe<Row[]>(`SELECT * FROM ${name} ORDER BY 1, 2`);
    const omitted = {
      updated_at: null,
      database_id: null,
      ...(name !== 'templates' && { created_at: null }),
    };
    rows.set(
      name,
      found.map((row) => ({ ...row, ...omitted })),
    );
  }
  return Object.fromEntries(rows);
}
