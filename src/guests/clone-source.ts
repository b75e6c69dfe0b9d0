import type { Prisma } from '../../prisma/types.ts';
import { getAccountUser } from '../domain/account.ts';
import { stripNameNotes } from '../inventory/assigned-name.ts';
import { isBaseCopyToken } from '../inventory/lineage/base-copies.ts';
import { fingerprintGeneration, wasCopyReopened } from '../inventory/lineage/generation.ts';
import { markDescription, type Marker, type MarkerKind } from '../inventory/lineage/marker.ts';
import { wasMovedSinceScan } from '../inventory/moves/evidence.ts';
import { signMarker } from '../inventory/proof/signature.ts';
import { hasProvenMarker } from '../inventory/proof/verification.ts';
import { toTemplateDetails } from '../inventory/scan/guests.ts';
import {
  omittedScriptNote,
  mapBridges,
  readBaselineNote,
  readSettings,
  withoutAppendedDrives,
  writeBaselineNote,
} from '../inventory/settings.ts';
import { listCloneStorages } from '../inventory/shared-storage.ts';
import { fromRowKind, type TemplateRow } from '../inventory/template-rows.ts';
import { StepFailure, type StepContext, type StepKind, type StepRow } from '../jobs/index.ts';
import type { Vault } from '../lib/vault.ts';
import type { GuestConfig } from '../proxmox/endpoints/guest-config.ts';
import { listNodeTasks, type TaskStatus } from '../proxmox/endpoints/tasks.ts';
import { isProxmoxError } from '../proxmox/errors.ts';
import type { GuestAddress } from '../proxmox/guests/address.ts';
import { isMigration, preservesContent } from '../proxmox/tasks/task-types.ts';
import { withoutUnusedDiskRemovals } from '../proxmox/tasks/unused-disks.ts';
import { getSourceLookup } from './expected-address.ts';
import { hasRecordedPassword, noticeFirewallEdit } from './inheritance.ts';
import { describeHidden, inspectVmid, type PresentGuest } from './inspection.ts';
import { isPlannedTemplate } from './planned-guest.ts';
import { digestContent } from './preconditions/content.ts';
import { readCloneState, requireVmid, formatCloneState } from './step-state.ts';

/** The current state of the guest to clone. */
export interface SourceGuest {
  address: GuestAddress;
  config: GuestConfig;
  /** Identifies the content version of the source guest. Recorded in the copy's lineage marker. */
  generation: string;
}

/**
 * Locates the guest to clone, and checks that it is the planned guest. Every step that clones calls this before its
 * clone request, and again once the clone has finished (see `verifyClone`).
 *
 * @throws {StepFailure} `SOURCE_GONE`, `SOURCE_CHANGED`
 */
export async function readSource(context: StepContext, step: StepRow): Promise<SourceGuest> {
  const source = await inspectVmid(context.client, getSourceLookup(step), context.signal);
  if (source.state === 'hidden') throw new StepFailure('give-up', describeHidden(getClonedVmid(step)));
  if (source.state === 'absent' || source.address.kind !== fromRowKind(step.guestKind))
    throw outdatedPlan(step, 'SOURCE_GONE', `Template ${getClonedVmid(step)} was deleted`);
  if (isPlannedByServer(step)) await assertSameRole(context, step);
  if (step.kind === 'CLASS_STUDENT') await assertNotWithdrawn(context, step);
  const { address, config } = source;
  // A capture (the step that publishes a class's teacher VM) copies a regular guest, so the checks for templates do not
  // apply. The capture's own phases check the teacher VM before and after the copy.
  if (!readCloneState(step).recipe.capture) {
    if (needsIntactCopy(step)) await checkCopy(context, step, source);
    else await checkLineageSource(context, step, source);
  }
  const generation = step.sourceGeneration ?? fingerprintGeneration(address.kind, config);
  return { address, config, generation };
}

/**
 * Checks that a base is copied only for its class, and only while its standing order is in force. Neither a
 * registration nor the deletion of a class changes the template in Proxmox, so only the database shows them.
 */
