/**
 * Makes an original again from a kept copy. The guest is made like a replica, but its marker hides it from scans. One
 * last request removes the marker and sets the name and tags, so that it becomes an ordinary original at once.
 */
import type { Reason } from '../../../domain/reason.ts';
import {
  allocatePhase,
  cloneStepPhases,
  cloneStepTraits,
  completeStep,
  convertPhase,
  findConflictingVolumes,
  findOwnGuest,
  getOwnGuestLookup,
  inspectVmid,
  isPlannedGuest,
  readCloneState,
  recordCreatedOriginal,
  requireVmid,
  type PresentGuest,
} from '../../../guests/index.ts';
import { writeNameNote } from '../../../inventory/assigned-name.ts';
import { fingerprintGeneration } from '../../../inventory/lineage/generation.ts';
import { stripMarkers } from '../../../inventory/lineage/marker.ts';
import { getBuildKey, type Build } from '../../../inventory/revocations.ts';
import { omittedScriptNote, writeBaselineNote } from '../../../inventory/settings.ts';
import { StepFailure, type StepContext, type StepHandler, type StepRow } from '../../../jobs/index.ts';
import { updateGuestConfig } from '../../../proxmox/endpoints/guest-config.ts';
import { probeVmid } from '../../../proxmox/endpoints/vmids.ts';
import { isProxmoxError, listRefusedTags } from '../../../proxmox/errors.ts';
import type { Database } from '../../../store/database.ts';

/** Handles RECOVER steps. Their source is the kept copy itself, and `recipe.vmid` is the only VMID that they take. */
export const recoverStepHandler: StepHandler = {
  ...cloneStepTraits,
  phases: {
    ...cloneStepPhases,
    PLANNED: claimPhase,
    CONVERTING: (context, step) => convertPhase(context, step, { keepsName: true }),
    REGISTERING: publishPhase,
  },
};

/** Returns whether a copy's build is or will be revoked. A recovered original is a new build, and would escape that. */
async function hasRevocation(database: Database, copy: Build): Promise<boolean> {
  const where = { buildId: getBuildKey(copy), revokedFrom: { not: null } };
  return (await database.revokedBuild.count({ where })) > 0;
}

/** Claims the requested VMID. Where another step would move on to the next VMID, this one fails. */
async function claimPhase(context: StepContext, step: StepRow): Promise<StepRow> {
  const vmid = requireVmid({ ...step, vmid: readCloneState(step).recipe.vmid ?? null });
  const state = await probeVmid(context.client, vmid, context.signal);
  const earlier = step.errorMessage ? ` The last attempt failed: ${step.errorMessage}` : '';
  if (state === 'forbidden') {
    const message = `The datacenter option next-id no longer allows VMID ${vmid}. Recover ${step.name} again, which takes another VMID.${earlier}`;
    // No guest has the VMID, so the step must not hold it.
    await context.journal.writeStep(step, { vmid: null });
    throw new StepFailure('leave', { code: 'VMID_FORBIDDEN', message });
  }
  if (step.vmid !== null) return allocatePhase(context, step);
  if (state === 'taken') {
    const message = `Another guest has taken VMID ${vmid}, and was left untouched. Recover ${step.name} again under another VMID.`;
    throw new StepFailure('leave', { code: 'VMID_TAKEN', message });
  }
  const volumes = await findConflictingVolumes(context, step, vmid);
  if (volumes.length > 0) {
    const list = volumes.map(({ volume, node }) => `${volume} on ${node}`).join(', ');
    const message = `VMID ${vmid} still has volumes: ${list}. Remove them, or recover ${step.name} under another VMID.${earlier}`;
    throw new StepFailure('leave', { code: 'VOLUME_EXISTS', message });
  }
  return allocatePhase(context, await context.journal.writeStep(step, { vmid }));
}

