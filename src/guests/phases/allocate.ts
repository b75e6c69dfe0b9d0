import { defaultVmidRange } from '../../domain/defaults.ts';
import { findExcludedRange, listCopyRanges, type VmidRule } from '../../domain/vmid-rule.ts';
import { formatVmidRange, type VmidRange } from '../../domain/vmid.ts';
import {
  finalPhases,
  findPredecessorError,
  startedColumns,
  StepFailure,
  type FailureReason,
  type StepContext,
  type StepPhase,
  type StepRow,
} from '../../jobs/index.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { isVmidUsable, probeVmid } from '../../proxmox/endpoints/vmids.ts';
import { listGrantedVmids } from '../../proxmox/guest-access.ts';
import type { Database } from '../../store/database.ts';
import { formatCloneState, readCloneState, type CloneState, type LeftoverVolume } from '../step-state.ts';
import { findUsableVmid } from '../vmid-search.ts';
import { readLastVmid, recordVmid } from '../vmids.ts';
import {
  findConflictingVolumes,
  addSkippedVolumes,
  readRecordedVolumes,
  forgetDeletedVolumes,
} from '../volumes.ts';

/**
 * Handles the PLANNED phase: looks up the source guest if another step created it, claims a VMID and records
 * the intent to clone. A restarted step keeps its VMID, unless the datacenter forbids it by now: with `unique`, even a
 * failed clone uses it up.
 *
 * @param phase - The next phase, for a step that does not create its guest by cloning.
 */
export async function allocatePhase(
  context: StepContext,
  step: StepRow,
  phase: StepPhase = 'CLONING',
): Promise<StepRow> {
  await assertPredecessorsDone(context, step);
  const source = await resolveSource(context, step);
  const keepsVmid =
    step.vmid !== null && (await probeVmid(context.client, step.vmid, context.signal)) !== 'forbidden';
  const claimed = keepsVmid ? {} : await claimVmid(context, { ...step, ...source });
  await forgetDeletedVolumes(context, { ...step, ...source, ...claimed });
  return context.journal.writeStep(step, {
    ...source,
    ...claimed,
    phase,
    upid: null,
    ...startedColumns(context, step),
  });
}

/** @throws {StepFailure} `SOURCE_STEP_FAILED` if a prerequisite step did not succeed. */
export async function assertPredecessorsDone(context: StepContext, step: StepRow): Promise<void> {
  const error = await findPredecessorError(context, step);
  if (error === undefined) return;
  throw new StepFailure('leave', {
    code: 'SOURCE_STEP_FAILED',
    message: `A prerequisite step failed: ${error}`,
  });
}

/**
 * Claims a VMID optimistically, and picks another if a concurrent step claimed it first. Skips VMIDs that
 * have leftover volumes and, for a template, those that have ACL entries, which would open it to someone.
 */
async function claimVmid(context: StepContext, step: StepRow): Promise<{ vmid: number; parameters: string }> {
  const { journal, client, store, signal } = context;
  let state = readCloneState(step);
  if (step.vmid !== null) state = { ...state, avoid: [...state.avoid, step.vmid] };
  // Student and teacher guests take the lowest free VMIDs, as the class plan expects. Other guests avoid recently used
  // VMIDs so that tools do not clone the wrong image (see `vmids.ts`), which is no concern for guests that are not
  // templates.
  const isClassMachine = step.kind === 'CLASS_STUDENT' || step.kind === 'CLASS_TEACHER';
  const choice = { range: state.recipe.vmids, isForClass: step.classId !== null, isClassMachine, signal };
  const granted = isClassMachine ? [] : await listGrantedVmids(client, signal);
  for (;;) {
    const reservedForStep = await findReservedVmid(context, step, state);
    const { vmid, range } =
      reservedForStep === undefined
        ? await pickVmid(store.prisma, client, { ...choice, avoid: [...state.avoid, ...granted] })
        : { vmid: reservedForStep, range: choice.range ?? defaultVmidRange };
    const conflicts = await findConflictingVolumes(context, step, vmid);
    if (conflicts.length > 0) {
      state = addSkippedVolumes(
        { ...state, avoid: [...state.avoid, vmid] },
        await filterUnreported(context, conflicts),
      );
      continue;
    }
    const isClaimed = await journal.transaction(async (database) => {
      if (reservedForStep === undefined && (await readClaimedVmids(database, step.clusterId)).has(vmid))
        return false;
      await database.replicationStep.update({
        where: { id: step.id },
        data: { vmid, parameters: formatCloneState(state) },
      });
      if (!isClassMachine) await recordVmid(database, step.clusterId, range, vmid);
      return true;
    });
    if (isClaimed) return { vmid, parameters: formatCloneState(state) };
  }
}

