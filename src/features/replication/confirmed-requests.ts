/** Refuses a replication request if its plan is no longer the one that the user has confirmed. */
import { assertUnchanged, type Confirmed } from '../../domain/confirmation.ts';
import type { RunRow } from '../../jobs/index.ts';
import { digest } from '../../lib/digest.ts';
import { previewPlan } from './plan-preview.ts';
import { requestReplication } from './requests.ts';
import type { ReplicationRuntime } from './runtime.ts';
import type { PlanPreview, ReplicationRequest } from './types.ts';

/** Identifies the copies and removals of a plan. Their routes and sizes change by themselves, and are left out. */
export function digestPlan({ lines, remove }: Pick<PlanPreview, 'lines' | 'remove'>): string {
  const copies = lines
    .filter(({ method }) => method !== undefined)
    .map(({ sourceVmid, sourceName, targetNode }) => `${sourceVmid} ${sourceName} ${targetNode}`);
  const removals = remove.map(({ vmid, name, node }) => `${vmid} ${name} ${node}`);
  return digest([copies.toSorted(), removals.toSorted()]);
}

/** Like `requestReplication`, but first plans again if the request has a digest. See `Replicator.request`. */
export async function requestConfirmedReplication(
  engine: ReplicationRuntime,
  { expectedDigest, ...request }: ReplicationRequest & Confirmed,
): Promise<RunRow[]> {
  if (typeof expectedDigest !== 'string') return requestReplication(engine, request);
  const { trigger: _trigger, idempotencyKey: _key, ...scope } = request;
  const plans = await previewPlan(engine, scope);
  return requestReplication(engine, request, () => {
    for (const plan of plans)
      assertUnchanged({ expectedDigest }, digestPlan(plan), `The replication plan for ${plan.clusterId}`);
  });
}
