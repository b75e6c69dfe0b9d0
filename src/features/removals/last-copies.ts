/** Applies the last-copy rule of `removeReplicas` again when a step executes, which may be hours after its preview. */
import { readRemoveOptions, requireVmid } from '../../guests/index.ts';
import { readAvailability } from '../../inventory/cloneable.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import { finalPhases, StepFailure, type StepContext, type StepRow } from '../../jobs/index.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import { findImageHolder, type ImageFacts } from '../replication/index.ts';
import { isStillIntact } from './previous-images.ts';

/** @throws {StepFailure} `LAST_COPY` unless Proxmox confirms that another template holds the replica's image. */
export async function assertNotLastCopy(context: StepContext, step: StepRow): Promise<void> {
  const vmid = requireVmid(step);
  const facts = await readImageFacts(context, step);
  const replica = facts.templates.find((row) => row.vmid === vmid);
  if (replica && (await hasOtherHolder(context, replica, facts))) return;
  const message = `Template ${vmid} is kept because it has become the last copy of its image. To delete the image for good, remove this copy by its VMID`;
  throw new StepFailure('replan', { code: 'LAST_COPY', message });
}

async function readImageFacts({ store: { prisma } }: StepContext, step: StepRow): Promise<ImageFacts> {
  const { clusterId } = step;
  const removals = await prisma.replicationStep.findMany({
    where: { clusterId, kind: 'REMOVE', phase: { notIn: [...finalPhases] } },
  });
  // A template counts as gone if its deletion has started, or if its step skips the last-copy check.
  const gone = removals
    .filter((other) => other.vmid !== step.vmid)
    .filter((other) => other.upid !== null || !readRemoveOptions(other).keepsLastCopy)
    .map(requireVmid);
  const templates = await prisma.template.findMany({ where: { clusterId, state: { not: 'MISSING' } } });
  return {
    templates: templates.filter(({ vmid }) => !gone.includes(vmid)),
    availability: await readAvailability(prisma, clusterId),
    selected: new Set(removals.map(requireVmid)),
  };
}

async function hasOtherHolder(
  context: StepContext,
  replica: TemplateRow,
  facts: ImageFacts,
): Promise<boolean> {
  const holder = findImageHolder(replica, facts);
  if (holder === replica) return false;
  // If even the best copy has lost a disk, there is no intact image to confirm.
  if (holder.integrity === 'DISK_MISSING') return true;
  if (await ignoreProxmoxError(isStillIntact(context, holder), 'NODE_UNREACHABLE')) return true;
  const templates = facts.templates.filter((row) => row !== holder);
  return hasOtherHolder(context, replica, { ...facts, templates });
}
