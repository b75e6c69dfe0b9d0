import { isCode, parseProblemCode } from '../../../domain/problem-codes.ts';
import type { Reason } from '../../../domain/reason.ts';
import {
  deleteLeftoverRecord,
  markForRemoval,
  readPendingRemovals,
  recordRemovalBlocker,
  recordRemovalBlockers,
  type RemoveStepSpec,
} from '../../../guests/index.ts';
import type { RunRow, StepRow } from '../../../jobs/index.ts';
import { createToken } from '../../../lib/token.ts';
import { isProxmoxError } from '../../../proxmox/errors.ts';
import type { Database } from '../../../store/database.ts';
import type { PlannerContext } from '../../replication/index.ts';
import { endStandingOrders } from '../bases.ts';
import { createRetryingClient } from '../context.ts';
import type { ClassRow } from '../model.ts';
import { inspectPendingRemovals, toPendingRemoval } from '../pending-removals.ts';
import { planDeletion } from '../plan/deletion.ts';
import { computeClassState } from '../state.ts';
import { toClassStepSpecs } from './step-specs.ts';

/**
 * Plans a removal step for each class guest that is pending removal and no longer blocked. If a guest is
 * still blocked, records the reason. Skips classes that have an active run.
 */
export async function planPendingRemovals(context: PlannerContext, now: Date): Promise<RemoveStepSpec[]> {
  const { store, clusterId } = context;
  const classes = await store.prisma.class.findMany({
    where: {
      clusterId,
      leftoverGuests: { some: { state: 'PENDING_REMOVAL' } },
      runs: { none: { status: { not: 'FINISHED' } } },
    },
    orderBy: { id: 'asc' },
  });
  const specs = await Promise.all(classes.map((classRow) => planClassRemovals(context, classRow, now)));
  return specs.flat();
}

async function planClassRemovals(
  { store, client, clusterId, random }: PlannerContext,
  classRow: ClassRow,
  now: Date,
): Promise<RemoveStepSpec[]> {
  const guests = await inspectPendingRemovals(store, createRetryingClient(client), classRow.id).catch(
    async (error: unknown) => {
      // A failed check must not prevent the rest of the replication run.
      if (!isProxmoxError(error)) throw error;
      const message = `Cannot check whether the guest is safe to remove, so the next run will check again: ${error.message}`;
      const pending = await readPendingRemovals(store.prisma, classRow.id);
      const keep = pending.map(({ vmid }) => ({ vmid, reason: 'CHECK_FAILED' as const, message }));
      await recordRemovalBlockers(store, clusterId, { keep, now });
      return [];
    },
  );
  const kinds = await store.prisma.leftoverGuest.findMany({
    where: { classId: classRow.id },
    select: { kind: true },
  });
  const guestKind = kinds.some(({ kind }) => kind === 'LXC') ? 'lxc' : 'qemu';
  const plan = planDeletion({ guestKind, guests });
  await recordRemovalBlockers(store, clusterId, { keep: plan.keep, now });
  const specs = toClassStepSpecs(classRow, { ...plan, attempt: [] }, () => createToken(random));
  return specs.filter((spec) => spec.kind === 'REMOVE');
}

/**
 * Records failed removals and recomputes the state of each affected class. Called when a run finishes,
 * whatever its outcome.
 */
export async function finishClassRun(database: Database, run: RunRow, now: Date): Promise<void> {
  const { classId, kind } = run;
  if (kind === 'CLASS_DELETE' && classId !== null)
    await database.classMachine.deleteMany({ where: { classId, vmid: null } });
  await recordFailedRemovals(database, run, now);
  const ids = await listClasses(database, run);
  for (const id of ids) {
    const state = await computeClassState(database, id);
    if (state === undefined) continue;
    await database.class.update({ where: { id }, data: { state } });
    // A withdrawn deletion still takes effect if all of the class's guests go.
    if (state === 'DELETED')
      await database.class.updateMany({ where: { id, deletedAt: null }, data: { deletedAt: now } });
  }
  if (kind === 'CLASS_DELETE' && run.outcome === 'CANCELLED') await withdrawDeletion(database, run);
  for (const id of ids) await endStandingOrders(database, id);
}

