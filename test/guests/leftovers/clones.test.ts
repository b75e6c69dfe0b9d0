import { expect, test } from 'vitest';
import {
  findLeftoverReplicas,
  findLeftoverTransfers,
  renameFinishedCopies,
} from '../../../src/guests/leftovers/clones.ts';
import type { ClusterObservation } from '../../../src/inventory/observation.ts';
import { node, observe, template } from '../../features/replication/plan/support/observed.ts';
import { drive } from '../../support/manual-clock.ts';
import {
  all,
  openStepLab,
  protectedGuest,
  unchanged,
  unmarked,
  vmid,
  withConfig,
  withMarker,
  withTask,
  type Change,
} from '../support/step-lab.ts';

type Listed = Partial<ClusterObservation['guests'][number]>;

const name = 'copy-incomplete-100';
const forged: Change = (lab) => lab.mark({}, { isSigned: false });
const inProgress: Change = (lab) => lab.addStep({ token: 'token-1', phase: 'CLONING' });

/** Builds a scan that listed the guest before `change` happened. */
async function scan(change: Change, listed: Listed = {}) {
  const lab = await openStepLab({ template: listed.template ?? false });
  await lab.set({ name });
  await change(lab);
  const observation = observe({
    nodes: [node('pve2')],
    guests: [
      { vmid, kind: 'qemu', node: 'pve2', name, template: false, running: false, tags: [], ...listed },
    ],
    templates: [
      template({ vmid: 9000, node: 'pve1' }),
      template({ vmid: 9001, node: 'pve1', config: { protection: '1' } }),
    ],
  });
  return { ...lab, observation };
}

test.each<[string, number, Change, Listed?]>([
  ['an untracked clone', 1, unchanged],
  ['a clone that its step gave up', 1, (lab) => lab.addStep({ token: 'token-1', phase: 'FAILED' })],
  ['a clone of a protected template', 1, all(protectedGuest, withMarker({ source: 9001 }))],
  ['a clone that a user protected', 0, protectedGuest],
  ['a clone that a step works on', 0, inProgress],
  ['a clone that a failed step tracks', 0, (lab) => lab.addStep({ token: 'token-1', phase: 'FAILED', vmid })],
  ['a running clone', 0, unchanged, { running: true }],
  ['a renamed clone', 0, unchanged, { name: 'payroll' }],
  ['a clone on a node that is not online', 0, unchanged, { node: 'pve3' }],
  ['an unmarked guest', 0, unmarked],
  ['a guest with a forged marker', 0, forged],
  ['a student VM', 0, withMarker({ kind: 'student', classId: 1 })],
  ['a clone whose conversion failed halfway', 1, withConfig({ template: '1' })],
  [
    'a clone that has become a template',
    0,
    withConfig({ template: '1', scsi0: 'data:100/base-100-disk-0.qcow2' }),
  ],
  ['a clone with a snapshot', 0, (lab) => lab.control({ do: 'snapshot-guest', vmid, name: 'work' })],
  ['a guest with base volumes', 0, withConfig({ scsi0: 'data:100/base-100-disk-0.qcow2' })],
  ['a clone that was started', 0, withTask('qmstart')],
  ['a guest that was a template', 0, withTask('qmtemplate')],
  [
    'a clone whose tasks cannot be read',
    0,
    (lab) => lab.inject({ kind: 'refuse', status: 500, reason: 'broken', path: 'tasks' }),
  ],
])('%s counts as %i leftover replicas', async (...[_name, count, change, listed]) => {
  const lab = await scan(change, listed);
  expect(await drive(lab.clock, findLeftoverReplicas(lab, new Set()))).toHaveLength(count);
});

const transferred = withMarker({ kind: 'link-copy', transfer: { from: 'main', to: 'lab', via: 500, at: 1 } });

test.each<[string, number, Change, Listed?]>([
  ['an unconverted link copy', 1, transferred],
  ['a renamed link copy', 0, transferred, { name: 'payroll' }],
  ['a link copy that a step works on', 0, all(transferred, inProgress)],
  ['a replica', 0, unchanged],
])('%s counts as %i leftover transfers', async (...[_name, count, change, listed]) => {
  const lab = await scan(change, listed);
  expect(await drive(lab.clock, findLeftoverTransfers(lab, new Set()))).toHaveLength(count);
});

test.each<[string, number, Change]>([
  ['a finished copy', 1, unchanged],
  ['a template with a forged marker', 0, forged],
  ['a copy that is now a VM', 0, withConfig({ template: null })],
  ['a copy that a user renamed', 0, withConfig({ name: 'mine' })],
  ['a copy that a step works on', 0, inProgress],
])('%s is renamed %i times', async (_name, count, change) => {
  const lab = await scan(change, { template: true });
  await drive(lab.clock, renameFinishedCopies(lab));
  expect(lab.writes).toHaveLength(count);
});
