import type { WorldInput } from '../../../../src/simulator/world/schema.ts';

const gibibyte = 1024 ** 3;

type ClusterInput = WorldInput['clusters'][number];
type GuestInput = NonNullable<NonNullable<ClusterInput['guests']>[number]>;

export interface ClassWorld {
  /**
   * Storage of the original: `data` (local directory), `thin` (LVM-thin), `nas` (shared NFS) or `thick`
   * (LVM).
   */
  storage?: 'data' | 'thin' | 'nas' | 'thick';
  nodes?: number;
  /** Proxmox VE version. */
  version?: string;
  /** Bytes written to each original's disk. */
  bytes?: number;
}

export const clusterId = 'lab';
export const user = 'hub@pve';
const password = 'correct horse';
/** VMID of the class source template. */
export const original = 9000;
export const unmanagedVmid = 200;

/** Builds cluster `lab` with the original and an unmanaged VM, both on pve1. */
export function buildClassWorld({
  storage = 'data',
  nodes = 3,
  version,
  bytes = gibibyte,
}: ClassWorld = {}): WorldInput {
  const names = Array.from({ length: nodes }, (_, index) => `pve${index + 1}`);
  return {
    clusters: [
      {
        id: clusterId,
        name: clusterId,
        ...(version && { version }),
        nodes: names.map((name) => ({ name, memory: 256 * gibibyte })),
        storages: [
          { id: 'data', type: 'dir', content: ['images'], total: 4000 * gibibyte },
          { id: 'thin', type: 'lvmthin', content: ['images', 'rootdir'], total: 4000 * gibibyte },
          { id: 'nas', type: 'nfs', content: ['images'], total: 4000 * gibibyte },
          { id: 'thick', type: 'lvm', content: ['images'], total: 4000 * gibibyte },
        ],
        pools: [{ id: 'lab-pool' }],
        groups: [{ id: 'staff' }],
        users: [{ id: user, password }],
        acl: [{ path: '/', type: 'user', id: user, role: 'Administrator' }],
        guests: [
          { ...createGuestInput(original, { storage, bytes }), name: 'debian-12', template: true },
          { ...createGuestInput(unmanagedVmid, { storage: 'data', bytes: gibibyte / 4 }), name: 'unmanaged' },
        ],
      },
    ],
  };
}

/** Creates the world definition of a VM on pve1. */
export function createGuestInput(
  vmid: number,
  { storage, bytes }: { storage: string; bytes: number },
): GuestInput {
  const format = storage === 'data' || storage === 'nas' ? 'qcow2' : 'raw';
  const uuid = `00000000-0000-4000-8000-${String(vmid).padStart(12, '0')}`;
  return {
    vmid,
    node: 'pve1',
    name: `machine-${vmid}`,
    config: {
      cores: '1',
      memory: '1024',
      ostype: 'l26',
      onboot: '1',
      tags: 'gold',
      smbios1: `uuid=${uuid}`,
      meta: 'creation-qemu=9.0.2,ctime=1720000000',
    },
    disks: [{ key: 'scsi0', storage, size: 2 * bytes, data: bytes, format }],
  };
}
