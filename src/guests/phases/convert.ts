import { writeNameNote } from '../../inventory/assigned-name.ts';
import { readCopiedBuildId } from '../../inventory/lineage/builds.ts';
import { findUnconvertedDisk, listPlainDisks } from '../../inventory/lineage/conversion.ts';
import { fingerprintIdentity } from '../../inventory/lineage/generation.ts';
import { isIncompleteName } from '../../inventory/lineage/incomplete-name.ts';
import { formatMarker, markDescription } from '../../inventory/lineage/marker.ts';
import { signMarker } from '../../inventory/proof/signature.ts';
import { StepFailure, type StepContext, type StepRow } from '../../jobs/index.ts';
import { getGuestConfig, updateGuestConfig } from '../../proxmox/endpoints/guest-config.ts';
import { convertToTemplate } from '../../proxmox/endpoints/guest-tasks.ts';
import { listStorageDefinitions } from '../../proxmox/endpoints/storages.ts';
import { listNodeTasks, type TaskStatus } from '../../proxmox/endpoints/tasks.ts';
import { ignoreProxmoxError, isProxmoxError } from '../../proxmox/errors.ts';
import { insertBootIsos } from '../boot-isos.ts';
import { withResult } from '../clone-source.ts';
import type { PresentGuest } from '../inspection.ts';
import { findOwnGuest } from '../ownership.ts';
import { nextPhase, readCloneState } from '../step-state.ts';
import {
  awaitTask,
  describeTaskFailure,
  getEarliestTaskTime,
  failWithoutEffect,
  isSuccess,
} from '../tasks.ts';

export interface Naming {
  /** Returns the name that a template must have in Proxmox, such as an alias, or undefined for its regular name. */
  readonly assignName?: (guest: { name: string; node: string; vmid: number }) => Promise<string | undefined>;
}

const convertTypes = ['qmtemplate', 'vztemplate'];

/**
 * Handles the CONVERTING phase: converts the guest to a template.
 *
 * @param options.keepsName - Whether the temporary name stays, because a later phase replaces it.
 */
export async function convertPhase(
  context: StepContext & Naming,
  step: StepRow,
  { keepsName = false } = {},
): Promise<StepRow> {
  const { recipe } = readCloneState(step);
  const done = { phase: nextPhase('CONVERTING', recipe), upid: null, attempts: 0 };
  if (!recipe.convert) return context.journal.writeStep(step, done);
  const result = step.upid === null ? undefined : await awaitTask(context, step, step.upid);
  const guest = await findOwnGuest(context, step, convertTypes);
  if (guest === undefined) return step;
  const missing = `guest ${guest.address.vmid} is not a template`;
  if (result === undefined) {
    // The step may have started a conversion and crashed before it stored the UPID. A conversion sets no `lock` option
    // (`template` in qemu-server), so only the task list shows that one is running.
    const earlier = await findLastConversion(context, step, guest);
    if (earlier?.running) return context.journal.writeStep(step, { upid: earlier.upid });
    if (!guest.config.template) return startConversion(context, step, guest);
  } else if (!guest.config.template) failWithoutEffect(result, { missing });
  const converted = await requireConverted(context, step, guest);
  const finished = keepsName ? converted : await publishName(context, converted, step.name);
  return context.journal.writeStep(step, { ...done, parameters: withResult(step, finished) });
}

/**
 * Checks that a conversion has turned every disk into a base volume, and returns the guest. Disks on storages that have
 * no base volumes are exempt. If a plain disk is left, waits for the conversion task before deciding.
 *
 * @throws {StepFailure} `INCOMPLETE_COPY` with the error of the conversion's task. The step is rolled back.
 */
export async function requireConverted(
  context: StepContext,
  step: StepRow,
  guest: PresentGuest,
): Promise<PresentGuest> {
  const { client, signal } = context;
  if (listPlainDisks(guest.config.disks).length === 0) return guest;
  const task = await findLastConversion(context, step, guest);
  const result = task && (await awaitTask(context, step, task.upid));
  // The task may have ended since the guest was inspected.
  const { disks } = await getGuestConfig(client, guest.address, { signal });
  const definitions = await listStorageDefinitions(client, { signal });
  const storages = definitions.map(({ storage, type }) => ({ name: storage, type }));
  const failure = result && !isSuccess(result) ? describeTaskFailure(result) : undefined;
  const plain = findUnconvertedDisk(disks, storages, { hasSucceeded: failure === undefined });
  if (plain === undefined) return guest;
  const summary = `Disk ${plain.drive} of guest ${guest.address.vmid} did not become a base volume.`;
  const message = failure ? `${summary} ${failure.message}` : summary;
  throw new StepFailure('roll-back', { ...failure, code: 'INCOMPLETE_COPY', message });
}

/**
 * Replaces the temporary name of a finished template with `name`, or with the name that `assignName` returns. If the
 * account may not rename the guest, the temporary name stays, and a later run tries again.
 */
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
  // If the account lacks VM.Config.Options, the marker stays as it is, and only the database proves where the copy came
  // from. Later runs try to sign the marker, and log their failure.
  await ignoreProxmoxError(updateGuestConfig(client, address, change), 'FORBIDDEN');
}

/** Finds the newest task that has converted the guest, or tried to, since the step started. */
async function findLastConversion(
  { client, signal }: StepContext,
  step: StepRow,
  { address: { kind, node, vmid } }: PresentGuest,
): Promise<TaskStatus | undefined> {
  const typefilter = kind === 'qemu' ? 'qmtemplate' : 'vztemplate';
  const tasks = await listNodeTasks(client, node, {
    source: 'all',
    typefilter,
    vmid,
    since: getEarliestTaskTime(step),
    signal,
  });
  const conversions = tasks.filter(({ type }) => type === typefilter);
  return (
    conversions.find(({ running }) => running) ?? conversions.toSorted((a, b) => b.startTime - a.startTime)[0]
  );
}

async function startConversion(context: StepContext, step: StepRow, guest: PresentGuest): Promise<StepRow> {
  const { client, journal, signal } = context;
  await bindMarker(context, step, await insertBootIsos(context, step, guest));
  try {
    const upid = await convertToTemplate(client, guest.address, { signal });
    return await journal.writeStep(step, { upid: upid ?? (await findConversionUpid(context, step, guest)) });
  } catch (error) {
    // An earlier request may have converted the guest since the inspection, so inspect it again.
    if (isProxmoxError(error, 'ALREADY_TEMPLATE'))
      throw new StepFailure('retry', { code: error.code, message: error.message }, error);
    throw error;
  }
}

/**
 * Finds the UPID of a container conversion, which Proxmox does not return (`template` in pve-container). Returns null
 * if the conversion has completed without a visible task.
 *
 * @throws {StepFailure} `NO_EFFECT`
 */
async function findConversionUpid(
  context: StepContext,
  step: StepRow,
  guest: PresentGuest,
): Promise<string | null> {
  const { client, clock, settings, signal } = context;
  const { node, vmid } = guest.address;
  await clock.sleep(settings.guestPollMs, signal);
  const task = await findLastConversion(context, step, guest);
  if (task !== undefined) return task.upid;
  const { template } = await getGuestConfig(client, guest.address, { signal });
  if (template) return null;
  const message = `Proxmox accepted the conversion of guest ${vmid} on ${node}, but the guest is still not a template`;
  throw new StepFailure('retry', { code: 'NO_EFFECT', message });
}