/**
 * Returns the VMID that is reserved for the step's guest, unless Proxmox would refuse it.
 *
 * @throws {StepFailure} `VMID_TAKEN` if an earlier step of the class has left an incomplete guest there.
 */
async function findReservedVmid(
  { client, store, signal }: StepContext,
  { clusterId, classId, name }: StepRow,
  { recipe: { vmid }, avoid }: CloneState,
): Promise<number | undefined> {
  if (vmid === undefined || avoid.includes(vmid)) return undefined;
  const holder = await store.prisma.replicationStep.findFirst({
    where: { clusterId, vmid, kind: { not: 'REMOVE' }, phase: { not: 'DONE' } },
  });
  if (holder === null) return (await isVmidUsable(client, vmid, signal)) ? vmid : undefined;
  // An automatic run can claim a VMID for a base's copy while a deployment is being planned.
  if (holder.classId !== classId || holder.kind === 'REPLICA') return undefined;
  const message = `Cannot create ${name} until incomplete guest ${vmid} is removed. ${holder.errorMessage ?? ''}`;
  throw new StepFailure('leave', { code: 'VMID_TAKEN', message });
}

/** Removes from the list any leftover volumes that another step has already warned about. */
async function filterUnreported(
  { store }: StepContext,
  volumes: readonly LeftoverVolume[],
): Promise<LeftoverVolume[]> {
  const reported = (await readRecordedVolumes(store.prisma)).flatMap((step) => step.volumes);
  return volumes.filter(
    ({ clusterId, volume }) =>
      !reported.some((other) => other.clusterId === clusterId && other.volume === volume),
  );
}

async function resolveSource(context: StepContext, step: StepRow): Promise<Partial<StepRow>> {
  const token = readCloneState(step).recipe.sourceStep;
  // The scheduler may have chosen a source and set these values on the row in memory only (see `assignSource`).
  // Returning them makes the caller store them.
  const { cloneSourceVmid, cloneSourceNode, method, parameters } = step;
  if (token === undefined) return { cloneSourceVmid, cloneSourceNode, method, parameters };
  const sourceStep = await context.store.prisma.replicationStep.findUnique({ where: { token } });
  if (sourceStep?.phase === 'DONE' && sourceStep.vmid !== null) {
    // A class base that is cloned from another base keeps the class's original as its lineage source (`sourceVmid`).
    // Only the guest to clone changes.
    if (step.kind === 'CLASS_BASE')
      return { cloneSourceVmid: sourceStep.vmid, cloneSourceNode: sourceStep.targetNode };
    return {
      sourceVmid: sourceStep.vmid,
      sourceNode: sourceStep.targetNode,
      sourceGeneration: readCloneState(sourceStep).result?.generation ?? null,
      cloneSourceVmid: null,
      cloneSourceNode: null,
    };
  }
  const message = `The source guest was not created: ${sourceStep?.errorMessage ?? 'the step that creates it does not exist'}`;
  throw new StepFailure('leave', { code: 'SOURCE_STEP_FAILED', message });
}

interface VmidChoice {
  /** The configured range, if any. */
  range?: VmidRange;
  /** VMIDs to skip, in addition to the reserved ones. */
  avoid?: readonly number[];
  /** Whether `range` belongs to a class. */
  isForClass?: boolean;
  /** Whether the VMID is for a student or teacher guest, which gets the lowest free one. */
  isClassMachine?: boolean;
  signal?: AbortSignal;
}

/** Picks a VMID and records its use, for a guest that is not the step's own. */
export async function takeVmid(
  database: Database,
  client: ProxmoxClient,
  choice: VmidChoice,
): Promise<number> {
  const { vmid, range } = await pickVmid(database, client, choice);
  await recordVmid(database, client.clusterId, range, vmid);
  return vmid;
}

/**
 * Returns the next VMID after the last one used that is usable and unreserved, and the range that it comes from.
 *
 * @throws {StepFailure} `NO_FREE_VMID` or `VMID_RANGE_FORBIDDEN`
 */
