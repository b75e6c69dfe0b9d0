import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import {
  executeSql,
  querySql,
  readReleaseFile,
  type Provider,
} from '../../store/support/release-databases.ts';
import { createBlankDatabase } from '../../support/database.ts';

/** Creates the database that a release left behind, on the current tier's provider, without upgrading it. */
export function loadRelease(release: string) {
  return loadDump((provider) => readReleaseFile(release, `${provider}.sql`));
}

/** Creates a database from a dump for the current tier's provider. */
export async function loadDump(readDump: (provider: Provider) => string) {
  const folder = mkdtempSync(join(tmpdir(), 'hub-release-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'hub.db');
  const url = await createBlankDatabase(file);
  const provider: Provider = url.startsWith('file:') ? 'sqlite' : 'postgresql';
  await executeSql(url, readDump(provider));
  if (provider === 'postgresql') await keepDatabaseId(url);
  return { folder, file, url, provider };
}

/** Loading a dump changes the object IDs, so the server would see a restored database instead of an upgraded one. */
async function keepDatabaseId(url: string): Promise<void> {
  const tables = await querySql(
    url,
    "SELECT table_name FROM information_schema.columns WHERE column_name = 'database_id'",
  );
  for (const { table_name: table } of tables)
    await executeSql(
      url,
      `UPDATE ${String(table)} SET database_id = 'recovery_states'::regclass::oid WHERE database_id IS NOT NULL`,
    );
}
