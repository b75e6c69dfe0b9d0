import type { ProxmoxClient } from '../../../proxmox/client.ts';
import { guardClient } from '../../replication/run/guard-client.ts';
import type { StepRow } from '../../replication/rows.ts';
import type { StepContext } from '../../replication/step/context.ts';
import { StepFailure } from '../../replication/step/failure.ts';
import { judge, type Judgement } from '../../replication/step/judge.ts';
import { lookAt, type Sight } from '../../replication/step/look.ts';

/**
 * The other end of a transfer: as if its copy were made there. A transfer is its source's work: who holds the lease of that
 * cluster makes the copy at both ends, and whoever works on the target leaves it alone.
 */
export interface There {
  context: StepContext;
  /** The step with the copy's place and id there. It is never written as it is. */
  step: StepRow;
  vmid: number;
  node: string;
}

/** @throws StepFailure INTERNAL when the cluster is not configured any more */
export function goThere(
  clients: ReadonlyMap<string, ProxmoxClient>,
  context: StepContext,
  step: StepRow,
): There {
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
export async function lookThere({
  context,
  step,
  vmid,
}: There): Promise<{ sight: Sight; judgement: Judgement }> {
  const sight = await lookAt(context.client, vmid, context.signal);
  return { sight, judgement: judge(sight, step) };
}
