import { expect, test } from 'vitest';
import { assignUntrackedClones } from '../../../../src/features/replication/handlers/leftovers.ts';
import type { PlannedStep } from '../../../../src/features/replication/plan/types.ts';
import { type MarkedClone } from '../../../../src/guests/index.ts';
import { buildPresentGuest } from '../support/inspections.ts';

function planned(targetNode: string): PlannedStep {
  return {
    kind: 'REPLICA',
    guestKind: 'qemu',
    method: 'LOCAL_MIGRATE',
    sourceVmid: 9000,
    sourceNode: 'pve1',
    sourceGeneration: '0123456789abcdef',
    content: '',
    cloneSourceVmid: 9000,
    cloneSourceNode: 'pve1',
    targetNode,
    clone: {},
    migrate: { target: targetNode },
    prepare: { detach: [], remove: [] },
    name: 'template-replica',
    bytes: 1,
    expected: { space: 0, traffic: 0 },
    storages: [],
    inputs: { template: 't', policy: 'p', storages: 's', method: 'w' },
  };
}

function untracked(node: string, generation = '0123456789abcdef'): MarkedClone {
  const { marker, ...guest } = buildPresentGuest({}, { generation });
  if (marker === undefined) throw new Error('no marker');
  return { ...guest, marker, address: { ...guest.address, node } };
}

test('a step reuses an existing clone that is missing from the database', () => {
  const steps = [planned('pve2'), planned('pve3')];
  const onTarget = assignUntrackedClones(steps, [untracked('pve3')]);
  expect(onTarget.adopted.map(({ step }) => step.targetNode)).toEqual(['pve3']);
  expect(onTarget.rest.map(({ targetNode }) => targetNode)).toEqual(['pve2']);
  expect(
    assignUntrackedClones(steps, [untracked('pve1')]).adopted.map(({ step }) => step.targetNode),
  ).toEqual(['pve2']);
});

test('a step does not reuse an untracked clone that is unsuitable', () => {
  const steps = [planned('pve2')];
  const untrackedClones = [
    untracked('pve1', 'ffffffffffffffff'),
    untracked('pve4'),
    untracked('pve2'),
    untracked('pve1'),
  ];
  const { adopted, surplus, rest } = assignUntrackedClones(steps, untrackedClones);
  expect(adopted).toHaveLength(1);
  expect(surplus).toHaveLength(3);
  expect(rest).toEqual([]);
});

test.each<Partial<PlannedStep>>([
  { sourceVmid: 9001 },
  { sourceGeneration: 'ffffffffffffffff' },
  { guestKind: 'lxc' },
  { cloneSourceNode: 'pve3' },
  { migrate: undefined },
])('a step that differs in %o does not take over a clone', (difference) => {
  expect(assignUntrackedClones([{ ...planned('pve2'), ...difference }], [untracked('pve1')]).adopted).toEqual(
    [],
  );
});