async function pickVmid(
  database: Database,
  client: ProxmoxClient,
  { range: wanted, avoid = [], isForClass, isClassMachine, signal }: VmidChoice,
): Promise<{ vmid: number; range: VmidRange }> {
  const { clusterId } = client;
  // Only a request for a class reserves another block. If the rule leaves a class's block no VMID in between, its
  // students and the copies of its bases use the default ranges instead of failing.
  const listRanges = (rule: VmidRule | undefined) => [
    ...listCopyRanges(wanted, rule),
    ...(isForClass && rule ? listCopyRanges(undefined, rule) : []),
  ];
  const found = await findUsableVmid(database, client, {
    listRanges,
    readStart: isClassMachine ? undefined : (range) => readLastVmid(database, clusterId, range),
    reserved: new Set([...(await readReservedVmids(database, clusterId)), ...avoid]),
    signal,
  });
  if ('vmid' in found) return found;
  const excluded = isForClass ? undefined : findExcludedRange(wanted, found.rule, 'vmidRange');
  throw new StepFailure('give-up', excluded ?? describeExhaustion(wanted ?? defaultVmidRange, found.rule));
}

function describeExhaustion({ first, last }: VmidRange, rule: VmidRule | undefined): FailureReason {
  const message =
    rule === undefined
      ? `No VMID is free between ${first} and ${last}. Configure a wider vmidRange.`
      : `No VMID is left that both vmidRange and the datacenter option next-id (${formatVmidRange(rule.range)}) allow. Widen the narrower of the two.`;
  return { code: 'NO_FREE_VMID', message };
}

/** Returns the VMIDs reserved by unfinished steps, leftover guests and transfers from other clusters. */
export async function readClaimedVmids(database: Database, clusterId: string): Promise<Set<number>> {
  const rows = await database.replicationStep.findMany({
    where: {
      clusterId,
      vmid: { not: null },
      phase: { not: 'DONE' },
      // A cancelled removal step stores its VMID only so that the step can be retried.
      NOT: { kind: 'REMOVE', phase: 'CANCELLED' },
    },
    select: { vmid: true },
  });
  const incoming = await database.replicationStep.findMany({
    where: { remoteClusterId: clusterId, remoteVmid: { not: null }, phase: { notIn: [...finalPhases] } },
    select: { remoteVmid: true },
  });
  const vmids = [...rows.map(({ vmid }) => vmid), ...incoming.map(({ remoteVmid }) => remoteVmid)];
  return new Set(vmids.flatMap((vmid) => vmid ?? []));
}

/**
 * Returns the VMIDs that a new guest must not use: all claimed VMIDs, those of students, and the source VMIDs of
 * existing copies. A source's VMID must stay free so that the source can be rebuilt or restored.
 */
export async function readReservedVmids(database: Database, clusterId: string): Promise<Set<number>> {
  const sources = await database.template.groupBy({
    by: ['sourceVmid'],
    where: {
      state: { not: 'MISSING' },
      OR: [{ clusterId, sourceClusterId: null }, { sourceClusterId: clusterId }],
    },
  });
  const claimed = await readClaimedVmids(database, clusterId);
  const students = await readStudentVmids(database, clusterId);
  return new Set([...claimed, ...students, ...sources.flatMap(({ sourceVmid }) => sourceVmid ?? [])]);
}

/**
 * Returns the VMIDs that a student of an existing class has, had or will receive. Bookmarks and backups refer
 * to a VMID, so it must not pass to another student.
 */
async function readStudentVmids(database: Database, clusterId: string): Promise<number[]> {
  const inExistingClass = { class: { state: { not: 'DELETED' } } } as const;
  const rows = await database.classMachine.findMany({
    where: { clusterId, ...inExistingClass },
    select: { role: true, vmid: true, reservedVmid: true },
  });
  const steps = await database.replicationStep.findMany({
    where: { clusterId, kind: 'CLASS_STUDENT', phase: 'DONE', run: inExistingClass },
    select: { vmid: true },
  });
  // A teacher's VMID is reserved only during a reset.
  const students = rows.filter(({ role }) => role === 'STUDENT');
  return [
    ...[...students, ...steps].flatMap(({ vmid }) => vmid ?? []),
    ...rows.flatMap(({ reservedVmid }) => reservedVmid ?? []),
  ];
}
