/** A database with two versions of a family, for tests of the removal gate. */
import { onTestFinished } from 'vitest';
import { parseStoredFamily } from '../../../src/features/families/index.ts';
import { fingerprintRules } from '../../../src/features/families/plan/retention.ts';
import type { SelectedRemoval } from '../../../src/features/replication/index.ts';
import type { StepContext } from '../../../src/jobs/index.ts';
import { readDatabaseId } from '../../../src/store/database-id.ts';
import { openTemporaryStore } from '../../inventory/support/temporary-store.ts';
import { ManualClock } from '../../support/manual-clock.ts';

export const clusterId = 'lab';
export const clock = new ManualClock();
export const now = new Date(clock.now());
export const longAgo = new Date(0);
export const definition = {
  name: 'debian',
  originals: { names: ['debian-*'] },
  version: { pattern: 'debian-(?<version>.+)' },
  keep: { versions: 1 },
};
export const spec = parseStoredFamily(JSON.stringify(definition));

/** Stores retired version 1 (original 9000, replica 100) and version 2 (9001, 101), and selects replica 100. */
export async function openGate(...changes: Change[]): Promise<Gate> {
  const { store, remove } = await openTemporaryStore();
  onTestFinished(remove);
  const { prisma } = store;
  const nodes = { create: ['pve1', 'pve2'].map((name) => ({ name, state: 'ONLINE' as const })) };
  await prisma.cluster.create({ data: { id: clusterId, name: clusterId, host: clusterId, nodes } });
  await prisma.cluster.create({ data: { id: 'former', name: 'former', host: 'former', configured: false } });
  await prisma.recoveryState.create({
    data: { clusterId, databaseId: await readDatabaseId(store), builds: '[]' },
  });
  await prisma.family.create({ data: { id: 1, name: 'debian', spec: JSON.stringify(definition) } });
  for (const id of [1, 2]) {
    const buildId = `build-${id}`;
    await prisma.familyVersion.create({
      data: {
        id,
        familyId: 1,
        name: String(id),
        firstSeenAt: longAgo,
        builds: JSON.stringify({ accepted: [buildId] }),
        keptByRules: fingerprintRules(spec),
        retiredAt: id === 1 ? longAgo : null,
      },
    });
    const build = { clusterId, name: `debian-${id}`, buildId };
    await prisma.template.createMany({
      data: [
        { ...build, vmid: 8999 + id, node: 'pve1', versionId: id },
        { ...build, vmid: 99 + id, node: 'pve2', isReplica: true, sourceVmid: 8999 + id },
      ],
    });
  }
  const removal: SelectedRemoval = {
    kind: 'REMOVE',
    guestKind: 'qemu',
    vmid: 100,
    node: 'pve2',
    name: 'debian-1',
    sourceVmid: 9000,
    cause: 'RETIRED',
  };
  const gate = { store, prisma, removal };
  for (const change of changes) await change(gate);
  return gate;
}

export interface Gate {
  store: StepContext['store'];
  prisma: StepContext['store']['prisma'];
  removal: SelectedRemoval;
}
export type Change = (gate: Gate) => unknown;
