import { findConfirmationError } from '../../../guests/index.ts';
import { createToken, JobError, type RunKind, type RunRow, type RunTrigger } from '../../../jobs/index.ts';
import type { Database } from '../../../store/database.ts';
import { findClass, type ClassContext } from '../context.ts';
import { ClassError } from '../errors.ts';
import { toClassStepSpecs } from '../handlers/step-specs.ts';
import { recordRemovalBlockers } from '../leftover-guests.ts';
import { mergeClassSettings, type ClassRow, type ClassSettings, type ClassState } from '../model.ts';
import type { ClassPlan, GuestPlan } from '../plan/types.ts';
import { findIncompleteGuests } from '../state.ts';

/** What was ordered for a class, or, with `dryRun`, would be. */
export interface ClassResult {
  class: ClassRow;
  plan: ClassPlan;
  /** The run that carries the plan out; undefined with `dryRun` and when there was nothing to do. */
  run?: RunRow;
}

/** One request about a class that may become a run. */
export interface ClassRequest {
  found: ClassRow & { clusterId: string };
  kind: Extract<RunKind, `CLASS_${string}`>;
  trigger: RunTrigger;
  dryRun: boolean;
  idempotencyKey?: string;
  /** Of requests that remove what somebody works with: the class's name, where many guests go. */
  confirmed?: { confirm: string | undefined };
  /** What was asked for, kept with the run. */
  request: Readonly<Record<string, unknown>>;
  /** What the class is to be from now on; written when the request is served. */
  settings?: Partial<ClassSettings>;
  /** Looks and decides; writes nothing that is asked for. Throws ClassErrors. */
  createPlan(): Promise<GuestPlan>;
  /** Called instead of a run when there is nothing to do. */
  onNoChanges?(database: Database): Promise<void>;
}

const emptyPlan: ClassPlan = {
  guestKind: 'qemu',
  detach: [],
  storages: [],
  make: [],
  remove: [],
  attempt: [],
  keep: [],
  takeBack: [],
  warnings: [],
};

/**
 * Answers a request: with the first answer's run when its key was used before, with the plan alone for a dry run or when
 * nothing is to be done, else with the run that carries the plan out.
 */
export async function submitClassRequest(context: ClassContext, request: ClassRequest): Promise<ClassResult> {
  const { found, kind, trigger, dryRun, idempotencyKey } = request;
  const repeated = await findRunByIdempotencyKey(context, { classId: found.id, kind, idempotencyKey });
  if (repeated !== undefined)
    return { class: await reloadClass(context, found), plan: emptyPlan, run: repeated };
  const lastRunId = dryRun ? 0 : await findLastRun(context.store.prisma, found);
  const takeBack = await findIncompleteGuests(context.store.prisma, found.id);
  const plan = { ...(await request.createPlan()), takeBack };
  if (dryRun) return { class: await reloadClass(context, found), plan };
  assertConfirmed(request, plan);
  await recordRemovalBlockers(context.store, found.clusterId, {
    keep: plan.keep,
    now: new Date(context.clock.now()),
  });
  if (plan.make.length + plan.remove.length + plan.attempt.length + takeBack.length === 0) {
    await context.store.transaction(async (database) => {
      // Whose machines are being made meanwhile is not deleted.
      if (kind === 'CLASS_DELETE') await assertNoNewerRun(database, found, lastRunId);
      await updateSettings(database, found, request.settings);
      await request.onNoChanges?.(database);
    });
    return { class: await reloadClass(context, found), plan };
  }
  const asked = { ...request.request, idempotencyKey };
  const { settings } = request;
  const run = await submitPlan(context, { found, plan, kind, trigger, request: asked, settings, lastRunId });
  const { make, remove } = plan;
  context.logger.info(
    { classId: found.id, runId: run.id, make: make.length, remove: remove.length },
    `class ${kind}`,
  );
  return { class: await reloadClass(context, found), plan, run };
}

/** @throws ClassError CONFIRMATION_NEEDED */
function assertConfirmed({ found, confirmed }: ClassRequest, { remove, attempt }: ClassPlan): void {
  if (confirmed === undefined) return;
  const count = [...remove, ...attempt].filter(({ role }) => role !== 'BASE').length;
  const message = findConfirmationError({ count, name: found.name, confirm: confirmed.confirm });
  if (message !== undefined) throw new ClassError('CONFIRMATION_NEEDED', message, { field: ['confirm'] });
}

function reloadClass({ store }: ClassContext, { id }: ClassRow): Promise<ClassRow> {
  return findClass(store.prisma, id);
}

