/**
 * The status of a placement in a plan, which says what the node needs. Unlike the status in `placement.ts`, it leaves out
 * what is in the way, because the plan finds that out again.
 */
import type { Reason } from '../../domain/reason.ts';
import type { NodePlacement, PlacementStatus } from './placement.ts';
import type { ReplicationPolicy } from './policy/policy.ts';
import { findNodeExclusion } from './policy/selection.ts';
import { isEdited, isUpToDate } from './replica-classes.ts';
import { describeModifiedCopy, describeUnneededBase, findIntegrityExclusion } from './requirements.ts';
import type { SnapshotTemplate } from './snapshot.ts';

export interface Need {
  status: PlacementStatus;
  /** VMID of the original or replica on the node. */
  vmid?: number;
  /** The reason why no copy is planned. */
  reason?: Reason;
  /** Whether the node already has a current replica, but needs another because the version has several aliases. */
  isAdditional?: boolean;
}

export function describeNeed({ missingReplica, exclusion, vmid }: NodePlacement): Need {
  if (!missingReplica) return { status: 'PRESENT', vmid: vmid ?? undefined };
  const { unusable, isAdditional } = missingReplica;
  const extra = isAdditional && { isAdditional };
  if (unusable && isEdited(unusable))
    return { ...extra, status: 'BLOCKED', vmid: unusable.vmid, reason: describeModifiedCopy(unusable) };
  if (unusable) return { ...extra, status: 'OUTDATED', vmid: unusable.vmid };
  return exclusion ? { status: 'EXCLUDED', reason: exclusion } : { ...extra, status: 'WAITING' };
}

/** A class base without a standing order gets no copies, but may have replicas from before its registration. */
export function describeUnorderedBase(
  base: SnapshotTemplate & { readonly replicas: readonly SnapshotTemplate[] },
  node: string,
  policy: ReplicationPolicy,
): Need {
  const replicas = base.replicas.filter((replica) => replica.node === node);
  const present = base.node === node ? base : replicas.find(isUpToDate);
  if (present) return { status: 'PRESENT', vmid: present.vmid };
  const reason =
    findIntegrityExclusion(base) ?? findNodeExclusion(policy, node) ?? describeUnneededBase(base.vmid, node);
  const [outdated] = replicas;
  return outdated ? { status: 'OUTDATED', vmid: outdated.vmid, reason } : { status: 'EXCLUDED', reason };
}
