/** Checks again why an exposed replica is removed, when its step executes. That may be hours after the plan. */
import { listExposure, locateOriginal } from '../../inventory/exposure.ts';
import { readAccess } from '../../inventory/scan/access.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import { StepFailure, type StepContext } from '../../jobs/index.ts';
import { readClusterEvaluation } from '../placements/index.ts';

/**
 * Asks Proxmox whether a replica without a successor is still exposed. If that is unknown, the scan's finding holds:
 * the original can replace the replica, but nothing undoes a leak.
 *
 * @throws {StepFailure} `STILL_WANTED`
 */
export async function assertStillExposed(context: StepContext, copy: TemplateRow): Promise<void> {
  const { template } = context.store.prisma;
  const { vmid, node, sourceVmid } = copy;
  const { clusterId } = context.client;
  const present = { clusterId, state: 'PRESENT' } as const;
  const successor = { ...present, node, sourceVmid, vmid: { not: vmid }, integrity: 'VERIFIED' } as const;
  const source = await template.findFirst({ where: { ...present, vmid: sourceVmid ?? 0 } });
  if (!source || (await template.count({ where: successor })) > 0) return;
  const access = await readAccess(context);
  if (typeof access?.guests !== 'object' || (access.hidesPools && !(copy.pool && source.pool))) return;
  const evaluation = await readClusterEvaluation(context, clusterId);
  const original = locateOriginal(source, evaluation?.policy ?? {});
  const exposure = listExposure(access.guests, { vmid, pool: copy.pool ?? undefined }, original);
  if (exposure.some(({ isEmptyGroup }) => !isEmptyGroup)) return;
  const message = `Replica ${vmid} is kept because it is no longer open to more users than its original.`;
  throw new StepFailure('replan', { code: 'STILL_WANTED', message });
}
