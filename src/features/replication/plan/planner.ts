import { createSpaceLedger, type Reason, type SpaceLedger } from '../../../guests/index.ts';
import { isReopenedSince } from '../../../inventory/lineage/generation.ts';
import { compareStrings } from '../../../lib/compare.ts';
import { findUnknownPolicyNames } from '../policy/validation.ts';
import {
  buildClusterModel,
  formatPlacementKey,
  type ClusterModel,
  type ObservedPlanTemplate,
  type PlanTemplate,
} from './cluster-model.ts';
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
import type { PastRejection, PlannedPlacement, Plan, PlanInput, PlannedStep } from './types.ts';

/**
 * What should be there minus what is there. Pure: the same input, in whatever order its lists are, gives the same plan,
 * and the plan of a cluster in which everything wanted is there has no steps.
 */
export function planReplication(input: PlanInput): Plan {
  const { observation, policy } = input;
  const model = buildClusterModel(input);
  const blocker = findClusterBlocker(input);
  const ledger = createSpaceLedger(observation.storages, policy.overcommit);
  const placed = model.sources
    .flatMap((source) => model.nodes.map((node) => evaluatePlacement({ source, node }, { input, model })))
    .sort(bySizeDescending);
  const results = placed.map((one) => planPlacement(one, { input, model, ledger }));
  const steps = blocker ? [] : results.flatMap(({ step }) => step ?? []);
  const removals = blocker ? { now: [], later: [] } : planReplicaRemovals({ input, model, policy }, steps);
  const originals = blocker ? { ready: [], deferred: [] } : planOriginalRemovals({ input, model });
  return {
    clusterId: observation.clusterId,
    blocker,
    placements: results.map(({ placement }) => placement).sort(bySourceAndNode),
    steps,
    remarks: findUnknownPolicyNames(policy, {
      nodes: observation.nodes.map(({ name }) => name),
      storages: [...new Set(observation.storages.map(({ name }) => name))],
      templates: model.sources,
    }),
    removals: [...removals.now, ...originals.ready],
    deferredOriginals: originals.deferred,
    laterRemovals: removals.later,
  };
}

/** Why nothing at all is begun. */
function findClusterBlocker({ observation, policy }: PlanInput): Reason | undefined {
  const { reachable, quorate, clusterId, failure, guestsHidden } = observation;
  if (!reachable) {
    return {
      code: 'CLUSTER_UNREACHABLE',
      message: failure?.message ?? `Cluster ${clusterId} cannot be reached`,
    };
  }
  if (guestsHidden) return { code: 'NO_GUESTS_VISIBLE', message: guestsHidden.message };
  if (quorate === false) {
    return { code: 'NO_QUORUM', message: `Cluster ${clusterId} has no quorum and refuses every change` };
  }
  return policy.paused
    ? { code: 'PAUSED', message: `Replication of cluster ${clusterId} is paused` }
    : undefined;
}

interface PlanningContext {
  input: PlanInput;
  model: ClusterModel;
  ledger: SpaceLedger;
}

/** Storage and space have the last word on an opening. */
function planPlacement(
  { placement, candidate }: PlacementEvaluation,
  { input, model, ledger }: PlanningContext,
): { placement: PlannedPlacement; step?: PlannedStep } {
  if (!candidate || !isObserved(candidate.source)) return { placement };
  if (!isRequested(input.request, candidate)) {
    const message = 'It is wanted, but this request asks for other templates or nodes';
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
  const { step, warnings } = result;
  const told = warnings.length === 0 ? {} : { warnings };
  return { placement: { ...placement, way: step.way, ...told }, step };
}

/** A draft may be carried out unless it was refused before, or there is no room. */
function admitDraft(
  draft: StepDraft,
  { input, model, ledger }: PlanningContext,
): StepDraft | { reason: Reason } {
  const { step } = draft;
  const past = input.request?.retry ? undefined : findPastRejection(step, input);
  const repeated = findRejectionBlocker(past, step);
  if (repeated) return { reason: repeated };
  const room = ledger.reserve(draft.route);
  if ('reason' in room) return room;
  const source = model.sources.find(({ vmid }) => vmid === step.sourceVmid);
  const named = source ? listSameNameWarnings({ source, others: model.sameNames.others(source) }) : [];
  return { ...draft, warnings: [...draft.warnings, ...room.warnings, ...named] };
}

function findPastRejection(step: PlannedStep, { rejections = [] }: PlanInput): PastRejection | undefined {
  return rejections.find(
    ({ sourceVmid, targetNode }) => sourceVmid === step.sourceVmid && targetNode === step.targetNode,
  );
}

function blockPlacement(placement: PlannedPlacement, reason: Reason): PlannedPlacement {
  // What was tried and refused has failed; what nobody would try is not possible.
  const status = reason.code === 'REFUSED_BEFORE' ? 'FAILED' : 'NOT_POSSIBLE';
  return { ...placement, status: placement.status === 'OUTDATED' ? 'OUTDATED' : status, reason };
}

/** Current replicas that were seen on nodes that are online, and can be copied instead of the source. */
function findCloneSources({ source }: CopyCandidate, model: ClusterModel): ObservedPlanTemplate[] {
  const online = model.nodes.filter(({ state }) => state === 'ONLINE');
  return (
    online
      .flatMap(({ name }) => model.replicas.get(formatPlacementKey(source.vmid, name)) ?? [])
      .filter(isObserved)
      .filter((copy) => copy.lineage.marked && !copy.seen.lock && isCurrentReplica(copy, source))
      // One that was no template in between may hold anything.
      .filter((copy) => !isReopenedSince(copy.row, copy.row))
      .sort((a, b) => a.vmid - b.vmid)
  );
}

function isObserved(item: PlanTemplate): item is ObservedPlanTemplate {
  return item.seen !== undefined;
}

/** Longest copies first: whoever takes the steps in this order is not left waiting for a long one at the end. */
function bySizeDescending(a: PlacementEvaluation, b: PlacementEvaluation): number {
  return getCopyBytes(b) - getCopyBytes(a) || bySourceAndNode(a.placement, b.placement);
}

function getCopyBytes({ candidate }: PlacementEvaluation): number {
  return candidate?.source.seen?.details.diskBytes ?? 0;
}

function bySourceAndNode(a: PlannedPlacement, b: PlannedPlacement): number {
  return a.sourceVmid - b.sourceVmid || compareStrings(a.node, b.node);
}
