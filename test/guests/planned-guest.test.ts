import { expect, test } from 'vitest';
import { isPlannedGuest, type FoundGuest, type PlannedGuest } from '../../src/guests/planned-guest.ts';
import { fingerprintGeneration, fingerprintIdentity } from '../../src/inventory/lineage/generation.ts';
import { parseDisks } from '../../src/proxmox/guests/disks.ts';

const options = {
  smbios1: 'uuid=00000000-0000-4000-8000-000000000001',
  scsi0: 'data:base-100-disk-0,size=1G',
};

function buildGuest(changes: Record<string, string> = {}, template = true): FoundGuest {
  const merged = { ...options, ...changes };
  return {
    address: { kind: 'qemu' },
    config: { options: merged, disks: parseDisks(merged), template },
  };
}

const source: PlannedGuest = {
  generation: fingerprintGeneration('qemu', buildGuest().config),
  isTemplate: true,
};
const unfinished: PlannedGuest = { identity: fingerprintIdentity(options) };

test.each<[string, FoundGuest, boolean, boolean]>([
  ['is unchanged', buildGuest(), true, true],
  ['has other settings', buildGuest({ memory: '4096', name: 'renamed' }), true, true],
  ['is on another storage', buildGuest({ scsi0: 'other:base-100-disk-0,size=1G' }), true, true],
  ['has a larger disk', buildGuest({ scsi0: 'data:base-100-disk-0,size=2G' }), false, true],
  ['is not a template', buildGuest({}, false), false, true],
  [
    'has another identity',
    buildGuest({ smbios1: 'uuid=00000000-0000-4000-8000-000000000002' }),
    false,
    false,
  ],
])('a guest that %s', (_name, guest, isSource, isUnfinished) => {
  expect([isPlannedGuest(guest, source), isPlannedGuest(guest, unfinished)]).toEqual([
    isSource,
    isUnfinished,
  ]);
});
