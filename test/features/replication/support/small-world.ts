import type { WorldInput } from '../../../../src/simulator/world/schema.ts';
import { listStockStorages, stockVersion, type StockStorage } from '../../../support/stock-storages.ts';

const gibibyte = 1024 ** 3;

type GuestInput = NonNullable<NonNullable<WorldInput['clusters'][number]['guests']>[number]>;

/** A stock installation's storage (the default is LVM-thin), or the directory `data` with qcow2 disks. */
export type LocalStorage = StockStorage | 'data';

export interface SmallWorld {
  storage?: LocalStorage;
  nodes?: number;
  /** Number of templates on local storage, distributed round-robin across the nodes. */
  local?: number;
  /** Number of templates on shared storage. */
  shared?: number;
  /** Bytes of data on each template disk. */
  bytes?: number;
  /** Whether templates have a cloud-init drive. */
  cloudinit?: boolean;
  /** Unmanaged guests. */
  foreign?: GuestInput[];
}

export const clusterId = 'lab';
export const user = 'hub@pve';
export const password = 'correct horse';

/**
 * Builds cluster `lab` with local templates from VMID 9000, shared templates from 9500, and unmanaged VM 200.
 */
export function buildWorld({
  storage = 'local-lvm',
  nodes = 3,
  local = 1,
  shared = 1,
  bytes = 2 * gibibyte,
  cloudinit = false,
  foreign,
}: SmallWorld = {}): WorldInput {
  const names = Array.from({ length: nodes }, (_, index) => `pve${index + 1}`);
  const nodeFor = (index: number) => names[index % names.length] ?? 'pve1';
  const locals = Array.from({ length: local }, (_, index) =>
    buildTemplate(9000 + index, nodeFor(index), { storage, bytes, cloudinit }),
  );
  const shareds = Array.from({ length: shared }, (_, index) =>
    buildTemplate(9500 + index, nodeFor(index), { storage: 'nas', bytes, cloudinit }),
  );
  const others = (foreign ?? [machine(200, nodeFor(0))]).map((guest) => moveLocalDisks(guest, storage));
  const total = 4000 * gibibyte;
  return {
    clusters: [
      {
        id: clusterId,
        name: clusterId,
        ...(storage !== 'data' && { version: stockVersion }),
        nodes: names.map((name) => ({ name })),
        storages: [
          ...(storage === 'data'
            ? [{ id: storage, type: 'dir' as const, content: ['images'], total }]
            : listStockStorages(storage, total)),
          { id: 'nas', type: 'nfs', content: ['images'], total },
        ],
        users: [{ id: user, password }],
        acl: [{ path: '/', type: 'user', id: user, role: 'Administrator' }],
        guests: [...locals, ...shareds, ...others],
      },
    ],
  };
}

function moveLocalDisks(guest: GuestInput, storage: LocalStorage): GuestInput {
  return {
    ...guest,
    disks: guest.disks?.map((disk) => (disk.storage === 'data' ? { ...disk, storage } : disk)),
  };
}

export function buildTemplate(
  vmid: number,
  node: string,
  {
    storage,
    bytes,
    size = 2 * bytes,
    cloudinit = false,
  }: { storage: string; bytes: number; size?: number; cloudinit?: boolean },
): GuestInput {
  const format = storage === 'local-lvm' || storage === 'local-zfs' ? 'raw' : 'qcow2';
  const generated = { key: 'ide2', storage, size: 4 * 1024 ** 2, cloudinit: true };
  return {
    vmid,
    node,
    name: `template-${vmid}`,
    template: true,
    config: identity(vmid),
    disks: [{ key: 'scsi0', storage, size, data: bytes, format }, ...(cloudinit ? [generated] : [])],
  };
}

export function machine(vmid: number, node: string, name = `machine-${vmid}`): GuestInput {
  const disks = [{ key: 'scsi0', storage: 'data', size: gibibyte, data: gibibyte / 4 }];
  return { vmid, node, name, config: identity(vmid), disks };
}

function identity(vmid: number): Record<string, string> {
  const uuid = `00000000-0000-4000-8000-${String(vmid).padStart(12, '0')}`;
  return {
    cores: '1',
    memory: '1024',
    ostype: 'l26',
    smbios1: `uuid=${uuid}`,
    meta: 'creation-qemu=9.0.2,ctime=1720000000',
  };
}
