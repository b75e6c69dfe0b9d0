/** Applies the last-copy rules again when a step executes, which may be hours after its plan. */
import { requireVmid, type GuestKey } from '../../guests/index.ts';
import { readAvailability } from '../../inventory/cloneable.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import { finalPhases, StepFailure, type StepContext, type StepRow } from '../../jobs/index.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import { findBaseCopyStandIn } from './plan/base-copies.ts';
import { listStandIns } from './plan/last-copies.ts';
import { isStillIntact } from './previous-images.ts';

/** @throws {StepFailure} `LAST_COPY` unless Proxmox confirms that another template holds the replica's image. */
export async function assertNotLastCopy(context: StepContext, step: StepRow): Promise<void> {
  const vmid = requireVmid(step);
  for (const holder of await readStandIns(context, step.clusterId, vmid)) {
    // If even the best copy has lost a disk, there is no intact image to confirm.
    if (holder.integrity === 'DISK_MISSING') return;
    if (await ignoreProxmoxError(isStillIntact(context, holder), 'NODE_UNREACHABLE')) return;
  }
  const message = `Template ${vmid} is kept because it has become the last copy of its image. To delete the image for good, remove this copy by its VMID`;
  throw new StepFailure('replan', { code: 'LAST_COPY', message });
}

/**
 * Checks the automatic removal of a class base's copy. Any other template passes.
 *
 * @throws {StepFailure} `SUCCESSOR_NOT_READY` unless Proxmox confirms the template that makes the copy dispensable.
 */
export async function assertBaseCopyDispensable(
  context: StepContext,
  { clusterId, vmid }: GuestKey,
): Promise<void> {
  const { prisma } = context.store;
  const templates = await prisma.template.findMany({
    where: { clusterId, isClassTemplate: true, state: { not: 'MISSING' } },
  });
  const copy = templates.find((row) => row.vmid === vmid);
  if (!copy?.isBaseCopy) return;
  const standIn = findBaseCopyStandIn(copy, {
    templates,
    availability: await readAvailability(prisma, clusterId),
  });
  if (standIn && (await ignoreProxmoxError(isStillIntact(context, standIn), 'NODE_UNREACHABLE'))) return;
  const message = `Template ${vmid} is kept until Proxmox confirms that an intact template replaces it.`;
  throw new StepFailure('replan', { code: 'SUCCESSOR_NOT_READY', message });
}

async function readStandIns(
  { store: { prisma } }: StepContext,
  clusterId: string,
  vmid: number,
): Promise<TemplateRow[]> {
  // Read the steps first, so that a removal that finishes between the queries is seen by one of them.
  const removals = await prisma.replicationStep.findMany({
    where: { clusterId, kind: 'REMOVE', phase: { notIn: [...finalPhases] } },
  });
  return listStandIns(vmid, {
    removals,
    templates: await prisma.template.findMany({ where: { clusterId, state: { not: 'MISSING' } } }),
    availability: await readAvailability(prisma, clusterId),
  });
}
