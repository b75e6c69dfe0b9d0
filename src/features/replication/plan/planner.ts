/**
 * Plans how a cluster reaches what its evaluation asks for: the source, route, storage, space and order of each copy.
 * What the planner finds in the way returns to the evaluation as a blocker (see `findings.ts`).
 */
import type { Reason } from '../../../domain/reason.ts';
import { getTemplateRole } from '../../../domain/template-role.ts';
import { createSpaceLedger, type PlannedUpdate, type SpaceLedger } from '../../../guests/index.ts';
import { getProxmoxName } from '../../../inventory/assigned-name.ts';
import { compareStrings } from '../../../lib/compare.ts';
import {
  decideRetry,
  describeUnorderedBase,
  findFailure,
  formatWorkKey,
  isInScope,
  toBlockerRow,
} from '../../placements/index.ts';
import { describeHosts, type PlanContext } from './context.ts';
import { listRepairWarnings } from './drift.ts';
import { isFollowingReplica, reevaluate, type PlanSource } from './evaluated-scan.ts';
import { listPlanBlockers } from './findings.ts';
import { planRemovalsWithMisplaced } from './misplaced.ts';
import { planOriginalRemovals } from './removals.ts';
import { listSameNameNotes, listSameNameWarnings } from './same-names.ts';
import { listCopies, planSources } from './sources.ts';
import { draftStep, type StepDraft } from './step-draft.ts';
import type { Plan, PlanInput, PlannedPlacement, PlannedStep } from './types.ts';
import { blockPlacement, findWork, postponedReason, type PlacementWork } from './work.ts';

/**
 * Computes the copies and removals that bring a cluster to its desired state. The function is pure and
 * independent of input order. The plan for a fully replicated cluster has no steps.
 *
 * If the copy of a merged original is blocked, the evaluation may choose another one for that node. So the cluster is
 * evaluated again with that blocker, and planned again.
 */
export function planReplication(input: PlanInput): Plan {
  const plan = planEvaluation({ ...input, ...describeHosts(input.observation) });
  const found = listNewSourceBlockers(plan, input);
  if (found.length === 0) return plan;
  const blockers = [...input.snapshot.blockers, ...found.map(({ row }) => row)];
  const next = planReplication(reevaluate(input, { blockers }));
  const passedOver = found.filter(({ blocker: { vmid, node } }) =>
    next.placements.some(
      (other) => other.sourceVmid === vmid && other.node === node && other.status === 'EXCLUDED',
    ),
  );
  return { ...next, passedOver: [...passedOver.map(({ blocker }) => blocker), ...next.passedOver] };
}

/** Lists the blocked copies of merged originals that the evaluation does not know of yet. */
function listNewSourceBlockers(plan: Plan, { originals, evaluation, policy }: PlanInput) {
  const merged = originals.filter(({ mergedWith }) => mergedWith.length > 0);
  return listPlanBlockers(plan).flatMap((blocker) => {
    const original = merged.find(({ vmid }) => vmid === blocker.vmid);
    if (!original || blocker.kind !== 'BLOCKED') return [];
    const isKnown = evaluation.blockers.some(
      ({ subject, vmid, node }) => subject === 'replicas' && vmid === blocker.vmid && node === blocker.node,
    );
    return isKnown ? [] : { blocker, row: toBlockerRow(blocker, original, policy) };
  });
}

