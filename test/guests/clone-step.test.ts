import { describe, expect, test } from 'vitest';
import { cloneStepPhases } from '../../src/guests/clone-step.ts';
import { fingerprintGuest } from '../../src/guests/ownership.ts';
import { convertPhase } from '../../src/guests/phases/convert.ts';
import { startPhase } from '../../src/guests/phases/start.ts';
import { fingerprintGeneration, fingerprintIdentity } from '../../src/inventory/lineage/generation.ts';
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
  withMarker,
  withoutQuorum,
  withRecipe,
  withState,
  withTask,
  type Change,
} from './support/step-lab.ts';

const phases = { ...cloneStepPhases, CONVERTING: convertPhase, STARTING: startPhase };
type Phase = keyof typeof phases;

/** Opens a lab in which the step has cloned guest 100, and has work left for each phase. */
async function openClone(change: Change) {
  const lab = await openStepLab({ template: false });
  const guest = await lab.inspect();
  Object.assign(lab.state, {
    made: fingerprintGuest(guest),
    identity: fingerprintIdentity(guest.config.options),
  });
  Object.assign(lab.recipe, { set: { cores: '2' }, start: true });
  lab.step.targetNode = 'pve1';
  lab.step.sourceGeneration = fingerprintGeneration('qemu', (await lab.inspect(9000)).config);
  await change(lab);
  return lab;
}

async function run(phase: Phase, change: Change) {
  return (await openClone(change)).run(phases[phase]);
}

const update = 'PUT qemu/100/config';
const deletion = 'DELETE qemu/100';
const converted = withConfig({ template: '1', scsi0: 'data:100/base-100-disk-0.qcow2' });

describe.each<[Phase, string]>([
  ['PREPARING', update],
  ['MIGRATING', 'POST qemu/100/migrate'],
  ['CONVERTING', 'POST qemu/100/template'],
  ['STARTING', 'POST qemu/100/status/start'],
  ['ROLLING_BACK', deletion],
])('%s', (phase, request) => {
  test('changes the clone of the step', async () => {
    expect(await run(phase, unchanged)).toEqual({ writes: [request] });
  });

  test.each<[string, Change]>([
    ['the guest of another step', withMarker({ token: 'other' })],
    ['a guest that replaced the clone and copied its marker', replaced],
    ['an unmarked guest that replaced the clone', all(unmarked, replaced)],
    ['a clone with a snapshot', (lab) => lab.control({ do: 'snapshot-guest', vmid, name: 'work' })],
    ['a former template', withConfig({ scsi0: 'data:100/base-100-disk-0.qcow2' })],
    ['a running clone', running],
    ['a clone that was started', withTask('qmstart')],
  ])('does not touch %s', async (_name, change) => {
    const code = phase === 'ROLLING_BACK' ? undefined : 'NOT_MANAGED';
    expect(await run(phase, change)).toEqual({ code, writes: [] });
  });

  test.each<[string, Change]>([
    ['FORBIDDEN', hidden],
    ['STALE_LOCK', withConfig({ lock: 'migrate' })],
  ])('stops with %s', async (code, change) => {
    expect(await run(phase, change)).toEqual({ code, writes: [] });
  });
});

test.each<[string, Phase, Change]>([
  ['the settings', 'PREPARING', unchanged],
  ['a lost marker', 'MIGRATING', unmarked],
  ['the final marker', 'CONVERTING', withMarker({ guest: undefined })],
  ['the final name', 'CONVERTING', all(converted, withConfig({ name: 'copy-incomplete-100' }))],
])('writing %s does not overwrite a concurrent edit', async (_name, phase, change) => {
  const lab = await openClone(change);
  const edit = { cores: '8', name: 'edited', description: 'edited' };
  lab.race.beforeWrite = () => lab.set(edit);
  expect(await lab.run(phases[phase])).toMatchObject({ writes: [update] });
  expect((await lab.inspect()).config.options).toMatchObject({
    ...edit,
    description: expect.stringMatching(/^edited\s*$/),
  });
});

const withActiveTask =
  (type: string): Change =>
  async (lab) =>
    lab.responses.set('/nodes/pve2/tasks', [
      { upid: await lab.addTask(type), node: 'pve2', type, id: '100', user: 'root@pam', starttime: 1 },
    ]);
const unrecorded = all(unmarked, withState({ made: undefined, identity: undefined }));
const ejected = all(withRecipe({ set: {} }), withState({ bootOrder: 'order=scsi0' }));

