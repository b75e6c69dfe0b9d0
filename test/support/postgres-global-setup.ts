/** Starts the server that all tests of the PostgreSQL tier share. */
import { startPostgres } from './postgres.ts';

export default async function startForAll(): Promise<() => Promise<void>> {
  const postgres = await startPostgres();
  const url = await postgres.createDatabase('first');
  process.env['TEST_POSTGRESQL'] = url.replace(/\/first$/, '');
  return postgres.stop;
}
