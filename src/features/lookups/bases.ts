/** Reads class bases for the first step of a lookup. The rules are in `plan/bases.ts`. */

import type { Prisma, Template } from '../../../prisma/types.ts';
import { whereNotOfDeletedClass } from '../../domain/class-deletion.ts';
import type { LookupContext } from './context.ts';
import { describeBases, isCurrent, type ClassBase } from './plan/bases.ts';
import type { ServableTemplate } from './plan/types.ts';
import { readWithUsability } from './servable.ts';

const whereBase: Prisma.TemplateWhereInput = {
  isClassTemplate: true,
  state: { not: 'MISSING' },
  ...whereNotOfDeletedClass,
};

/** Reads the bases among some templates, and all bases of their classes. Both lists are sorted by ID. */
export async function readClassBases(
  context: LookupContext,
  templates: readonly Pick<Template, 'id' | 'clusterId' | 'classId' | 'isClassTemplate'>[],
): Promise<{ matches: ClassBase[]; all: ClassBase[] }> {
  const found = templates.filter(({ isClassTemplate }) => isClassTemplate);
  if (found.length === 0) return { matches: [], all: [] };
  const ids = found.map(({ id }) => id);
  const classIds = [...new Set(found.flatMap(({ classId }) => classId ?? []))];
  // Most templates have no class, so SQLite's statistics make it avoid the index for `IN`, but not for `=`.
  const inClasses = { classId: classIds.length === 1 ? classIds[0] : { in: classIds } };
  const rows = await readWithUsability(
    context,
    { AND: [whereBase, { OR: [{ id: { in: ids } }, inClasses] }] },
    { inClustersOf: found },
  );
  const steps = await context.store.prisma.replicationStep.findMany({
    where: { ...inClasses, kind: 'CLASS_BASE', phase: 'DONE' },
    select: { classId: true, vmid: true, sourceGeneration: true, token: true },
  });
  const all = describeBases(rows, steps);
  return { matches: all.filter(({ id }) => ids.includes(id)), all };
}

/** Applies `readClassBases` to the bases that match a condition. */
async function findClassBases(context: LookupContext, where: Prisma.TemplateWhereInput) {
  const found = await context.store.prisma.template.findMany({
    where: { AND: [whereBase, where] },
    select: { id: true, clusterId: true, classId: true, isClassTemplate: true },
  });
  return readClassBases(context, found);
}

/** Omits the base copies that no longer match their base. They can be looked up only by their own VMIDs. */
export async function omitUnmatchedCopies(
  context: LookupContext,
  templates: ServableTemplate[],
): Promise<ServableTemplate[]> {
  const ids = templates.filter(({ isClassTemplate }) => isClassTemplate).map(({ id }) => id);
  if (ids.length === 0) return templates;
  const { matches } = await findClassBases(context, { id: { in: ids }, isBaseCopy: true });
  return templates.filter(({ id }) => !matches.some((copy) => copy.id === id && copy.baseId === null));
}

/** Returns the database IDs of the current bases, by class ID. */
export async function readCurrentBaseIds(
  context: LookupContext,
  classIds: readonly number[],
): Promise<Map<number, number[]>> {
  const { all } = await findClassBases(context, { classId: { in: [...classIds] } });
  const current = all.filter((base) => isCurrent(base, all));
  return new Map(classIds.map((id) => [id, current.flatMap((base) => (base.classId === id ? base.id : []))]));
}