function planEvaluation(context: PlanContext): Plan {
  const { observation, policy, evaluation, originals, bases } = context;
  const blocker = findClusterBlocker(context);
  const ledger = createSpaceLedger(observation.storages, policy);
  // The originals reserve their space first, so that their plan does not depend on any base.
  const parts = [originals, ...bases.map((base) => [base])].map((sources) =>
    planTemplates(sources, { ...context, ledger }),
  );
  const work = blocker ? [] : parts;
  const steps = work.flatMap((part) => part.steps);
  const copies = blocker ? { now: [], later: [], deferred: [] } : planRemovalsWithMisplaced(context, steps);
  const retired = blocker ? { ready: [], deferred: [] } : planOriginalRemovals(context);
  return {
    clusterId: observation.clusterId,
    blocker,
    placements: [...parts.flatMap(({ placements }) => placements), ...listUnorderedBases(context)].sort(
      bySourceAndNode,
    ),
    passedOver: [],
    steps,
    storageUse: sumStorageUse(work.flatMap(({ drafts }) => drafts)),
    updates: work.flatMap(({ updates }) => updates),
    warnings: [...evaluation.policyWarnings],
    notes: listSameNameNotes(context),
    removals: [...copies.now, ...retired.ready],
    deferredRemovals: [...copies.deferred, ...retired.deferred],
    laterRemovals: copies.later,
  };
}

/** Plans the copies and updates of the templates that share a policy. */
function planTemplates(sources: readonly PlanSource[], context: PlanningContext) {
  const results = sources
    .flatMap((source) => source.placements.map((placement) => findWork(source, placement, context)))
    .sort(bySizeDescending)
    .map((work) => planPlacement(work, context));
  const drafts = results.flatMap(({ draft }) => draft ?? []);
  return {
    placements: results.map(({ placement }) => placement),
    drafts,
    steps: addSources(drafts, context),
    updates: results.flatMap(({ update }) => update ?? []),
  };
}

/** Says why the other bases of classes are not copied. */
function listUnorderedBases({ templates, bases, nodes, policy }: PlanContext): PlannedPlacement[] {
  return templates
    .filter((row) => getTemplateRole(row) === 'class-base' && !row.isBaseCopy)
    .filter((row) => !bases.some(({ id }) => id === row.id))
    .map((row) => ({
      ...row,
      replicas: templates.filter((copy) => isFollowingReplica(copy) && copy.sourceVmid === row.vmid),
    }))
    .flatMap((base) =>
      nodes.map(({ name: node }) => ({
        sourceVmid: base.vmid,
        sourceName: getProxmoxName(base),
        node,
        ...describeUnorderedBase(base, node, policy),
      })),
    );
}

/** Returns the reason no work can start on the cluster, if any. */
function findClusterBlocker({ observation, policy }: PlanInput): Reason | undefined {
  const { reachable, quorate, clusterId, failure, guestsHidden } = observation;
  if (!reachable) {
    return {
      code: 'CLUSTER_UNREACHABLE',
      message: failure?.message ?? `Cluster ${clusterId} is unreachable`,
    };
  }
  if (guestsHidden) return { code: 'NO_GUESTS_VISIBLE', message: guestsHidden.message };
  if (quorate === false) {
    return { code: 'NO_QUORUM', message: `Cluster ${clusterId} has no quorum and rejects all changes` };
  }
  return policy.paused
    ? { code: 'PAUSED', message: `Replication of cluster ${clusterId} is paused` }
    : undefined;
}

interface PlanningContext extends PlanContext {
  ledger: SpaceLedger;
}

interface PlacementPlan {
  placement: PlannedPlacement;
  draft?: StepDraft;
  update?: PlannedUpdate;
}

/**
 * Plans the work for one placement: an in-place update, a new copy, or nothing. An update is preferred, unless it
 * has failed repeatedly and a new copy is possible.
 */
function planPlacement(work: PlacementWork, context: PlanningContext): PlacementPlan {
  const { placement, update } = work;
  if (!update) return planCopy(work, context);
  const replacement = update.prefersReplacement ? planCopy(work, context) : undefined;
  if (replacement?.draft) return replacement;
  if (update.wait) return { placement: blockPlacement(placement, update.wait) };
  const warnings = listRepairWarnings(update.copy);
  return {
    placement: { ...placement, method: 'UPDATE', warnings, ...markEarlyRetry(update) },
    update: update.step,
  };
}

