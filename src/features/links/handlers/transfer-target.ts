import type { ProblemCode } from '../../../domain/problem-codes.ts';
import { listCopyRanges } from '../../../domain/vmid-rule.ts';
import { isInRange } from '../../../domain/vmid.ts';
import {
  allocatePhase,
  classifyOwnership,
  getOwnGuestLookup,
  formatCloneState,
  getSourceLookup,
  inspectAfterBackup,
  inspectVmid,
  readCloneState,
  recordVmid,
  takeVmid,
  type GuestInspection,
  type Ownership,
} from '../../../guests/index.ts';
import { StepFailure, type StepContext, type StepRow } from '../../../jobs/index.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import { addPoolMember } from '../../../proxmox/endpoints/access.ts';
import { listClusterResources } from '../../../proxmox/endpoints/cluster-resources.ts';
import { getVmidRule, isVmidUsable } from '../../../proxmox/endpoints/vmids.ts';
import { isProxmoxError } from '../../../proxmox/errors.ts';
import { findQuietEnd } from '../../placements/index.ts';
import { createFirewallCheck } from '../firewalls.ts';
import type { Link } from '../link.ts';

/**
 * A transfer step as seen from the target cluster. The server that holds the source cluster's lease does the
 * work in both clusters, and the target cluster's own runs ignore the copy.
 */
export interface TransferTarget {
  context: StepContext;
  /** An in-memory copy of the step that uses the target's node and VMID. Do not save it to the database. */
  step: StepRow;
  vmid: number;
  node: string;
}

/** Returns a transfer's target. Throws `SOURCE_GONE` if the target cluster is no longer configured. */
export function openTransferTarget(
  clients: ReadonlyMap<string, ProxmoxClient>,
  context: StepContext,
  step: StepRow,
): TransferTarget {
  const { remoteClusterId: clusterId, remoteVmid: vmid, remoteNode: node } = step;
  const client = clients.get(clusterId ?? '');
  if (client === undefined || vmid === null || node === null) {
    const message = `Cannot continue the transfer: cluster ${clusterId ?? ''} is no longer in the clusters file. Any clone already created was left in place`;
    throw new StepFailure('leave', { code: 'SOURCE_GONE', message });
  }
  const nodes = { targetNode: node, cloneSourceNode: null, sourceNode: null };
  const guarded = context.guardClient(client);
  return { context: { ...context, client: guarded }, step: { ...step, ...nodes, vmid }, vmid, node };
}

/** Inspects the guest at the target VMID and determines whether the step created it. */
export async function inspectTransferTarget({
  context,
  step,
}: TransferTarget): Promise<{ inspection: GuestInspection; ownership: Ownership }> {
  const inspection = await inspectAfterBackup(context, getOwnGuestLookup(step));
  return { inspection, ownership: classifyOwnership(inspection, step) };
}

/** The delay before a postponed transfer is checked again if the link's quiet hours never end. */
const maxWaitMs = 24 * 60 * 60_000;

/**
 * Runs the PLANNED phase: defers the step during the link's quiet hours, and otherwise ensures that the
 * target VMID is free. The clone's lineage marker names the target VMID. The clone itself gets a different
 * VMID, so that the marker has no effect in the source cluster.
 */
export async function startTransfer(
  context: StepContext,
  step: StepRow,
  { target, link }: { target: TransferTarget; link: Link },
): Promise<StepRow> {
  const now = context.clock.now();
  const opensAt = findQuietEnd(link, now) ?? now + maxWaitMs;
  if (opensAt > now) {
    const errorMessage = `Waiting for the quiet hours of the link to cluster ${link.to} to end`;
    const notBefore = new Date(opensAt);
    return context.journal.writeStep(step, {
      notBefore,
      errorCode: 'QUIET_HOURS' satisfies ProblemCode,
      errorMessage,
    });
  }
  await assertFirewallWorks(context, step, target);
  const { client, signal } = target.context;
  const state = readCloneState(step);
  const ranges = listCopyRanges(state.recipe.crossing?.vmids, await getVmidRule(client, { signal }));
  const range = ranges.find((allowed) => isInRange(target.vmid, allowed));
  const isUsable = range !== undefined && (await isVmidUsable(client, target.vmid, signal));
  const remoteVmid = isUsable ? target.vmid : await allocateTargetVmid(context, target);
  if (isUsable) await recordVmid(context.store.prisma, client.clusterId, range, remoteVmid);
  const avoid = [...new Set([...state.avoid, remoteVmid])];
  // A step that is retried counts its timeouts again.
  const parameters = formatCloneState({ ...state, avoid, timeouts: undefined });
  return allocatePhase(context, await context.journal.writeStep(step, { remoteVmid, parameters }));
}

/** A plan may be hours old. @throws {StepFailure} If the target lacks what the original's firewall rules name. */
async function assertFirewallWorks({ client, signal }: StepContext, step: StepRow, target: TransferTarget) {
  const source = await inspectVmid(client, getSourceLookup(step), signal);
  // The clone reports a source that is gone.
  if (source.state !== 'present') return;
  const reason = await createFirewallCheck(target.context.client, signal)(client, source.address);
  if (reason?.code === 'FIREWALL_OBJECT_MISSING') throw new StepFailure('give-up', reason);
}

/**
 * Picks a target VMID that is free and unreserved. It must also be unused in the source cluster, because
 * volume names would collide on storage shared by both clusters.
 */
export async function allocateTargetVmid(
  { store, client: source }: StepContext,
  { context, step, vmid }: TransferTarget,
): Promise<number> {
  const { client, signal } = context;
  const { guests } = await listClusterResources(source, { type: 'vm', signal });
  return takeVmid(store.prisma, client, {
    range: readCloneState(step).recipe.crossing?.vmids,
    avoid: [vmid, ...guests.map((guest) => guest.vmid)],
    signal,
  });
}

/**
 * Adds the transferred guest to a pool, which a remote migration cannot do. A rejection does not fail the transfer:
 * either an earlier attempt has added the guest, or the link's plan reports `POOL_NOT_ASSIGNED`.
 */
export async function joinTargetPool(target: TransferTarget, poolId: string): Promise<void> {
  const { client, signal } = target.context;
  const { inspection, ownership } = await inspectTransferTarget(target);
  // The guest joins before its conversion.
  if (ownership !== 'OURS' || (inspection.state === 'present' && inspection.config.template)) return;
  try {
    await addPoolMember(client, { poolId, vmid: target.vmid, signal });
  } catch (error) {
    if (!isProxmoxError(error)) throw error;
    if (error.code !== 'FORBIDDEN' && !/already|does not exist/.test(error.message)) throw error;
  }
}
