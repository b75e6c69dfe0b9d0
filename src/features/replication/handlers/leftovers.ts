/** Decides how a run continues the work of earlier runs: it reopens their steps and adopts their clones. */
import {
  classifyOwnership,
  formatCloneState,
  hasPartialVolumes,
  inspectVmid,
  readCloneState,
  type GuestInspection,
  type MarkedClone,
} from '../../../guests/index.ts';
import { namesakePattern } from '../../../inventory/assigned-name.ts';
import { findUnconvertedDisk } from '../../../inventory/lineage/conversion.ts';
import { isPublished } from '../../../inventory/lineage/publication.ts';
import type { ClusterObservation } from '../../../inventory/observation.ts';
import type { StepChange, StepRow } from '../../../jobs/index.ts';
import { ignoreProxmoxError } from '../../../proxmox/errors.ts';
import {
  formatAttemptInputs,
  formatReplicaName,
  haveInputsChanged,
  parseAttemptInputs,
  type ReplicationPolicy,
} from '../../placements/index.ts';
import type { Plan, PlannedStep, PlanRequest } from '../plan/types.ts';
import type { ReplicationRunContext } from '../runtime.ts';

/** A failed or cancelled step that may have left a guest at its VMID. */
export interface LeftoverStep {
  step: StepRow;
  /** The result of inspecting the step's VMID, or undefined if the inspection failed. */
  inspection: GuestInspection | undefined;
  /**
   * Whether a later step for the same placement also left a guest. Only one of these steps may be resumed.
   */
  isSuperseded?: boolean;
}

/** Finds steps from earlier runs that still reserve a VMID because their guest was not deleted. */
export async function findLeftoverSteps({
  engine,
  cluster,
  signal,
}: ReplicationRunContext): Promise<LeftoverStep[]> {
  const steps = await engine.store.prisma.replicationStep.findMany({
    where: {
      clusterId: cluster.id,
      // Links recover their own transfers.
      kind: { in: ['REPLICA', 'RECOVER', 'CLASS_BASE', 'CLASS_TEACHER', 'CLASS_STUDENT'] },
      phase: { in: ['FAILED', 'CANCELLED'] },
      vmid: { not: null },
    },
    orderBy: { id: 'asc' },
  });
  return Promise.all(
    steps.map(async (step) => ({
      step,
      isSuperseded: steps.some((other) => other.id > step.id && isSamePlacement(other, step)),
      inspection: await ignoreProxmoxError(inspectVmid(cluster.client, step.vmid ?? 0, signal)),
    })),
  );
}

/** Returns the names of the nodes that the cluster reports as offline. */
export function listOfflineNodes({ nodes }: ClusterObservation): ReadonlySet<string | null> {
  return new Set(nodes.filter(({ state }) => state === 'OFFLINE').map(({ name }) => name));
}

/**
 * Selects the planned copies that need another step in the current run. There are two cases:
 * - Every attempt in this run failed on a source node that is now offline. The failed step cannot be reused,
 *   because it must track its incomplete clone until that node returns.
 * - The node needs an additional replica for another alias. A plan has only one step per placement, so each
 *   additional replica is added after the previous one is done.
 *
 * A copy is omitted if an earlier attempt has left a clone that is still reachable. The next run resumes that clone
 * or rolls it back.
 */
export async function findFollowUpCopies(
  context: ReplicationRunContext,
  runId: number,
  { plan, observation }: { plan: Plan; observation: ClusterObservation },
): Promise<PlannedStep[]> {
  const offline = listOfflineNodes(observation);
  const additional = plan.placements.filter(({ isAdditional }) => isAdditional);
  if (offline.size + additional.length === 0 || plan.steps.length === 0) return [];
  const hasLostSource = (step: StepRow) => step.phase === 'FAILED' && offline.has(step.cloneSourceNode);
  const steps = await context.engine.store.prisma.replicationStep.findMany({ where: { runId } });
  const reachable = (await findLeftoverSteps(context)).filter(
    ({ inspection }) => inspection !== undefined && inspection.state !== 'absent',
  );
  return plan.steps.filter((planned) => {
    const attempts = steps.filter((step) => isSamePlacement(planned, step));
    const hasClone = reachable.some(({ step }) => isSamePlacement(planned, step));
    const needsAdditionalReplica =
      attempts.every(({ phase }) => phase === 'DONE') &&
      additional.some(
        ({ sourceVmid, node }) => sourceVmid === planned.sourceVmid && node === planned.targetNode,
      );
    return attempts.length > 0 && (needsAdditionalReplica || attempts.every(hasLostSource)) && !hasClone;
  });
}