/** Cancelling the run that began a deletion keeps what is left of the class, so that a mistake can be repaired. */
async function withdrawDeletion(database: Database, { classId, createdAt }: RunRow): Promise<void> {
  if (classId === null) return;
  const { count } = await database.class.updateMany({
    where: { id: classId, state: 'DEGRADED', deletedAt: { gte: createdAt } },
    data: { deletedAt: null },
  });
  if (count === 0) return;
  await database.leftoverGuest.deleteMany({
    where: { classId, role: 'BASE', state: 'PENDING_REMOVAL', since: { gte: createdAt } },
  });
}

/** Returns the IDs of the classes whose state the run may have changed. */
async function listClasses(database: Database, { classId, clusterId, kind }: RunRow): Promise<number[]> {
  // The state describes a class's deployment, which the copies of a base are not part of.
  if (kind === 'CLASS_REPLICATE') return [];
  if (classId !== null) return [classId];
  if (kind !== 'REPLICATION') return [];
  const hasPendingRemovals = { leftoverGuests: { some: { state: 'PENDING_REMOVAL' } } } as const;
  const classes = await database.class.findMany({
    where: { clusterId, OR: [{ state: 'DEGRADED' }, hasPendingRemovals] },
    select: { id: true },
  });
  return classes.map(({ id }) => id);
}

/**
 * Finds the class guests that a run failed to remove, marks them as pending removal and records the reason.
 * If a reset could not delete a guest, the student keeps that guest.
 */
export async function recordFailedRemovals(database: Database, run: RunRow, now: Date): Promise<void> {
  const steps = await database.replicationStep.findMany({
    where: { runId: run.id, kind: 'REMOVE', phase: 'FAILED', classId: { not: null } },
    orderBy: { id: 'asc' },
  });
  for (const step of steps) {
    const { clusterId, vmid, classId } = step;
    if (vmid === null || classId === null) continue;
    // After a failed publication, the class still needs its previous bases.
    if (run.kind === 'CLASS_PUBLISH' && isCode(step.errorCode, 'PREDECESSOR_FAILED')) continue;
    // A restored guest is reported, and must not become pending again.
    if (isCode(step.errorCode, 'UNKNOWN_GUEST')) continue;
    const failed = { ...step, vmid, classId };
    const reason = {
      code: parseProblemCode(step.errorCode ?? 'TASK_FAILED'),
      message: step.errorMessage ?? '',
    };
    if (reason.code === 'NOT_MANAGED') await deleteLeftoverRecord(database, { clusterId, vmid });
    else if ((await recordRemovalBlocker(database, { clusterId, vmid }, { reason, now })) === 0)
      await markForRemovalUnlessNeeded(database, failed, { run, reason, now });
  }
}

interface FailedRemoval extends StepRow {
  vmid: number;
  classId: number;
}

/** Marks a guest as pending removal, unless the class still needs the guest. */
async function markForRemovalUnlessNeeded(
  database: Database,
  step: FailedRemoval,
  { run, reason, now }: { run: RunRow; reason: Reason; now: Date },
): Promise<void> {
  const { clusterId, vmid, classId, guestKind: kind, targetNode: node, name } = step;
  const machine = await database.classMachine.findFirst({
    where: { classId, clusterId, vmid, managed: true },
  });
  if (machine !== null) {
    // After a failed reset, the student continues to use the guest.
    const removal = run.kind === 'CLASS_DELETE' ? toPendingRemoval(machine, kind) : undefined;
    if (removal === undefined) return;
    await markForRemoval(database, { ...removal, reason }, now);
    await database.classMachine.delete({ where: { id: machine.id } });
    return;
  }
  const dependents = await database.classMachine.count({ where: { classId, baseVmid: vmid } });
  if (run.kind !== 'CLASS_DELETE' && dependents > 0) return;
  const base = { role: 'BASE', number: null, baseVmid: null } as const;
  await markForRemoval(database, { clusterId, vmid, kind, node, name, classId, ...base, reason }, now);
}