test.each<[Phase, string, Change, string?]>([
  ['CLONING', 'an unmarked guest before its request', unrecorded, 'VMID_TAKEN'],
  ['CLONING', 'an unreadable guest', hidden, 'VMID_TAKEN'],
  [
    'CLONING',
    'the placeholder of another clone',
    all(unrecorded, withConfig({ lock: 'clone', scsi0: null })),
    'VMID_TAKEN',
  ],
  [
    'CLONING',
    'an unmarked, locked guest',
    all(unrecorded, withConfig({ lock: 'backup' }), afterTask('qmclone')),
    'VMID_TAKEN',
  ],
  [
    'CLONING',
    'an unmarked guest after a failed task',
    all(unrecorded, afterTask('qmclone', 'broken')),
    'VMID_TAKEN',
  ],
  [
    'CLONING',
    'the guest of another step',
    all(withMarker({ token: 'other' }), afterTask('qmclone')),
    'VMID_TAKEN',
  ],
  ['PREPARING', 'a template', converted],
  ['PREPARING', 'a boot order that would delete bootdisk', all(ejected, withConfig({ bootdisk: 'scsi0' }))],
  ['PREPARING', 'a boot order with a missing device', all(ejected, withState({ bootOrder: 'order=scsi5' }))],
  ['MIGRATING', 'a guest that is being migrated', withActiveTask('qmigrate')],
  ['MIGRATING', 'a guest that its task did not move', afterTask('qmigrate'), 'NO_EFFECT'],
  ['CONVERTING', 'a guest that must stay a VM', withRecipe({ convert: false })],
  ['CONVERTING', 'a guest that is being converted', withActiveTask('qmtemplate')],
  ['CONVERTING', 'a guest that its task did not convert', afterTask('qmtemplate'), 'NO_EFFECT'],
  ['CONVERTING', 'a name that a user chose', converted],
  ['ROLLING_BACK', 'a guest without quorum', withoutQuorum, 'NO_QUORUM'],
  [
    'ROLLING_BACK',
    'a guest that a user protected',
    all(withState({ prepared: true }), protectedGuest),
    'PROTECTED',
  ],
  ['ROLLING_BACK', 'a guest that survived its deletion', afterTask('qmdestroy'), 'TASK_FAILED'],
])('%s does not touch %s', async (...[phase, _name, change, code]) => {
  expect(await run(phase, change)).toEqual({ code, writes: [] });
});

test.each<[string, Change, string[]]>([
  ['stops a clone task', afterTask('qmclone'), ['DELETE tasks']],
  ['stops a migration', afterTask('qmigrate'), ['DELETE tasks']],
  [
    'lets a migration finish once the guest has arrived',
    all(afterTask('qmigrate'), (lab) => Object.assign(lab.step, { targetNode: 'pve2' })),
    [],
  ],
  ['lets a creation finish', afterTask('qmcreate'), []],
  ['lets a stop finish', afterTask('qmstop'), []],
  ['clears inherited protection', protectedGuest, [update]],
])('a rollback %s', async (_name, change, before) => {
  expect(await run('ROLLING_BACK', change)).toEqual({ writes: [...before, deletion] });
});

test('a complete guest that cannot be started is not rolled back', async () => {
  const denied: Change = (lab) => lab.grant('VM.Audit');
  expect(await run('STARTING', denied)).toEqual({ writes: ['POST qemu/100/status/start'] });
});

test('CLONING records the identity by which a rollback recognizes a replaced clone', async () => {
  const lab = await openClone(all(withState({ made: undefined, identity: undefined }), afterTask('qmclone')));
  const outcome = await lab.run(async (context, step) => {
    const cloned = await phases.CLONING(context, step);
    await replaced(lab);
    return phases.ROLLING_BACK(context, cloned);
  });
  expect(outcome).toEqual({ writes: [] });
});

test.each<[string, Change, string]>([
  ['is gone', (lab) => Object.assign(lab.step, { cloneSourceVmid: 300 }), 'SOURCE_GONE'],
  ['had other content', withRecipe({ content: 'other' }), 'SOURCE_CHANGED'],
  [
    'is a template of someone else',
    (lab) => Object.assign(lab.step, { sourceGeneration: null }),
    'SOURCE_CHANGED',
  ],
])('a student VM is not configured if its base %s', async (_name, change, code) => {
  const lab = await openClone(change);
  Object.assign(lab.step, { kind: 'CLASS_STUDENT', classId: 1 });
  expect(await lab.run(phases.PREPARING)).toEqual({ code, writes: [] });
});

describe.each(['REPLICA', 'TRANSFER', 'CLASS_BASE', 'CLASS_TEACHER', 'CLASS_STUDENT'] as const)(
  'a %s step',
  (kind) => {
    test.each<[string, Record<string, string | null>]>([
      ['was rebuilt', { meta: 'ctime=1730000000' }],
      ['is a regular guest', { template: null }],
    ])('neither makes nor keeps a clone of a source that %s', async (_name, config) => {
      const lab = await openClone((opened) => opened.set(config, 9000));
      lab.step.kind = kind;
      expect(await lab.run(phases.PREPARING)).toEqual({ code: 'SOURCE_CHANGED', writes: [] });
      lab.step.vmid = 101;
      expect(await lab.run(phases.CLONING)).toEqual({ code: 'SOURCE_CHANGED', writes: [] });
    });
  },
);
