import { expect, test } from 'vitest';
import {
  diffPlacementDecisions,
  type PlacementDecision,
} from '../../../../src/features/replication/plan/decisions.ts';
import { planReplication } from '../../../../src/features/replication/plan/planner.ts';
import type { PlannedPlacement, Plan, PlannedStep } from '../../../../src/features/replication/plan/types.ts';
import type { Reason, ReasonCode } from '../../../../src/guests/preconditions/reasons.ts';
import { cluster, input, template } from './support/observed.ts';

const place = { sourceVmid: 100, node: 'pve2' };

function because(code: ReasonCode, message = `since ${code}`): { reason: Reason } {
  return { reason: { code, message } };
}

function verdict(status: PlacementDecision['status'], reasonCode: ReasonCode): PlacementDecision {
  return { ...place, status, reasonCode, reason: `since ${reasonCode}` };
}

/** A plan that says this of the one place; with `step` it has one for it. */
function planWith(
  said: Partial<PlannedPlacement>,
  { step = false, ...plan }: Partial<Plan> & { step?: boolean } = {},
): Plan {
  const [planned] = planReplication(input(cluster(template({ vmid: 100, node: 'pve1' })))).steps;
  const steps: PlannedStep[] = step && planned ? [planned] : [];
  const placement = { ...place, sourceName: 'a', original: false, status: 'PLANNED', ...said } as const;
  const nothing = { removals: [], deferredOriginals: [], laterRemovals: [], warnings: [] };
  return { clusterId: 'lab', placements: [placement], steps, ...nothing, ...plan };
}

const noRoom = verdict('BLOCKED', 'NO_SPACE');
const excluded = verdict('EXCLUDED', 'EXCLUDED_NODE');
const kept = verdict('OUTDATED', 'OUTDATED_KEPT');

test.each<[string, PlacementDecision | undefined, Plan, PlacementDecision | undefined]>([
  ['not wanted', undefined, planWith({ status: 'EXCLUDED', ...because('EXCLUDED_NODE') }), excluded],
  [
    'shared',
    undefined,
    planWith({ status: 'EXCLUDED', ...because('SHARED_STORAGE') }),
    verdict('SHARED', 'SHARED_STORAGE'),
  ],
  ['not possible', excluded, planWith({ status: 'BLOCKED', ...because('NO_SPACE') }), noRoom],
  [
    'refused',
    noRoom,
    planWith({ status: 'FAILED', ...because('PREVIOUSLY_REJECTED') }),
    verdict('FAILED', 'PREVIOUSLY_REJECTED'),
  ],
  ['outdated, and kept', undefined, planWith({ status: 'OUTDATED', ...because('OUTDATED_KEPT') }), kept],
  ['there', noRoom, planWith({ status: 'PRESENT' }), undefined],
  ['being made', noRoom, planWith({ status: 'IN_PROGRESS' }), undefined],
  ['to be made', noRoom, planWith({}, { step: true }), undefined],
  ['to be replaced', kept, planWith({ status: 'OUTDATED' }, { step: true }), undefined],
  [
    'wanted while paused: not looked at closely',
    noRoom,
    planWith({}, { blocker: because('PAUSED').reason }),
    noRoom,
  ],
  ['wanted, and somebody asks for others', noRoom, planWith(because('NOT_REQUESTED')), noRoom],
  ['wanted by now, and somebody asks for others', excluded, planWith(because('NOT_REQUESTED')), undefined],
  [
    'off, which the node says itself',
    undefined,
    planWith({ status: 'BLOCKED', ...because('NODE_OFFLINE') }),
    undefined,
  ],
  ['off, and full before', noRoom, planWith({ status: 'BLOCKED', ...because('NODE_OFFLINE') }), noRoom],
  ['gone', noRoom, planWith({}, { placements: [] }), undefined],
  [
    'not seen: nothing was reached',
    noRoom,
    planWith({}, { placements: [], blocker: because('CLUSTER_UNREACHABLE').reason }),
    noRoom,
  ],
  [
    'not seen: nothing may be seen',
    noRoom,
    planWith({}, { placements: [], blocker: because('NO_GUESTS_VISIBLE').reason }),
    noRoom,
  ],
  [
    'not certain without a quorum',
    noRoom,
    planWith({ status: 'PRESENT' }, { blocker: because('NO_QUORUM').reason }),
    noRoom,
  ],
])('%s', (_name, before, plan, wanted) => {
  const { toInsert, toDelete } = diffPlacementDecisions(before ? [before] : [], plan);
  // What stays as it is is not written.
  const isSame = JSON.stringify(before) === JSON.stringify(wanted);
  expect(toDelete).toEqual(before && !isSame ? [before] : []);
  expect(toInsert).toEqual(wanted && !isSame ? [wanted] : []);
});
