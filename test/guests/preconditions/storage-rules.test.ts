import { describe, expect, it } from 'vitest';
import {
  supportsLinkedClones,
  isThinStorage,
  canMigrateVolume,
  getVolumeFormat,
} from '../../../src/guests/preconditions/storage.ts';

describe('canMigrateVolume', () => {
  it.each([
    ['dir', 'qcow2', 'nfs', true],
    ['dir', 'vmdk', 'lvmthin', false],
    ['lvmthin', 'qcow2', 'dir', false],
    ['dir', 'raw', 'lvmthin', true],
    ['lvmthin', 'raw', 'dir', true],
    ['lvm', 'raw', 'rbd', true],
    ['dir', 'raw', 'iscsi', false],
    ['iscsi', 'raw', 'dir', false],
    ['iscsi', 'raw', 'iscsi', true],
    ['zfspool', 'raw', 'zfspool', true],
    ['zfspool', 'raw', 'dir', false],
    ['dir', 'raw', 'zfspool', false],
    ['zfspool', 'subvol', 'zfspool', true],
    ['btrfs', 'subvol', 'btrfs', true],
    ['btrfs', 'subvol', 'dir', false],
  ] as const)(
    'checks whether a volume on %s storage in %s format can migrate to %s storage (expected: %s)',
    (from, format, to, transferable) => {
      expect(canMigrateVolume({ from, format, to })).toBe(transferable);
    },
  );
});

it.each([
  ['local:100/base-100-disk-0.qcow2', 'dir', 'qcow2'],
  ['local:100/base-100-disk-0.vmdk', 'dir', 'vmdk'],
  ['local:100/base-100-disk-0.raw', 'dir', 'raw'],
  ['local:100/base-100-disk-0.subvol', 'btrfs', 'subvol'],
  ['tank:subvol-100-disk-0', 'zfspool', 'subvol'],
  ['tank:basevol-100-disk-0', 'zfspool', 'subvol'],
  ['tank:base-100-disk-0', 'zfspool', 'raw'],
  ['thin:subvol-100-disk-0', 'lvmthin', 'raw'],
  [undefined, 'dir', 'raw'],
])('the volume %s on %s storage is detected as having the format %s', (volume, type, format) => {
  expect(getVolumeFormat({ volume }, type)).toBe(format);
});

it.each([
  ['lvmthin', { thin: true, bases: true }],
  ['lvm', { thin: false, bases: false }],
  ['zfspool', { thin: false, bases: true }],
])('storage type %s has capabilities %o', (type, { thin, bases }) => {
  expect({ thin: isThinStorage({ type }), bases: supportsLinkedClones({ type }) }).toEqual({ thin, bases });
});
