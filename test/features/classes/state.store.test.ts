import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { syncMachines } from '../../../src/features/classes/machines.ts';
import type { MachineRow } from '../../../src/features/classes/model.ts';
import { computeClassState } from '../../../src/features/classes/state.ts';
import type { Store } from '../../../src/store/store.ts';
import { openTemporaryStore } from '../../inventory/support/temporary-store.ts';
import { createTestClient } from '../../proxmox/support/recorded.ts';

let store: Store;
let remove: () => Promise<void>;
let classId: number;
const clusterId = 'lab';

beforeAll(async () => {
  ({ store, remove } = await openTemporaryStore());
  await store.prisma.cluster.create({ data: { id: clusterId, name: 'Lab', host: 'pve1' } });
});
afterAll(() => remove());
beforeEach(async () => {
  const { id } = await store.prisma.class.create({ data: { name: 'Linux', clusterId, state: 'READY' } });
  classId = id;
});

type Machine = Partial<Pick<MachineRow, 'clusterId' | 'state' | 'vmid' | 'node' | 'managed'>>;

async function addMachine(more: Machine): Promise<void> {
  const plain = {
    clusterId,
    role: 'STUDENT',
    state: 'PRESENT',
    vmid: 200,
    node: 'pve1',
    managed: true,
  } as const;
  await store.prisma.classMachine.create({ data: { ...plain, ...more, classId } });
}

async function addRun(kind: 'CLASS_DEPLOY' | 'CLASS_DELETE', status: 'RUNNING' | 'FINISHED' = 'FINISHED') {
  await store.prisma.replicationRun.create({
    data: { clusterId, classId, kind, status, trigger: 'MUTATION' },
  });
}

async function addLeftover(): Promise<void> {
  const guest = {
    clusterId,
    vmid: 300 + classId,
    node: 'pve1',
    name: 'old',
    since: new Date(0),
    lastCheckedAt: new Date(0),
  };
  await store.prisma.leftoverGuest.create({
    data: { ...guest, kind: 'QEMU', role: 'STUDENT', state: 'PENDING_REMOVAL', classId },
  });
}

const computeState = () => computeClassState(store.prisma, classId);

describe('the state of an active class', () => {
  it.each<[string, Machine]>([
    ['READY', {}],
    ['DEGRADED', { state: 'PLANNED' }],
    ['DEGRADED', { state: 'MISSING' }],
  ])('is %s if one of the class VMs has the fields %j', async (state, machine) => {
    await addMachine({});
    await addMachine(machine);
    expect(await computeState()).toBe(state);
  });

  it('is DEGRADED while a guest is pending removal', async () => {
    await addLeftover();
    expect(await computeState()).toBe('DEGRADED');
    await addRun('CLASS_DEPLOY', 'RUNNING');
    expect(await computeState()).toBeUndefined();
    expect(await computeClassState(store.prisma, 4711)).toBeUndefined();
  });
});

describe('the state of a class after deletion', () => {
  it.each<[string, Machine]>([
    ['DEGRADED', {}],
    ['DELETED', { state: 'MISSING' }],
    ['DELETED', { managed: false }],
  ])('is %s if the remaining VM has the fields %j', async (state, machine) => {
    await addMachine(machine);
    await addRun('CLASS_DEPLOY');
    await addRun('CLASS_DELETE');
    expect(await computeState()).toBe(state);
  });

  it('stays DELETED unless a guest is pending removal', async () => {
    await store.prisma.class.update({
      where: { id: classId },
      data: { state: 'DELETED', deletedAt: new Date(0) },
    });
    await addRun('CLASS_DEPLOY');
    expect(await computeState()).toBe('DELETED');
    await addLeftover();
    expect(await computeState()).toBe('DEGRADED');
  });
});

describe('syncMachines', () => {
  const guests = [{ type: 'qemu', vmid: 200, node: 'pve2', status: 'running' }];

  /** Syncs a VM against a cluster in which VMIDs from 900 are free. */
  async function inspect(machine: Machine) {
    await addMachine(machine);
    const { client } = createTestClient(async ({ path }) => {
      const vmid = Number(/vmid=(\d+)/.exec(path)?.[1]);
      if (vmid < 900)
        return {
          status: 400,
          reason: 'Parameter verification failed.',
          body: '{"errors":{"vmid":"VM 201 already exists"}}',
        };
      const data = path.includes('nextid') ? vmid : guests;
      return { status: 200, reason: 'OK', body: JSON.stringify({ data }) };
    });
    const { machines, taken } = await syncMachines(store, client, classId);
    expect([...taken]).toEqual([200]);
    expect(machines).toEqual(await store.prisma.classMachine.findMany({ where: { classId } }));
    return [machines[0]?.state, machines[0]?.node];
  }

  it.each<[string, Machine, string, string | null]>([
    ['keeps an unchanged VM', { node: 'pve2' }, 'PRESENT', 'pve2'],
    ['updates the node of a migrated VM', {}, 'PRESENT', 'pve2'],
    ['marks a reappeared VM as present', { node: 'pve2', state: 'MISSING' }, 'PRESENT', 'pve2'],
    ['marks a VM as missing if its VMID is free', { vmid: 900 }, 'MISSING', 'pve1'],
    [
      'keeps a VM that is absent from the guest list if its VMID is still in use',
      { vmid: 201 },
      'PRESENT',
      'pve1',
    ],
    ['ignores a planned VM', { vmid: null, state: 'PLANNED', node: null }, 'PLANNED', null],
    ['ignores a VM without a cluster', { clusterId: null }, 'PRESENT', 'pve1'],
  ])('%s', async (_, machine, state, node) => {
    expect(await inspect(machine)).toEqual([state, node]);
  });
});
