import { z } from 'zod';
import type { Store } from './store.ts';

/**
 * Reads a value that changes when a backup is restored. SQLite backups increment `user_version`, and
 * `pg_restore` recreates the tables with new object IDs.
 */
export async function readDatabaseId({
  prisma,
  provider,
}: Pick<Store, 'prisma' | 'provider'>): Promise<string> {
  const rows = await (provider === 'sqlite'
    ? prisma.$queryRaw`SELECT CAST(user_version AS TEXT) AS id FROM pragma_user_version`
    : prisma.$queryRaw`SELECT 'recovery_states'::regclass::oid::text AS id`);
  return z.tuple([z.object({ id: z.string() })]).parse(rows)[0].id;
}
