import type { Reason } from '../../domain/reason.ts';
import { freshCopyColumns } from '../../inventory/drift.ts';
import { isBaseCopyToken } from '../../inventory/lineage/base-copies.ts';
import { readCopiedBuildId } from '../../inventory/lineage/builds.ts';
import { formatProfile, readProfile } from '../../inventory/lineage/profile.ts';
import { describeLinkedOriginal, readLinkedOriginals, toLinkCopy } from '../../inventory/link-originals.ts';
import { unreplacedColumns } from '../../inventory/previous-images.ts';
import { toStampColumns } from '../../inventory/stamps/stamp.ts';
import { readClusterAddress, unlinkHistory, type TemplateRow } from '../../inventory/template-rows.ts';
import {
  formatAdvice,
  type Advice,
  type PhaseHandler,
  type StepContext,
  type StepRow,
} from '../../jobs/index.ts';
import type { Database } from '../../store/database.ts';
import { clonesCopy } from '../clone-source.ts';
import { describeNewCopy } from '../inheritance.ts';
import { readCloneState, requireVmid } from '../step-state.ts';

/** Records a step's result in the transaction that marks the step DONE. Must be idempotent. */
export type ResultWriter = (database: Database, step: StepRow, now: Date) => Promise<void>;

/** Creates the REGISTERING phase, which records the new guest and finishes the step in one transaction. */
export function createRegisterPhase(write: ResultWriter): PhaseHandler {
  return (context, step) => completeStep(context, step, { ...readCloneState(step), write });
}

interface Completion {
  /** A warning about unreferenced volumes. */
  advice?: Advice;
  startError?: string;
  warnings?: readonly Reason[];
  write: ResultWriter;
}

/** Marks a step DONE, with the messages of all warnings and the code of the last warning. */
export function completeStep(
  { clock, journal }: StepContext,
  step: StepRow,
  { advice, startError, warnings = [], write }: Completion,
): Promise<StepRow> {
  const now = new Date(clock.now());
  const volumes = formatAdvice(advice);
  const all = [
    ...(volumes === undefined ? [] : [{ code: 'UNREFERENCED_VOLUMES', message: volumes }]),
    ...(startError === undefined ? [] : [{ code: 'NOT_STARTED', message: startError }]),
    ...warnings,
  ];
  const done = {
    phase: 'DONE',
    upid: null,
    bytesDone: step.bytesTotal,
    finishedAt: now,
    errorCode: all.at(-1)?.code ?? null,
    errorMessage: all.length === 0 ? null : all.map(({ message }) => message).join(' '),
    errorDetail: null,
  } as const;
  return journal.writeStep(step, done, (database, written) => write(database, written, now));
}

export interface CreatedTemplate {
  readonly now: Date;
  /** Whether the template is the base template of the class that the step belongs to. */
  readonly isClassTemplate?: true;
  /** A note to record in the template's change history. */
  readonly detail?: string;
}

/** Saves a newly created copy in the database, so that clients can find it before the next scan. */
export async function recordCreatedTemplate(
  database: Database,
  step: StepRow,
  { now, isClassTemplate, detail }: CreatedTemplate,
): Promise<void> {
  const { sourceVmid, sourceNode, sourceGeneration } = step;
  const lineage = {
    isReplica: true,
    isClassTemplate: isClassTemplate ?? isBaseCopyToken(step.token),
    sourceVmid,
    sourceNode,
    sourceGeneration,
    buildId: await readCopiedBuildId(database, step),
    copiedAt: (await readCopyTime(database, step)) ?? now,
    inheritance: await describeNewCopy(database, step),
  };
  const { cloneStorages } = readCloneState(step);
  await saveTemplate(database, step, { lineage, cloneStorages, now, kind: 'REPLICATED', detail });
}

/** Saves a newly built original, so that the next scan reads it even if Proxmox's resource list is stale. */
export function recordCreatedOriginal(
  database: Database,
  step: StepRow,
  { now, detail, buildId }: Omit<CreatedTemplate, 'isClassTemplate'> & { readonly buildId: string },
): Promise<void> {
  const source = { sourceVmid: null, sourceNode: null, sourceGeneration: null, copiedAt: null };
  const lineage = { isReplica: false, isClassTemplate: false, ...source, buildId };
  const kind = step.kind === 'RECOVER' ? 'RECOVERED' : 'DISCOVERED';
  return saveTemplate(database, step, { lineage, now, kind, detail });
}

/** Saves a transferred template without waiting for the next scan of the target cluster. */
export async function recordTransferredTemplate(database: Database, step: StepRow, now: Date): Promise<void> {
  const { remoteClusterId: clusterId, remoteVmid: vmid, remoteNode: targetNode } = step;
  if (clusterId === null || vmid === null || targetNode === null) return;
  const lineage = {
    isReplica: false,
    isClassTemplate: false,
    sourceClusterId: step.clusterId,
    sourceVmid: step.sourceVmid,
    sourceNode: step.sourceNode,
    sourceGeneration: step.sourceGeneration,
    buildId: await readCopiedBuildId(database, step),
    copiedAt: step.startedAt ?? now,
    inheritance: await describeNewCopy(database, step),
    // Without its original's pool and age, the copy could not take the name from the one that it replaces.
    sourceProfile: await readTransferredProfile(database, step, clusterId),
  };
  const target = { ...step, clusterId, vmid, targetNode, classId: null };
  // Callers without access to the source cluster can read this change.
  const detail = 'transferred from another cluster';
  await saveTemplate(database, target, { lineage, now, kind: 'REPLICATED', detail });
}

