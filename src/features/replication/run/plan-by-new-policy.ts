import { isProxmoxError } from '../../../proxmox/failures/proxmox-error.ts';
import type { RunContext } from './context.ts';
import { rememberPlan } from './remember-plan.ts';
import { survey } from './survey.ts';

/**
 * Plans once after a policy was set or reset, and begins nothing: what the policy wants is told at once, and not only by
 * the next run. Where the cluster fails meanwhile, that one tells it.
 */
export async function planByNewPolicy({
  engine,
  cluster,
  lease,
  journal,
  signal,
}: RunContext): Promise<void> {
  cluster.hasNewPolicy = false;
  try {
    const { plan } = await survey({ engine, cluster, lease, signal });
    await journal.transaction((database) => rememberPlan(database, plan));
  } catch (error) {
    if (!isProxmoxError(error)) throw error;
    const { code, message } = error;
    engine.logger.warn({ clusterId: cluster.id, code }, `no plan by the new policy yet: ${message}`);
  }
}
