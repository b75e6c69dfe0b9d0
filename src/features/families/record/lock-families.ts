import type { Database } from '../../../store/database.ts';

const name = 'families';

/**
 * Writes before anything is read, so that whoever else writes families waits until this transaction ends: SQLite gives the
 * lock to one process at a time only so, and on PostgreSQL servers take turns at this row.
 *
 * @returns how often that was done: where it is one more than `countLocks` said, nobody wrote families in between.
 */
export async function lockFamilies(database: Pick<Database, 'lease'>): Promise<number> {
  const free = { owner: '', expiresAt: new Date(0) };
  const { fence } = await database.lease.upsert({
    where: { name },
    create: { name, ...free, fence: 1 },
    update: { fence: { increment: 1 } },
  });
  return fence;
}

/** How often families were locked. */
export async function countLocks(database: Pick<Database, 'lease'>): Promise<number> {
  return (await database.lease.findUnique({ where: { name } }))?.fence ?? 0;
}
