/** Tests the class guest records written when a step or run finishes. */
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { finishClassRun } from '../../../../src/features/classes/handlers/class-run.ts';
import {
  deleteGuestRecords,
  isAttached,
  recordClassBase,
  recordClassMachine,
} from '../../../../src/features/classes/handlers/guest-records.ts';
import type { RunRow, StepRow } from '../../../../src/jobs/rows.ts';
import type { Store } from '../../../../src/store/store.ts';
import { openTemporaryStore } from '../../../inventory/support/temporary-store.ts';

let store: Store;
let remove: () => Promise<void>;
let run: RunRow;
const [clusterId, classId, now] = ['lab', 5, new Date(1000)];

const addRun = (kind: RunRow['kind'], more: Partial<RunRow> = {}) =>
  store.prisma.replicationRun.create({
    data: { clusterId, kind, status: 'FINISHED', trigger: 'MUTATION', ...more },
  });

beforeEach(async () => {
  ({ store, remove } = await openTemporaryStore());
  await store.prisma.cluster.create({ data: { id: clusterId, name: 'Lab', host: 'pve1' } });
  await store.prisma.class.create({ data: { id: classId, name: 'Linux', clusterId, state: 'DEGRADED' } });
  run = await addRun('CLASS_DEPLOY', { classId });
});
afterEach(() => remove());

async function addStep(more: Partial<StepRow>): Promise<StepRow> {
  const token = `token-${await store.prisma.replicationStep.count()}`;
  const plain = {
    runId: run.id,
    clusterId,
    classId,
    kind: 'CLASS_STUDENT',
    phase: 'DONE',
    method: 'LINKED_CLONE',
    vmid: 300,
    sourceVmid: 200,
    targetNode: 'pve1',
    name: 'linux-1',
    token,
    parameters: '{"recipe":{}}',
  } as const;
  return store.prisma.replicationStep.create({ data: { ...plain, ...more } });
}

const machines = () => store.prisma.classMachine.findMany({ orderBy: { id: 'asc' } });

describe('class VM tracking', () => {
  it.each([
    ['CLASS_STUDENT', 'STUDENT', 200],
    ['CLASS_TEACHER', 'TEACHER', null],
  ] as const)('records the VM that a %s step created', async (kind, role, baseVmid) => {
    await recordClassMachine(store.prisma, await addStep({ kind }), now);
    expect(await machines()).toMatchObject([{ role, baseVmid, vmid: 300, state: 'PRESENT', managed: true }]);
  });

  it('does not remove a teacher VM that reappeared while its replacement was created', async () => {
    for (const vmid of [300, 301])
      await recordClassMachine(store.prisma, await addStep({ kind: 'CLASS_TEACHER', vmid }), now);
    expect(await machines()).toMatchObject([{ vmid: 301 }]);
    expect(await store.prisma.leftoverGuest.findMany()).toEqual([]);
  });

  it('deletes a VM record only if the removal step fully identifies the VM', async () => {
    await recordClassMachine(store.prisma, await addStep({}), now);
    const removal = await addStep({ kind: 'REMOVE' });
    await deleteGuestRecords(store.prisma, { ...removal, classId: null });
    await deleteGuestRecords(store.prisma, { ...removal, vmid: null });
    expect(await machines()).toHaveLength(1);
    await deleteGuestRecords(store.prisma, removal);
    expect(await machines()).toEqual([]);
  });

  it('reports only unmanaged VMs as manually attached', async () => {
    const step = await addStep({ kind: 'REMOVE' });
    await recordClassMachine(store.prisma, await addStep({}), now);
    expect(await isAttached(store.prisma, step)).toBe(false);
    await store.prisma.classMachine.updateMany({ data: { managed: false } });
    expect(await isAttached(store.prisma, step)).toBe(true);
    expect(await isAttached(store.prisma, { ...step, classId: null })).toBe(false);
    expect(await isAttached(store.prisma, { ...step, vmid: null })).toBe(false);
  });
});

it('recordClassBase increments the generation of a class when its original template changes', async () => {
  const generation = async () =>
    (await store.prisma.class.findUniqueOrThrow({ where: { id: classId } })).generation;
  await recordClassMachine(store.prisma, await addStep({}), now);
  await recordClassBase(store.prisma, await addStep({ kind: 'CLASS_BASE', sourceGeneration: 'a' }), now);
  expect((await machines()).some(({ vmid }) => vmid === 300)).toBe(false);
  expect(await generation()).toBe(1);
  await recordClassBase(
    store.prisma,
    await addStep({ kind: 'CLASS_BASE', vmid: 301, sourceGeneration: 'a' }),
    now,
  );
  expect(await generation()).toBe(1);
  await recordClassBase(
    store.prisma,
    await addStep({ kind: 'CLASS_BASE', vmid: 302, sourceGeneration: 'b' }),
    now,
  );
  expect(await generation()).toBe(2);
});

it.each([
  ['REPLICATION', 'READY'],
  ['REMOVAL', 'DEGRADED'],
] as const)(
  'finishing a cluster-wide %s run leaves a fully deployed class in state %s',
  async (kind, state) => {
    await finishClassRun(store.prisma, await addRun(kind), now);
    expect(await store.prisma.class.findUniqueOrThrow({ where: { id: classId } })).toMatchObject({ state });
  },
);
