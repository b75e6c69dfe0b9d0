/** Tests pending removal records and the search for untracked guests. */
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { recordFailedRemovals } from '../../../src/features/classes/handlers/class-run.ts';
import { toPendingRemoval } from '../../../src/features/classes/pending-removals.ts';
import { findCandidates } from '../../../src/features/classes/untracked-guests.ts';
import { markForRemoval, recordRemovalBlocker, recordRemovalBlockers } from '../../../src/guests/index.ts';
import type { ObservedGuest } from '../../../src/inventory/observation.ts';
import type { RunRow } from '../../../src/jobs/rows.ts';
import type { Store } from '../../../src/store/store.ts';
import { openTemporaryStore } from '../../inventory/support/temporary-store.ts';
import { node, observe, template } from '../replication/plan/support/observed.ts';

let store: Store;
let remove: () => Promise<void>;
const [clusterId, now] = ['lab', new Date(1000)];
const classId = 5;

beforeEach(async () => {
  ({ store, remove } = await openTemporaryStore());
  await store.prisma.cluster.create({ data: { id: clusterId, name: 'Lab', host: 'pve1' } });
  await store.prisma.class.create({
    data: { id: classId, name: 'Linux', clusterId, vmidFirst: 500, vmidLast: 599 },
  });
});
afterEach(() => remove());

const addMachine = (more: object = {}) =>
  store.prisma.classMachine.create({
    data: {
      classId,
      clusterId,
      role: 'STUDENT',
      state: 'PRESENT',
      vmid: 200,
      node: 'pve1',
      managed: true,
      ...more,
    },
  });

async function addRun(kind: RunRow['kind']): Promise<RunRow> {
  return store.prisma.replicationRun.create({
    data: { clusterId, classId, kind, status: 'FINISHED', trigger: 'MUTATION' },
  });
}

async function addStep(runId: number, more: object = {}): Promise<void> {
  const token = `token-${await store.prisma.replicationStep.count()}`;
  const step = { sourceVmid: 100, targetNode: 'pve1', name: 'linux-1', token };
  await store.prisma.replicationStep.create({
    data: {
      runId,
      clusterId,
      classId,
      kind: 'REMOVE',
      phase: 'FAILED',
      method: 'REMOVE',
      vmid: 200,
      ...step,
      ...more,
    },
  });
}

const readLeftovers = () => store.prisma.leftoverGuest.findMany({ orderBy: { vmid: 'asc' } });

it('toPendingRemoval converts a class VM to a removal record', async () => {
  await addMachine({ node: null, baseVmid: 100 });
  const [machine] = await store.prisma.classMachine.findMany();
  if (!machine) throw new TypeError('expected a class VM');
  const guest = { clusterId, vmid: 200, kind: 'LXC', role: 'STUDENT', classId, baseVmid: 100, number: null };
  expect(toPendingRemoval(machine, 'LXC')).toEqual({ ...guest, node: '', name: '200' });
  expect(toPendingRemoval({ ...machine, node: 'pve1', name: 'x' }, 'LXC')).toEqual({
    ...guest,
    node: 'pve1',
    name: 'x',
  });
  expect(toPendingRemoval({ ...machine, vmid: null }, 'QEMU')).toBeUndefined();
  expect(toPendingRemoval({ ...machine, clusterId: null }, 'QEMU')).toBeUndefined();
});

