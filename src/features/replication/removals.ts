import type { Template } from '../../../prisma/generated/sqlite/client.ts';
import {
  checkOriginalRemoval,
  checkRemoval,
  checkRepurposed,
  describeHidden,
  findConfirmationError,
  inspectVmid,
  toNewStep,
  toRemoveStepSpec,
  type RemovalTarget,
  type RetiredOriginal,
} from '../../guests/index.ts';
import { fromRowKind } from '../../inventory/template-rows.ts';
import {
  createToken,
  getCluster,
  JobError,
  submitRun,
  type Engine,
  type EngineCluster,
} from '../../jobs/index.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { isProxmoxError } from '../../proxmox/errors.ts';
import type { DeferredRemoval, KeepReason, RemovalRequest, RemovalResult, ReplicaRemoval } from './types.ts';

type RequestedRemoval = RemovalTarget & ReplicaRemoval;

/**
 * Queues the removal of replicas and reports which removals are currently blocked. Blocked removals are
 * queued too, and are checked again when their step executes.
 *
 * @throws {JobError} `TEMPLATE_NOT_FOUND`, `NOT_A_REPLICA`, `CLUSTER_NOT_FOUND`, `CONFIRMATION_NEEDED`, or
 * `CLUSTER_UNREACHABLE` (dry runs only).
 */
export async function removeReplicas(engine: Engine, request: RemovalRequest): Promise<RemovalResult> {
  const { clusterId, vmids, trigger, idempotencyKey, confirm, dryRun = false } = request;
  const cluster = getCluster(engine, clusterId);
  const uniqueVmids = [...new Set(vmids)];
  const rows = await engine.store.prisma.template.findMany({
    where: { clusterId, vmid: { in: uniqueVmids } },
  });
  const targets = uniqueVmids.map((vmid) => {
    const row = rows.find((candidate) => candidate.vmid === vmid && candidate.state !== 'MISSING');
    return toRequestedRemoval(row, { clusterId, vmid });
  });
  const preview = describeRemovals(await checkRemovals(cluster, targets, dryRun));
  if (dryRun) return preview;
  const unconfirmed = findConfirmationError({ count: uniqueVmids.length, name: clusterId, confirm });
  if (unconfirmed !== undefined) throw new JobError('CONFIRMATION_NEEDED', unconfirmed);
  const run = await submitRun(engine, {
    kind: 'REMOVAL',
    clusterId,
    trigger,
    idempotencyKey,
    request: { vmids: uniqueVmids },
    steps: targets.map((replica) => toNewStep(toRemoveStepSpec(replica, createToken(engine.random)))),
  });
  return { ...preview, run };
}

/**
 * Checks whether the removals are blocked. If the cluster is unreachable, a dry run fails, but a real run
 * continues because its steps repeat the check.
 */
async function checkRemovals(
  { id, client }: EngineCluster,
  targets: readonly RequestedRemoval[],
  dryRun: boolean,
): Promise<PartitionedRemovals<RequestedRemoval>> {
  try {
    return await partitionRemovals({ client }, targets);
  } catch (error) {
    if (!isProxmoxError(error)) throw error;
    if (!dryRun) return { remove: [...targets], keep: [] };
    const message = `Cannot query cluster "${id}": ${error.message}`;
    throw new JobError('CLUSTER_UNREACHABLE', message, { cause: error });
  }
}

function toRequestedRemoval(
  row: Template | undefined,
  { clusterId, vmid }: { clusterId: string; vmid: number },
): RequestedRemoval {
  if (row === undefined || row.node === null) {
    throw new JobError(
      'TEMPLATE_NOT_FOUND',
      `Template ${vmid} was not found in cluster ${clusterId}. Check the VMID or scan the cluster.`,
    );
  }
  if (!row.isReplica || row.sourceVmid === null) {
    throw new JobError('NOT_A_REPLICA', `Template ${vmid} is an original; only replicas can be removed.`);
  }
  if (row.isClassTemplate) {
    const owner = row.classId === null ? 'a class' : `class ${row.classId}`;
    throw new JobError(
      'NOT_A_REPLICA',
      `Template ${vmid} is a base template of ${owner}, whose VMs depend on it. To remove both the class and the template, run: hub class delete`,
    );
  }
  const { node, name, kind, sourceVmid } = row;
  return { vmid, node, name, sourceVmid, guestKind: fromRowKind(kind), cause: 'REQUESTED' };
}

export interface RemovalCandidate {
  vmid: number;
  /** The source VMID expected in the guest's lineage marker. */
  sourceVmid: number;
  /** The expected name and generation of the guest, if it is an original. */
  original?: RetiredOriginal;
}

export interface PartitionedRemovals<Candidate> {
  remove: Candidate[];
  keep: (Candidate & { reason: KeepReason })[];
}

/**
 * Determines which guests can be removed and which are blocked, without changing anything. Omits guests that
 * no longer exist.
 */
export async function partitionRemovals<Candidate extends RemovalCandidate>(
  access: { client: ProxmoxClient; signal?: AbortSignal },
  candidates: readonly Candidate[],
): Promise<PartitionedRemovals<Candidate>> {
  const sorted: PartitionedRemovals<Candidate> = { remove: [], keep: [] };
  for (const candidate of candidates) {
    const result = await checkCandidate(access, candidate);
    if (result === 'REMOVABLE') sorted.remove.push(candidate);
    else if (result !== 'GONE') sorted.keep.push({ ...candidate, reason: result });
  }
  return sorted;
}

async function checkCandidate(
  { client, signal }: { client: ProxmoxClient; signal?: AbortSignal },
  { vmid, sourceVmid, original }: RemovalCandidate,
): Promise<'REMOVABLE' | 'GONE' | KeepReason> {
  try {
    const guest = await inspectVmid(client, vmid, signal);
    if (guest.state === 'absent') return 'GONE';
    if (guest.state === 'hidden') return describeHidden(vmid);
    if (original) return (await checkOriginalRemoval({ client, signal, guest, original })) ?? 'REMOVABLE';
    if (guest.marker?.source === sourceVmid)
      return (
        (await checkRepurposed({ client, signal }, guest)) ??
        (await checkRemoval({ client, signal, guest, stop: false })) ??
        'REMOVABLE'
      );
    const message = `Cannot remove guest ${vmid}: its description has no lineage marker that identifies it as a replica of ${sourceVmid}.`;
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
