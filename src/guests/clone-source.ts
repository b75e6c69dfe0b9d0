import { getAccountUser } from '../domain/account.ts';
import { fingerprintGeneration, isReopenedSince } from '../inventory/lineage/generation.ts';
import { markDescription, parseMarker, type Marker, type MarkerKind } from '../inventory/lineage/marker.ts';
import { signMarker } from '../inventory/proof/signature.ts';
import { hasProvenMarker } from '../inventory/proof/verification.ts';
import { toTemplateDetails } from '../inventory/scan/guests.ts';
import {
  omittedScriptNote,
  mapBridges,
  readSettings,
  withoutAppendedDrives,
  writeBaselineNote,
} from '../inventory/settings.ts';
import { fromRowKind } from '../inventory/template-rows.ts';
import { StepFailure, type StepContext, type StepKind, type StepRow } from '../jobs/index.ts';
import type { Vault } from '../lib/vault.ts';
import type { GuestConfig } from '../proxmox/endpoints/guest-config.ts';
import { listNodeTasks, type TaskStatus } from '../proxmox/endpoints/tasks.ts';
import type { GuestAddress } from '../proxmox/guests/address.ts';
import { expectSource } from './expected-address.ts';
import { inspectVmid } from './inspection.ts';
import { digestContent } from './preconditions/content.ts';
import { readCloneState, requireVmid, formatCloneState } from './step-state.ts';

/** The current state of the guest to clone. */
export interface CopySource {
  address: GuestAddress;
  config: GuestConfig;
  /** Identifies the content version of the source guest. Recorded in the copy's lineage marker. */
  generation: string;
}

/**
 * Locates the guest to clone and reads its configuration. @throws {StepFailure} `SOURCE_GONE`,
 * `SOURCE_CHANGED`
 */
export async function readSource(context: StepContext, step: StepRow): Promise<CopySource> {
  const source = await inspectVmid(context.client, expectSource(step), context.signal);
  if (source.state !== 'present' || source.address.kind !== fromRowKind(step.guestKind)) {
    const message = `Cannot clone guest ${step.cloneSourceVmid ?? step.sourceVmid}: it no longer exists.`;
    throw new StepFailure('give-up', { code: 'SOURCE_GONE', message });
  }
  const { address, config } = source;
  return { address, config, generation: await findGeneration(context, step, { address, config }) };
}

/** Looks up the source guest. Returns undefined if the guest is no longer the same as at planning time. */
export async function readSourceIfSame(context: StepContext, step: StepRow): Promise<CopySource | undefined> {
  try {
    return await readSource(context, step);
  } catch (error) {
    if (error instanceof StepFailure) return undefined;
    throw error;
  }
}

/** Builds the new guest's description from the note, the source's description and the lineage marker. */
export function describeCopy(
  step: StepRow,
  { config, generation }: CopySource,
  { note, vault, classKey }: { note?: string; vault: Vault; classKey?: string },
): string {
  const text = note === undefined ? config.description : `${note}\n\n${config.description ?? ''}`;
  return markDescription(
    noteBaseline(step, config, text),
    signMarker(vault, step.clusterId, describeLineage(step, generation, classKey)),
  );
}

/** Adds the settings baseline to the notes of a replica or link copy, and removes it from other clones. */
function noteBaseline(step: StepRow, { options }: GuestConfig, description = ''): string {
  if (step.classId !== null) return writeBaselineNote(description, undefined);
  const { remove, crossing } = readCloneState(step).recipe;
  const kept = Object.fromEntries(
    Object.entries(withoutAppendedDrives(options)).filter(([key]) => !remove.includes(key)),
  );
  const needsNote = remove.includes('hookscript') && !description.includes(omittedScriptNote);
  const text = needsNote ? `${omittedScriptNote}\n\n${description}` : description;
  return writeBaselineNote(text, readSettings(mapBridges(kept, crossing?.bridge)));
}

/**
 * Builds the new guest's lineage marker. For a transfer, the marker describes the guest in the target
 * cluster.
 */
