import { z } from 'zod';
import { isClassDeleted } from '../../../domain/class-deletion.ts';
import { formatClassImage } from '../../../domain/class-image.ts';
import { assertUnchanged, type Confirmed, type Digested } from '../../../domain/confirmation.ts';
import { findConfirmationError, recordRemovalBlockers, toNewStep } from '../../../guests/index.ts';
import { JobError, type RunKind, type RunRow, type RunTrigger } from '../../../jobs/index.ts';
import { createToken } from '../../../lib/token.ts';
import type { Database } from '../../../store/database.ts';
import { findClass, findLiveClass, type ClassContext } from '../context.ts';
import { ClassError } from '../errors.ts';
import { toClassStepSpecs } from '../handlers/step-specs.ts';
import { assertWithinLimits, getLimits, lockLimits } from '../limits.ts';
import { readMachines } from '../machines.ts';
import {
  parseClassSettings,
  updateClassSettings,
  type ClassRow,
  type ClassSettings,
  type ClassState,
} from '../model.ts';
import { digestClassPlan } from '../plan/digest.ts';
import type { ClassPlan, GuestPlan } from '../plan/types.ts';
import { findIncompleteGuests } from '../state.ts';
import { reserveRange, withPlannedRange } from '../vmid-reservations.ts';

/** The result of a class operation or of its dry run. */
export interface ClassResult extends Partial<Digested> {
  class: ClassRow;
  plan: ClassPlan;
  /** The run that executes the plan. Undefined for a dry run or an empty plan. */
  run?: RunRow;
}

/** A class operation that may start a run. */
export interface ClassRequest extends Confirmed {
  classRow: ClassRow & { clusterId: string };
  kind: Extract<RunKind, `CLASS_${string}`>;
  trigger: RunTrigger;
  dryRun: boolean;
  idempotencyKey?: string;
  /**
   * The confirmation of a destructive operation. `confirm` must equal the class name if many guests would be
   * removed.
   */
  confirmed?: { confirm: string | undefined };
  /** The numbers of the students whom the request removes. */
  leaving?: readonly number[];
  /** Request parameters, stored with the run. */
  request: Readonly<Record<string, unknown>>;
  /** Settings to save if the request is accepted. */
  settings?: Partial<ClassSettings>;
  /** Computes the plan without applying it. May throw a `ClassError`. */
  createPlan(): Promise<GuestPlan>;
  /** Updates the roster in the transaction that accepts the request. */
  onAccepted?(database: Database, plan: GuestPlan): Promise<unknown>;
  /** Updates the database when the plan is empty and no run is queued. */
  onNoChanges?(database: Database): Promise<void>;
}

const emptyPlan: ClassPlan = {
  guestKind: 'qemu',
  detach: [],
  storages: [],
  create: [],
  remove: [],
  attempt: [],
  keep: [],
  rollBack: [],
  warnings: [],
};

/**
 * Plans a class operation and submits it as a run. If the idempotency key has been used before, returns the
 * earlier run. For a dry run or an empty plan, returns the plan without a run.
 */
export async function submitClassRequest(context: ClassContext, request: ClassRequest): Promise<ClassResult> {
  const { classRow, kind, dryRun } = request;
  const repeated = await findRepeatedResult(context, request);
  if (repeated) return repeated;
  // A dry run is refused too, because it would plan again the guests that an active run is still creating.
  const lastRunId = await findLastRun(context.store.prisma, classRow);
  const rollBack = await findIncompleteGuests(context.store.prisma, classRow.id);
  const plan = { ...(await request.createPlan()), rollBack };
  const limits = getLimits(context, classRow.clusterId);
  if (limits) await assertWithinLimits(context.store.prisma, limits, classRow, { ...request, plan });
  const machines = await readMachines(context.store.prisma, classRow.id);
  const { publication } = parseClassSettings(classRow);
  const digest = digestClassPlan(plan, {
    name: classRow.name,
    publication,
    machines,
    leaving: request.leaving,
  });
  assertUnchanged(request, digest, `The plan for class "${classRow.name}"`);
  if (dryRun) return { class: await reloadClass(context, classRow), plan, digest };
  assertConfirmed(request, plan);
  await recordRemovalBlockers(context.store, classRow.clusterId, {
    keep: plan.keep,
    now: new Date(context.clock.now()),
  });
  if (plan.create.length + plan.remove.length + plan.attempt.length + rollBack.length === 0) {
    await context.store.transaction(async (database) => {
      // Do not delete a class or change its roster if a deployment started during planning.
      if (
        (kind === 'CLASS_DELETE' || request.onAccepted) &&
        (await findLastRun(database, classRow)) !== lastRunId
      )
        throw createBusyError(classRow);
      await confirmLimits(context, database, request, plan);
      await updateClassSettings(database, classRow.id, request.settings ?? {});
      await request.onAccepted?.(database, plan);
      await request.onNoChanges?.(database);
    });
    return { class: await reloadClass(context, classRow), plan };
  }
  const run = await submitPlan(context, request, plan, lastRunId);
  const { create, remove } = plan;
  context.logger.info(
    { classId: classRow.id, runId: run.id, create: create.length, remove: remove.length },
    `Queued a ${kind} run`,
  );
  return { class: await reloadClass(context, classRow), plan, run };
}

