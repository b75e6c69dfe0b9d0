import { assert, expect, test } from 'vitest';
import { checkDrift, compareCopy, discardEdits, type DriftRow } from '../../src/inventory/drift.ts';
import { digestSettings, writeBaselineNote } from '../../src/inventory/settings.ts';
import { template } from '../features/replication/plan/support/observed.ts';

const types = { thin: 'lvmthin', tank: 'zfspool', files: 'dir', thick: 'lvm' };
const storages = ['pve2', 'pve3'].flatMap((node) =>
  Object.entries(types).map(([name, type]) => ({
    node,
    name,
    type,
    shared: false,
    content: [],
    active: true,
  })),
);

interface Scan {
  volume: string;
  node?: string;
  diskCreatedAt?: number;
}

function observe({ volume, node = 'pve2', diskCreatedAt = 1000 }: Scan) {
  const { details, ...replica } = template({
    vmid: 201,
    node,
    config: { scsi0: `${volume},size=10G` },
    marker: {},
  });
  assert(details);
  return { ...replica, details: { ...details, machineId: 'same', missingDisks: [], diskCreatedAt } };
}

/** Returns the row of a verified replica with the given volume. */
function record(volume: string, changes: DriftRow = {}): DriftRow {
  const { generation, machineId, linkedClones, settings } = observe({ volume }).details;
  const disk = { storageNames: volume.split(':')[0], diskCreatedAt: new Date(1000), linkedClones };
  return {
    integrity: 'VERIFIED',
    node: 'pve2',
    generation,
    machineId,
    settingsBaseline: digestSettings(settings),
    ...disk,
    ...changes,
  };
}

const base = 'thin:base-201-disk-0';
const plain = 'thin:vm-201-disk-0';

test.each<[string, DriftRow | undefined, Scan, string | undefined]>([
  ['an unchanged disk', record(base), { volume: base }, undefined],
  ['a plain volume with the same number', record(base), { volume: plain }, 'MODIFIED'],
  ['a plain volume on LVM-thin and no row', undefined, { volume: plain }, 'MODIFIED'],
  ['a plain volume on ZFS and no row', undefined, { volume: 'tank:vm-201-disk-0' }, 'MODIFIED'],
  ['a plain file and no row', undefined, { volume: 'files:201/vm-201-disk-0.qcow2' }, 'MODIFIED'],
  [
    'a discarded disk',
    record(base, discardEdits({ integrityCode: 'DISK_REPLACED' }, observe({ volume: base }).details)),
    { volume: base },
    'DISK_MISSING',
  ],
  [
    'a disk that an earlier scan found replaced, however that was worded',
    record(base, { integrity: 'MODIFIED', integrityCode: 'DISK_REPLACED', integrityDetail: 'Other words' }),
    { volume: base },
    'MODIFIED',
  ],
  ['a plain volume on thick LVM', undefined, { volume: 'thick:vm-201-disk-0' }, undefined],
  ['a plain volume after a migration', record(base), { volume: plain, node: 'pve3' }, 'MODIFIED'],
  [
    'a plain volume in place of a missing disk',
    record(base, { integrity: 'DISK_MISSING' }),
    { volume: plain },
    'MODIFIED',
  ],
  ['a plain volume that was accepted', record(plain), { volume: plain }, undefined],
  ['a base volume on another storage', record(base), { volume: 'tank:base-201-disk-0' }, 'MODIFIED'],
  ['a newer base volume with the same name', record(base), { volume: base, diskCreatedAt: 2000 }, 'MODIFIED'],
  [
    'a migrated base volume',
    record(base),
    { volume: 'tank:base-201-disk-1', node: 'pve3', diskCreatedAt: 2000 },
    undefined,
  ],
])('the integrity of a replica with %s', (_, row, scan, integrity) => {
  const drift = checkDrift(observe(scan), {
    observation: { storages },
    templatesByVmid: new Map(),
    rows: new Map(row && [[201, row]]),
    lineages: new Map([[201, { role: 'replica', marked: true }]]),
  });
  expect(drift?.integrity).toBe(integrity);
});

test.each([
  ['was updated after a database backup', {}, 'OUTDATED'],
  ['was edited', { ciuser: 'earlier' }, 'MODIFIED'],
])('a copy that %s and cannot be compared with its original', (_name, earlier, integrity) => {
  const copy = observe({ volume: base });
  const description = writeBaselineNote(copy.details.description, { ...copy.details.settings, ...earlier });
  const row = record(base, { settingsBaseline: digestSettings({ ciuser: 'earlier' }) });
  const drift = compareCopy({ ...copy, details: { ...copy.details, description } }, row, undefined);
  expect(drift?.integrity).toBe(integrity);
});
