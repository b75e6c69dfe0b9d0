import { expect, test } from 'vitest';
import { dependsOnTemplate } from '../../../src/guests/removal/linked-clones.ts';
import { formatMarker } from '../../../src/inventory/lineage/marker.ts';
import { buildGuestConfig } from '../../features/replication/support/inspections.ts';

const inherited = formatMarker({
  kind: 'replica',
  vmid: 100,
  source: 9000,
  generation: '0123456789abcdef',
  token: 't',
});

test.each([
  [
    'detects a linked clone on file storage by the base name in its volume ID',
    { scsi0: 'nas:100/base-100-disk-0.qcow2/300/vm-300-disk-0.qcow2' },
    true,
  ],
  [
    'detects a linked clone on ZFS by the base name in its volume ID',
    { scsi0: 'tank:base-100-disk-0/vm-300-disk-0' },
    true,
  ],
  [
    'detects an LVM-thin clone by its inherited marker',
    { scsi0: 'thin:vm-300-disk-0', description: inherited },
    true,
  ],
  [
    'ignores a clone of another base',
    { scsi0: 'nas:1000/base-1000-disk-0.qcow2/300/vm-300-disk-0.qcow2' },
    false,
  ],
  ['ignores an independent guest', { scsi0: 'nas:300/vm-300-disk-0.qcow2' }, false],
  [
    'ignores another template that inherited the marker',
    { scsi0: 'thin:base-300-disk-0', description: inherited, template: '1' },
    false,
  ],
])('dependsOnTemplate %s', (_, options, expected) => {
  expect(dependsOnTemplate(buildGuestConfig(options), 100)).toBe(expected);
});