/** Returns every replica name that the policy could generate for the existing templates. */
export function listReplicaNames(
  { templates, nodes }: ClusterObservation,
  policy: ReplicationPolicy,
): Set<string> {
  const pairs = templates.flatMap(({ name, vmid }) => nodes.map((node) => ({ name, vmid, node: node.name })));
  return new Set([
    ...pairs.map((pair) => formatReplicaName(policy.namePattern, pair)),
    ...templates.map((template) => formatReplicaName(namesakePattern, template)),
  ]);
}

export interface CloneAssignment {
  /** Planned steps that can reuse an existing clone that is not recorded in the database. */
  adopted: { step: PlannedStep; untracked: MarkedClone }[];
  /** Clones that are not recorded in the database and that no planned step can reuse. */
  surplus: MarkedClone[];
  /** Planned steps that have no existing clone to reuse. */
  rest: PlannedStep[];
}

/**
 * Matches untracked clones to planned steps. A clone must have the step's source and generation, and be on
 * the target node or on the node that the step migrates from.
 */
export function assignUntrackedClones(
  steps: readonly PlannedStep[],
  untrackedClones: readonly MarkedClone[],
): CloneAssignment {
  const rest = [...steps];
  const adopted: CloneAssignment['adopted'] = [];
  const surplus: MarkedClone[] = [];
  for (const untracked of untrackedClones) {
    const matches = rest.filter((step) => canAdopt(untracked, step));
    const step = matches.find(({ targetNode }) => targetNode === untracked.address.node) ?? matches[0];
    if (step === undefined) surplus.push(untracked);
    else {
      rest.splice(rest.indexOf(step), 1);
      adopted.push({ step, untracked });
    }
  }
  return { adopted, surplus, rest };
}

function canAdopt({ marker, address }: MarkedClone, step: PlannedStep): boolean {
  // An untracked clone has a replica's marker, so it cannot become the copy of a class base.
  if (step.classId !== undefined) return false;
  const sameSource = marker.source === step.sourceVmid && marker.generation === step.sourceGeneration;
  const isOnRoute =
    address.node === step.targetNode || (step.migrate !== undefined && address.node === step.cloneSourceNode);
  return sameSource && isOnRoute && address.kind === step.guestKind;
}

/** Describes how to recover a step that failed or was cancelled in an earlier run. */
export interface Reopening {
  step: StepRow;
  /** The update to the step's database row. It resumes, rolls back or finalizes the step. */
  change: StepChange;
  /** Whether the reopened step replaces the newly planned step for the same template and node. */
  active: boolean;
}

/**
 * Decides how to recover a leftover step: release its VMID if nothing is left, mark it DONE if the template
 * is complete, or else resume or roll it back in this run. Leaves it unchanged if the plan cannot determine
 * whether the replica is needed.
 */
export function reopenStep(
  { step, inspection, isSuperseded = false }: LeftoverStep,
  {
    runId,
    plan,
    request,
    offline,
    nodes,
    storages = [],
  }: {
    runId: number;
    plan: Plan;
    request?: PlanRequest;
    offline?: ReadonlySet<string | null>;
    nodes?: ClusterObservation['nodes'];
    storages?: ClusterObservation['storages'];
  },
): Reopening {
  // The guest could not be inspected, so the step stays as it is, and `active` prevents a second copy for the same
  // placement. There are two exceptions. If the source node is offline, a new step may copy from another source. A
  // guest that is hidden from the account may never become readable, so an explicit retry may create a copy with
  // another VMID.
  if (inspection === undefined) return { step, change: {}, active: !offline?.has(step.cloneSourceNode) };
  if (inspection.state === 'hidden') return { step, change: {}, active: request?.retry !== true };
  const ownership = classifyOwnership(inspection, step);
  // The step's guest is gone, so its VMID can be released. But if an earlier rollback has recorded partially copied
  // volumes, the step must be rolled back again, because nothing else deletes or reports those volumes.
  // That waits while their node is off, and is pointless once the node has left the cluster.
  if (ownership === 'ABSENT' || ownership === 'FOREIGN') {
    const hasLeft = nodes?.every(({ name }) => name !== step.targetNode);
    if (hasLeft || !hasPartialVolumes(step)) return { step, change: { vmid: null }, active: false };
    if (offline?.has(step.targetNode)) return { step, change: {}, active: false };
  }
  const finished =
    ownership === 'OURS' &&
    inspection.state === 'present' &&
    inspection.config.template &&
    findUnconvertedDisk(inspection.config.disks, storages) === undefined;
  // A complete template on the target node counts as done, and a scan records it. A class base that was published
  // from a teacher's VM is the exception: only its step can assign it to the class, so it is rolled back. So is
  // a recovery that still has its marker.
  const needsStep = isPublished(step) || step.kind === 'RECOVER';
  if (finished && inspection.address.node === step.targetNode && !needsStep)
    return { step, change: { ...doneColumns, bytesDone: step.bytesTotal }, active: false };
  const demand = findDemand(step, plan);
  if (demand === 'UNKNOWN' || (demand === 'PLANNED' && isSuperseded))
    return { step, change: {}, active: false };
  return resumeStep(step, { runId, plan, demand });
}

