import { expect, test } from 'vitest';
import {
  diffPlacementDecisions,
  type PlacementDecision,
} from '../../../../src/features/replication/plan/decisions.ts';
import { planReplication } from '../../../../src/features/replication/plan/planner.ts';
import type { PlannedPlacement, Plan, PlannedStep } from '../../../../src/features/replication/plan/types.ts';
import type { ReasonCode } from '../../../../src/guests/preconditions/reasons.ts';
import type { Reason } from '../../../../src/lib/reason.ts';
import { cluster, input, template } from './support/observed.ts';

const place = { sourceVmid: 100, node: 'pve2' };

function withReason(code: ReasonCode, message = `since ${code}`): { reason: Reason<ReasonCode> } {
  return { reason: { code, message } };
}

function decision(status: PlacementDecision['status'], reasonCode: ReasonCode): PlacementDecision {
  return { ...place, status, reasonCode, reason: `since ${reasonCode}` };
}

/** Builds a plan with one placement and, if `step` is set, a step for that placement. */
function planWith(
  said: Partial<PlannedPlacement>,
  { step = false, ...plan }: Partial<Plan> & { step?: boolean } = {},
): Plan {
  const [planned] = planReplication(input(cluster(template({ vmid: 100, node: 'pve1' })))).steps;
  const steps: PlannedStep[] = step && planned ? [planned] : [];
  const placement = { ...place, sourceName: 'a', status: 'PLANNED', ...said } as const;
  const nothing = {
    removals: [],
    updates: [],
    storageUse: [],
    deferredRemovals: [],
    laterRemovals: [],
    warnings: [],
  };
  return { clusterId: 'lab', placements: [placement], steps, ...nothing, ...plan };
}

const noSpace = decision('BLOCKED', 'NO_SPACE');
const excluded = decision('EXCLUDED', 'EXCLUDED_NODE');
const outdated = decision('OUTDATED', 'OUTDATED_KEPT');

test.each<[string, PlacementDecision | undefined, Plan, PlacementDecision | undefined]>([
  [
    'records an excluded placement',
    undefined,
    planWith({ status: 'EXCLUDED', ...withReason('EXCLUDED_NODE') }),
    excluded,
  ],
  [
    'records a shared placement',
    undefined,
    planWith({ status: 'EXCLUDED', ...withReason('SHARED_STORAGE') }),
    decision('SHARED', 'SHARED_STORAGE'),
  ],
  [
    'replaces an exclusion with a blocker',
    excluded,
    planWith({ status: 'BLOCKED', ...withReason('NO_SPACE') }),
    noSpace,
  ],
  [
    'records a rejection',
    noSpace,
    planWith({ status: 'FAILED', ...withReason('PREVIOUSLY_REJECTED') }),
    decision('FAILED', 'PREVIOUSLY_REJECTED'),
  ],
  [
    'records a retained outdated replica',
    undefined,
    planWith({ status: 'OUTDATED', ...withReason('OUTDATED_KEPT') }),
    outdated,
  ],
  ['clears the decision once the placement is Synced', noSpace, planWith({ status: 'PRESENT' }), undefined],
  [
    'clears the decision while a copy is in progress',
    noSpace,
    planWith({ status: 'IN_PROGRESS' }),
    undefined,
  ],
  ['clears the decision if a copy is planned', noSpace, planWith({}, { step: true }), undefined],
  [
    'clears the decision if a replacement is planned',
    outdated,
    planWith({ status: 'OUTDATED' }, { step: true }),
    undefined,
  ],
  [
    'keeps a blocker while replication is paused',
    noSpace,
    planWith({}, { blocker: withReason('PAUSED').reason }),
    noSpace,
  ],
  ['keeps a blocker outside the requested scope', noSpace, planWith(withReason('NOT_REQUESTED')), noSpace],
  [
    'clears an obsolete exclusion outside the requested scope',
    excluded,
    planWith(withReason('NOT_REQUESTED')),
    undefined,
  ],
  [
    'records no decision for an offline node',
    undefined,
    planWith({ status: 'BLOCKED', ...withReason('NODE_OFFLINE') }),
    undefined,
  ],
  [
    'keeps an earlier blocker while the node is offline',
    noSpace,
    planWith({ status: 'BLOCKED', ...withReason('NODE_OFFLINE') }),
    noSpace,
  ],
  ['clears the decision of a deleted placement', noSpace, planWith({}, { placements: [] }), undefined],
  [
    'keeps the decision if the cluster is unreachable',
    noSpace,
    planWith({}, { placements: [], blocker: withReason('CLUSTER_UNREACHABLE').reason }),
    noSpace,
  ],
  [
    'keeps the decision if no guests are visible',
    noSpace,
    planWith({}, { placements: [], blocker: withReason('NO_GUESTS_VISIBLE').reason }),
    noSpace,
  ],
  [
    'keeps the decision if the cluster has no quorum',
    noSpace,
    planWith({ status: 'PRESENT' }, { blocker: withReason('NO_QUORUM').reason }),
    noSpace,
  ],
])('diffPlacementDecisions %s', (_name, before, plan, expected) => {
  const { toInsert, toDelete } = diffPlacementDecisions(before ? [before] : [], plan);
  // Unchanged decisions are not rewritten.
  const isSame = JSON.stringify(before) === JSON.stringify(expected);
  expect(toDelete).toEqual(before && !isSame ? [before] : []);
  expect(toInsert).toEqual(expected && !isSame ? [expected] : []);
});