describe('removal failure tracking', () => {
  it.each<[RunRow['kind'], object, number, number]>([
    ['CLASS_DELETE', {}, 1, 0],
    ['CLASS_RESET', {}, 0, 1],
    ['CLASS_DELETE', { phase: 'DONE' }, 0, 1],
    ['CLASS_DELETE', { kind: 'CLASS_STUDENT' }, 0, 1],
    ['CLASS_DELETE', { classId: null }, 0, 1],
  ])(
    'queues a VM for removal only after a failed class deletion (run: %s, step: %j)',
    async (kind, step, pending, machines) => {
      await addMachine();
      const run = await addRun(kind);
      await addStep(run.id, step);
      await recordFailedRemovals(store.prisma, run, now);
      expect(await readLeftovers()).toHaveLength(pending);
      expect(await store.prisma.classMachine.count()).toBe(machines);
    },
  );

  it.each<[RunRow['kind'], number, number]>([
    ['CLASS_DELETE', 1, 1],
    ['CLASS_RESET', 1, 0],
    ['CLASS_RESET', 0, 1],
  ])(
    'decides whether to retry removing a base template (run: %s, linked clones: %i)',
    async (kind, machines, pending) => {
      if (machines > 0) await addMachine({ vmid: 201, baseVmid: 200 });
      const run = await addRun(kind);
      await addStep(run.id, { errorCode: 'LOCKED', errorMessage: 'it is locked' });
      await recordFailedRemovals(store.prisma, run, now);
      const expected = { role: 'BASE', reasonCode: 'LOCKED', reason: 'it is locked' };
      expect(await readLeftovers()).toMatchObject(Array.from({ length: pending }, () => expected));
    },
  );

  it('records and clears the reason why a removal is blocked', async () => {
    const guest = { clusterId, vmid: 200, kind: 'QEMU', node: 'pve1', name: 'x', number: 1 } as const;
    await markForRemoval(store.prisma, { ...guest, baseVmid: null, role: 'STUDENT', classId }, new Date(0));
    const keep = [{ vmid: 200, reason: 'PROTECTED', message: 'it is protected' }] as const;
    await recordRemovalBlockers(store, clusterId, { keep, now });
    const reported = { reasonCode: 'PROTECTED', reason: 'it is protected', lastCheckedAt: now };
    expect(await readLeftovers()).toMatchObject([reported]);
    await recordRemovalBlockers(store, clusterId, { keep: [], now: new Date(2000) });
    expect(await readLeftovers()).toMatchObject([reported]);
    await recordRemovalBlocker(store.prisma, { clusterId, vmid: 200 }, { reason: undefined, now });
    expect(await readLeftovers()).toMatchObject([{ reasonCode: null, reason: null }]);
  });

  it('updates the stored reason when a removal fails again', async () => {
    const guest = {
      clusterId,
      vmid: 200,
      kind: 'QEMU',
      node: 'pve1',
      name: 'x',
      number: 1,
      baseVmid: null,
    } as const;
    await markForRemoval(store.prisma, { ...guest, role: 'STUDENT', classId }, new Date(0));
    const run = await addRun('CLASS_RESET');
    await addStep(run.id);
    await recordFailedRemovals(store.prisma, run, now);
    expect(await readLeftovers()).toMatchObject([
      { role: 'STUDENT', reasonCode: 'TASK_FAILED', lastCheckedAt: now },
    ]);
    await addStep(run.id, { errorCode: 'NOT_MANAGED' });
    await recordFailedRemovals(store.prisma, run, now);
    expect(await readLeftovers()).toEqual([]);
  });
});

describe('findCandidates', () => {
  const guest = (vmid: number, more: Partial<ObservedGuest> = {}): ObservedGuest => ({
    vmid,
    kind: 'qemu',
    node: 'pve1',
    running: false,
    tags: [],
    template: false,
    ...more,
  });
  const find = async (...guests: ObservedGuest[]) => {
    const nodes = [node('pve1'), node('pve2', { state: 'OFFLINE' })];
    const base = template({ vmid: 750, node: 'pve1', marker: { kind: 'class-base' } });
    const other = template({ vmid: 850, node: 'pve1', marker: { kind: 'replica' } });
    const found = await findCandidates(store.prisma, observe({ nodes, guests, templates: [base, other] }));
    return found.map(({ vmid }) => vmid);
  };

  it('includes guests whose VMIDs may belong to a class', async () => {
    const vmids = [499, 500, 599, 600, 699, 700, 799, 800, 850];
    expect(await find(...vmids.map((vmid) => guest(vmid)))).toEqual([500, 599, 700, 799]);
  });

  it('includes a guest whose VMID was used by an earlier creation step', async () => {
    const { id } = await addRun('CLASS_DEPLOY');
    await addStep(id, { kind: 'CLASS_STUDENT', phase: 'DONE', vmid: 300 });
    await addStep(id, { phase: 'DONE', vmid: 301 });
    expect(await find(guest(300), guest(301), guest(302))).toEqual([300]);
  });

  it('skips templates and guests on offline nodes', async () => {
    const rows = [
      guest(500, { node: 'pve2' }),
      guest(501, { template: true }),
      guest(502, { template: undefined }),
    ];
    expect(await find(...rows)).toEqual([502]);
  });

  it('skips guests that are already tracked', async () => {
    await addMachine({ vmid: 500 });
    await addMachine({ vmid: 501, state: 'MISSING' });
    expect(await find(guest(500), guest(501))).toEqual([501]);
  });
});
