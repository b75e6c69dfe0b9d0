import { expect, test } from 'vitest';
import { reopenStep } from '../../../../src/features/replication/handlers/leftovers.ts';
import type { Plan, PlannedPlacementStatus } from '../../../../src/features/replication/plan/types.ts';
import { formatCloneState, readCloneState } from '../../../../src/guests/step-state.ts';
import { buildPresentGuest } from '../support/inspections.ts';
import { buildStep } from '../support/rows.ts';

const failed = buildStep({ phase: 'FAILED', vmid: 100, runId: 1 });

function planWith(status: PlannedPlacementStatus): Plan {
  const placement = { sourceVmid: 9000, sourceName: 'template', node: 'pve2', status, original: false };
  return {
    clusterId: 'lab',
    placements: [placement],
    steps: [],
    removals: [],
    deferredOriginals: [],
    laterRemovals: [],
    warnings: [],
  };
}

test('what is there and may not be read stays in the books, and nothing else is begun in its place', () => {
  expect(
    reopenStep({ step: failed, inspection: { state: 'hidden' } }, { runId: 2, plan: planWith('EXCLUDED') }),
  ).toMatchObject({
    change: {},
    active: true,
  });
});

test('nothing is there, or somebody else: the step lets go of the id', () => {
  const plan = planWith('EXCLUDED');
  expect(reopenStep({ step: failed, inspection: { state: 'absent' } }, { runId: 2, plan })).toMatchObject({
    change: { vmid: null },
    active: false,
  });
});

test('a node that does not answer: nothing is changed, and nothing begun for the same pair', () => {
  expect(reopenStep({ step: failed }, { runId: 2, plan: planWith('PLANNED') })).toMatchObject({
    change: {},
    active: true,
  });
});

test('it became a template all the same: the step is done', () => {
  const inspection = buildPresentGuest({ template: '1' });
  expect(reopenStep({ step: failed, inspection }, { runId: 2, plan: planWith('PRESENT') })).toMatchObject({
    change: { phase: 'DONE' },
    active: false,
  });
});

test('what is not wanted any more is taken back, in the new run', () => {
  const { change, active } = reopenStep(
    { step: failed, inspection: buildPresentGuest() },
    { runId: 2, plan: planWith('PRESENT') },
  );
  expect(active).toBe(true);
  expect(change).toMatchObject({ runId: 2, phase: 'ROLLING_BACK' });
});

test('while the plan cannot tell, it stays as it is', () => {
  expect(
    reopenStep(
      { step: failed, inspection: buildPresentGuest() },
      { runId: 2, plan: planWith('BLOCKED') },
    ),
  ).toMatchObject({
    change: {},
    active: false,
  });
});

test('what the administrator was told is not forgotten when the step begins again', () => {
  const advice = 'run "pvesm free data:100/x" on pve1';
  const parameters = formatCloneState({ ...readCloneState(failed), verdict: 'FAIL', advice });
  const { change } = reopenStep(
    { step: { ...failed, parameters }, inspection: buildPresentGuest() },
    { runId: 2, plan: planWith('PRESENT') },
  );
  const written = typeof change.parameters === 'string' ? change.parameters : '{}';
  expect(readCloneState({ parameters: written })).toMatchObject({ verdict: 'CANCEL', rounds: 0, advice });
});

test('what may not be read does not stand in the way of another try that somebody asks for', () => {
  const order = { runId: 2, plan: planWith('PLANNED'), request: { retry: true } };
  expect(reopenStep({ step: failed, inspection: { state: 'hidden' } }, order)).toMatchObject({
    change: {},
    active: false,
  });
});