/** Returns `Template.sourceProfile` for a step's new copy in cluster `toId`, or null if its original has no record. */
async function readTransferredProfile(
  database: Database,
  step: StepRow,
  toId: string,
): Promise<string | null> {
  const { clusterId, sourceVmid: vmid, sourceGeneration, name } = step;
  const copy = toLinkCopy({ clusterId, vmid, generation: sourceGeneration ?? undefined });
  const originals = await readLinkedOriginals(database, toId);
  return formatProfile(describeLinkedOriginal(copy, readProfile({ vmid, name }), originals));
}

interface DeletedTemplate extends Pick<CreatedTemplate, 'now' | 'detail'> {
  /** Restricts the rows that describe the deleted guest. */
  readonly only?: Partial<Pick<TemplateRow, 'isReplica' | 'state'>>;
}

/** Deletes the row of the template that had the step's VMID, so that no client gets it before the next scan. */
export async function recordDeletedTemplate(
  database: Database,
  step: StepRow,
  { now, detail, only }: DeletedTemplate,
): Promise<void> {
  const { clusterId, runId } = step;
  const vmid = requireVmid(step);
  const rows = await database.template.findMany({ where: { clusterId, vmid, ...only } });
  for (const { id, proxmoxName: name, node } of rows) {
    await database.template.delete({ where: { id } });
    await database.templateChange.create({
      data: { at: now, kind: 'REMOVED', clusterId, vmid, name, node, runId, detail },
    });
  }
}

interface SavedTemplate extends Pick<CreatedTemplate, 'now' | 'detail'> {
  readonly kind: 'REPLICATED' | 'DISCOVERED' | 'RECOVERED';
  /** Without them, lookups offer a template on shared storage to other nodes only after the next scan. */
  readonly cloneStorages?: readonly string[];
  readonly lineage: Pick<
    TemplateRow,
    | 'isReplica'
    | 'isClassTemplate'
    | 'sourceVmid'
    | 'sourceNode'
    | 'sourceGeneration'
    | 'buildId'
    | 'copiedAt'
  > &
    Partial<Pick<TemplateRow, 'sourceClusterId' | 'sourceProfile' | 'inheritance'>>;
}

async function saveTemplate(
  database: Database,
  step: StepRow,
  { lineage, cloneStorages, now, kind, detail }: SavedTemplate,
): Promise<void> {
  const vmid = requireVmid(step);
  const { clusterId, classId, runId, name, targetNode: node } = step;
  const data = {
    name,
    node,
    kind: step.guestKind,
    state: 'PRESENT',
    classId,
    isBaseCopy: isBaseCopyToken(step.token),
    sourceClusterId: null,
    sourceProfile: null,
    inheritance: null,
    ...lineage,
    ...(cloneStorages && { cloneStorageNames: cloneStorages.join(',') }),
    // Clear values left by an earlier guest with this VMID. The next scan fills them in.
    assignedName: null,
    generation: null,
    history: null,
    previousScanAt: null,
    convertedAt: null,
    sameBuildSince: null,
    trustVerdict: null,
    trustFacts: null,
    bootCdDrive: null,
    bootIso: null,
    mayBeNewer: false,
    replicate: false,
    versionId: null,
    ...toStampColumns(undefined),
    ...freshCopyColumns,
    ...unreplacedColumns,
    discoveredAt: now,
    lastVerifiedAt: now,
    missingSince: null,
    reopenedAt: null,
  } as const;
  const known = await database.template.findFirst({ where: { clusterId, vmid }, orderBy: { id: 'asc' } });
  if (known?.state === 'MISSING' && known.name !== name) await unlinkHistory(database, [known.id]);
  const template = known
    ? await database.template.update({ where: { id: known.id }, data })
    : await database.template.create({
        data: { ...data, vmid, clusterId, clusterIp: await readClusterAddress(database, clusterId) },
      });
  const change = { at: now, templateId: template.id, clusterId, vmid, name, node, runId } as const;
  await database.templateChange.create({ data: { ...change, kind, detail } });
}

/**
 * Returns when the copy's data was read from the original. A copy that was cloned from another copy inherits the time
 * of that copy.
 */
async function readCopyTime(database: Database, step: StepRow): Promise<Date | null> {
  if (!clonesCopy(step)) return step.startedAt;
  const where = { clusterId: step.clusterId, vmid: step.cloneSourceVmid ?? step.sourceVmid };
  return (await database.template.findFirst({ where }))?.copiedAt ?? step.startedAt;
}