async function assertSameRole({ store }: StepContext, step: StepRow): Promise<void> {
  const { clusterId, classId, sourceVmid: vmid } = step;
  const isBase = { clusterId, vmid, isClassTemplate: true, state: { not: 'MISSING' } } as const;
  if (classId === null) {
    if ((await store.prisma.template.count({ where: isBase })) === 0) return;
    throw outdatedPlan(step, 'SOURCE_CHANGED', `Template ${vmid} was registered as a class base`);
  }
  const hasOrder = { ...isBase, classId, replicate: true, class: { deletedAt: null } };
  if ((await store.prisma.template.count({ where: hasOrder })) > 0) return;
  throw outdatedPlan(step, 'SOURCE_CHANGED', `Template ${vmid} left its class, or the class was deleted`);
}

/** Checks that no scan since the plan has found a student's source to be a copy that differs from its base, or a damaged kept copy. */
async function assertNotWithdrawn({ store }: StepContext, step: StepRow): Promise<void> {
  const { clusterId, sourceVmid: vmid } = step;
  const isKept = readCloneState(step).recipe.image?.kind === 'KEPT';
  const withdrawn = await store.prisma.template.count({
    where: {
      clusterId,
      vmid,
      isBaseCopy: true,
      state: { not: 'MISSING' },
      NOT: isKept ? whereKeptCopy : { state: 'PRESENT', integrity: 'VERIFIED' },
    },
  });
  if (withdrawn > 0)
    throw outdatedPlan(step, 'SOURCE_CHANGED', `Copy ${vmid} stopped matching its base template`);
}

/** A recovery has no original, so its source is the kept copy itself. */
function needsIntactCopy(step: StepRow): boolean {
  return clonesCopy(step) || step.kind === 'RECOVER';
}

function getClonedVmid({ cloneSourceVmid, sourceVmid }: StepRow): number {
  return cloneSourceVmid ?? sourceVmid;
}

/**
 * Builds the failure of a step whose plan no longer matches the cluster. The server plans replicas, transfers and
 * updates again by itself, so such a step ends as CANCELLED and does not count as a failure. A step of a class fails
 * instead, because only a person can repeat the request.
 *
 * @param change - Completes "… after the run was planned".
 */
export function outdatedPlan(
  step: StepRow,
  code: 'SOURCE_GONE' | 'SOURCE_CHANGED',
  change: string,
): StepFailure {
  const action = isPlannedByServer(step) ? 'replan' : 'give-up';
  const advice =
    action === 'replan'
      ? 'The next run decides what to copy.'
      : 'Check the template, then repeat the request.';
  return new StepFailure(action, { code, message: `${change} after the run was planned. ${advice}` });
}

function isPlannedByServer({ kind }: StepRow): boolean {
  return kind === 'REPLICA' || kind === 'TRANSFER' || kind === 'UPDATE';
}

/** Builds the new guest's description from the note, the source's description and the lineage marker. */
export function describeCopy(
  step: StepRow,
  { config, generation }: SourceGuest,
  { note, vault, classKey }: { note?: string; vault: Vault; classKey?: string },
): string {
  const inherited = stripNameNotes(config.description);
  const text = note === undefined ? inherited : `${note}\n\n${inherited}`;
  return markDescription(
    withBaselineNote(step, config, text),
    signMarker(vault, step.clusterId, describeLineage(step, generation, classKey)),
  );
}

/**
 * Adds the settings baseline (a digest of the copy's settings, see `inventory/drift.ts`) to the notes of a copy. For any
 * other guest of a class, removes the baseline that it would inherit from its source.
 */
function withBaselineNote(step: StepRow, { options }: GuestConfig, description = ''): string {
  if (step.classId !== null && step.kind !== 'REPLICA') return writeBaselineNote(description, undefined);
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
  return { kind: toMarkerKind(step), vmid: requireVmid(step), source, generation, token, ...classPart };
}

/** Checks the template that the new guest's marker will name: an original, a link copy or a class base template. */
async function checkLineageSource(context: StepContext, step: StepRow, source: PresentGuest): Promise<void> {
  const { address, marker } = source;
  const isPlanned =
    (await isPlannedTemplate(context, source, step.sourceGeneration)) &&
    (step.sourceGeneration !== null || (await isBaseOfClass(context, step, source)));
  if (!isPlanned)
    throw outdatedPlan(step, 'SOURCE_CHANGED', `Template ${address.vmid} was rebuilt or replaced`);
  // Only link copies are checked for other users' tasks. A class base is not checked: student guests depend on it, so
  // it could not be deleted and copied again, even if the task was harmless.
  if (marker?.kind === 'link-copy' && (await hasForeignTask(context, step, address))) {
    const message = `Cannot clone template ${address.vmid}: it is a copy, and another user has run a task that may have changed its disks. Check its task history in Proxmox, and delete it so that it is copied again.`;
    throw new StepFailure('give-up', { code: 'SOURCE_CHANGED', message });
  }
}