export function describeLineage(step: StepRow, generation: string, classKey?: string): Marker {
  const { remoteVmid, remoteClusterId: to, clusterId: from, sourceVmid: source, token, startedAt } = step;
  if (remoteVmid !== null && to !== null) {
    const transfer = { from, to, via: requireVmid(step), at: Math.floor((startedAt?.getTime() ?? 0) / 1000) };
    return { kind: 'link-copy', vmid: remoteVmid, source, generation, transfer, token };
  }
  const classPart = step.classId === null ? {} : { classId: step.classId, classKey };
  const lineage = { vmid: requireVmid(step), source: step.sourceVmid, generation, token: step.token };
  return { kind: toMarkerKind(step.kind), ...lineage, ...classPart };
}

/** Returns the source's current generation or, when cloning a replica, the generation in its marker. */
async function findGeneration(
  context: StepContext,
  step: StepRow,
  { address, config }: Guest,
): Promise<string> {
  const { store } = context;
  // A capture checks the teacher VM itself, before and after the copy.
  if (readCloneState(step).recipe.capture && step.sourceGeneration !== null) return step.sourceGeneration;
  const marker = parseMarker(config.description, address.vmid);
  if (address.vmid === step.sourceVmid) {
    // A class base is exempt: its students depend on it, so it could not be replaced after a harmless task.
    if (marker?.kind === 'link-copy' && (await hasForeignTask(context, step, address))) {
      const message = `Cannot clone template ${address.vmid}: it is a copy, and another user has run a task that may have changed its disks. Check its task history in Proxmox, and delete it so that it is copied again.`;
      throw new StepFailure('give-up', { code: 'SOURCE_CHANGED', message });
    }
    const generation = fingerprintGeneration(address.kind, config, step.sourceGeneration);
    if (!clonesKnownBase(step) || generation === step.sourceGeneration) return generation;
    const message = `Cannot clone base template ${address.vmid}: the template or its disks changed after the run was planned. Check the template, then repeat the request.`;
    throw new StepFailure('give-up', { code: 'SOURCE_CHANGED', message });
  }
  const isCurrent = marker?.source === step.sourceVmid && marker.generation === step.sourceGeneration;
  if (
    isCurrent &&
    (await hasProvenMarker(store, step.clusterId, { address, config })) &&
    (await isUnmodified(store, step, { address, config, marker })) &&
    !(await hasForeignTask(context, step, address))
  )
    return marker.generation;
  const message = `Guest ${address.vmid} is no longer an up-to-date, unmodified copy of template ${step.sourceVmid}.`;
  throw new StepFailure('give-up', { code: 'SOURCE_CHANGED', message });
}

type Guest = Pick<CopySource, 'address' | 'config'>;

/** Compares a copy with the step's expected content and with the copy's last verified state. */
async function isUnmodified(
  { prisma }: StepContext['store'],
  step: StepRow,
  guest: Guest & { marker: Marker },
): Promise<boolean> {
  const { address, config, marker } = guest;
  if (!config.template || !hasExpectedContent(step, guest)) return false;
  const row = await prisma.template.findFirst({
    where: {
      clusterId: step.clusterId,
      vmid: address.vmid,
      state: 'PRESENT',
      integrity: 'VERIFIED',
      passwordChangedAt: null,
    },
  });
  if (row === null || isReopenedSince(row, row)) return false;
  // The row has no fingerprints until a scan has read the copy, and that scan may come after an edit.
  const creator = await prisma.replicationStep.findFirst({
    where: { token: marker.token, runId: row.generation === null ? undefined : step.runId },
  });
  const known = (creator && readCloneState(creator).result) ?? row;
  // Proxmox masks the password, so only the digest of the whole file reveals a change.
  const hasSamePassword = !('cipassword' in config.options) || known.configDigest === config.digest;
  return (
    hasSamePassword && known.generation === fingerprintGeneration(address.kind, config, known.generation)
  );
}

async function hasForeignTask(
  { client, signal, store }: StepContext,
  { clusterId }: StepRow,
  { node, vmid }: GuestAddress,
): Promise<boolean> {
  const tasks = await listNodeTasks(client, node, { source: 'all', vmid, signal });
  const row = await store.prisma.template.findFirst({ where: { clusterId, vmid, state: 'PRESENT' } });
  return includesForeignChange(tasks, {
    account: client.account ?? '',
    recordedAt: row?.createdAt.getTime() ?? 0,
  });
}

