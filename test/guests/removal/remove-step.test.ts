import { describe, expect, test } from 'vitest';
import { fingerprintGuest } from '../../../src/guests/ownership.ts';
import { createRemoveStepHandler, type RemovalHooks } from '../../../src/guests/removal/remove-step.ts';
import { fingerprintGeneration } from '../../../src/inventory/lineage/generation.ts';
import { registeredToken } from '../../../src/inventory/lineage/marker.ts';
import { StepFailure } from '../../../src/jobs/index.ts';
import {
  afterTask,
  all,
  hidden,
  openStepLab,
  protectedGuest,
  replaced,
  running,
  unchanged,
  unmarked,
  vmid,
  withConfig,
  withLinkedClone,
  withMarker,
  withoutQuorum,
  withRecipe,
  withTask,
  type Change,
} from '../support/step-lab.ts';

const permissive: RemovalHooks = {
  isClaimed: async () => false,
  authorizeOriginal: async () => ({ kind: 'qemu', node: 'pve2', vmid }),
  assertRemovable: async () => undefined,
  onFailed: async () => undefined,
  onRemoved: [],
};

async function remove(change: Change, hooks: Partial<RemovalHooks> = {}) {
  const lab = await openStepLab();
  Object.assign(lab.step, { kind: 'REMOVE', token: 'removal' });
  await change(lab);
  return lab.run(createRemoveStepHandler({ ...permissive, ...hooks }).phases.REMOVING);
}

const regular = withConfig({ template: null });
const student = all(regular, withMarker({ kind: 'student', classId: 1 }), withRecipe({ classId: 1 }));
const runningStudent = all(student, running, withRecipe({ stop: true }));
const incomplete = all(regular, withRecipe({ halfMade: true }));
const fingerprinted = all(regular, unmarked, async (lab) => {
  lab.recipe['fingerprint'] = fingerprintGuest(await lab.inspect());
});
const original = all(unmarked, async (lab) => {
  const generation = fingerprintGeneration('qemu', (await lab.inspect()).config);
  lab.recipe['original'] = { name: 'template-100', generation, family: 'template', version: '100' };
});
const onUnknownStorage = withConfig({ scsi0: 'unknown:base-100-disk-0,size=2M' });
const mayOnlyDelete: Change = (lab) => lab.grant('VM.Audit', 'VM.Allocate');
const failing =
  (path: string): Change =>
  (lab) =>
    lab.inject({ kind: 'refuse', status: 595, reason: 'No route to host', path });

/** Adds a guest on the unknown storage that has inherited an option of the template. */
const withHeir =
  (key: string): Change =>
  async (lab) =>
    lab.addGuest(
      { scsi0: 'unknown:vm-300-disk-0', [key]: (await lab.inspect()).config.options[key] ?? '' },
      'pve1',
    );

const deletion = 'DELETE qemu/100';
const stop = 'POST qemu/100/status/stop';

