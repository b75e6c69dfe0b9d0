import { expect, test } from 'vitest';
import type { PlacementStatus } from '../../../../src/features/placements/index.ts';
import { reopenStep } from '../../../../src/features/replication/handlers/leftovers.ts';
import type { Plan } from '../../../../src/features/replication/plan/types.ts';
import { formatCloneState, readCloneState } from '../../../../src/guests/step-state.ts';
import { buildPresentGuest } from '../support/inspections.ts';
import { buildStep } from '../support/rows.ts';

const failed = buildStep({ phase: 'FAILED', vmid: 100, runId: 1 });

function planWith(status: PlacementStatus): Plan {
  const placement = { sourceVmid: 9000, sourceName: 'template', node: 'pve2', status };
  return {
    clusterId: 'lab',
    placements: [placement],
    passedOver: [],
    steps: [],
    storageUse: [],
    updates: [],
    removals: [],
    deferredRemovals: [],
    laterRemovals: [],
    warnings: [],
    notes: [],
  };
}

test('reopenStep prevents a new copy if the cloned guest is not visible', () => {
  expect(
    reopenStep({ step: failed, inspection: { state: 'hidden' } }, { runId: 2, plan: planWith('EXCLUDED') }),
  ).toMatchObject({
    change: {},
    active: true,
  });
});

test('reopenStep releases the VMID of a failed step if the cloned guest no longer exists', () => {
  const plan = planWith('EXCLUDED');
  expect(reopenStep({ step: failed, inspection: { state: 'absent' } }, { runId: 2, plan })).toMatchObject({
    change: { vmid: null },
    active: false,
  });
});

test('reopenStep finishes a rollback that has deleted its guest, but not yet its partial volumes', () => {
  const partial = { volumes: [{ node: 'pve2', volume: 'data:vm-100-disk-0' }], isRequested: false };
  const parameters = formatCloneState({ ...readCloneState(failed), verdict: 'FAIL', partial });
  const leftover = { step: { ...failed, parameters }, inspection: { state: 'absent' } } as const;
  const { change } = reopenStep(leftover, { runId: 2, plan: planWith('EXCLUDED') });
  expect(change).toMatchObject({ phase: 'ROLLING_BACK' });
});

test('reopenStep prevents a new copy if the node is unreachable', () => {
  expect(
    reopenStep({ step: failed, inspection: undefined }, { runId: 2, plan: planWith('WAITING') }),
  ).toMatchObject({
    change: {},
    active: true,
  });
});

test('reopenStep marks a failed step as done if its guest became a template', () => {
  const inspection = buildPresentGuest({ template: '1' });
  expect(reopenStep({ step: failed, inspection }, { runId: 2, plan: planWith('PRESENT') })).toMatchObject({
    change: { phase: 'DONE' },
    active: false,
  });
});

test('reopenStep rolls back a published base that became a template but was never registered', () => {
  const step = { ...failed, kind: 'CLASS_BASE', sourceGeneration: 'published-1-7981490f' } as const;
  const inspection = buildPresentGuest({ template: '1' });
  const { change } = reopenStep({ step, inspection }, { runId: 2, plan: planWith('PRESENT') });
  expect(change).toMatchObject({ runId: 2, phase: 'ROLLING_BACK' });
});

test('reopenStep rolls back a failed step if the cloned guest is no longer needed', () => {
  const { change, active } = reopenStep(
    { step: failed, inspection: buildPresentGuest() },
    { runId: 2, plan: planWith('PRESENT') },
  );
  expect(active).toBe(true);
  expect(change).toMatchObject({ runId: 2, phase: 'ROLLING_BACK' });
});

test('reopenStep leaves a failed step unchanged while replication to its target node is blocked', () => {
  expect(
    reopenStep({ step: failed, inspection: buildPresentGuest() }, { runId: 2, plan: planWith('BLOCKED') }),
  ).toMatchObject({
    change: {},
    active: false,
  });
});

test('reopenStep preserves the manual cleanup instructions of a failed step', () => {
  const advice = { skippedVolumes: 'run "pvesm free data:100/x" on pve1' };
  const parameters = formatCloneState({ ...readCloneState(failed), verdict: 'FAIL', advice });
  const { change } = reopenStep(
    { step: { ...failed, parameters }, inspection: buildPresentGuest() },
    { runId: 2, plan: planWith('PRESENT') },
  );
  const written = typeof change.parameters === 'string' ? change.parameters : '{}';
  expect(readCloneState({ parameters: written })).toMatchObject({ verdict: 'CANCEL', rounds: 0, advice });
});

test('reopenStep allows an explicit retry even if the guest is not visible to the Proxmox account', () => {
  const order = { runId: 2, plan: planWith('WAITING'), request: { retry: true } };
  expect(reopenStep({ step: failed, inspection: { state: 'hidden' } }, order)).toMatchObject({
    change: {},
    active: false,
  });
});

test('reopenStep does not roll back a guest that belongs to someone else', () => {
  const inspection = buildPresentGuest({}, { token: 'other' });
  const { change } = reopenStep({ step: failed, inspection }, { runId: 2, plan: planWith('EXCLUDED') });
  expect(change).toEqual({ vmid: null });
});

test.each([{ sourceVmid: 9001 }, { node: 'pve3' }])(
  'the finished placement %j does not cause the rollback of another',
  (other) => {
    const plan = planWith('BLOCKED');
    const finished = planWith('PRESENT').placements.map((placement) => ({ ...placement, ...other }));
    const order = { runId: 2, plan: { ...plan, placements: [...finished, ...plan.placements] } };
    expect(reopenStep({ step: failed, inspection: buildPresentGuest() }, order).change).toEqual({});
  },
);