/**
 * Returns whether the source is a base template of the step's class. This check replaces the comparison of generations
 * if the step has no planned generation. Only a class plans such a step, when it clones a base that no scan has read
 * yet, or a base that takes the place of a deleted original.
 */
async function isBaseOfClass(
  context: StepContext,
  { clusterId, classId }: StepRow,
  source: PresentGuest,
): Promise<boolean> {
  if (classId === null) return false;
  if (source.marker?.classId === classId) return true;
  // A base that the legacy application made has no marker.
  const where = { clusterId, classId, vmid: source.address.vmid, state: { not: 'MISSING' } } as const;
  const row = await context.store.prisma.template.findFirst({ where });
  return row !== null && isPlannedTemplate(context, source, row.generation);
}

/** Checks a replica or class base template that is cloned in place of the lineage source, or a kept copy. */
async function checkCopy(context: StepContext, step: StepRow, source: PresentGuest): Promise<void> {
  const { address, config, marker } = source;
  const isCurrent =
    step.kind === 'RECOVER'
      ? await isPlannedTemplate(context, source, step.sourceGeneration)
      : marker?.source === step.sourceVmid && marker.generation === step.sourceGeneration;
  const original = clonesCopy(step) ? step.sourceVmid : step.name;
  if (!marker || !isCurrent || !config.template) {
    const change = `Copy ${address.vmid} of template ${original} was replaced`;
    throw outdatedPlan(step, 'SOURCE_CHANGED', change);
  }
  const isIntact =
    (await hasProvenMarker(context, { address, config })) &&
    (await isUnmodified(context, step, { address, config, marker })) &&
    !(await hasForeignTask(context, step, address));
  if (isIntact) return;
  // Give up instead of planning again. A scan does not notice all of the changes checked above, so the next plan could
  // choose the same source again.
  const message = `Guest ${address.vmid} is no longer an unmodified copy of template ${original}.`;
  throw new StepFailure('give-up', { code: 'SOURCE_CHANGED', message });
}

type Guest = Pick<SourceGuest, 'address' | 'config'>;

const whereKeptCopy = {
  state: { not: 'MISSING' },
  integrity: { in: ['VERIFIED', 'OUTDATED'] },
} satisfies Prisma.TemplateWhereInput;

/** Compares a copy with the step's expected content and with the copy's last verified state. */
async function isUnmodified(
  context: StepContext,
  step: StepRow,
  guest: Guest & { marker: Marker },
): Promise<boolean> {
  const { prisma } = context.store;
  const { address, config, marker } = guest;
  if (!hasExpectedContent(step, guest)) return false;
  // The state of a class base only says what became of its original.
  const state = marker.kind === 'class-base' && step.kind !== 'REPLICA' ? whereKeptCopy.state : 'PRESENT';
  const row = await prisma.template.findFirst({
    where: {
      clusterId: step.clusterId,
      vmid: address.vmid,
      ...(step.kind === 'RECOVER' ? whereKeptCopy : { state, integrity: 'VERIFIED' }),
    },
  });
  if (row === null || wasCopyReopened(row)) return false;
  // The row has no fingerprints until a scan has read the copy, and someone may have edited the copy before that scan.
  // So prefer the fingerprints recorded by the step that created the copy, if the row has none or if that step belongs
  // to the same run.
  const creator = await prisma.replicationStep.findFirst({
    where: { token: marker.token, runId: row.generation === null ? undefined : step.runId },
  });
  const known = (creator && readCloneState(creator).result) ?? row;
  if (known.generation === null || !(await isPlannedTemplate(context, guest, known.generation))) return false;
  // A student's VM is not copied further, and a class has many.
  if (step.kind !== 'CLASS_STUDENT' && (await noticeFirewallEdit(context, address, row)))
    throw outdatedPlan(step, 'SOURCE_CHANGED', `The firewall of copy ${address.vmid} was found to be edited`);
  // If the cloud-init password cannot be read, only the digest of the whole configuration file reveals a change. A move
  // changes that digest too, and is accepted as it would be by a scan.
  const hasSamePassword =
    !('cipassword' in config.options) ||
    known.configDigest === config.digest ||
    (await hasRecordedPassword(context, address, row));
  return hasSamePassword || (await wasMovedSinceScan(context, guest, row)) === true;
}

