import type { BaseFacts, ClassFacts, NodeFacts } from '../../../../src/features/classes/plan/facts.ts';
import type { GuestPlan, PlannedGuest } from '../../../../src/features/classes/plan/types.ts';
import { unknownFacts } from '../../../../src/inventory/cluster-facts.ts';
import { parseHostRequirements } from '../../../../src/proxmox/guests/host-requirements.ts';

type StorageFacts = NodeFacts['storages'][number];

export const gib = 1024 ** 3;
export const generation = '0123456789abcdef';

export function createStorageFacts(change: Partial<StorageFacts> = {}): StorageFacts {
  return {
    name: 'local-lvm',
    type: 'lvmthin',
    shared: false,
    content: ['images', 'rootdir'],
    active: true,
    available: 500 * gib,
    ...change,
  };
}

export function createNodeFacts(name: string, change: Partial<NodeFacts> = {}): NodeFacts {
  return {
    name,
    state: 'ONLINE',
    freeMemory: 64 * gib,
    storages: [createStorageFacts()],
    ...change,
  };
}

/** Creates a base that Template Hub made, by default from the current original. */
export function createBaseFacts(vmid: number, node: string, change: Partial<BaseFacts> = {}): BaseFacts {
  const image = { kind: 'ORIGINAL', generation } as const;
  return { vmid, node, name: `base-${vmid}`, image, reach: [node], removable: true, ...change };
}

/** Creates facts for an undeployed class on three LVM-thin nodes, with original 9000 on pve1. */
export function createClassFacts(change: Partial<ClassFacts> = {}): ClassFacts {
  return {
    spec: {
      classId: 7,
      name: 'Linux 101',
      teacher: 'ada',
      namePattern: '<class>-<n>',
      vmids: { first: 10_000, last: 10_099 },
      nodes: [],
      start: false,
      allowFullClones: false,
    },
    source: {
      vmid: 9000,
      node: 'pve1',
      generation,
      kind: 'qemu',
      name: 'debian',
      drives: [{ drive: 'scsi0', use: 'DISK', storage: 'local-lvm', size: 8 * gib }],
      guest: { needs: { devices: [], networkDevices: [], files: [] }, disks: [] },
      baseVolumes: true,
      canLink: true,
      bytes: 8 * gib,
      memory: gib,
      replicas: [],
      gone: false,
    },
    nodes: [createNodeFacts('pve1'), createNodeFacts('pve2'), createNodeFacts('pve3')],
    cluster: unknownFacts,
    policy: { reservePercent: 10, nodes: { exclude: [] } },
    taken: new Set([9000]),
    bases: [],
    students: [],
    pendingRemovals: [],
    ...change,
  };
}

/** Returns facts in which the original uses the bridge vmbr1, which `node` lacks. */
export function lackBridge(node: string): Pick<ClassFacts, 'source' | 'cluster'> {
  const cluster = { ...unknownFacts, bridges: new Map([[node, new Set(['vmbr0'])]]) };
  return { source: createSource({ net0: 'virtio,bridge=vmbr1' }), cluster };
}

/** Creates an original with the host requirements of the given options. */
export function createSource(options: Record<string, string>): ClassFacts['source'] {
  return {
    ...createClassFacts().source,
    guest: { needs: parseHostRequirements('qemu', options), disks: [] },
  };
}

/** Moves the class to shared storage. */
export function shareStorage(facts: ClassFacts): ClassFacts {
  const storages = [createStorageFacts({ name: 'ceph', type: 'rbd', shared: true })];
  return {
    ...facts,
    source: { ...facts.source, drives: [{ drive: 'scsi0', use: 'DISK', storage: 'ceph' }] },
    nodes: facts.nodes.map((node) => ({ ...node, storages })),
  };
}

/** Returns the facts after executing the plan. */
export function applyPlan(facts: ClassFacts, plan: GuestPlan): ClassFacts {
  const free = Array.from({ length: 100 }, (_, index) => facts.spec.vmids.first + index).filter(
    (vmid) => !facts.taken.has(vmid),
  );
  const vmids = new Map(plan.create.map(({ key }, index) => [key, free[index] ?? 0]));
  const removed = new Set(plan.remove.map(({ vmid }) => vmid));
  const of = (role: PlannedGuest['role']) => plan.create.filter((guest) => guest.role === role);
  return {
    ...facts,
    taken: new Set([...facts.taken, ...vmids.values()].filter((vmid) => !removed.has(vmid))),
    teacher:
      of('TEACHER').map(({ key, node, name }) => ({
        vmid: vmids.get(key) ?? 0,
        node,
        name,
        managed: true,
      }))[0] ?? facts.teacher,
    bases: [
      ...facts.bases.filter(({ vmid }) => !removed.has(vmid)),
      ...of('BASE').map(({ key, node, name }) =>
        createBaseFacts(vmids.get(key) ?? 0, node, {
          name,
          ...(plan.image && { image: plan.image.content }),
        }),
      ),
    ],
    students: [
      ...facts.students.filter(({ vmid }) => !removed.has(vmid)),
      ...of('STUDENT').map(({ key, number = 0, node, name, source, baseKey }) => ({
        number,
        vmid: vmids.get(key) ?? 0,
        node,
        name,
        image: plan.image?.content,
        baseVmid: source?.vmid ?? vmids.get(baseKey ?? ''),
        managed: true,
      })),
    ],
  };
}
