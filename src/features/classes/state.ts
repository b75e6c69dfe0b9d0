import type { Node } from '../../../prisma/types.ts';
import { isClassDeleted } from '../../domain/class-deletion.ts';
import { isInUse } from '../../domain/in-use.ts';
import { readPendingRemovals } from '../../guests/index.ts';
import type { Database } from '../../store/database.ts';
import { findClassesWithRegisteredBases, findManagedBaseVmids } from './bases.ts';
import { parseClassSettings, type ClassRow, type ClassState, type MachineRow } from './model.ts';
import type { IncompleteGuest } from './plan/types.ts';

/**
 * Computes the state of a class from its guests, or returns undefined while a run is active. A class with
 * pending removals is DEGRADED. For a deleted class, see `computeDeletionState`.
 */
export async function computeClassState(
  database: Database,
  classId: number,
): Promise<ClassState | undefined> {
  const classRow = await database.class.findUnique({ where: { id: classId } });
  if (classRow === null || (await hasActiveRun(database, classId))) return undefined;
  const last = await database.replicationRun.findFirst({ where: { classId }, orderBy: { id: 'desc' } });
  // Copying a base does not deploy a class, and an automatic run is none of the class's runs.
  if (classRow.state === 'DRAFT' && (last === null || last.kind === 'CLASS_REPLICATE')) return 'DRAFT';
  const isDeletion = last?.kind === 'CLASS_DELETE' || isClassDeleted(classRow);
  return isDeletion ? computeDeletionState(database, classRow) : computeDeploymentState(database, classId);
}

/**
 * Computes the state of a class whose deletion was requested. It is DELETED once its managed guests are gone, except
 * for bases that only wait for their linked clones, because those need nobody's attention.
 */
export async function computeDeletionState(
  database: Database,
  classRow: Pick<ClassRow, 'id'>,
): Promise<ClassState> {
  const machines = await database.classMachine.count({
    where: { classId: classRow.id, managed: true, state: { not: 'MISSING' } },
  });
  const pendingRemovals = await readPendingRemovals(database, classRow.id);
  const held = pendingRemovals.filter(({ role, reasonCode }) => role === 'BASE' && isInUse(reasonCode));
  const managedVmids = await findManagedBaseVmids(database, classRow.id);
  const bases = [...managedVmids].filter((vmid) => !held.some((base) => base.vmid === vmid));
  const leftovers = (await countLeftovers(database, classRow.id)) - held.length;
  const remaining = machines + leftovers + bases.length;
  return remaining > 0 ? 'DEGRADED' : 'DELETED';
}

export async function computeDeploymentState(database: Database, classId: number): Promise<ClassState> {
  const { teacherOnly } = parseClassSettings(
    await database.class.findUniqueOrThrow({ where: { id: classId } }),
  );
  const missing = await database.classMachine.count({
    where: { classId, state: { in: ['PLANNED', 'MISSING'] }, role: teacherOnly ? 'TEACHER' : undefined },
  });
  return missing + (await countLeftovers(database, classId)) === 0 ? 'READY' : 'DEGRADED';
}

/** What users see of a class that is stored as DRAFT or READY. Guests and nodes change without a run, so it is never stored. */
export type DeployedState =
  | 'DRAFT'
  | 'BASES_ONLY'
  | 'TEACHER_ONLY'
  | 'READY'
  | 'NODE_OFFLINE'
  | 'UNKNOWN'
  | 'DEGRADED';

export function deriveDeployedState(
  machines: readonly Pick<MachineRow, 'role' | 'state' | 'node'>[],
  nodes: readonly Pick<Node, 'name' | 'state'>[],
  { hasRegisteredBase = false } = {},
): DeployedState {
  const created = machines.filter(({ state }) => state !== 'PLANNED');
  if (created.length === 0) return hasRegisteredBase ? 'BASES_ONLY' : 'DRAFT';
  if (created.some(({ state }) => state === 'MISSING')) return 'DEGRADED';
  const hosts = nodes.filter(({ name }) => created.some(({ node }) => node === name));
  if (hosts.some(({ state }) => state === 'OFFLINE')) return 'NODE_OFFLINE';
  if (hosts.some(({ state }) => state === 'UNKNOWN')) return 'UNKNOWN';
  return created.some(({ role }) => role === 'STUDENT') ? 'READY' : 'TEACHER_ONLY';
}

/** Applies `deriveDeployedState` to each class, by class ID. */
export async function readDeployedStates(
  database: Database,
  ids: readonly number[],
): Promise<Map<number, DeployedState>> {
  const unavailable = await database.node.findMany({ where: { state: { not: 'ONLINE' } } });
  const classes = await database.class.findMany({
    where: { id: { in: [...new Set(ids)] } },
    select: { id: true, clusterId: true, machines: { select: { role: true, state: true, node: true } } },
  });
  const registered = await findClassesWithRegisteredBases(database, ids);
  return new Map(
    classes.map(({ id, clusterId, machines }) => {
      const nodes = unavailable.filter((node) => node.clusterId === clusterId);
      return [id, deriveDeployedState(machines, nodes, { hasRegisteredBase: registered.has(id) })];
    }),
  );
}

/** Counts the guests that are pending removal or were left incomplete by earlier runs. */
async function countLeftovers(database: Database, classId: number): Promise<number> {
  const pendingRemovals = await readPendingRemovals(database, classId);
  const incomplete = await findIncompleteGuests(database, classId);
  return pendingRemovals.length + incomplete.length;
}

async function hasActiveRun(database: Database, classId: number): Promise<boolean> {
  const active = await database.replicationRun.count({ where: { classId, status: { not: 'FINISHED' } } });
  return active > 0;
}

/**
 * Returns the guests that failed or cancelled steps could not roll back, for example because of a lock that
 * only an administrator can clear. Such steps keep their VMID reserved.
 */
export async function findIncompleteGuests(
  database: Pick<Database, 'replicationStep'>,
  ...classIds: readonly number[]
): Promise<(IncompleteGuest & { readonly classId: number })[]> {
  const steps = await database.replicationStep.findMany({
    where: {
      classId: { in: [...classIds] },
      kind: { in: ['REPLICA', 'CLASS_BASE', 'CLASS_TEACHER', 'CLASS_STUDENT'] },
      phase: { in: ['FAILED', 'CANCELLED'] },
      vmid: { not: null },
    },
    orderBy: { id: 'asc' },
  });
  return steps.flatMap(({ id: stepId, classId, vmid, name, targetNode: node, errorMessage }) => {
    const message = errorMessage ?? 'the guest was only partially created';
    return vmid === null || classId === null ? [] : [{ stepId, classId, vmid, name, node, message }];
  });
}
