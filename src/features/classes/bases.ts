import type { Database } from '../../store/database.ts';
import type { ClassRow, TemplateRow } from './model.ts';

/** The base templates of a class that are there, on whatever node. */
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

/** Ids of the bases that runs of the class made; a base that was registered is not among them. */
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
 * A class is gone: templates that were registered as its bases are left, and are what they were before. One that a marker
 * calls a base is one again after the next scan, of no class.
 */
export async function releaseBases(database: Pick<Database, 'template'>, classId: number): Promise<void> {
  await database.template.updateMany({
    where: { classId, isClassTemplate: true, state: { not: 'MISSING' } },
    data: {
      classId: null,
      isClassTemplate: false,
      isReplica: false,
      sourceVmid: null,
      sourceNode: null,
      sourceGeneration: null,
    },
  });
}
