import { readCloneState } from '../../guests/index.ts';
import { findMatchingBase } from '../../inventory/lineage/base-copies.ts';
import { parsePublishedRevision } from '../../inventory/lineage/publication.ts';
import type { StepRow } from '../../jobs/index.ts';
import type { Database } from '../../store/database.ts';
import type { ClassRow, TemplateRow } from './model.ts';

/** Returns the existing base templates of a class, on all nodes. */
export async function readBases(
  database: Pick<Database, 'template'>,
  { id, clusterId }: Pick<ClassRow, 'id' | 'clusterId'>,
): Promise<(TemplateRow & { node: string })[]> {
  const rows = await database.template.findMany({
    where: { classId: id, clusterId, isClassTemplate: true, state: { not: 'MISSING' } },
    orderBy: { vmid: 'asc' },
  });
  return rows.flatMap((row) => (row.node === null ? [] : [{ ...row, node: row.node }]));
}

/** Returns the bases that a deployment may clone, which excludes the copies whose disks or settings differ. */
export async function readDeployableBases(
  database: Pick<Database, 'template'>,
  classRow: Pick<ClassRow, 'id' | 'clusterId'>,
): Promise<(TemplateRow & { node: string })[]> {
  const rows = await readBases(database, classRow);
  return rows
    .filter(({ isBaseCopy, integrity }) => !isBaseCopy || integrity === 'VERIFIED')
    .filter((row) => findMatchingBase(row, rows) !== undefined);
}

/** Ends the standing orders of a deleted class once it has no run left whose cancellation could withdraw the deletion. */
export async function endStandingOrders(
  database: Pick<Database, 'template'>,
  classId: number,
): Promise<void> {
  const isFinal = { deletedAt: { not: null }, runs: { none: { status: { not: 'FINISHED' } } } } as const;
  await database.template.updateMany({
    where: { classId, replicate: true, class: isFinal },
    data: { replicate: false },
  });
}

/** Returns the VMIDs of the existing base templates that Template Hub itself created for a class. */
export async function findManagedBaseVmids(
  database: Pick<Database, 'replicationStep' | 'template'>,
  classId: number,
): Promise<Set<number>> {
  const steps = await database.replicationStep.findMany({
    where: { classId, kind: 'CLASS_BASE', phase: 'DONE' },
  });
  const bases = await database.template.findMany({
    where: { classId, isClassTemplate: true, state: { not: 'MISSING' } },
  });
  // Only an imported copy has no source generation.
  const isOwnCopy = (row: TemplateRow) => row.isBaseCopy && row.sourceGeneration !== null;
  const managed = bases.filter((base) => isOwnCopy(base) || steps.some((step) => isCreatedBy(base, step)));
  return new Set(managed.map(({ vmid }) => vmid));
}

/** Returns those of the given class IDs that have a registered or imported base, or a copy of one. */
export async function findClassesWithRegisteredBases(
  database: Pick<Database, 'replicationStep' | 'template'>,
  ids: readonly number[],
): Promise<Set<number>> {
  const classId = { in: [...new Set(ids)] };
  const steps = await database.replicationStep.findMany({
    where: { classId, kind: 'CLASS_BASE', phase: 'DONE' },
  });
  const bases = await database.template.findMany({
    where: { classId, isClassTemplate: true, state: { not: 'MISSING' } },
  });
  const registered = bases.filter(
    (base) => base.isBaseCopy || !steps.some((step) => isCreatedBy(base, step)),
  );
  return new Set(registered.flatMap((base) => base.classId ?? []));
}

/** Returns whether a step created this base, rather than an earlier guest with its VMID. */
export function isCreatedBy(base: TemplateRow, step: StepRow): boolean {
  if (step.clusterId !== base.clusterId || step.vmid !== base.vmid) return false;
  // No scan has read the guest since the step wrote its row.
  if (base.generation === null || base.identity === null) return true;
  // The steps of early releases recorded no identity.
  return (readCloneState(step).identity ?? base.identity) === base.identity;
}

/** Returns the revision that each of the given teacher and student guests was cloned from, by row ID. */
export async function readRevisions(
  database: Database,
  ids: readonly number[],
): Promise<Map<number, number>> {
  const machines = await database.classMachine.findMany({
    where: { id: { in: [...ids] }, state: 'PRESENT' },
  });
  const classId = { in: [...new Set(machines.map((machine) => machine.classId))] };
  const select = { classId: true, vmid: true, sourceGeneration: true } as const;
  const bases = await database.template.findMany({ where: { classId, isClassTemplate: true }, select });
  // The teacher's guest is an independent copy, so it can outlive its base.
  const steps = await database.replicationStep.findMany({
    where: { classId, kind: 'CLASS_TEACHER', phase: 'DONE' },
    select,
    orderBy: { finishedAt: 'desc' },
  });
  return new Map(
    machines.map(({ id, role, ...row }) => {
      const [sources, vmid] = role === 'TEACHER' ? [steps, row.vmid] : [bases, row.baseVmid];
      const source = sources.find((other) => other.classId === row.classId && other.vmid === vmid);
      return [id, parsePublishedRevision(source?.sourceGeneration) ?? 0];
    }),
  );
}
