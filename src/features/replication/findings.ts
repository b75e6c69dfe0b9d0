/** Selects what a plan has found out from Proxmox, so that status can report it without calling Proxmox. */
import type { Reason } from '../../domain/reason.ts';
import { isDerivable, type FoundBlocker } from '../placements/index.ts';
import type { Plan, PlannedRemoval, PlanRequest } from './plan/types.ts';

/** The warnings that a template's integrity status or the readiness monitor reports, for as long as their cause lasts. */
const reportedElsewhere: ReadonlySet<string> = new Set(['DISK_MISSING', 'SETTINGS_DRIFTED', 'POOL_UNSAFE']);

/** Selects the warnings of a plan that the status must report. */
export function listLastingWarnings(warnings: readonly Reason[]): Reason[] {
  return warnings.filter(({ code }) => !reportedElsewhere.has(code));
}

/** Lists the blocked copies of a plan, and the warnings about its planned copies. */
export function listPlanBlockers({ placements }: Plan): FoundBlocker[] {
  return placements.flatMap(({ sourceVmid: vmid, node, status, reason, warnings = [] }): FoundBlocker[] => {
    if (reason === undefined)
      return listLastingWarnings(warnings).map((warning) => ({
        ...warning,
        subject: 'plan',
        kind: 'DEGRADED',
        vmid,
        node,
      }));
    if (status === 'EXCLUDED' || reason.code === 'NOT_REQUESTED' || isDerivable(reason)) return [];
    const kind = reason.code === 'PREVIOUSLY_REJECTED' ? 'FAILED' : 'BLOCKED';
    return [{ ...reason, subject: 'replicas', kind, vmid, node }];
  });
}

/** Lists the copies whose failure is lifted, so that status shows them as pending. Other failures stand until repeated. */
export function listLiftedFailures({ placements }: Pick<Plan, 'placements'>): FoundBlocker[] {
  const message = 'The next run will try the copy again';
  return placements.flatMap(({ sourceVmid: vmid, node, isLifted }) =>
    isLifted ? { subject: 'replicas', kind: 'PENDING', code: 'RETRY_PENDING', message, vmid, node } : [],
  );
}

/** Reports a removal that passed the gate but is blocked in Proxmox, for example by linked clones. */
export function toRemovalBlocker({
  vmid,
  node,
  name,
  reason,
}: PlannedRemoval & { reason: Reason }): FoundBlocker {
  const message = `${name} (${vmid}) on ${node} has not been removed yet: ${reason.message}`;
  return { ...reason, subject: 'plan', kind: 'BLOCKED', message, vmid, node };
}

/** Returns whether a request plans the whole cluster, so that its blockers supersede all earlier ones. */
export function coversCluster({ vmids, nodes, places }: PlanRequest = {}): boolean {
  return (vmids ?? nodes ?? places) === undefined;
}