describe.each<[string, Change, string]>([
  ['a replica', unchanged, deletion],
  ['an original', original, deletion],
  ['a running student VM', runningStudent, stop],
])('%s', (_guest, guest, request) => {
  test('is removed if nothing prevents it', async () => {
    expect(await remove(guest)).toEqual({ writes: [request] });
  });

  test.each<[string, string, Change]>([
    ['the cluster has no quorum', 'NO_QUORUM', withoutQuorum],
    [
      'its node answers from outside the quorum',
      'NO_QUORUM',
      (lab) =>
        lab.responses.set('/cluster/status', [
          { type: 'cluster', name: 'lab', quorate: 1 },
          { type: 'node', name: 'pve2', online: 0 },
        ]),
    ],
    ['it is protected', 'PROTECTED', protectedGuest],
    ['it is locked', 'LOCKED', withConfig({ lock: 'snapshot' })],
    ['it cannot be read', 'FORBIDDEN', hidden],
    ['the account cannot delete it', 'FORBIDDEN', (lab) => lab.grant('VM.Audit', 'VM.PowerMgmt')],
    [
      'only the HA list names it',
      'HA_MANAGED',
      (lab) => lab.responses.set('/cluster/ha/resources', [{ sid: 'vm:100' }]),
    ],
    [
      'only its status shows HA',
      'HA_MANAGED',
      (lab) =>
        lab.responses.set('/nodes/pve2/qemu/100/status/current', { status: 'stopped', ha: { managed: 1 } }),
    ],
    ['the HA list fails', 'NODE_UNREACHABLE', failing('ha/resources')],
    [
      'it has a replication job',
      'REPLICATION_JOB',
      (lab) => lab.responses.set('/cluster/replication', [{ id: '100-0', guest: vmid, target: 'pve1' }]),
    ],
    ['a step clones it', 'BEING_COPIED', (lab) => lab.addStep({ cloneSourceVmid: vmid, phase: 'CLONING' })],
    [
      'a step verifies its clone',
      'BEING_COPIED',
      (lab) => lab.addStep({ cloneSourceVmid: vmid, phase: 'PREPARING' }),
    ],
    ['another guest has its VMID and notes', 'NOT_MANAGED', replaced],
    ['its deletion has already succeeded', 'NO_EFFECT', afterTask('qmdestroy')],
  ])('is untouched if %s', async (_name, code, change) => {
    expect(await remove(all(guest, change))).toEqual({ code, writes: [] });
  });

  test('is untouched if the gate holds it', async () => {
    expect(await remove(guest, { assertRemovable: refuse })).toEqual({ code: 'STILL_WANTED', writes: [] });
  });

  test('is untouched if a user has attached it to a class', async () => {
    expect(await remove(guest, { isClaimed: async () => true })).toEqual({ code: 'NOT_MANAGED', writes: [] });
  });
});

function refuse(): Promise<never> {
  return Promise.reject(new StepFailure('leave', { code: 'STILL_WANTED', message: 'Kept' }));
}

test('an original is untouched without its final authorization', async () => {
  expect(await remove(original, { authorizeOriginal: refuse })).toEqual({ code: 'STILL_WANTED', writes: [] });
});

test.each<[string, Change, string[]]>([
  ['a stopped student VM', student, [deletion]],
  ['an unmarked VM with the recorded fingerprint', fingerprinted, [deletion]],
  ['a replica with the recorded token', withRecipe({ made: 'token-1' }), [deletion]],
  ['an original on an unknown storage', all(onUnknownStorage, original), [deletion]],
  [
    'an incomplete copy with inherited protection',
    all(incomplete, protectedGuest),
    ['PUT qemu/100/config', deletion],
  ],
])('%s is removed', async (_name, change, writes) => {
  expect(await remove(change)).toEqual({ writes });
});

test.each<[string, Change]>([
  ['a template without a marker', unmarked],
  ['a template with a forged marker', (lab) => lab.mark({}, { isSigned: false })],
  ['a template with an inherited marker', withMarker({ vmid: 101 })],
  ['a replica of another source', withMarker({ source: 9001 })],
  ['a replica with another token', withRecipe({ made: 'earlier' })],
  ['a replica that a later step created', (lab) => lab.addStep({ token: 'token-1' })],
  ['a registered template', withMarker({ token: registeredToken })],
  ['a replica that is now a VM', regular],
  ['a replica that was started', all(withTask('qmtemplate', 20), withTask('qmstart'))],
  ['an incomplete copy that was started', all(incomplete, withTask('qmstart'))],
  ['an incomplete container that was started', all(incomplete, withTask('vzstart'))],
  ['a VM of another class', all(student, withRecipe({ classId: 2 }))],
  ['a student VM that is now a template', all(student, withConfig({ template: '1' }))],
  ['an unmarked VM that is now a template', all(fingerprinted, withConfig({ template: '1' }))],
  ['an unmarked VM with another identity', all(fingerprinted, replaced)],
  ['an unmarked VM with another name', all(fingerprinted, withConfig({ name: 'payroll' }))],
  [
    'an unmarked VM that a later step created',
    all(fingerprinted, (lab) => lab.addStep({ vmid, phase: 'DONE' })),
  ],
  ['an original that is now a VM', all(original, regular)],
  ['an original that is now a replica', all(original, withMarker({}))],
  ['a renamed original', all(original, withConfig({ name: 'keep' }))],
])('%s is not the guest to remove', async (_name, change) => {
  expect(await remove(change)).toEqual({ code: 'NOT_MANAGED', writes: [] });
});