export interface PlanSubmission {
  found: ClassRow & { clusterId: string };
  plan: ClassPlan;
  kind: Extract<RunKind, `CLASS_${string}`>;
  trigger: RunTrigger;
  /** What was asked for, kept with the run. */
  request: Readonly<Record<string, unknown>>;
  /** What the class is to be from now on. */
  settings?: Partial<ClassSettings>;
  /** Id of the class's last run when the plan was made; 0 before the first. */
  lastRunId: number;
}

/**
 * Books the planned machines and hands the plan to the step machine. The run's key names its predecessor among the runs
 * of the class, so of two that planned at the same moment, on whatever server, only one gets its way; of the other
 * nothing is written.
 *
 * @throws ClassError CLASS_BUSY
 */
async function submitPlan(context: ClassContext, order: PlanSubmission): Promise<RunRow> {
  const { found, plan, kind, trigger, request, lastRunId } = order;
  try {
    return await context.replicator.submit({
      kind,
      clusterId: found.clusterId,
      trigger,
      classId: found.id,
      idempotencyKey: `class-${found.id}-after-${lastRunId}`,
      request: { ...request, token: createToken(context.random) },
      steps: toClassStepSpecs(found, plan, () => createToken(context.random)),
      rollBack: plan.takeBack.map(({ stepId }) => stepId),
      onCreated: (database) => recordPlan(database, order),
    });
  } catch (error) {
    if (error instanceof JobError && error.code === 'IDEMPOTENCY_CONFLICT')
      throw createBusyError(found, error);
    throw error;
  }
}

/** Id of a class's last run, 0 before the first. @throws ClassError CLASS_BUSY while one of its runs is not over. */
async function findLastRun(database: Database, found: ClassRow): Promise<number> {
  const runs = await database.replicationRun.findMany({
    where: { classId: found.id },
    select: { id: true, status: true },
    orderBy: { id: 'desc' },
  });
  const open = runs.find(({ status }) => status !== 'FINISHED');
  if (open === undefined) return runs[0]?.id ?? 0;
  const message = `Run ${open.id} of class "${found.name}" is not over. Wait for it, or cancel it.`;
  throw new ClassError('CLASS_BUSY', message, { field: ['classId'] });
}

/** @throws ClassError CLASS_BUSY when a run of the class was begun since it was looked at. */
async function assertNoNewerRun(database: Database, found: ClassRow, lastRunId: number): Promise<void> {
  if ((await findLastRun(database, found)) !== lastRunId) throw createBusyError(found);
}

/** Writes what a class is to be from now on. */
async function updateSettings(
  database: Database,
  { id }: ClassRow,
  settings: Partial<ClassSettings> = {},
): Promise<void> {
  const found = await database.class.findUniqueOrThrow({ where: { id } });
  await database.class.update({ where: { id }, data: { settings: mergeClassSettings(found, settings) } });
}

/** The run that a request with this key has begun before; undefined when it is the first. */
async function findRunByIdempotencyKey(
  { store }: ClassContext,
  { classId, kind, idempotencyKey }: { classId: number; kind: RunKind; idempotencyKey: string | undefined },
): Promise<RunRow | undefined> {
  if (idempotencyKey === undefined) return undefined;
  const runs = await store.prisma.replicationRun.findMany({
    where: { classId, kind },
    orderBy: { id: 'asc' },
  });
  return runs.find(({ request }) => request.includes(`"idempotencyKey":${JSON.stringify(idempotencyKey)}`));
}

/** Books the planned machines. The place of an attached one that is gone is free again. */
async function recordPlan(
  database: Database,
  { found, plan, kind, settings }: PlanSubmission,
): Promise<void> {
  const { id: classId, clusterId } = found;
  const machines = await database.classMachine.findMany({ where: { classId } });
  for (const { role, number = null, name, node } of plan.make) {
    if (role === 'BASE') continue;
    const places = machines.filter((machine) => machine.role === role && machine.number === number);
    if (places.some(({ madeHere, vmid }) => madeHere || vmid === null)) continue;
    const left = places.find(({ state }) => state === 'MISSING');
    const data = { clusterId, name, node, vmid: null, state: 'PLANNED' } as const;
    if (left) await database.classMachine.update({ where: { id: left.id }, data });
    else await database.classMachine.create({ data: { ...data, classId, role, number } });
  }
  await updateSettings(database, found, settings);
  const state: ClassState = kind === 'CLASS_DELETE' ? 'DELETING' : 'DEPLOYING';
  await database.class.update({ where: { id: classId }, data: { state } });
}

function createBusyError({ name }: ClassRow, cause?: unknown): ClassError {
  const message = `Somebody else began something with class "${name}" at this moment. Look at it and ask again.`;
  return new ClassError('CLASS_BUSY', message, { field: ['classId'], cause });
}
