import type { RemoveStepSpec } from '../../../guests/index.ts';
import { createToken, type RunRow, type StepRow } from '../../../jobs/index.ts';
import type { Database } from '../../../store/database.ts';
import type { PlannerContext } from '../../replication/index.ts';
import { releaseBases } from '../bases.ts';
import { createRetryingClient } from '../context.ts';
import {
  deleteLeftoverRecord,
  inspectPendingRemovals,
  markForRemoval,
  recordRemovalBlocker,
  recordRemovalBlockers,
  toPendingRemoval,
  type RemovalBlocker,
} from '../leftover-guests.ts';
import type { ClassRow } from '../model.ts';
import { planDeletion } from '../plan/deletion.ts';
import { computeClassState } from '../state.ts';
import { toClassStepSpecs } from './step-specs.ts';

/**
 * What is to go of the cluster's classes and can go now. Of what stays it is written why. A class that a run is open of is
 * left to it.
 */
export async function planPendingRemovals(pass: PlannerContext, now: Date): Promise<RemoveStepSpec[]> {
  const { store, clusterId } = pass;
  const classes = await store.prisma.class.findMany({
    where: {
      clusterId,
      looseGuests: { some: { state: 'LEAVING' } },
      runs: { none: { status: { not: 'FINISHED' } } },
    },
    orderBy: { id: 'asc' },
  });
  const orders = await Promise.all(classes.map((found) => planClassRemovals(pass, found, now)));
  return orders.flat();
}

async function planClassRemovals(
  { store, client, clusterId, random }: PlannerContext,
  found: ClassRow,
  now: Date,
): Promise<RemoveStepSpec[]> {
  const guests = await inspectPendingRemovals(store, createRetryingClient(client), found.id);
  const kinds = await store.prisma.looseGuest.findMany({
    where: { classId: found.id },
    select: { kind: true },
  });
  const guestKind = kinds.some(({ kind }) => kind === 'LXC') ? 'lxc' : 'qemu';
  const plan = planDeletion({ guestKind, guests });
  await recordRemovalBlockers(store, clusterId, { keep: plan.keep, now });
  const orders = toClassStepSpecs(found, { ...plan, attempt: [] }, () => createToken(random));
  return orders.filter((order) => order.kind === 'REMOVE');
}

/**
 * When a run is over, however it ended: what could not be removed is booked as leaving, and of each class that the run
 * worked on it is written what it is now. What is there decides.
 */
export async function finishClassRun(database: Database, run: RunRow, now: Date): Promise<void> {
  const { classId, kind } = run;
  if (kind === 'CLASS_DELETE' && classId !== null)
    await database.classMachine.deleteMany({ where: { classId, vmid: null } });
  await recordFailedRemovals(database, run, now);
  for (const id of await listClasses(database, run)) {
    const state = await computeClassState(database, id);
    if (state === undefined) continue;
    await database.class.update({ where: { id }, data: { state } });
    if (state === 'DELETED') await releaseBases(database, id);
  }
}

/** The class of the run; of a pass over the whole cluster those that something may have become of. */
async function listClasses(database: Database, { classId, clusterId, kind }: RunRow): Promise<number[]> {
  if (classId !== null) return [classId];
  if (kind !== 'REPLICATION') return [];
  const hanging = { looseGuests: { some: { state: 'LEAVING' } } } as const;
  const found = await database.class.findMany({
    where: { clusterId, OR: [{ state: 'DEGRADED' }, hanging] },
    select: { id: true },
  });
  return found.map(({ id }) => id);
}

/**
 * What a run was to remove of classes and did not: a guest that is to go stays in the books as leaving, with the reason.
 * An old machine whose successor could not be made is not to go, and stays the student's.
 */
export async function recordFailedRemovals(database: Database, run: RunRow, now: Date): Promise<void> {
  const steps = await database.replicationStep.findMany({
    where: { runId: run.id, kind: 'REMOVE', phase: 'FAILED', classId: { not: null } },
    orderBy: { id: 'asc' },
  });
  for (const step of steps) {
    const { clusterId, vmid, classId } = step;
    if (vmid === null || classId === null) continue;
    const failed = { ...step, vmid, classId };
    const reason = { code: step.errorCode ?? 'TASK_FAILED', message: step.errorMessage ?? '' };
    if (reason.code === 'NOT_OURS') await deleteLeftoverRecord(database, { clusterId, vmid });
    else if ((await recordRemovalBlocker(database, { clusterId, vmid }, { reason, now })) === 0)
      await markForRemovalUnlessNeeded(database, failed, { run, reason, now });
  }
}

interface FailedRemoval extends StepRow {
  vmid: number;
  classId: number;
}

/** It is not in the books of what is to go yet. */
async function markForRemovalUnlessNeeded(
  database: Database,
  step: FailedRemoval,
  { run, reason, now }: { run: RunRow; reason: RemovalBlocker; now: Date },
): Promise<void> {
  const { clusterId, vmid, classId, guestKind: kind, targetNode: node, name } = step;
  const machine = await database.classMachine.findFirst({
    where: { classId, clusterId, vmid, madeHere: true },
  });
  if (machine !== null) {
    // Only who deletes a class wants its machines gone; who resets one wants the new machine first.
    const leaving = run.kind === 'CLASS_DELETE' ? toPendingRemoval(machine, kind) : undefined;
    if (leaving === undefined) return;
    await markForRemoval(database, { ...leaving, reason }, now);
    await database.classMachine.delete({ where: { id: machine.id } });
    return;
  }
  const users = await database.classMachine.count({ where: { classId, baseVmid: vmid } });
  if (run.kind !== 'CLASS_DELETE' && users > 0) return;
  const base = { role: 'BASE', number: null, baseVmid: null } as const;
  await markForRemoval(database, { clusterId, vmid, kind, node, name, classId, ...base, reason }, now);
}
