import { createSpaceLedger, type Reason, type SpaceLedger } from '../../../guests/index.ts';
import { isReopenedSince } from '../../../inventory/lineage/generation.ts';
import { diffSettings } from '../../../inventory/settings.ts';
import { compareStrings } from '../../../lib/compare.ts';
import { findUnknownPolicyNames } from '../policy/validation.ts';
import {
  buildClusterModel,
  formatPlacementKey,
  type ClusterModel,
  type PlanContext,
  type ObservedPlanTemplate,
  type PlanTemplate,
} from './cluster-model.ts';
import { listMetadataWarnings, listRepairWarnings } from './drift.ts';
import {
  evaluatePlacement,
  isCurrentReplica,
  isRequested,
  listSameNameWarnings,
  type CopyCandidate,
  type PlacementEvaluation,
} from './placement-rules.ts';
import { findRejectionBlocker } from './rejections.ts';
import { planOriginalRemovals, planReplicaRemovals } from './removals.ts';
import { draftStep, type StepDraft } from './step-draft.ts';
import type { PlannedPlacement, Plan, PlanInput, PlannedStep } from './types.ts';

/**
 * Computes the copies and removals that bring a cluster to its desired state. The function is pure and
 * independent of input order. The plan for a fully replicated cluster has no steps.
 */
export function planReplication(input: PlanInput): Plan {
  const { observation, policy } = input;
  const model = buildClusterModel(input);
  const blocker = findClusterBlocker(input);
  const ledger = createSpaceLedger(observation.storages, policy);
  const evaluations = model.sources
    .flatMap((source) => model.nodes.map((node) => evaluatePlacement({ source, node }, { input, model })))
    .sort(bySizeDescending);
  const results = evaluations.map((evaluation) => planPlacement(evaluation, { input, model, ledger }));
  const steps = blocker ? [] : results.flatMap(({ step }) => step ?? []);
  const removals = blocker ? { now: [], later: [] } : planReplicaRemovals({ input, model }, steps);
  const originals = blocker ? { ready: [], deferred: [] } : planOriginalRemovals({ input, model });
  return {
    clusterId: observation.clusterId,
    blocker,
    placements: results.map(({ placement }) => placement).sort(bySourceAndNode),
    steps,
    updates: blocker ? [] : evaluations.flatMap(({ update }) => update ?? []),
    warnings: findUnknownPolicyNames(policy, {
      nodes: observation.nodes.map(({ name }) => name),
      storages: [...new Set(observation.storages.map(({ name }) => name))],
      templates: model.sources,
    }).concat(listMetadataWarnings({ input, model })),
    removals: [...removals.now, ...originals.ready],
    deferredRemovals: originals.deferred,
    laterRemovals: removals.later,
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

/** Plans the step for a needed copy, provided that a suitable storage has enough free space. */
function planPlacement(
  { placement, candidate }: PlacementEvaluation,
  { input, model, ledger }: PlanningContext,
): { placement: PlannedPlacement; step?: PlannedStep } {
  if (!candidate || !isObserved(candidate.source)) return { placement };
  if (!isRequested(input.request, candidate)) {
    const message =
      'The policy requires this replica, but its template or target node was not selected in this replication request';
    return { placement: { ...placement, reason: { code: 'NOT_REQUESTED', message } } };
  }
  const draft = draftStep({
    source: candidate.source,
    copies: [candidate.source, ...findCloneSources(candidate, model)],
    target: candidate.node,
    policy: input.policy,
    model,
    replacesVmid: candidate.outdated?.vmid,
  });
  const result = 'reason' in draft ? draft : admitDraft(draft, { input, model, ledger });
  if ('reason' in result) return { placement: blockPlacement(placement, result.reason) };
  const { step } = result;
  const warnings = [...listRepairWarnings(candidate.outdated), ...result.warnings];
  const optionalWarnings = warnings.length === 0 ? {} : { warnings };
  return { placement: { ...placement, method: step.method, ...optionalWarnings }, step };
}

/**
 * Accepts a drafted step and reserves space for it, unless Proxmox rejected the same copy earlier or there is
 * not enough space.
 */
function admitDraft(
  draft: StepDraft,
  { input, model, ledger }: PlanningContext,
): StepDraft | { reason: Reason } {
  const { step } = draft;
  const past = input.rejections?.find(
    ({ sourceVmid, targetNode }) => sourceVmid === step.sourceVmid && targetNode === step.targetNode,
  );
  const repeated = input.request?.retry ? undefined : findRejectionBlocker(past, step);
  if (repeated) return { reason: repeated };
  const reservation = ledger.reserve(draft.route);
  if ('reason' in reservation) return reservation;
  const source = model.sources.find(({ vmid }) => vmid === step.sourceVmid);
  const nameWarnings =
    source && input.policy.sameName !== 'merge'
      ? listSameNameWarnings({ source, others: model.sameNames.others(source) })
      : [];
  return { ...draft, warnings: [...draft.warnings, ...reservation.warnings, ...nameWarnings] };
}

function blockPlacement(placement: PlannedPlacement, reason: Reason): PlannedPlacement {
  // FAILED means that a copy was attempted; BLOCKED means that none can be attempted.
  const status = reason.code === 'PREVIOUSLY_REJECTED' ? 'FAILED' : 'BLOCKED';
  return { ...placement, status: placement.status === 'OUTDATED' ? 'OUTDATED' : status, reason };
}

/** Lists the current replicas on online nodes that can be cloned instead of the source. */
function findCloneSources({ source }: CopyCandidate, model: ClusterModel): ObservedPlanTemplate[] {
  const online = model.nodes.filter(({ state }) => state === 'ONLINE');
  return (
    online
      .flatMap(({ name }) => model.replicas.get(formatPlacementKey(source.vmid, name)) ?? [])
      .filter(isObserved)
      .filter(({ integrity }) => integrity === 'VERIFIED')
      .filter((copy) => copy.lineage.marked && !copy.seen.lock && isCurrentReplica(copy, source))
      // Accepted manual edits must not spread to other nodes.
      .filter(
        ({ seen }) => diffSettings(seen.details.settings, source.seen?.details.settings ?? {}).length === 0,
      )
      // A replica that was temporarily a regular guest may have been modified.
      .filter((copy) => !isReopenedSince(copy.row, copy.row))
      .sort((a, b) => a.vmid - b.vmid)
  );
}

function isObserved(item: PlanTemplate): item is ObservedPlanTemplate {
  return item.seen !== undefined;
}

/** Sorts the largest copies first, so that a long copy does not delay the end of the run. */
function bySizeDescending(a: PlacementEvaluation, b: PlacementEvaluation): number {
  return getCopyBytes(b) - getCopyBytes(a) || bySourceAndNode(a.placement, b.placement);
}

function getCopyBytes({ candidate }: PlacementEvaluation): number {
  return candidate?.source.seen?.details.diskBytes ?? 0;
}

function bySourceAndNode(a: PlannedPlacement, b: PlannedPlacement): number {
  return a.sourceVmid - b.sourceVmid || compareStrings(a.node, b.node);
}