function markEarlyRetry({
  canRetryEarly,
}: {
  canRetryEarly: boolean;
}): Pick<PlannedPlacement, 'canRetryEarly'> {
  return canRetryEarly ? { canRetryEarly } : {};
}

/** Plans the step for a needed copy, provided that a suitable storage has enough free space. */
function planCopy({ placement, candidate }: PlacementWork, context: PlanningContext): PlacementPlan {
  const copies = candidate ? listCopies(candidate.source, context) : [];
  const [reference] = copies;
  if (!candidate || !reference) return { placement };
  const { source, node, outdated } = candidate;
  if (!isInScope(context.request, { vmid: source.vmid, node })) {
    const message =
      'The policy requires this replica, but its template or target node was not selected in this replication request';
    return { placement: { ...placement, reason: { code: 'NOT_REQUESTED', message } } };
  }
  const draft = draftStep({ source, reference, copies, target: node, replacesVmid: outdated?.vmid }, context);
  const result = 'reason' in draft ? draft : admitDraft(draft, context);
  if ('reason' in result) return { placement: blockPlacement(placement, result.reason) };
  const { step } = result;
  if (context.postponed?.has(formatWorkKey({ vmid: step.sourceVmid, node: step.targetNode })))
    return { placement: { ...placement, reason: postponedReason, ...markEarlyRetry(result) } };
  const warnings = [...listRepairWarnings(outdated), ...result.warnings];
  const optionalWarnings = warnings.length === 0 ? {} : { warnings };
  return {
    placement: { ...placement, method: step.method, ...optionalWarnings, ...markEarlyRetry(result) },
    draft: result,
  };
}

/**
 * Accepts a drafted step and reserves space for it, unless it must wait after a failure or there is not enough
 * space.
 */
function admitDraft(
  draft: StepDraft,
  context: PlanningContext,
): (StepDraft & { canRetryEarly: boolean }) | { reason: Reason } {
  const { step } = draft;
  const { observation, request, failures, ledger } = context;
  const failure = findFailure(failures, { ...step, node: step.targetNode });
  const query = {
    inputs: step.inputs,
    now: observation.at,
    clusters: [observation],
    isForced: request?.retry,
  };
  const { wait, canRetryEarly, inputs } = decideRetry(failure, query);
  if (wait) return { reason: wait };
  const reservation = ledger.reserve(draft.route);
  if ('reason' in reservation) return reservation;
  const nameWarnings = listSameNameWarnings(step.sourceVmid, context);
  const warnings = [...draft.warnings, ...reservation.warnings, ...nameWarnings];
  return { ...draft, step: { ...step, inputs }, warnings, canRetryEarly };
}

function addSources(drafts: readonly StepDraft[], context: PlanningContext): PlannedStep[] {
  const bySource = Map.groupBy(drafts, ({ step }) => step.sourceVmid);
  return drafts.map((draft) => ({
    ...draft.step,
    sources: planSources(draft, bySource.get(draft.step.sourceVmid) ?? [], context),
  }));
}

function sumStorageUse(drafts: readonly StepDraft[]): Plan['storageUse'] {
  const uses = drafts.flatMap(({ route }) => route.permanent);
  return [...Map.groupBy(uses, ({ key }) => key)]
    .map(([storage, group]) => ({
      storage,
      bytes: group.reduce((sum, { bytes, data = bytes }) => sum + data, 0),
    }))
    .sort((a, b) => compareStrings(a.storage, b.storage));
}

/** Sorts the largest copies first, so that a long copy does not delay the end of the run. */
function bySizeDescending(a: PlacementWork, b: PlacementWork): number {
  return getCopyBytes(b) - getCopyBytes(a) || bySourceAndNode(a.placement, b.placement);
}

function getCopyBytes({ candidate }: PlacementWork): number {
  return candidate?.source.observed?.details.diskBytes ?? 0;
}

function bySourceAndNode(a: PlannedPlacement, b: PlannedPlacement): number {
  return a.sourceVmid - b.sourceVmid || compareStrings(a.node, b.node);
}
