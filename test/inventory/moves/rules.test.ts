import { assert, describe, expect, test } from 'vitest';
import { isDataDisk, listStorageNames } from '../../../src/inventory/lineage/generation.ts';
import { formatDiskRecord } from '../../../src/inventory/moves/disk-record.ts';
import {
  findDiskChange,
  hasRecordedVolumes,
  judgeDiskChange,
  type MoveRow,
} from '../../../src/inventory/moves/rules.ts';
import { template } from '../../features/replication/plan/support/observed.ts';
import { templateRow } from '../support/template-row.ts';

type Options = Record<string, string>;

const minute = 60_000;
const readAt = 100_500;
const options = {
  smbios1: 'uuid=1',
  scsi0: 'old:base-201-disk-0,size=2250M',
  scsi1: 'old:base-201-disk-1,size=1G',
  efidisk0: 'old:base-201-disk-2,size=528K',
  tpmstate0: 'old:base-201-disk-3,size=4M',
  ide2: 'old:vm-201-cloudinit,media=cdrom',
};
const moved = { scsi0: 'new:base-201-disk-0,size=2250M' };
const renumbered = { scsi1: 'new:base-201-disk-0,size=1G' };
const cloudinit = { ide2: 'new:vm-201-cloudinit,media=cdrom,size=4M' };

function find(changes: Options = {}, diskTimes?: Record<string, number>) {
  const { node, details } = template({ vmid: 201, node: 'pve2', config: { ...options, ...changes } });
  assert(details);
  return { node, details: { ...details, readAt, diskTimes } };
}

function record(changes: Partial<MoveRow> = {}, { node, details } = find()) {
  const { generation, identity, machineId, linkedClones, disks } = details;
  return templateRow({
    isReplica: true,
    node,
    generation,
    identity,
    machineId,
    linkedClones,
    configDigest: details.digest,
    dataDisks: disks.filter(isDataDisk).length,
    diskBytes: BigInt(details.diskBytes),
    storageNames: listStorageNames(disks).join(','),
    diskCreatedAt: new Date(1000),
    diskRecord: formatDiskRecord(details, undefined, readAt),
    lastVerifiedAt: new Date(readAt),
    ...changes,
  });
}

describe('the number of moves', () => {
  test.each<[string, Options, number | undefined]>([
    ['no change', {}, undefined],
    ['another storage', moved, 1],
    ['a source that stays', { ...moved, unused0: 'old:base-201-disk-0' }, 1],
    ['another number', renumbered, 1],
    ['two disks', { ...moved, scsi1: 'new:base-201-disk-1,size=1G' }, 2],
    ['a size that LVM has rounded', { scsi0: 'new:base-201-disk-0,size=2252M' }, 1],
    [
      'EFI and TPM disks',
      { efidisk0: 'new:base-201-disk-0,size=4M', tpmstate0: 'new:base-201-disk-1,size=4M' },
      2,
    ],
    ['only the cloud-init drive', cloudinit, undefined],
    ['a larger disk', { scsi0: 'new:base-201-disk-0,size=3G' }, undefined],
    ['an added disk', { ...moved, scsi2: 'new:base-201-disk-1,size=1M' }, undefined],
    ['another guest', { ...moved, vmgenid: 'restored' }, undefined],
  ])('for %s, with and without a disk record', (_title, changes, count) => {
    expect(findDiskChange(find(changes), record())?.moveCount).toBe(count);
    expect(findDiskChange(find(changes), record({ diskRecord: null }))?.moveCount).toBe(count);
  });

  test('includes a cloud-init drive and a recreated volume', () => {
    expect(findDiskChange(find({ ...moved, ...cloudinit }), record())?.moveCount).toBe(2);
    expect(findDiskChange(find(moved, { scsi0: 2000, scsi1: 2000 }), record())?.moveCount).toBe(3);
  });

  test('omits what a migration explains', () => {
    expect(findDiskChange(find(moved), record({ node: 'pve3' }))).toBeUndefined();
    expect(findDiskChange(find(renumbered), record({ node: 'pve3' }))?.moveCount).toBe(1);
  });
});

test('no move excuses another key, an original, or the plain disk of a modified copy', () => {
  expect(findDiskChange(find({ scsi0: 'none,media=cdrom', sata0: moved.scsi0 }), record())).toBeUndefined();
  expect(findDiskChange(find(moved), record({ isReplica: false }))).toBeUndefined();
  expect(findDiskChange(find(moved), record({ integrity: 'MODIFIED', linkedClones: false }))).toBeUndefined();
});

test('a scan that may have used its cache does not count as a read', () => {
  const findSince = (at: number) =>
    findDiskChange(find(moved), record({ lastVerifiedAt: new Date(at) }))?.since;
  expect(findSince(readAt + 59 * minute)).toBe(readAt);
  expect(findSince(1000 * minute)).toBe(940 * minute);
});

test('renumbered volumes stand for the recorded generation, and are recorded once', () => {
  const { node, details } = find(renumbered);
  const kept = { ...details, generation: find().details.generation };
  const row = record({}, { node, details: kept });
  expect(hasRecordedVolumes(details, row)).toBe(true);
  expect(hasRecordedVolumes(details, record())).toBe(false);
  expect(formatDiskRecord({ ...kept, readAt: 2 * readAt }, row, 2 * readAt)).toBeUndefined();
});

const move = { upid: 'move', type: 'qmmove', running: false, exitStatus: 'OK', endTime: 110 };
const running = { upid: 'running', running: true };

test.each<[string, Parameters<typeof judgeDiskChange>[1], string]>([
  ['a move', [move], 'MOVED'],
  ['the move of a container', [{ ...move, type: 'move_volume' }], 'MOVED'],
  ['a move in the second of the read', [{ ...move, endTime: 100 }], 'MOVED'],
  ['a move and a backup', [move, { ...running, type: 'vzdump' }], 'MOVED'],
  ['an import before the read', [move, { ...move, type: 'qmconfig', endTime: 99 }], 'MOVED'],
  ['no task', [], 'UNEXPLAINED'],
  ['a move before the read', [{ ...move, endTime: 99 }], 'UNEXPLAINED'],
  ['a move that explained an earlier change', [{ ...move, upid: 'used' }], 'UNEXPLAINED'],
  ['a failed move', [{ ...move, exitStatus: 'no space left' }], 'UNEXPLAINED'],
  ['a move and an import', [move, { ...move, type: 'qmconfig' }], 'UNEXPLAINED'],
  ['a move and a running restore', [move, { ...running, type: 'qmrestore' }], 'UNEXPLAINED'],
  ['a running move', [move, { ...running, type: 'qmmove' }], 'PENDING'],
  ['a failed request', undefined, 'PENDING'],
])('the verdict on %s', (_title, tasks, state) => {
  expect(judgeDiskChange({ moveCount: 1, since: readAt, usedMoves: ['used'] }, tasks).state).toBe(state);
});

test('one move does not explain two disks', () => {
  expect(judgeDiskChange({ moveCount: 2, since: readAt, usedMoves: [] }, [move]).state).toBe('UNEXPLAINED');
});
