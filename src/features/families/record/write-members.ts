import type { Database } from '../../../store/database.ts';

/** An original and the version that it is; null for none. */
export interface Membership {
  readonly id: number;
  readonly versionId: number | null;
}

/** Originals that are written by one statement. */
const batch = 5000;

/** Writes which version originals are, thousands by one statement. The numbers are the store's own. */
export async function writeMembers(database: Database, members: readonly Membership[]): Promise<void> {
  for (let start = 0; start < members.length; start += batch) {
    const pairs = members
      .slice(start, start + batch)
      .map(({ id, versionId }) => `(${id},${versionId ?? 0})`)
      .join(',');
    await database.$executeRawUnsafe(
      `WITH known (id, version) AS (VALUES ${pairs})
      UPDATE templates SET version_id = nullif(known.version, 0) FROM known WHERE templates.id = known.id`,
    );
  }
}