function resumeStep(
  step: StepRow,
  { runId, plan, demand }: { runId: number; plan: Plan; demand: 'PLANNED' | 'EXCLUDED' },
): Reopening {
  const state = readCloneState(step);
  const reset = { runId, attempts: 0, notBefore: null, upid: null, finishedAt: null, rejectedAt: null };
  if (demand === 'PLANNED' && state.verdict === undefined)
    return { step, change: { ...reset, ...refreshFromPlan(step, plan), phase: 'CLONING' }, active: true };
  // If the copy method has changed, only roll back. The newly planned step creates the replica.
  const shouldRetry = demand === 'PLANNED' && !hasMethodChanged(step, plan);
  const parameters = formatCloneState({ ...state, verdict: shouldRetry ? 'RETRY' : 'CANCEL', rounds: 0 });
  // A step that is reopened only for its rollback copies no data. It keeps the time of its failure in `rejectedAt`,
  // because the retry backoff is counted from that time.
  const failedAt = step.rejectedAt ?? (step.phase === 'FAILED' ? step.finishedAt : null);
  const retained = shouldRetry ? refreshFromPlan(step, plan) : { rejectedAt: failedAt, bytesTotal: 0n };
  const change = { ...reset, ...retained, phase: 'ROLLING_BACK', parameters } as const;
  return { step, change, active: shouldRetry || demand !== 'PLANNED' };
}

/** Copies the input fingerprints and size from the plan to the step, unless the copy method has changed. */
function refreshFromPlan(step: StepRow, plan: Plan): StepChange {
  const planned = plan.steps.find((candidate) => isSamePlacement(candidate, step));
  if (planned === undefined || hasMethodChanged(step, plan)) return {};
  return { basis: formatAttemptInputs(planned.inputs), bytesTotal: BigInt(planned.bytes) };
}

/** Returns whether the current plan uses a different clone source, storage or copy method. */
function hasMethodChanged(step: StepRow, { steps }: Plan): boolean {
  const planned = steps.find((candidate) => isSamePlacement(candidate, step));
  if (planned === undefined || step.basis === null) return false;
  return haveInputsChanged(parseAttemptInputs(step.basis), { method: planned.inputs.method });
}

/**
 * Determines whether the plan still needs the step's guest. Guests other than replicas are recreated only on
 * request.
 */
function findDemand(step: StepRow, { steps, placements }: Plan): 'PLANNED' | 'EXCLUDED' | 'UNKNOWN' {
  if (step.kind !== 'REPLICA') return 'EXCLUDED';
  if (steps.some((planned) => isSamePlacement(planned, step))) return 'PLANNED';
  const placement = placements.find(
    ({ sourceVmid, node }) => sourceVmid === step.sourceVmid && node === step.targetNode,
  );
  if (placement === undefined) return 'EXCLUDED';
  const isUnneeded = placement.status === 'PRESENT' || placement.status === 'EXCLUDED';
  // If the copy is blocked or waits for a retry, finish a pending rollback now instead of with the next attempt.
  // The leftover guest may occupy the very space that the next attempt needs.
  const isHeldBack = placement.reason !== undefined && placement.reason.code !== 'NOT_REQUESTED';
  return isUnneeded || (isHeldBack && readCloneState(step).verdict !== undefined) ? 'EXCLUDED' : 'UNKNOWN';
}

const doneColumns = { phase: 'DONE', errorCode: null, errorMessage: null, errorDetail: null } as const;

export function isSamePlacement(
  planned: Pick<StepRow, 'kind' | 'sourceVmid' | 'targetNode'>,
  step: Pick<StepRow, 'kind' | 'sourceVmid' | 'targetNode'>,
): boolean {
  return (
    step.kind === planned.kind &&
    planned.sourceVmid === step.sourceVmid &&
    planned.targetNode === step.targetNode
  );
}