/** Throws `CONFIRMATION_NEEDED` if the plan removes many guests and the user has not confirmed. */
function assertConfirmed({ classRow, confirmed }: ClassRequest, { remove, attempt }: ClassPlan): void {
  if (confirmed === undefined) return;
  const count = [...remove, ...attempt].filter(({ role }) => role !== 'BASE').length;
  const message = findConfirmationError({ count, name: classRow.name, confirm: confirmed.confirm });
  if (message !== undefined) throw new ClassError('CONFIRMATION_NEEDED', message, { field: ['confirm'] });
}

/** Repeats the check of a teacher's limits in the transaction that accepts the request. */
async function confirmLimits(
  context: ClassContext,
  database: Database,
  { classRow, settings }: ClassRequest,
  plan: GuestPlan,
): Promise<void> {
  const limits = getLimits(context, classRow.clusterId);
  if (!limits) return;
  await lockLimits(database, classRow.clusterId);
  await assertWithinLimits(database, limits, classRow, { plan, settings });
}

function reloadClass({ store }: ClassContext, { id }: ClassRow): Promise<ClassRow> {
  return findClass(store.prisma, id);
}

/**
 * Records the planned guests and queues the run. The idempotency key contains the ID of the class's previous
 * run, so only one of two concurrent requests succeeds, even across servers. The other writes nothing.
 *
 * @throws {ClassError} `CLASS_BUSY`
 */
async function submitPlan(
  context: ClassContext,
  submission: ClassRequest,
  plan: ClassPlan,
  lastRunId: number,
): Promise<RunRow> {
  const { classRow, kind, trigger, request, idempotencyKey } = submission;
  try {
    return await context.jobs.submit({
      kind,
      clusterId: classRow.clusterId,
      trigger,
      classId: classRow.id,
      idempotencyKey: formatNextRunKey(classRow, lastRunId),
      request: { ...request, idempotencyKey, token: createToken(context.random) },
      steps: toClassStepSpecs(withPlannedRange(classRow, plan), plan, () => createToken(context.random)).map(
        toNewStep,
      ),
      rollBack: plan.rollBack.map(({ stepId }) => stepId),
      onCreated: async (database) => {
        // A class without guests is deleted without a run, so the idempotency key does not reveal that.
        if (kind !== 'CLASS_DELETE') await findLiveClass(database, classRow.id);
        await confirmLimits(context, database, submission, plan);
        await submission.onAccepted?.(database, plan);
        await recordPlan(database, submission, plan);
      },
    });
  } catch (error) {
    if (error instanceof JobError && error.code === 'IDEMPOTENCY_CONFLICT')
      throw createBusyError(classRow, error);
    throw error;
  }
}

/** Returns the idempotency key that lets only one run follow the given run of a class. */
export function formatNextRunKey({ id }: ClassRow, lastRunId: number): string {
  return `class-${id}-after-${lastRunId}`;
}

/**
 * Checks that a class run can be retried. Only the latest run qualifies, because a later run may have created
 * or removed the same guests.
 *
 * @returns The idempotency key of the class's next run, which excludes concurrent requests (see `submitPlan`).
 * @throws {ClassError} `CLASS_BUSY` or `CLASS_DELETED`
 * @throws {JobError} `NOTHING_TO_RETRY`
 */
export async function checkClassRetry(database: Database, run: RunRow): Promise<string | undefined> {
  if (run.classId === null) return undefined;
  const classRow = await findClass(database, run.classId);
  const lastRunId = await findLastRun(database, classRow);
  if (run.kind !== 'CLASS_DELETE') await findLiveClass(database, classRow.id);
  else if (!isClassDeleted(classRow)) {
    const message = `Cannot retry run ${run.id}: the deletion of class "${classRow.name}" was cancelled. Delete the class again.`;
    throw new JobError('NOTHING_TO_RETRY', message);
  }
  const unfinished = { runId: run.id, kind: 'REMOVE', phase: { not: 'DONE' } } as const;
  if (run.kind === 'CLASS_RESET' && (await database.replicationStep.count({ where: unfinished })) > 0) {
    const message = `Cannot retry run ${run.id}: the VMs that it did not reset may contain newer work. Request the reset again.`;
    throw new JobError('NOTHING_TO_RETRY', message);
  }
  if (lastRunId === run.id) return formatNextRunKey(classRow, lastRunId);
  const message = `Cannot retry run ${run.id}: class "${classRow.name}" has a later run (${lastRunId}). Repeat the operation on the class instead.`;
  throw new JobError('NOTHING_TO_RETRY', message);
}

/**
 * Returns the ID of the class's latest run, or 0 if it has none.
 *
 * @throws {ClassError} `CLASS_BUSY` if a run is still active.
 */
