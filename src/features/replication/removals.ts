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
 * Queues the removal of replicas, and says what will stay all the same: a step of the run gives the reason again, or
 * removes it when the reason is gone by then. What the rows tell is checked at once.
 *
 * @throws ReplicationError TEMPLATE_NOT_FOUND, NOT_A_REPLICA, CLUSTER_NOT_FOUND, CLUSTER_UNREACHABLE (dry runs only),
 * CONFIRMATION_NEEDED
 */
export async function removeReplicas(engine: Engine, request: RemovalRequest): Promise<RemovalResult> {
  const { clusterId, vmids, trigger, idempotencyKey, confirm, dryRun = false } = request;
  const cluster = getCluster(engine, clusterId);
  const wanted = [...new Set(vmids)];
  const rows = await engine.store.prisma.template.findMany({ where: { clusterId, vmid: { in: wanted } } });
  const doomed = wanted.map((vmid) => {
    const row = rows.find((one) => one.vmid === vmid && one.state !== 'MISSING');
    return toRequestedRemoval(row, { clusterId, vmid });
  });
  const answer = describeRemovals(await checkRemovals(cluster, doomed, dryRun));
  if (dryRun) return answer;
  const unconfirmed = findConfirmationError({ count: wanted.length, name: clusterId, confirm });
  if (unconfirmed !== undefined) throw new JobError('CONFIRMATION_NEEDED', unconfirmed);
  const run = await submitRun(engine, {
    kind: 'REMOVAL',
    clusterId,
    trigger,
    idempotencyKey,
    request: { vmids: wanted },
    steps: doomed.map((replica) => toNewStep(toRemoveStepSpec(replica, createToken(engine.random)))),
  });
  return { ...answer, run };
}

/** A cluster that does not answer now is looked at by the steps; only a dry run has nothing to say then. */
async function checkRemovals(
  { id, client }: EngineCluster,
  doomed: readonly RequestedRemoval[],
  dryRun: boolean,
): Promise<PartitionedRemovals<RequestedRemoval>> {
  try {
    return await partitionRemovals({ client }, doomed);
  } catch (error) {
    if (!isProxmoxError(error)) throw error;
    if (!dryRun) return { remove: [...doomed], keep: [] };
    const message = `Cluster "${id}" cannot be asked now: ${error.message}`;
    throw new JobError('CLUSTER_UNREACHABLE', message, { cause: error });
  }
}

function toRequestedRemoval(
  row: Template | undefined,
  { clusterId, vmid }: { clusterId: string; vmid: number },
): RequestedRemoval {
  if (row === undefined || row.node === null) {
    throw new JobError('TEMPLATE_NOT_FOUND', `Cluster ${clusterId} has no template ${vmid}; scan it first.`);
  }
  if (!row.isReplica || row.sourceVmid === null) {
    throw new JobError('NOT_A_REPLICA', `Template ${vmid} is an original; only replicas are removed.`);
  }
  if (row.isClassTemplate) {
    const owner = row.classId === null ? 'a class' : `class ${row.classId}`;
    throw new JobError(
      'NOT_A_REPLICA',
      `Template ${vmid} is a base of ${owner}, which machines hang on; it goes with its class: hub class delete.`,
    );
  }
  const { node, name, kind, sourceVmid } = row;
  return { vmid, node, name, sourceVmid, guestKind: fromRowKind(kind), why: 'REQUESTED' };
}

/** What is to go, as far as a look at it needs to know. */
export interface RemovalCandidate {
  vmid: number;
  /** What its marker must name. */
  sourceVmid: number;
  /** It is an original: as what it was given up. */
  original?: RetiredOriginal;
}

export interface PartitionedRemovals<Candidate> {
  remove: Candidate[];
  keep: (Candidate & { reason: KeepReason })[];
}

/**
 * Looks at replicas and originals that are to go, and sorts out those that cannot go now. Nothing is touched. Those that are gone
 * already are in neither list.
 */
export async function partitionRemovals<Candidate extends RemovalCandidate>(
  access: { client: ProxmoxClient; signal?: AbortSignal },
  candidates: readonly Candidate[],
): Promise<PartitionedRemovals<Candidate>> {
  const sorted: PartitionedRemovals<Candidate> = { remove: [], keep: [] };
  for (const candidate of candidates) {
    const verdict = await checkCandidate(access, candidate);
    if (verdict === 'GO') sorted.remove.push(candidate);
    else if (verdict !== 'GONE') sorted.keep.push({ ...candidate, reason: verdict });
  }
  return sorted;
}

async function checkCandidate(
  { client, signal }: { client: ProxmoxClient; signal?: AbortSignal },
  { vmid, sourceVmid, original }: RemovalCandidate,
): Promise<'GO' | 'GONE' | KeepReason> {
  try {
    const guest = await inspectVmid(client, vmid, signal);
    if (guest.state === 'absent') return 'GONE';
    if (guest.state === 'hidden') return describeHidden(vmid);
    if (original) return (await checkOriginalRemoval({ client, signal, guest, original })) ?? 'GO';
    if (guest.marker?.source === sourceVmid)
      return (
        (await checkRepurposed({ client, signal }, guest)) ??
        (await checkRemoval({ client, signal, guest, stop: false })) ??
        'GO'
      );
    const message = `Guest ${vmid} does not carry our marker of a replica of ${sourceVmid}, so it stays.`;
    return { code: 'NOT_OURS', message };
  } catch (error) {
    if (isProxmoxError(error, 'NODE_UNREACHABLE'))
      return { code: 'NODE_UNREACHABLE', message: `Guest ${vmid} stays for now: ${error.message}` };
    throw error;
  }
}

/** Sorted removals in the words of answers. */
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

function toReplicaRemoval({ vmid, name, node, sourceVmid, why, goesAt }: ReplicaRemoval): ReplicaRemoval {
  return { vmid, name, node, sourceVmid, why, goesAt };
}
