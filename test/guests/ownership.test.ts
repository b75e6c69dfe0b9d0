import { expect, test } from 'vitest';
import { fingerprintGuest, isComplete, classifyOwnership } from '../../src/guests/ownership.ts';
import { formatCloneState, readCloneState } from '../../src/guests/step-state.ts';
import { buildGuestConfig, buildPresentGuest } from '../features/replication/support/inspections.ts';
import { buildStep } from '../features/replication/support/rows.ts';

const step = buildStep();
const stub = { description: ' qmclone temporary file', lock: 'clone', scsi0: '' };

test.each([
  ['nothing', { state: 'absent' } as const, 'ABSENT'],
  ['what we may not see', { state: 'hidden' } as const, 'HIDDEN'],
  ['our guest', buildPresentGuest(), 'OURS'],
  ['our guest while a task works on it', buildPresentGuest({ lock: 'migrate' }), 'LOCKED'],
  ['the guest of another step', buildPresentGuest({}, { token: 'token-2' }), 'FOREIGN'],
  ['a guest that inherited our marker', buildPresentGuest({}, { vmid: 101 }), 'FOREIGN'],
  ['a guest without marker', buildPresentGuest({ description: 'hello' }), 'FOREIGN'],
  ['a clone that has just begun', buildPresentGuest(stub), 'STUB'],
  [
    'a clone that broke off and still names the disk of its source',
    buildPresentGuest({ scsi0: 'data:9000/base-9000-disk-0.qcow2,size=2G' }),
    'OURS',
  ],
  [
    'a template that we made, and a person made a machine',
    buildPresentGuest({ scsi0: 'data:100/base-100-disk-0.qcow2' }),
    'FOREIGN',
  ],
  ['a copy that a person took a snapshot of', buildPresentGuest({ parent: 'before-work' }), 'FOREIGN'],
  ['a stub that was unlocked', buildPresentGuest({ ...stub, lock: '' }), 'FOREIGN'],
])('%s is %s', (_, sight, expected) => {
  if (sight.state === 'present' && sight.config.lock === '') sight.config.lock = undefined;
  expect(classifyOwnership(sight, step)).toBe(expected);
});

const bare = buildPresentGuest({ description: '' });
const made = fingerprintGuest(bare);
const knowing = buildStep({ parameters: formatCloneState({ ...readCloneState(step), made }) });

test.each([
  ['the guest that our task made, without its notes', bare, 'OURS'],
  ['the same while it is locked', buildPresentGuest({ description: '', lock: 'backup' }), 'LOCKED'],
  [
    'a guest of the same name with other disks',
    buildPresentGuest({ description: '', scsi1: 'data:100/b.raw' }),
    'FOREIGN',
  ],
  ['a guest of another name', buildPresentGuest({ description: '', name: 'other' }), 'FOREIGN'],
  ['the same guest with the marker of another step', buildPresentGuest({}, { token: 'token-2' }), 'FOREIGN'],
])('to a step that remembers what its task made, %s is %s', (_, sight, expected) => {
  expect(classifyOwnership(sight, knowing)).toBe(expected);
});

test('a copy is complete when it has every drive of its source in its size; CD drives and detached volumes do not count', () => {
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
