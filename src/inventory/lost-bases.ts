/**
 * A class remembers the registered base that it lost last, in the key `lostBase` of its settings. Nothing else shows the
 * loss for long: the next template with that VMID takes over the base's row, and shared storage has no copies.
 */
import { z } from 'zod';
import { formatClassImage, isSameImage, parseClassImage, type ClassImage } from '../domain/class-image.ts';
import type { Database } from '../store/database.ts';
import type { TemplateRow } from './template-rows.ts';

const lostBaseSchema = z.object({
  clusterId: z.string().nullable(),
  vmid: z.int(),
  name: z.string(),
  /** When it was discovered, in epoch milliseconds. */
  since: z.number().optional(),
  sourceVmid: z.int().nullable(),
  /** Whether it had a standing order. */
  replicate: z.boolean(),
  /** When a scan noticed the loss, in epoch milliseconds. */
  at: z.number(),
});

export type LostBase = z.output<typeof lostBaseSchema>;

/** `lostBase` is null once a registration was made or undone, and absent if neither has been recorded. */
export const lostBaseSettingsSchema = z.looseObject({ lostBase: lostBaseSchema.nullish() });

/** Returns whether a row describes a base that was registered, rather than a copy or a base that a deployment made. */
export function isRegisteredBase({ isClassTemplate, isBaseCopy, replicate, copiedAt }: TemplateRow): boolean {
  return isClassTemplate && !isBaseCopy && (replicate || copiedAt === null);
}

/** Returns the image of the students who get a registered base. */
export function toBaseImage(row: TemplateRow): ClassImage & { kind: 'BASE' } {
  const { vmid, name, generation, discoveredAt, createdAt } = row;
  return { kind: 'BASE', vmid, since: (discoveredAt ?? createdAt).getTime(), name, generation };
}

/** Returns the base that a class has lost last. If its settings have no record, its missing bases may still show one. */
export function findLostBase(
  { settings }: { settings: string },
  rows: readonly TemplateRow[],
): LostBase | undefined {
  const { lostBase } = lostBaseSettingsSchema.parse(JSON.parse(settings));
  if (lostBase !== undefined) return lostBase ?? undefined;
  return rows
    .filter(isRegisteredBase)
    .flatMap((row) => (row.missingSince && !row.imported ? { ...row, at: row.missingSince.getTime() } : []))
    .sort((a, b) => b.at - a.at)[0];
}

/** Records a loss. The base's students remember its last name, because only a newer base of that name may replace it. */
export async function recordLostBase(
  database: Pick<Database, 'class' | 'classMachine'>,
  row: TemplateRow,
  at: number,
): Promise<void> {
  if (row.classId === null) return;
  const lost = toBaseImage(row);
  await saveLostBase(database, row.classId, { ...row, since: lost.since, at });
  for (const machine of await database.classMachine.findMany({ where: { classId: row.classId } })) {
    const image = parseClassImage(machine.image);
    if (image?.kind !== 'BASE' || !isSameImage(image, lost) || image.name === lost.name) continue;
    const data = { image: formatClassImage({ ...image, name: lost.name }) };
    await database.classMachine.updateMany({ where: { id: machine.id, image: machine.image }, data });
  }
}

/** Returns whether a scan's changes take a registered base from its class, or end its standing order. */
export function losesBase(row: TemplateRow, changes: Partial<TemplateRow>): boolean {
  // An imported base may have been deleted years ago.
  if (!isRegisteredBase(row) || row.state === 'MISSING' || row.imported) return false;
  const { state, isClassTemplate, classId, replicate } = { ...row, ...changes };
  return state === 'MISSING' || !isClassTemplate || classId !== row.classId || replicate !== row.replicate;
}

/** Stores the lost base of a class, or forgets it. Call this in a transaction, because it rewrites all settings. */
export async function saveLostBase(
  database: Pick<Database, 'class'>,
  classId: number | null,
  lostBase: LostBase | null,
): Promise<void> {
  if (classId === null) return;
  const where = { id: classId };
  // The write locks the row, so that a concurrent change of the settings, such as a publication, is not undone.
  const { settings } = await database.class.update({ where, data: where });
  const stored = lostBaseSettingsSchema.parse(JSON.parse(settings));
  // A base that came back without its order is still lost, however often it goes away again.
  if (stored.lostBase?.replicate && stored.lostBase.vmid === lostBase?.vmid) return;
  const changed = lostBaseSettingsSchema.parse({ ...stored, lostBase });
  await database.class.update({ where, data: { settings: JSON.stringify(changed) } });
}
