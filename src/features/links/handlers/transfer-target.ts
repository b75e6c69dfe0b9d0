import {
  allocatePhase,
  classifyOwnership,
  formatCloneState,
  inspectVmid,
  pickVmid,
  readCloneState,
  readReservedVmids,
  type GuestInspection,
  type Ownership,
} from '../../../guests/index.ts';
import { guardClient, StepFailure, type StepContext, type StepRow } from '../../../jobs/index.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import { listClusterResources } from '../../../proxmox/endpoints/cluster-resources.ts';
import { getNextId } from '../../../proxmox/endpoints/cluster.ts';
import { isProxmoxError } from '../../../proxmox/errors.ts';
import { findQuietEnd } from '../../replication/index.ts';
import type { Link } from '../link.ts';

/**
 * The other end of a transfer: as if its copy were made there. A transfer is its source's work: who holds the lease of that
 * cluster makes the copy at both ends, and whoever works on the target leaves it alone.
 */
export interface TransferTarget {
  context: StepContext;
  /** The step with the copy's place and id there. It is never written as it is. */
  step: StepRow;
  vmid: number;
  node: string;
}

/** @throws StepFailure INTERNAL when the cluster is not configured any more */
export function openTransferTarget(
  clients: ReadonlyMap<string, ProxmoxClient>,
  context: StepContext,
  step: StepRow,
): TransferTarget {
  const { remoteClusterId: clusterId, remoteVmid: vmid, remoteNode: node } = step;
  const client = clients.get(clusterId ?? '');
  if (client === undefined || vmid === null || node === null) {
    const message = `Cluster ${clusterId ?? ''} is no longer in the clusters file: what was to be sent there stays`;
    throw new StepFailure('leave', { code: 'SOURCE_GONE', message });
  }
  const places = { targetNode: node, copyNode: null, sourceNode: null };
  const guarded = guardClient(client, context.lease);
  return { context: { ...context, client: guarded }, step: { ...step, ...places, vmid }, vmid, node };
}

/** What is under the copy's id there, and what it is to the step. */
export async function inspectTransferTarget({
  context,
  step,
  vmid,
}: TransferTarget): Promise<{ sight: GuestInspection; judgement: Ownership }> {
  const sight = await inspectVmid(context.client, vmid, context.signal);
  return { sight, judgement: classifyOwnership(sight, step) };
}

/** What never ends is looked at again after a day: the rules may be others by then. */
const maxDeferralMs = 24 * 60 * 60_000;

/**
 * PLANNED: nothing is begun in the link's quiet hours. The copy's id at the target must still be free, for the clone's
 * marker names it. The clone itself gets another one, so that the marker is no claim of its.
 */
export async function startTransfer(
  context: StepContext,
  step: StepRow,
  { there, link }: { there: TransferTarget; link: Link },
): Promise<StepRow> {
  const now = context.clock.now();
  const opensAt = findQuietEnd(link, now) ?? now + maxDeferralMs;
  if (opensAt > now) return deferForQuietHours(context, step, { link, opensAt });
  const remoteVmid = (await isTargetVmidFree(there)) ? there.vmid : await allocateTargetVmid(context, there);
  const state = readCloneState(step);
  const parameters = formatCloneState({ ...state, avoid: [...new Set([...state.avoid, remoteVmid])] });
  return allocatePhase(context, await context.journal.writeStep(step, { remoteVmid, parameters }));
}

function deferForQuietHours(
  { journal }: StepContext,
  step: StepRow,
  { link, opensAt }: { link: Link; opensAt: number },
): Promise<StepRow> {
  const errorMessage = `Quiet hours of the link to cluster ${link.to}: no copy is begun`;
  return journal.writeStep(step, { notBefore: new Date(opensAt), errorCode: 'QUIET_HOURS', errorMessage });
}

async function isTargetVmidFree({ context, vmid }: TransferTarget): Promise<boolean> {
  try {
    return (await getNextId(context.client, { vmid, signal: context.signal })) === vmid;
  } catch (error) {
    if (isProxmoxError(error, 'VMID_TAKEN')) return false;
    throw error;
  }
}

/**
 * An id at the target that nothing has and nobody was promised, and no guest of the source either, as in the plan: on
 * storage that both clusters share their volumes would have the same names.
 */
export async function allocateTargetVmid(
  { store, client: source }: StepContext,
  { context, vmid }: TransferTarget,
): Promise<number> {
  const { client, signal } = context;
  const [claimed, { guests }] = await Promise.all([
    readReservedVmids(store.prisma, client.clusterId),
    listClusterResources(source, { type: 'vm', signal }),
  ]);
  return pickVmid(client, { claimed: new Set([...claimed, vmid, ...guests.map((one) => one.vmid)]), signal });
}