/**
 * Returns whether another user's task may have changed a copy. Only a recovery accepts a migration, because it has no
 * original to copy instead.
 *
 * @throws {ProxmoxError} If the tasks cannot be read.
 */
export async function hasForeignTask(
  { client, signal, store }: Pick<StepContext, 'client' | 'store'> & { signal?: AbortSignal },
  { clusterId, kind }: { clusterId: string; kind?: StepKind },
  { node, vmid }: Pick<GuestAddress, 'node' | 'vmid'>,
): Promise<boolean> {
  const tasks = await listNodeTasks(client, node, { source: 'all', vmid, signal });
  const row = await store.prisma.template.findFirst({
    where: { clusterId, vmid, state: { not: 'MISSING' } },
  });
  const foreign = listForeignChanges(kind === 'RECOVER' ? withoutMigrations(tasks) : tasks, {
    account: client.account ?? '',
    recordedAt: row?.createdAt.getTime() ?? 0,
  });
  return (await withoutUnusedDiskRemovals(client, foreign, { signal })).length > 0;
}

/**
 * Returns what other users have done to a copy on any of `nodes`. A task stays in the history of the node that ran it,
 * so the copy's own node knows nothing of the time that it spent elsewhere.
 *
 * @throws {ProxmoxError} If the tasks of the copy's own node, or a task's log, cannot be read.
 */
export async function readCopyHistory(
  client: StepContext['client'],
  { node, vmid, createdAt, copiedAt }: TemplateRow,
  nodes: readonly string[],
): Promise<'UNTOUCHED' | 'MIGRATED' | 'CHANGED'> {
  const readTasks = (name: string) => listNodeTasks(client, name, { source: 'all', vmid });
  const readOtherNode = (name: string) =>
    readTasks(name).catch((error: unknown) => {
      // A failing node may be the reason for the recovery.
      if (isProxmoxError(error)) return [];
      throw error;
    });
  const elsewhere = await Promise.all(nodes.filter((name) => name !== node).map(readOtherNode));
  const tasks = [
    ...(await readTasks(node ?? '')),
    ...elsewhere.flat().filter(({ startTime }) => startTime * 1000 > (copiedAt ?? createdAt).getTime()),
  ];
  const copy = { account: client.account ?? '', recordedAt: createdAt.getTime() };
  const changes = await withoutUnusedDiskRemovals(client, listForeignChanges(tasks, copy));
  if (withoutMigrations(changes).length > 0) return 'CHANGED';
  return changes.length > 0 ? 'MIGRATED' : 'UNTOUCHED';
}

function withoutMigrations<Task extends Pick<TaskStatus, 'type'>>(tasks: readonly Task[]): Task[] {
  return tasks.filter(({ type }) => !isMigration(type));
}

/** Allows for a difference between the clocks of Template Hub and the node. */
const clockToleranceMs = 60_000;

/**
 * Lists other users' tasks since a copy was converted, if their type can change the copy. On ZFS, nothing else
 * reveals an imported disk that has the name and size of the one that it replaced (see `hasNewDisk`).
 *
 * @param copy.recordedAt - When the copy was first recorded, in epoch milliseconds. If `account` did not convert the
 *   copy, as with a legacy replica, the last conversion before that time is taken as the copy's conversion.
 */
