/** Before all tests whose stores lie on PostgreSQL: starts the one that they share. */
import { startPostgres } from './postgres.ts';

export default async function startForAll(): Promise<() => Promise<void>> {
  const postgres = await startPostgres();
  const url = await postgres.createDatabase('first');
  process.env['TEST_POSTGRESQL'] = url.replace(/\/first$/, '');
  return postgres.stop;
}
