import { expect, test } from 'vitest';
import {
  fingerprintGuest,
  isClonePlaceholder,
  isComplete,
  classifyOwnership,
} from '../../src/guests/ownership.ts';
import { formatCloneState, readCloneState } from '../../src/guests/step-state.ts';
import { buildGuestConfig, buildPresentGuest } from '../features/replication/support/inspections.ts';
import { buildStep } from '../features/replication/support/rows.ts';

const step = buildStep();

/** Builds the placeholder of a VM's clone, which has only these options. */
function buildPlaceholder(options: Record<string, string> = { lock: 'clone' }) {
  return { ...buildPresentGuest(), config: buildGuestConfig(options), marker: undefined };
}

test.each([
  ['an unused VMID', { state: 'absent' } as const, 'ABSENT'],
  ['a guest hidden by missing privileges', { state: 'hidden' } as const, 'HIDDEN'],
  ['the guest that the step created', buildPresentGuest(), 'OURS'],
  ['a guest that the step created and a task has locked', buildPresentGuest({ lock: 'migrate' }), 'LOCKED'],
  ['the guest of another step', buildPresentGuest({}, { token: 'token-2' }), 'FOREIGN'],
  ['a guest that inherited its marker through cloning', buildPresentGuest({}, { vmid: 101 }), 'FOREIGN'],
  ['a guest without a marker', buildPresentGuest({ description: 'hello' }), 'FOREIGN'],
  ['a clone that has just started', buildPlaceholder(), 'STUB'],
  [
    'an interrupted clone that still references the source disk',
    buildPresentGuest({ scsi0: 'data:9000/base-9000-disk-0.qcow2,size=2G' }),
    'OURS',
  ],
  [
    'a replica that a user converted to a VM',
    buildPresentGuest({ scsi0: 'data:100/base-100-disk-0.qcow2' }),
    'FOREIGN',
  ],
  ['a copy with a user snapshot', buildPresentGuest({ parent: 'before-work' }), 'FOREIGN'],
  ['a placeholder clone whose lock was removed', buildPlaceholder({}), 'FOREIGN'],
])('classifyOwnership determines whether a step owns %s', (_, inspection, expected) => {
  expect(classifyOwnership(inspection, step)).toBe(expected);
});

test.each([
  ['with a description', { description: ' qmclone temporary file' }, true],
  ['without a description', {}, true],
  ['with a name', { name: 'web' }, false],
  ['with a disk', { scsi0: 'data:100/vm-100-disk-0.qcow2,size=2G' }, false],
  ['that is being restored', { lock: 'create' }, false],
])('a locked VM %s is a placeholder: %s', (_, options, expected) => {
  expect(isClonePlaceholder(buildPlaceholder({ lock: 'clone', ...options }))).toBe(expected);
});

const bare = buildPresentGuest({ description: '' });
const made = fingerprintGuest(bare);
const stepWithFingerprint = buildStep({ parameters: formatCloneState({ ...readCloneState(step), made }) });

test.each([
  ['the cloned guest without its notes', bare, 'OURS'],
  [
    'the locked cloned guest without its notes',
    buildPresentGuest({ description: '', lock: 'backup' }),
    'LOCKED',
  ],
  [
    'a guest of the same name with other disks',
    buildPresentGuest({ description: '', scsi1: 'data:100/b.raw' }),
    'FOREIGN',
  ],
  ['a guest with a different name', buildPresentGuest({ description: '', name: 'other' }), 'FOREIGN'],
  ['the same guest with the marker of another step', buildPresentGuest({}, { token: 'token-2' }), 'FOREIGN'],
])('the stored fingerprint determines whether a step owns %s', (_, inspection, expected) => {
  expect(classifyOwnership(inspection, stepWithFingerprint)).toBe(expected);
});

test('a copy is complete if it has every source disk at full size', () => {
  const source = buildGuestConfig({
    scsi0: 'data:9000/base-9000-disk-0.qcow2,size=2G',
    scsi1: 'data:9000/base-9000-disk-1.qcow2,size=1G',
    ide2: 'none,media=cdrom',
    unused0: 'data:9000/vm-9000-disk-2.qcow2',
  });
  const half = { scsi0: 'data:100/vm-100-disk-0.qcow2,size=2G' };
  expect(isComplete(buildGuestConfig(half), source)).toBe(false);
  expect(
    isComplete(buildGuestConfig({ ...half, scsi1: 'data:100/vm-100-disk-1.qcow2,size=1G' }), source),
  ).toBe(true);
  expect(
    isComplete(buildGuestConfig({ ...half, scsi1: 'data:100/vm-100-disk-1.qcow2,size=512M' }), source),
  ).toBe(false);
});

test.each([
  ['is missing', {}, false],
  ["is the source's", { scsi1: 'data:vm-9000-cloudinit,media=cdrom' }, false],
  ['has been created', { scsi1: 'data:vm-100-cloudinit,media=cdrom,size=4M' }, true],
  ['has been created with another size', { scsi1: 'data:vm-100-cloudinit,media=cdrom,size=8M' }, true],
])('judges the completeness of a clone whose cloud-init drive %s', (_, drives, expected) => {
  const source = buildGuestConfig({
    scsi0: 'data:base-9000-disk-0,size=2G',
    scsi1: 'data:vm-9000-cloudinit,media=cdrom,size=4M',
  });
  const copy = buildGuestConfig({ scsi0: 'data:vm-100-disk-0,size=2G', ...drives });
  expect(isComplete(copy, source)).toBe(expected);
});
