import { wherePublished } from '../../inventory/lineage/publication.ts';
import { releasedBaseColumns } from '../../inventory/template-rows.ts';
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

/** Returns the VMIDs of the base templates that Template Hub itself created for a class. */
export async function findManagedBaseVmids(
  database: Pick<Database, 'replicationStep'>,
  classId: number,
): Promise<Set<number>> {
  const steps = await database.replicationStep.findMany({
    where: { classId, kind: 'CLASS_BASE', phase: 'DONE' },
    select: { vmid: true },
  });
  return new Set(steps.flatMap(({ vmid }) => vmid ?? []));
}

/**
 * Turns the remaining bases of a deleted class back into ordinary templates. Their lineage markers no longer
 * apply, because a marker cannot turn a known original into a copy. Published bases stay class templates, so that
 * a teacher's files are never replicated or served.
 */
export async function releaseBases(database: Pick<Database, 'template'>, classId: number): Promise<void> {
  await database.template.updateMany({
    where: { classId, isClassTemplate: true, state: { not: 'MISSING' }, NOT: wherePublished },
    data: releasedBaseColumns,
  });
}
