import { writeNameNote } from '../../inventory/assigned-name.ts';
import { readCopiedBuildId } from '../../inventory/lineage/builds.ts';
import { fingerprintIdentity, isCopiedDisk } from '../../inventory/lineage/generation.ts';
import { isIncompleteName } from '../../inventory/lineage/incomplete-name.ts';
import { formatMarker, markDescription } from '../../inventory/lineage/marker.ts';
import { signMarker } from '../../inventory/proof/signature.ts';
import { StepFailure, type StepContext, type StepRow } from '../../jobs/index.ts';
import { getGuestConfig, hasCloneFeature, updateGuestConfig } from '../../proxmox/endpoints/guest-config.ts';
import { convertToTemplate } from '../../proxmox/endpoints/guest-tasks.ts';
import { ignoreProxmoxError, isProxmoxError } from '../../proxmox/errors.ts';
import type { TaskResult } from '../../proxmox/tasks/polling.ts';
import { withResult } from '../clone-source.ts';
import type { PresentGuest } from '../inspection.ts';
import { findOwnGuest } from '../ownership.ts';
import { nextPhase, readCloneState } from '../step-state.ts';
import { awaitTask, failWithoutEffect, findRunningTasks, isSuccess } from '../tasks.ts';

export interface Naming {
  /** Returns the name that a template must have in place of its regular name, if any. */
  readonly assignName?: (guest: { name: string; node: string; vmid: number }) => Promise<string | undefined>;
}

const convertTypes = ['qmtemplate', 'vztemplate'];

/**
 * Handles the CONVERTING phase: converts the guest to a template. An interrupted conversion is completed one
 * disk at a time.
 */
export async function convertPhase(context: StepContext & Naming, step: StepRow): Promise<StepRow> {
  const { recipe } = readCloneState(step);
  const done = { phase: nextPhase('CONVERTING', recipe), upid: null, attempts: 0 };
  if (!recipe.convert) return context.journal.writeStep(step, done);
  const result = step.upid === null ? undefined : await awaitTask(context, step, step.upid);
  const guest = await findOwnGuest(context, step, convertTypes);
  if (guest === undefined) return step;
  if (result !== undefined && !guest.config.template)
    failWithoutEffect(result, { missing: `guest ${guest.address.vmid} is not a template` });
  if (result === undefined && (await isConverting(context, guest))) return step;
  if (!guest.config.template) await bindMarker(context, step, guest);
  const drive = guest.config.template ? await findPlainDrive(context, guest, result) : undefined;
  if (!guest.config.template || drive !== undefined) return startConversion(context, step, { guest, drive });
  const finished = await publishName(context, guest, step.name);
  return context.journal.writeStep(step, { ...done, parameters: withResult(step, finished) });
}

/** Gives a finished template its name. If that is forbidden, a later run tries again. */
export async function publishName(
  { client, signal, assignName }: Naming & { client: StepContext['client']; signal?: AbortSignal },
  guest: PresentGuest,
  name: string,
): Promise<PresentGuest> {
  const { address, config } = guest;
  if (!isIncompleteName(config.name)) return guest;
  const assigned = await assignName?.({ ...address, name });
  const set = { [address.kind === 'qemu' ? 'name' : 'hostname']: assigned ?? name };
  if (assigned !== undefined)
    set['description'] = writeNameNote(config.description ?? '', { ...address, regular: name, assigned });
  await ignoreProxmoxError(
    updateGuestConfig(client, address, { set, digest: config.digest, signal }),
    'FORBIDDEN',
  );
  return { ...guest, config: await getGuestConfig(client, address, { signal }) };
}

/**
 * Adds the build and the guest's identity to the marker, so that the marker cannot be replayed on another
 * guest.
 */
async function bindMarker(
  { client, store, signal }: StepContext,
  step: StepRow,
  { address, config, marker }: PresentGuest,
): Promise<void> {
  if (marker === undefined) return;
  const bound = signMarker(store.vault, client.clusterId, {
    ...marker,
    build: marker.build ?? (await readCopiedBuildId(store.prisma, step)) ?? undefined,
    guest: fingerprintIdentity(config.options),
  });
  if (formatMarker(bound) === formatMarker(marker)) return;
  const description = markDescription(config.description, bound);
  const change = { set: { description }, digest: config.digest, signal };
  // Without VM.Config.Options, the database is the only proof. Later runs log the missing signature.
  await ignoreProxmoxError(updateGuestConfig(client, address, change), 'FORBIDDEN');
}

/**
 * Returns whether the guest is already being converted to a template. A conversion takes no visible lock, so
 * this function searches the node's task list.
 */
async function isConverting(context: StepContext, { address }: PresentGuest): Promise<boolean> {
  const { client, clock, signal, settings } = context;
  const type = address.kind === 'qemu' ? 'qmtemplate' : 'vztemplate';
  const running = await findRunningTasks(client, { node: address.node, type, vmid: address.vmid, signal });
  if (running.length > 0) await clock.sleep(settings.guestPollMs, signal);
  return running.length > 0;
}

/**
 * Finds a template disk that must still be converted to a base volume. If the conversion task succeeded, any
 * remaining disk is on a storage that does not support base volumes. Proxmox skips such disks silently.
 */
async function findPlainDrive(
  context: StepContext,
  { address, config }: PresentGuest,
  result: TaskResult | undefined,
): Promise<string | undefined> {
  const plain = config.disks.find((disk) => isCopiedDisk(disk) && !disk.base);
  if (plain === undefined || (result !== undefined && isSuccess(result))) return undefined;
  const has = await hasCloneFeature(context.client, address, { signal: context.signal });
  return has ? undefined : plain.drive;
}

async function startConversion(
  context: StepContext,
  step: StepRow,
  { guest, drive }: { guest: PresentGuest; drive: string | undefined },
): Promise<StepRow> {
  const { client, journal, signal } = context;
  try {
    const upid = await convertToTemplate(client, guest.address, { disk: drive, signal });
    return await journal.writeStep(step, { upid: upid ?? (await findWorker(context, guest)) });
  } catch (error) {
    // An earlier request may have converted the guest since the inspection, so inspect it again.
    if (isProxmoxError(error, 'ALREADY_TEMPLATE'))
      throw new StepFailure('retry', { code: error.code, message: error.message }, error);
    throw error;
  }
}

/**
 * Finds the UPID of a container conversion, which Proxmox does not return. Returns null if the conversion has
 * completed.
 *
 * @throws {StepFailure} `NO_EFFECT`
 */
async function findWorker(context: StepContext, { address }: PresentGuest): Promise<string | null> {
  const { client, clock, settings, signal } = context;
  const { node, vmid } = address;
  await clock.sleep(settings.guestPollMs, signal);
  const [running] = await findRunningTasks(client, { node, type: 'vztemplate', vmid, signal });
  if (running !== undefined) return running.upid;
  const { template } = await getGuestConfig(client, address, { signal });
  if (template) return null;
  const message = `Proxmox accepted the conversion of guest ${vmid} on ${node}, but the guest is still not a template`;
  throw new StepFailure('retry', { code: 'NO_EFFECT', message });
}