const readOnlyTaskTypes = new Set(['qmclone', 'vzclone', 'vzdump']);
/** Allows for a difference between the clocks of Template Hub and the node. */
const clockToleranceMs = 60_000;

/**
 * Returns whether another user has run a task that can change a copy since the copy was converted. On ZFS,
 * nothing else reveals an imported disk that has the name and size of the one that it replaced.
 *
 * @param copy.recordedAt - When the copy was first recorded, in epoch milliseconds. If `account` did not convert
 * the copy, as with a legacy replica, the last conversion before that time counts.
 */
export function includesForeignChange(
  tasks: readonly Pick<TaskStatus, 'type' | 'user' | 'startTime'>[],
  { account, recordedAt }: { account: string; recordedAt: number },
): boolean {
  const isOwn = ({ user }: Pick<TaskStatus, 'user'>) => getAccountUser(user) === getAccountUser(account);
  const conversions = tasks.filter(({ type }) => type.endsWith('template'));
  const own = conversions.filter(isOwn);
  const trusted =
    own.length > 0
      ? own
      : conversions.filter(({ startTime }) => startTime * 1000 <= recordedAt + clockToleranceMs);
  // Tasks before the conversion created the copy, or belong to an earlier guest with this VMID.
  const since = Math.max(0, ...trusted.map(({ startTime }) => startTime));
  return tasks.some((task) => {
    if (isOwn(task) || readOnlyTaskTypes.has(task.type)) return false;
    // Start times have whole seconds, so the tasks that created the copy can tie with its conversion.
    const mayHaveCreated = own.length === 0 || task.type.endsWith('tunnel');
    return mayHaveCreated ? task.startTime > since : task.startTime >= since;
  });
}

function hasExpectedContent(step: StepRow, { address, config }: Guest): boolean {
  const { recipe } = readCloneState(step);
  if (recipe.content === undefined) return true;
  return digestContent(toTemplateDetails(config, { ...address, readAt: 0 }), recipe) === recipe.content;
}

/** Returns whether a step clones another copy instead of the template recorded as its lineage source. */
export function clonesCopy({ cloneSourceVmid, sourceVmid }: StepRow): boolean {
  return cloneSourceVmid !== null && cloneSourceVmid !== sourceVmid;
}

/**
 * Returns whether a step must clone one specific build of a base template. This matters for student VMs,
 * which later runs never update.
 */
function clonesKnownBase({ kind, sourceGeneration }: StepRow): boolean {
  return kind === 'CLASS_STUDENT' && sourceGeneration !== null;
}

/**
 * Checks a finished clone of another copy or a base template. The clone is compared too, because an edit of the
 * source may have been undone. Later changes to the source cannot affect the clone.
 *
 * @throws {StepFailure} `SOURCE_CHANGED`
 */
export async function verifyClone(context: StepContext, step: StepRow, clone: Guest): Promise<void> {
  const { prepared, bootOrder } = readCloneState(step);
  // Either is stored only after this check, and means that the step may have changed the clone itself.
  if (prepared || bootOrder !== undefined || !(clonesCopy(step) || clonesKnownBase(step))) return;
  if (hasExpectedContent(step, clone) && (await readSourceIfSame(context, step))) return;
  const message = `Guest ${step.cloneSourceVmid ?? step.sourceVmid} was changed or deleted while it was being cloned, so clone ${clone.address.vmid} is discarded.`;
  throw new StepFailure('roll-back', { code: 'SOURCE_CHANGED', message });
}

/** Returns the step's `parameters` with the fingerprints that let other steps clone its finished template. */
export function withResult(step: StepRow, template: Guest): string {
  const { address, config } = template;
  const result = hasExpectedContent(step, template)
    ? { generation: fingerprintGeneration(address.kind, config), configDigest: config.digest }
    : undefined;
  return formatCloneState({ ...readCloneState(step), result });
}

function toMarkerKind(kind: StepKind): MarkerKind {
  const kinds: Partial<Record<StepKind, MarkerKind>> = {
    TRANSFER: 'link-copy',
    CLASS_BASE: 'class-base',
    CLASS_TEACHER: 'teacher',
    CLASS_STUDENT: 'student',
  };
  return kinds[kind] ?? 'replica';
}