test.each<[string, string, Change]>([
  ['a replica with a linked clone', 'HAS_LINKED_CLONES', withLinkedClone],
  ['an original with a linked clone', 'HAS_LINKED_CLONES', all(original, withLinkedClone)],
  [
    'a shared template with a linked clone on another node',
    'HAS_LINKED_CLONES',
    all(withConfig({ scsi1: 'nas:100/base-100-disk-1.qcow2' }), (lab) =>
      lab.addGuest({ scsi0: 'nas:100/base-100-disk-1.qcow2/300/vm-300-disk-0.qcow2' }, 'pve1'),
    ),
  ],
  ['a replica with a possible clone', 'HAS_LINKED_CLONES', all(onUnknownStorage, withHeir('description'))],
  [
    'an original with a possible clone',
    'HAS_LINKED_CLONES',
    all(onUnknownStorage, original, withHeir('meta')),
  ],
  [
    'an original whose clones cannot be recognized',
    'CLONES_UNKNOWN',
    all(onUnknownStorage, withConfig({ meta: null }), original),
  ],
  ['a template next to an unreadable guest', 'NODE_UNREACHABLE', all(withLinkedClone, failing('300/config'))],
  ['a running original', 'RUNNING', all(original, running)],
  ['a running VM that must not be stopped', 'RUNNING', all(student, running)],
  ['a running VM that the account cannot stop', 'FORBIDDEN', all(runningStudent, mayOnlyDelete)],
  ['a VM that runs again after its stop', 'NO_EFFECT', all(runningStudent, afterTask('qmstop'))],
  ['a VM whose stop failed', 'TASK_FAILED', all(student, afterTask('qmstop', 'broken'))],
  ['a copy that the account cannot unprotect', 'FORBIDDEN', all(incomplete, protectedGuest, mayOnlyDelete)],
])('%s is untouched: %s', async (_name, code, change) => {
  expect(await remove(change)).toEqual({ code, writes: [] });
});

test.each([
  ['DONE', undefined],
  ['FAILED', 'PREDECESSOR_FAILED'],
] as const)('a removal whose prerequisite is %s has the error %s', async (phase, code) => {
  const lab = await openStepLab();
  await lab.addStep({ phase });
  lab.recipe['after'] = ['other'];
  expect(await lab.run(createRemoveStepHandler(permissive).phases.PLANNED)).toEqual({ code, writes: [] });
});

test('a removal waits while a backup holds the lock', async () => {
  const backup: Change = async (lab) =>
    lab.responses.set('/nodes/pve2/tasks', [
      {
        upid: await lab.addTask('vzdump'),
        node: 'pve2',
        type: 'vzdump',
        id: '100',
        user: 'root@pam',
        starttime: 1,
      },
    ]);
  expect(await remove(all(withConfig({ lock: 'backup' }), backup))).toEqual({ writes: [] });
});

test.each<[string, Change]>([
  ['deleted', unchanged],
  ['stopped', runningStudent],
])('a guest that is replaced during the last checks is not %s', async (_name, change) => {
  const lab = await openStepLab();
  Object.assign(lab.step, { kind: 'REMOVE', token: 'removal' });
  await change(lab);
  const assertRemovable = async () => {
    await replaced(lab);
  };
  const outcome = await lab.run(createRemoveStepHandler({ ...permissive, assertRemovable }).phases.REMOVING);
  expect(outcome).toEqual({ code: 'STATE_CHANGED', writes: [] });
});
