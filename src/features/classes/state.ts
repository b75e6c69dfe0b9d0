import type { Database } from '../../store/database.ts';
import { findManagedBaseVmids, readBases } from './bases.ts';
import { readPendingRemovals } from './leftover-guests.ts';
import type { ClassRow, ClassState } from './model.ts';
import type { IncompleteGuest } from './plan/types.ts';

/**
 * What a class is, from what is there. Undefined while one of its runs is under way. A class that something of is still
 * to go is DEGRADED, and DELETED is one of which nothing is left that was made for it.
 */
export async function computeClassState(
  database: Database,
  classId: number,
): Promise<ClassState | undefined> {
  const found = await database.class.findUnique({ where: { id: classId } });
  if (found === null || (await hasActiveRun(database, classId))) return undefined;
  const last = await database.replicationRun.findFirst({ where: { classId }, orderBy: { id: 'desc' } });
  const isDeletion = last?.kind === 'CLASS_DELETE' || found.state === 'DELETED';
  return isDeletion ? computeDeletionState(database, found) : computeDeploymentState(database, classId);
}

/** What a class is that is to be deleted. */
export async function computeDeletionState(
  database: Database,
  found: Pick<ClassRow, 'id' | 'clusterId'>,
): Promise<ClassState> {
  const machines = await database.classMachine.count({
    where: { classId: found.id, madeHere: true, state: { not: 'MISSING' } },
  });
  const made = await findManagedBaseVmids(database, found.id);
  const bases = await readBases(database, found);
  const hanging = await countLeftovers(database, found.id);
  const left = machines + hanging + bases.filter(({ vmid }) => made.has(vmid)).length;
  return left > 0 ? 'DEGRADED' : 'DELETED';
}

/** What a class is that is to have its machines. */
export async function computeDeploymentState(database: Database, classId: number): Promise<ClassState> {
  const lacking = await database.classMachine.count({
    where: { classId, state: { in: ['PLANNED', 'MISSING'] } },
  });
  return lacking + (await countLeftovers(database, classId)) === 0 ? 'READY' : 'DEGRADED';
}

/** What is to go and is still there: guests as a whole, and what earlier runs left half made. */
async function countLeftovers(database: Database, classId: number): Promise<number> {
  const leaving = await readPendingRemovals(database, classId);
  const halves = await findIncompleteGuests(database, classId);
  return leaving.length + halves.length;
}

async function hasActiveRun(database: Database, classId: number): Promise<boolean> {
  const open = await database.replicationRun.count({ where: { classId, status: { not: 'FINISHED' } } });
  return open > 0;
}

/**
 * Half-made guests of the class's earlier runs: steps that failed or were cancelled and could not be taken back, for
 * instance because of a lock that only an administrator can take off. They still name their id.
 */
export async function findIncompleteGuests(
  database: Pick<Database, 'replicationStep'>,
  classId: number,
): Promise<IncompleteGuest[]> {
  const steps = await database.replicationStep.findMany({
    where: {
      classId,
      kind: { in: ['CLASS_BASE', 'CLASS_TEACHER', 'CLASS_STUDENT'] },
      phase: { in: ['FAILED', 'CANCELLED'] },
      vmid: { not: null },
    },
    orderBy: { id: 'asc' },
  });
  return steps.flatMap(({ id, vmid, name, targetNode, errorMessage }) =>
    vmid === null
      ? []
      : [{ stepId: id, vmid, name, node: targetNode, message: errorMessage ?? 'it was left half made' }],
  );
}
