import { expect, test } from 'vitest';
import { matchClone, type CloneSource } from '../../src/guests/clone-matcher.ts';
import { formatMarker, type Marker } from '../../src/inventory/lineage/marker.ts';
import { parseDisks } from '../../src/proxmox/guests/disks.ts';

const build = 'a'.repeat(16);
const other = 'b'.repeat(16);
const source: CloneSource = { vmid: 900, builds: [build], createdAt: 5 };

function isLinked(volume: string, drives: Record<string, string>, node?: string): boolean {
  const volumes = [{ storage: 's', volume, node }];
  const match = matchClone({ node: 'pve1', config: { disks: parseDisks(drives) } }, [{ ...source, volumes }]);
  return match?.evidence === 'BASE_VOLUME';
}

test.each([
  ['s:base-900-disk-0', 'scsi0', 's:base-900-disk-0/vm-100-disk-0', true],
  ['s:base-900-disk-0', 'unused0', 's:base-900-disk-0/vm-100-disk-0', true],
  ['s:basevol-900-disk-1', 'mp0', 's:basevol-900-disk-1/subvol-100-disk-1,mp=/srv', true],
  ['s:900/base-900-disk-0.raw', 'scsi0', 's:900/base-900-disk-0.raw/100/vm-100-disk-0.qcow2', true],
  ['s:base-800-disk-0/base-900-disk-0', 'scsi0', 's:base-900-disk-0/vm-100-disk-0', true],
  ['s:base-900-disk-0', 'scsi0', 's:vm-100-disk-0', false],
  ['s:base-900-disk-0', 'scsi0', 's:base-900-disk-0', false],
  ['s:base-900-disk-1', 'scsi0', 's:base-900-disk-10/vm-100-disk-0', false],
  ['s:base-900-disk-0', 'scsi0', 'other:base-900-disk-0/vm-100-disk-0', false],
])('%s is the base of %s=%s: %s', (volume, drive, value, expected) => {
  expect(isLinked(volume, { [drive]: value })).toBe(expected);
});

test("a volume with the same name on another node's local storage is another volume", () => {
  const drives = { scsi0: 's:base-900-disk-0/vm-100-disk-0' };
  expect(isLinked('s:base-900-disk-0', drives, 'pve1')).toBe(true);
  expect(isLinked('s:base-900-disk-0', drives, 'pve2')).toBe(false);
});

function mark(marker: Partial<Marker>) {
  const lineage = { kind: 'replica', vmid: 901, source: 900, generation: other, token: 't' } as const;
  return { description: formatMarker({ ...lineage, ...marker }) };
}

test.each([
  ['BASE_VOLUME', { ...mark({ build }), disks: parseDisks({ scsi0: 's:base-900-disk-0/vm-100-disk-0' }) }],
  ['MARKED_BUILD', { ...mark({ build }), createdAt: 5 }],
  ['MARKED_BUILD', mark({ generation: build })],
  ['CREATION_TIME', { ...mark({ vmid: 900 }), createdAt: 5 }],
  ['MARKED_VMID', mark({ vmid: 900 })],
  [undefined, { ...mark({}), createdAt: 6 }],
])('the strongest evidence is %s (%#)', (evidence, config) => {
  expect(matchClone({ node: 'pve1', config: { disks: [], ...config } }, [source])?.evidence).toBe(evidence);
});

test('containers are not related because both lack a creation time', () => {
  expect(matchClone({ node: 'pve1', config: { disks: [] } }, [{ vmid: 900, builds: [] }])).toBeUndefined();
});
