import { defaultVersion, type WorldInput } from '../../src/simulator/world/schema.ts';

type StorageInput = NonNullable<WorldInput['clusters'][number]['storages']>[number];

/** The storage for guest disks that the Proxmox VE installer creates. */
export type StockStorage = 'local-lvm' | 'local-zfs';

export const stockVersion = defaultVersion;

/** Lists the storages of a new installation. `total` is the size of the guest storage in bytes. */
export function listStockStorages(id: StockStorage, total?: number): StorageInput[] {
  return [
    { id: 'local', type: 'dir', path: '/var/lib/vz', content: ['iso', 'vztmpl', 'backup'] },
    id === 'local-lvm'
      ? { id, type: 'lvmthin', total, options: { vgname: 'pve', thinpool: 'data' } }
      : { id, type: 'zfspool', total, options: { pool: 'rpool/data', sparse: '1' } },
  ];
}
