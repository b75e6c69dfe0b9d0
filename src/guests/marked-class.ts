import type { MarkedClass } from '../inventory/lineage/marker.ts';
import type { Database } from '../store/database.ts';

/** Reads what identifies a class in lineage markers. The key is null if the class no longer exists. */
export async function readMarkedClass(database: Pick<Database, 'class'>, id: number): Promise<MarkedClass> {
  const row = await database.class.findUnique({ where: { id }, select: { markerKey: true } });
  return { id, markerKey: row?.markerKey ?? null };
}

/** Reads the class key for the marker of a step's guest. Undefined if the step belongs to no class. */
export async function readClassKey(
  database: Pick<Database, 'class'>,
  { classId }: { classId: number | null },
): Promise<string | undefined> {
  return classId === null ? undefined : ((await readMarkedClass(database, classId)).markerKey ?? undefined);
}
