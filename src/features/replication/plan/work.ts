/** Decides how a node gets the copy that the evaluation says it lacks: as a new copy, by an update, or not now. */
import type { Reason } from '../../../domain/reason.ts';
import { findBlocker } from '../../../guests/index.ts';
import { getProxmoxName } from '../../../inventory/assigned-name.ts';
import type { ClusterObservation } from '../../../inventory/observation.ts';
import {
  describeNeed,
  isInScope,
  needsNewCopy,
  outdatedKept,
  permitsReplacement,
  permitsUpdate,
  type NodePlacement,
} from '../../placements/index.ts';
import { findRunningStep, isOnline, type PlanContext } from './context.ts';
import { findRepeatedDiskLoss, planReplicaUpdate, type UpdateDraft } from './drift.ts';
import type { PlanSource, PlanTemplate } from './evaluated-scan.ts';
import { listSubstitutes } from './sources.ts';
import type { PlannedPlacement } from './types.ts';

/** A template that must be copied to a node. `outdated` is the replica that the copy would replace. */
export interface CopyCandidate {
  source: PlanSource;
  node: string;
  outdated?: PlanTemplate;
}

/** A placement with the ways in which it can be completed. Routes, space and privileges are checked later. */
export interface PlacementWork {
  placement: PlannedPlacement;
  candidate?: CopyCandidate;
  update?: UpdateDraft;
}

export function findWork(source: PlanSource, evaluated: NodePlacement, context: PlanContext): PlacementWork {
  const { node, missingReplica, exclusion } = evaluated;
  const placement = {
    sourceVmid: source.vmid,
    sourceName: getProxmoxName(source),
    node,
    ...describeNeed(evaluated),
  };
  if (!missingReplica || placement.status === 'BLOCKED') return { placement };
  const running = findRunningStep(context, { vmid: source.vmid, node });
  if (running) {
    const vmid = running.vmid ?? placement.vmid;
    return { placement: { ...placement, status: 'IN_PROGRESS', reason: undefined, vmid } };
  }
  const reason = exclusion ?? findCopyBlocker(source, evaluated, context);
  const outdated = source.replicas.find(({ id }) => id === missingReplica.unusable?.id);
  if (outdated) return findRepair({ source, node, outdated }, { placement, reason }, context);
  if (exclusion) return { placement };
  return reason
    ? { placement: blockPlacement(placement, reason) }
    : { placement, candidate: { source, node } };
}

/** Decides whether a replica that is not current is updated in place, replaced or kept. */
function findRepair(
  candidate: Required<CopyCandidate>,
  { placement, reason }: { placement: PlannedPlacement; reason: Reason | undefined },
  context: PlanContext,
): PlacementWork {
  const { source, node, outdated } = candidate;
  // An update only reads the original's configuration, which a backup does not change.
  const isOnlyBackedUp = reason?.code === 'SOURCE_LOCKED' && source.observed?.details.lock === 'backup';
  const mayUpdate =
    outdated.state === 'PRESENT' &&
    (permitsUpdate(reason) || isOnlyBackedUp) &&
    isInScope(context.request, { vmid: source.vmid, node });
  const update = mayUpdate ? planReplicaUpdate(outdated, source, context) : undefined;
  if (!reason && permitsReplacement(outdated, source.policy.outdated))
    return { placement, candidate, update };
  if (update) return { placement, update };
  if (reason) return { placement: { ...placement, reason } };
  const isBeyondUpdate = mayUpdate && !needsNewCopy(outdated);
  return { placement: { ...placement, reason: outdatedKept, ...(isBeyondUpdate && { isBeyondUpdate }) } };
}

export function blockPlacement(placement: PlannedPlacement, reason: Reason): PlannedPlacement {
  // FAILED means that a copy was attempted; BLOCKED means that none can be attempted.
  const status = reason.code === 'PREVIOUSLY_REJECTED' ? 'FAILED' : 'BLOCKED';
  return { ...placement, status: placement.status === 'OUTDATED' ? 'OUTDATED' : status, reason };
}

/** Finds a problem in the cluster that prevents a required copy. */
function findCopyBlocker(
  source: PlanSource,
  { node, inactiveStorage }: NodePlacement,
  context: PlanContext,
): Reason | undefined {
  const replicas = source.replicas.filter((replica) => replica.node === node);
  // While the source's node is offline, a replica can be cloned instead, but only for a node that has no replica
  // yet. Replacing an existing replica requires a comparison with the source itself.
  const hasSubstitute = replicas.length === 0 && listSubstitutes(source, context).length > 0;
  return (
    findBlocker(context, { node, purpose: 'copy' }) ??
    (hasSubstitute ? undefined : findSourceBlocker(source, context.observation)) ??
    (inactiveStorage === undefined ? undefined : describeInactiveStorage(inactiveStorage, node)) ??
    findRepeatedDiskLoss(replicas.filter(({ state }) => state === 'PRESENT'))
  );
}

/** A copy waits for shared storage, for example after a reboot, so that an outage creates no needless replica. */
function describeInactiveStorage(storage: string, node: string): Reason {
  const message = `Shared storage ${storage} is currently inactive on node ${node}`;
  return { code: 'STORAGE_UNAVAILABLE', message, cause: { type: 'inactive-storage', storage, node } };
}

/** The reason reported for work that an automatic run leaves for a later run (see `PlanInput.postponed`). */
export const postponedReason: Reason = {
  code: 'NOT_REQUESTED',
  message: 'The template has just changed, or its copy was cancelled, so a later run copies it',
};

/** Returns the reason a source cannot currently be copied to any node, if there is one. */
export function findSourceBlocker(source: PlanTemplate, observation: ClusterObservation): Reason | undefined {
  if (!source.observed && isChanging(source, observation)) return postponedReason;
  if (!source.observed || !isOnline(observation, source.node)) {
    const message = `The scan could not read template ${source.vmid} on node ${source.node ?? 'unknown'}`;
    return { code: 'SOURCE_UNAVAILABLE', message };
  }
  if (source.integrity !== 'VERIFIED') {
    const message = `Template ${source.vmid} cannot be copied until it is repaired. ${source.integrityDetail}`;
    return { code: 'SOURCE_NOT_VERIFIED', message };
  }
  const lock = source.observed.lock ?? source.observed.details.lock;
  if (lock === undefined) return undefined;
  if (source.observed.isLockTemporary) {
    const message = `Template ${source.vmid} is locked by a task (${lock}). It can be copied when that task has ended`;
    return { code: 'SOURCE_LOCKED', message, cause: { type: 'task' } };
  }
  // The unlock command appears only in the message, with its condition. It is not offered as a ready-made remedy,
  // because it must not be run during a backup.
  const unlock = `${source.observed.kind === 'qemu' ? 'qm' : 'pct'} unlock ${source.vmid}`;
  return {
    code: 'SOURCE_LOCKED',
    message: `Template ${source.vmid} is locked (${lock}); a later run will retry. If no backup or other task is using it, run "${unlock}" on node ${source.node}`,
  };
}

/**
 * Returns whether a template without an observation is being rebuilt. The scan has then read an earlier build than the
 * recorded one, or an ordinary guest, which counts as the template's end only when Proxmox's list agrees.
 */
function isChanging({ vmid }: PlanTemplate, { templates, guests }: ClusterObservation): boolean {
  const listed = templates.find((template) => template.vmid === vmid);
  if (listed) return listed.isRead && listed.details !== undefined;
  return guests.some((guest) => guest.vmid === vmid && guest.template === false && !guest.failure);
}