async function findLastRun(database: Database, classRow: ClassRow): Promise<number> {
  const runs = await database.replicationRun.findMany({
    where: { classId: classRow.id },
    select: { id: true, status: true },
    orderBy: { id: 'desc' },
  });
  const active = runs.find(({ status }) => status !== 'FINISHED');
  if (active === undefined) return runs[0]?.id ?? 0;
  throw createActiveRunError(classRow, active);
}

/** @throws {ClassError} `CLASS_BUSY` if a run of the class is still active. */
export async function assertNoActiveRun(database: Database, classRow: ClassRow): Promise<void> {
  await findLastRun(database, classRow);
}

export function createActiveRunError(classRow: ClassRow, active: Pick<RunRow, 'id'>): ClassError {
  const message = `Run ${active.id} of class "${classRow.name}" is still in progress. Wait for it to finish, or cancel it.`;
  return new ClassError('CLASS_BUSY', message, { field: ['classId'] });
}

const keyedRequestSchema = z.object({ idempotencyKey: z.string().optional() });

/** Returns the result of an earlier request with the same idempotency key, if any. */
export async function findRepeatedResult(
  { store }: ClassContext,
  { classRow, kind, idempotencyKey }: Pick<ClassRequest, 'classRow' | 'kind' | 'idempotencyKey'>,
): Promise<ClassResult | undefined> {
  if (idempotencyKey === undefined) return undefined;
  const runs = await store.prisma.replicationRun.findMany({
    where: { classId: classRow.id, kind },
    orderBy: { id: 'asc' },
  });
  const run = runs.find(
    ({ request }) => keyedRequestSchema.parse(JSON.parse(request)).idempotencyKey === idempotencyKey,
  );
  return run && { class: await findClass(store.prisma, classRow.id), plan: emptyPlan, run };
}

/** Creates database rows for the planned guests. Rows of deleted, manually attached guests are reused. */
async function recordPlan(
  database: Database,
  { classRow, kind, settings }: ClassRequest,
  plan: ClassPlan,
): Promise<void> {
  const { id: classId, clusterId } = classRow;
  const machines = await database.classMachine.findMany({ where: { classId } });
  for (const { role, number = null, name, node } of plan.create) {
    if (role === 'BASE') continue;
    const slots = machines.filter((machine) => machine.role === role && machine.number === number);
    const own = slots.find(({ managed, vmid }) => managed || vmid === null);
    if (own) {
      // The name is new for a roster entry, or if the class or the student was renamed.
      if (own.name !== name)
        await database.classMachine.update({ where: { id: own.id }, data: { name, node } });
      continue;
    }
    const vacant = slots.find(({ state }) => state === 'MISSING');
    const data = { clusterId, name, node, vmid: null, state: 'PLANNED' } as const;
    if (vacant) await database.classMachine.update({ where: { id: vacant.id }, data });
    else await database.classMachine.create({ data: { ...data, classId, role, number } });
  }
  if (plan.newRange) await reserveRange(database, classRow, plan.newRange);
  await reserveVmids(database, classId, plan);
  await recordPlannedImage(database, classId, plan);
  await updateClassSettings(database, classId, settings ?? {});
  const state: ClassState = kind === 'CLASS_DELETE' ? 'DELETING' : 'DEPLOYING';
  await database.class.update({ where: { id: classId }, data: { state } });
}

/**
 * Stores the image that the students of a plan are to get, so that a later deployment can finish a failed run with it.
 * A student who is reset keeps the row unchanged until the old guest is gone.
 */
async function recordPlannedImage(
  database: Database,
  classId: number,
  { create, image }: ClassPlan,
): Promise<void> {
  const numbers = create.flatMap(({ number }) => number ?? []);
  if (numbers.length === 0) return;
  await database.classMachine.updateMany({
    where: { classId, plannedImage: { not: null } },
    data: { plannedImage: null },
  });
  await database.classMachine.updateMany({
    where: { classId, role: 'STUDENT', number: { in: numbers }, state: { not: 'PRESENT' } },
    data: { plannedImage: formatClassImage(image?.content) },
  });
}

/** Stores the planned VMID of each student, and of a teacher who is reset. A missing guest is no longer looked up by its VMID. */
async function reserveVmids(
  database: Database,
  classId: number,
  { create, remove }: ClassPlan,
): Promise<void> {
  for (const { number, vmid, after } of create) {
    if (vmid === undefined) continue;
    const old = remove.find(({ key }) => after?.includes(key));
    if (old && old.vmid !== vmid) {
      await database.classMachine.updateMany({
        where: { classId, vmid: old.vmid },
        data: { reservedVmid: vmid },
      });
    } else if (after === undefined) {
      await database.classMachine.updateMany({
        where: {
          classId,
          number,
          role: 'STUDENT',
          OR: [{ vmid: null }, { managed: true, state: 'MISSING' }],
        },
        data: { vmid: null, reservedVmid: vmid },
      });
    }
  }
}

function createBusyError({ name }: ClassRow, cause?: unknown): ClassError {
  const message = `Another operation on class "${name}" started at the same time. Check the class and try again.`;
  return new ClassError('CLASS_BUSY', message, { field: ['classId'], cause });
}
