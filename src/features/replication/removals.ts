import type { Reason } from '../../domain/reason.ts';
import {
  checkOriginalRemoval,
  checkRemoval,
  checkRepurposed,
  describeBeingCloned,
  describeHidden,
  inspectVmid,
  isBeingCloned,
  shareReads,
  type RetiredOriginal,
  type SharedReads,
} from '../../guests/index.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { isProxmoxError } from '../../proxmox/errors.ts';
import type { DeferredRemoval, RemovalBlockerCode, ReplicaRemoval } from './types.ts';

export interface GuestToRemove {
  vmid: number;
  /** The source VMID expected in the guest's lineage marker. */
  sourceVmid: number;
  /** The expected name and generation of the guest, if it is an original. */
  original?: RetiredOriginal;
}

export interface PartitionedRemovals<Target> {
  remove: Target[];
  keep: (Target & { reason: Reason<RemovalBlockerCode> })[];
}

/**
 * Determines which guests can be removed and which are blocked, without changing anything. Omits guests that
 * no longer exist.
 *
 * @throws {ProxmoxError} If a check fails for a reason other than an unreachable node.
 */
export async function partitionRemovals<Target extends GuestToRemove>(
  access: { client: ProxmoxClient; signal?: AbortSignal },
  targets: readonly Target[],
  check = (target: Target, reads: SharedReads) => checkTarget(access, target, reads),
): Promise<PartitionedRemovals<Target>> {
  const partitioned: PartitionedRemovals<Target> = { remove: [], keep: [] };
  const reads = shareReads(access.client, access.signal);
  for (const target of targets) {
    const result = await check(target, reads);
    if (result === 'REMOVABLE') partitioned.remove.push(target);
    else if (result !== 'GONE') partitioned.keep.push({ ...target, reason: result });
  }
  return partitioned;
}

/**
 * Partitions the removals of a plan. A guest whose check fails is kept and reported, so that the rest of the
 * plan can proceed. A template that is being cloned is left to a later plan.
 */
export function partitionPlannedRemovals<Target extends GuestToRemove & { node: string }>(
  access: { client: ProxmoxClient; signal?: AbortSignal },
  targets: readonly Target[],
): Promise<PartitionedRemovals<Target>> {
  return partitionRemovals(access, targets, async (target, reads) => {
    try {
      const result = await checkTarget(access, target, reads);
      if (result === 'GONE') return result;
      // A clone shows as a lock in a container's configuration, and not at all in that of a VM.
      const mayBeCloned = result === 'REMOVABLE' || result.code === 'LOCKED';
      return mayBeCloned && (await isBeingCloned(access, target)) ? describeBeingCloned(target.vmid) : result;
    } catch (error) {
      if (!isProxmoxError(error)) throw error;
      const message = `Cannot check whether guest ${target.vmid} is safe to remove, so the next run will check again: ${error.message}`;
      return { code: 'CHECK_FAILED', message };
    }
  });
}

async function checkTarget(
  { client, signal }: { client: ProxmoxClient; signal?: AbortSignal },
  { vmid, sourceVmid, original }: GuestToRemove,
  reads: SharedReads,
): Promise<'REMOVABLE' | 'GONE' | Reason<RemovalBlockerCode>> {
  try {
    const listed = (await reads.listResources()).guests.find((other) => other.vmid === vmid);
    const guest = await inspectVmid(
      client,
      listed ? { kind: listed.kind, node: listed.node, vmid } : vmid,
      signal,
    );
    if (guest.state === 'absent') return 'GONE';
    if (guest.state === 'hidden') return describeHidden(vmid);
    if (original)
      return (await checkOriginalRemoval({ client, signal, guest, original, reads })) ?? 'REMOVABLE';
    if (guest.marker?.source === sourceVmid)
      return (
        (await checkRepurposed({ client, signal }, guest)) ??
        (await checkRemoval({ client, signal, guest, stop: false, reads })) ??
        'REMOVABLE'
      );
    const message = `Cannot remove guest ${vmid}: its notes do not identify it as a replica of ${sourceVmid}.`;
    return { code: 'NOT_MANAGED', message };
  } catch (error) {
    if (isProxmoxError(error, 'NODE_UNREACHABLE'))
      return { code: 'NODE_UNREACHABLE', message: `Cannot remove guest ${vmid} yet: ${error.message}` };
    throw error;
  }
}

/** Converts the ready and blocked removals to their API representation. */
export function describeRemovals({ remove, keep }: PartitionedRemovals<ReplicaRemoval>): {
  remove: ReplicaRemoval[];
  keep: DeferredRemoval[];
} {
  return {
    remove: remove.map(toReplicaRemoval),
    keep: keep.map(({ reason, ...replica }) => ({
      ...toReplicaRemoval(replica),
      reasonCode: reason.code,
      reason: reason.message,
    })),
  };
}

function toReplicaRemoval({
  vmid,
  name,
  node,
  sourceVmid,
  cause,
  removeAfter,
}: ReplicaRemoval): ReplicaRemoval {
  return { vmid, name, node, sourceVmid, cause, removeAfter };
}