async function publishPhase(context: StepContext, step: StepRow): Promise<StepRow> {
  const found = await inspectVmid(context.client, getOwnGuestLookup(step), context.signal);
  // An earlier attempt may have ended between its request and the record.
  if (found.state === 'present' && isPublished(found, step)) return recordOriginal(context, step, found);
  return publishWithTags(context, step, readCloneState(step).recipe.finalTags ?? []);
}

/**
 * Publishes the guest with as many of its tags as the datacenter allows, and warns about the others. Each request follows
 * a new read, because a refused one can change the digest.
 */
async function publishWithTags(
  context: StepContext,
  step: StepRow,
  tags: readonly string[],
  warnings: readonly Reason[] = [],
): Promise<StepRow> {
  const guest = await findOwnGuest(context, step, ['qmconfig', 'vzdump']);
  if (guest === undefined) return step;
  await checkNotRevoked(context.store.prisma, step);
  try {
    await publish(context, guest, { name: step.name, tags });
  } catch (error) {
    if (tags.length === 0 || !isProxmoxError(error, 'FORBIDDEN')) throw error;
    const allowed = omitRefusedTag(tags, error.message);
    const missing = readCloneState(step).recipe.finalTags?.filter((tag) => !allowed.includes(tag));
    const message = `Give ${step.name} its tags ${missing?.join(';')} in Proxmox: ${error.message}`;
    return publishWithTags(context, step, allowed, [{ code: 'FORBIDDEN', message }]);
  }
  return recordOriginal(context, step, guest, warnings);
}

/** Omits the tag that a refusal names, or all if it names none of them. */
function omitRefusedTag(tags: readonly string[], refusal: string): string[] {
  const others = tags.filter((tag) => !listRefusedTags(refusal).includes(tag));
  return others.length < tags.length ? others : [];
}

function isPublished(guest: PresentGuest, step: StepRow): boolean {
  const { identity } = readCloneState(step);
  return (
    !guest.marker && guest.config.name === step.name && isPlannedGuest(guest, { identity, isTemplate: true })
  );
}

async function checkNotRevoked(database: Database, { clusterId, sourceVmid: vmid }: StepRow): Promise<void> {
  const source = await database.template.findFirst({ where: { clusterId, vmid } });
  if (!source || !(await hasRevocation(database, source))) return;
  const message = `The build of template ${vmid} was revoked during its recovery.`;
  throw new StepFailure('give-up', { code: 'SOURCE_CHANGED', message });
}

async function publish(
  { client, signal }: StepContext,
  { address, config }: PresentGuest,
  { name, tags }: { name: string; tags: readonly string[] },
): Promise<void> {
  const unmarked = writeBaselineNote(stripMarkers(config.description), undefined).replace(
    omittedScriptNote,
    '',
  );
  const description = writeNameNote(unmarked, { vmid: address.vmid, regular: name, assigned: null });
  const set = {
    ...(config.name !== name && { [address.kind === 'qemu' ? 'name' : 'hostname']: name }),
    ...(description && { description }),
    ...(tags.length > 0 && { tags: tags.join(';') }),
  };
  const remove = description ? [] : ['description'];
  await updateGuestConfig(client, address, { set, remove, digest: config.digest, signal });
}

function recordOriginal(
  context: StepContext,
  step: StepRow,
  { address, config }: PresentGuest,
  warnings: readonly Reason[] = [],
): Promise<StepRow> {
  const { advice, recipe } = readCloneState(step);
  const buildId = fingerprintGeneration(address.kind, config);
  return completeStep(context, step, {
    advice,
    warnings,
    write: async (database, done, now) => {
      await recordCreatedOriginal(database, done, {
        now,
        buildId,
        detail: `from copy ${step.sourceVmid}`,
      });
      await database.template.updateMany({
        where: { clusterId: step.clusterId, vmid: address.vmid, state: 'PRESENT' },
        // A container without a network card has the generation of its predecessor, whose replicas must not look current.
        data: { history: 'RECOVERED', pool: recipe.pool ?? null, reopenedAt: now },
      });
    },
  });
}
