/**
 * Converts the results of a plan to blockers that can be stored, so that the status can report them without
 * querying Proxmox.
 */
import type { ProblemCode } from '../../../domain/problem-codes.ts';
import type { Reason } from '../../../domain/reason.ts';
import { isDerivable, type FoundBlocker } from '../../placements/index.ts';
import type { Plan, PlannedRemoval } from './types.ts';

/**
 * The codes of the warnings that need not be stored, because a template's integrity, the readiness monitor or
 * the evaluation already reports the same problem for as long as it lasts.
 */
const reportedElsewhere: ReadonlySet<ProblemCode> = new Set([
  'BRIDGE_MISSING',
  'DISK_MISSING',
  'LINK_NAME_DIFFERS',
  'SETTINGS_DRIFTED',
  'SNIPPET_MISSING',
  'POOL_UNSAFE',
]);

/** Selects the warnings of a plan that the status must report. */
export function listWarningsToStore(warnings: readonly Reason[]): Reason[] {
  return warnings.filter(({ code }) => !reportedElsewhere.has(code));
}

/** Lists the blocked copies of a plan, and the warnings about its planned copies. */
export function listPlanBlockers({ placements, passedOver }: Plan): FoundBlocker[] {
  const own = placements.flatMap(
    ({ sourceVmid: vmid, node, status, reason, isBeyondUpdate, warnings = [] }): FoundBlocker[] => {
      if (reason === undefined)
        return listWarningsToStore(warnings).map((warning) => ({
          ...warning,
          subject: 'plan',
          kind: 'DEGRADED',
          vmid,
          node,
        }));
      if (status === 'EXCLUDED' || reason.code === 'NOT_REQUESTED') return [];
      if (isDerivable(reason) && !isBeyondUpdate) return [];
      const kind = reason.code === 'PREVIOUSLY_REJECTED' ? 'FAILED' : 'BLOCKED';
      return [{ ...reason, subject: 'replicas', kind, vmid, node }];
    },
  );
  return [...passedOver, ...own];
}

/**
 * Lists the failed copies that may be retried at once, because something that may have caused the failure has
 * changed. The status shows them as pending. Any other failed copy is shown as failed until its next attempt.
 */
export function listEarlyRetries({ placements }: Pick<Plan, 'placements'>): FoundBlocker[] {
  const message = 'The next run will try the copy again';
  return placements.flatMap(({ sourceVmid: vmid, node, canRetryEarly }) =>
    canRetryEarly ? { subject: 'replicas', kind: 'PENDING', code: 'RETRY_PENDING', message, vmid, node } : [],
  );
}

/** Describes a removal that the removal gate allows, but that is blocked in Proxmox, for example by linked clones. */
export function toRemovalBlocker({
  vmid,
  node,
  name,
  reason,
}: PlannedRemoval & { reason: Reason }): FoundBlocker {
  const message = `${name} (${vmid}) on ${node} has not been removed yet: ${reason.message}`;
  return { ...reason, subject: 'plan', kind: 'BLOCKED', message, vmid, node };
}
