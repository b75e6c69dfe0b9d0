import type { Reason } from '../../../domain/reason.ts';
import { createSpaceLedger, type PlannedUpdate, type SpaceLedger } from '../../../guests/index.ts';
import { compareStrings } from '../../../lib/compare.ts';
import { decideRetry, findFailure, findUnknownPolicyNames, formatWorkKey } from '../../placements/index.ts';
import { listBaseContexts } from './bases.ts';
import { buildClusterModel, type PlanContext, type PlanTemplate } from './cluster-model.ts';
import { listRepairWarnings } from './drift.ts';
import {
  evaluatePlacement,
  isRequested,
  listSameNameNotes,
  listSameNameWarnings,
  postponedReason,
  type PlacementEvaluation,
} from './placement-rules.ts';
import { planOriginalRemovals, planReplicaRemovals } from './removals.ts';
import { listCopies, planSources } from './sources.ts';
import { draftStep, type StepDraft } from './step-draft.ts';
import type { Plan, PlanInput, PlannedPlacement, PlannedStep } from './types.ts';

/**
 * Computes the copies and removals that bring a cluster to its desired state. The function is pure and
 * independent of input order. The plan for a fully replicated cluster has no steps.
 */
export function planReplication(input: PlanInput): Plan {
  const { observation, policy } = input;
  const model = buildClusterModel(input);
  const blocker = findClusterBlocker(input);
  const ledger = createSpaceLedger(observation.storages, policy);
  const bases = listBaseContexts({ input, model });
  const baseVmids = new Set(bases.flatMap((base) => base.model.sources.map(({ vmid }) => vmid)));
  const sources = model.sources.filter(({ vmid }) => !baseVmids.has(vmid));
  // The originals reserve their space first, so that their plan does not depend on any base.
  const parts = [
    planTemplates(sources, { input, model, ledger }),
    ...bases.map((base) => planTemplates(base.model.sources, { ...base, ledger })),
  ];
  const work = blocker ? [] : parts;
  const originals = blocker ? { ready: [], deferred: [] } : planOriginalRemovals({ input, model });
  return {
    clusterId: observation.clusterId,
    blocker,
    placements: parts.flatMap(({ placements }) => placements).sort(bySourceAndNode),
    steps: work.flatMap(({ steps }) => steps),
    storageUse: sumStorageUse(work.flatMap(({ drafts }) => drafts)),
    updates: work.flatMap(({ updates }) => updates),
    warnings: findUnknownPolicyNames(policy, {
      nodes: observation.nodes.map(({ name }) => name),
      storages: [...new Set(observation.storages.map(({ name }) => name))],
      templates: model.sources,
    }),
    notes: listSameNameNotes({ input, model }),
    removals: [...work.flatMap(({ removals }) => removals.now), ...originals.ready],
    deferredRemovals: [...work.flatMap(({ removals }) => removals.deferred), ...originals.deferred],
    laterRemovals: work.flatMap(({ removals }) => removals.later),
  };
}

/** Plans the copies, updates and removals of the templates that share a policy. */
function planTemplates(sources: readonly PlanTemplate[], context: PlanningContext) {
  const results = sources
    .flatMap((source) => context.model.nodes.map((node) => evaluatePlacement({ source, node }, context)))
    .sort(bySizeDescending)
    .map((evaluation) => planPlacement(evaluation, context));
  const drafts = results.flatMap(({ draft }) => draft ?? []);
  const steps = addSources(drafts, context);
  return {
    placements: results.map(({ placement }) => placement),
    drafts,
    steps,
    updates: results.flatMap(({ update }) => update ?? []),
    removals: planReplicaRemovals(context, steps),
  };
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
function planPlacement(evaluation: PlacementEvaluation, context: PlanningContext): PlacementPlan {
  const { placement, update } = evaluation;
  if (!update) return planCopy(evaluation, context);
  const replacement = update.prefersReplacement ? planCopy(evaluation, context) : undefined;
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
function planCopy(
  { placement, candidate }: PlacementEvaluation,
  { input, model, ledger }: PlanningContext,
): PlacementPlan {
  const copies = candidate ? listCopies(candidate.source, { input, model }) : [];
  const [reference] = copies;
  if (!candidate || !reference) return { placement };
  if (!isRequested(input.request, candidate)) {
    const message =
      'The policy requires this replica, but its template or target node was not selected in this replication request';
    return { placement: { ...placement, reason: { code: 'NOT_REQUESTED', message } } };
  }
  const draft = draftStep({
    source: candidate.source,
    reference,
    copies,
    target: candidate.node,
    policy: input.policy,
    model,
    replacesVmid: candidate.outdated?.vmid,
    reservedNames: input.reservedNames,
    yieldsName: input.yieldingNodes?.get(candidate.source.vmid)?.includes(candidate.node),
  });
  const result = 'reason' in draft ? draft : admitDraft(draft, { input, model, ledger });
  if ('reason' in result) return { placement: blockPlacement(placement, result.reason) };
  const { step } = result;
  if (input.postponed?.has(formatWorkKey({ vmid: step.sourceVmid, node: step.targetNode })))
    return { placement: { ...placement, reason: postponedReason, ...markEarlyRetry(result) } };
  const warnings = [...listRepairWarnings(candidate.outdated), ...result.warnings];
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
  { input, model, ledger }: PlanningContext,
): (StepDraft & { canRetryEarly: boolean }) | { reason: Reason } {
  const { step } = draft;
  const failure = findFailure(input.failures, { ...step, node: step.targetNode });
  const { observation, request } = input;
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
  const source = model.sources.find(({ vmid }) => vmid === step.sourceVmid);
  const nameWarnings =
    source && input.policy.sameName !== 'merge'
      ? listSameNameWarnings({ source, others: model.listSameNames(source) })
      : [];
  const warnings = [...draft.warnings, ...reservation.warnings, ...nameWarnings];
  return { ...draft, step: { ...step, inputs }, warnings, canRetryEarly };
}

function blockPlacement(placement: PlannedPlacement, reason: Reason): PlannedPlacement {
  // FAILED means that a copy was attempted; BLOCKED means that none can be attempted.
  const status = reason.code === 'PREVIOUSLY_REJECTED' ? 'FAILED' : 'BLOCKED';
  return { ...placement, status: placement.status === 'OUTDATED' ? 'OUTDATED' : status, reason };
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
function bySizeDescending(a: PlacementEvaluation, b: PlacementEvaluation): number {
  return getCopyBytes(b) - getCopyBytes(a) || bySourceAndNode(a.placement, b.placement);
}

function getCopyBytes({ candidate }: PlacementEvaluation): number {
  return candidate?.source.observed?.details.diskBytes ?? 0;
}

function bySourceAndNode(a: PlannedPlacement, b: PlannedPlacement): number {
  return a.sourceVmid - b.sourceVmid || compareStrings(a.node, b.node);
}