export function listForeignChanges<Task extends Pick<TaskStatus, 'type' | 'user' | 'startTime'>>(
  tasks: readonly Task[],
  { account, recordedAt }: { account: string; recordedAt: number },
): Task[] {
  const isOwn = ({ user }: Pick<TaskStatus, 'user'>) => getAccountUser(user) === getAccountUser(account);
  const conversions = tasks.filter(({ type }) => type.endsWith('template'));
  const own = conversions.filter(isOwn);
  const earlier = conversions.filter(({ startTime }) => startTime * 1000 <= recordedAt + clockToleranceMs);
  const trusted = own.length > 0 ? own : earlier;
  // Tasks before the conversion created the copy, or belong to an earlier guest with this VMID.
  const since = Math.max(0, ...trusted.map(({ startTime }) => startTime));
  return tasks.filter((task) => {
    if (isOwn(task) || preservesContent(task.type)) return false;
    // Start times have whole seconds (`starttime` in `GET /nodes/{node}/tasks`), so a task that helped to create the
    // copy can have the same start time as the conversion. Such a task belongs to another user if `account` did not
    // convert the copy, or if it is the tunnel that received a transfer. It counts as a change only if it started
    // strictly later.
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
 * Checks a finished clone, whose source may have been replaced between `readSource` and the clone request. Later
 * changes to the source cannot affect the clone.
 *
 * @throws {StepFailure} `SOURCE_GONE`, `SOURCE_CHANGED`
 */
export async function verifyClone(context: StepContext, step: StepRow, clone: Guest): Promise<void> {
  const { prepared, bootOrder } = readCloneState(step);
  // The step stores `prepared` and `bootOrder` when it edits the clone, which it does only after this check has passed.
  // A resumed step must not repeat the check, because it would take its own edits for someone else's.
  if (prepared || bootOrder !== undefined) return;
  const source = await readSource(context, step);
  if (hasOutdatedBaseline(step, clone.config, source.config))
    throw outdatedPlan(step, 'SOURCE_CHANGED', `Template ${source.address.vmid} was edited`);
  // People may edit an original, but not a copy or a base template. Someone could have edited such a source before the
  // clone and undone the edit since, so the clone's own content is checked as well.
  const isEditable = !needsIntactCopy(step) && step.kind !== 'CLASS_STUDENT';
  if (isEditable || hasExpectedContent(step, clone)) return;
  const message = `Guest ${getClonedVmid(step)} was changed while it was being cloned, so clone ${clone.address.vmid} is discarded.`;
  throw new StepFailure('roll-back', { code: 'SOURCE_CHANGED', message });
}

/**
 * Returns whether the source was edited after the step had computed the baseline for the clone's notes, but before
 * Proxmox cloned it. The clone then has the new settings and the old baseline, and a scan would wrongly conclude that
 * someone has edited the copy.
 */
function hasOutdatedBaseline(step: StepRow, clone: GuestConfig, source: GuestConfig): boolean {
  const noted = readBaselineNote(clone.description ?? '');
  const toBaseline = (config: GuestConfig) =>
    readBaselineNote(withBaselineNote(step, config, clone.description));
  return noted !== undefined && toBaseline(clone) !== noted && toBaseline(clone) === toBaseline(source);
}

/**
 * Checks that the source is still on its planned node, because the storages were chosen and the free space was checked
 * for that node. A step of a class is exempt and clones the source wherever it now is, because the server does not plan
 * class steps again.
 *
 * @throws {StepFailure} `SOURCE_CHANGED`
 */
export function assertSourceNotMoved(step: StepRow, { address: { vmid, node } }: SourceGuest): void {
  if (
    (isPlannedByServer(step) || step.kind === 'RECOVER') &&
    node !== (step.cloneSourceNode ?? step.sourceNode ?? node)
  )
    throw outdatedPlan(step, 'SOURCE_CHANGED', `Template ${vmid} was moved to ${node}`);
}

/** Returns the step's `parameters` with the fingerprints and storages that let others clone its finished template. */
export function withResult(step: StepRow, template: Guest): string {
  const { address, config } = template;
  const result = hasExpectedContent(step, template)
    ? { generation: fingerprintGeneration(address.kind, config), configDigest: config.digest }
    : undefined;
  return formatCloneState({
    ...readCloneState(step),
    result,
    cloneStorages: listCloneStorages(config.disks),
  });
}

function toMarkerKind({ kind, token }: StepRow): MarkerKind {
  if (isBaseCopyToken(token)) return 'class-base';
  const kinds: Partial<Record<StepKind, MarkerKind>> = {
    RECOVER: 'recovery',
    TRANSFER: 'link-copy',
    CLASS_BASE: 'class-base',
    CLASS_TEACHER: 'teacher',
    CLASS_STUDENT: 'student',
  };
  return kinds[kind] ?? 'replica';
}
