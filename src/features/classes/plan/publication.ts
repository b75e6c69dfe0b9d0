import { planRemovals } from './deletion.ts';
import { planDeployment, type DeploymentRequest } from './deployment.ts';
import type { ClassFacts } from './facts.ts';
import { listUnusedBases, type ResetRequest } from './reset.ts';
import type { GuestPlan } from './types.ts';

export const publicationWarning =
  'The teacher VM is shut down while it is copied. Everything in it reaches every student, including its files, passwords, machine ID and SSH host keys.';

const registeredBaseWarning =
  'New and reset VMs then get this revision instead of the registered base template.';

export const haRefusal =
  'The teacher VM is managed by HA, which stops a VM by force if its shutdown times out. Shut it down in Proxmox, not from inside the VM, and publish again.';

type PublicationRequest = Omit<DeploymentRequest, 'teacher'> & Pick<ResetRequest, 'inspections'>;

/**
 * Plans new bases from the teacher VM, the missing student guests, and the removal of the old bases that no guest
 * uses. Existing guests are left unchanged. Throws the errors of `planDeployment`.
 *
 * @param facts - Facts whose source is the teacher VM.
 */
export function planPublication(facts: ClassFacts, request: PublicationRequest): GuestPlan {
  const plan = planDeployment(facts, { ...request, teacher: false });
  // The previous revision stays in force until the teacher VM has been copied.
  const after = plan.create.filter(({ capture }) => capture).map(({ key }) => key);
  const unused = listUnusedBases(facts, { old: [] }, request.inspections);
  const { remove, keep } = planRemovals(unused.map((base) => ({ ...base, after })));
  const replacesBase = facts.bases.some(({ image }) => image.kind === 'BASE');
  const warnings = [publicationWarning, ...(replacesBase ? [registeredBaseWarning] : []), ...plan.warnings];
  return { ...plan, remove, keep, warnings };
}
