/** Which templates a lookup skips because they are about to disappear. */
import type { ReplicationStep } from '../../../../prisma/types.ts';
import type { ServableTemplate } from './types.ts';

/** Returns whether a step is deleting a template at this moment. */
export function isDeleting(
  step: Pick<ReplicationStep, 'clusterId' | 'vmid' | 'sourceVmid' | 'kind' | 'phase'>,
  { clusterId, vmid, sourceVmid }: ServableTemplate,
): boolean {
  if (step.clusterId !== clusterId || step.vmid !== vmid) return false;
  if (step.phase === 'REMOVING') return true;
  // A rollback deletes only the step's own copy, which a scan may already have recorded.
  const isOwnCopy = (step.kind === 'REPLICA' || step.kind === 'CLASS_BASE') && step.sourceVmid === sourceVmid;
  return step.phase === 'ROLLING_BACK' && isOwnCopy;
}
