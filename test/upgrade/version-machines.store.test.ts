import { expect, onTestFinished, test } from 'vitest';
import { parseVersionBuilds } from '../../src/features/families/plan/claims.ts';
import { readBundledMigrations } from '../../src/store/migrations.ts';
import { migratePostgresql } from '../../src/store/postgresql/migrations.ts';
import { migrateSqlite } from '../../src/store/sqlite/migrations.ts';
import { executeSql, querySql } from '../store/support/release-databases.ts';
import { openTestStore } from '../support/database.ts';
import { loadRelease } from './support/load-release.ts';

const isOriginal =
  'version_id IS NOT NULL AND NOT is_replica AND NOT is_class_template AND source_cluster_id IS NULL';

async function upgrade(url: string) {
  const store = await openTestStore({ url, upgrade: true });
  onTestFinished(() => store.close());
  return store.prisma;
}

test.each([
  ['still has its originals', 'SELECT 1'],
  [
    'has lost its originals',
    `UPDATE templates SET build_id = 'other', machine_id = 'other' WHERE ${isOriginal}`,
  ],
])('converts the machine IDs of a 0.3.0 database that 0.4.0 upgraded and that %s', async (_name, change) => {
  const { url, file, provider } = await loadRelease('0.3.0');
  const released = (readBundledMigrations(provider)[0]?.replaces ?? []).filter(
    ({ name }) => name <= '20261228000002_gotify',
  );
  if (provider === 'sqlite') migrateSqlite(file, released);
  else await migratePostgresql(url, released);
  const originals = await querySql(
    url,
    `SELECT build_id, machine_id FROM templates WHERE ${isOriginal} ORDER BY version_id`,
  );
  await executeSql(url, change);

  const prisma = await upgrade(url);

  const versions = await prisma.familyVersion.findMany({ orderBy: { id: 'asc' } });
  expect(versions).toHaveLength(5);
  expect(versions.map(parseVersionBuilds)).toEqual(
    originals.map(({ build_id: build, machine_id: machine }) => ({
      accepted: [build],
      excluded: [],
      machines: machine === null ? {} : { [String(build)]: machine },
    })),
  );
  const move = await prisma.channelMove.findFirstOrThrow({
    where: { channel: 'stable', fromVersion: { not: null } },
  });
  const former = versions.filter(({ name }) => name === move.fromVersion).map(parseVersionBuilds);
  expect(former).toMatchObject([parseVersionBuilds({ builds: move.fromBuilds ?? '{}' })]);
});

test('keeps the machine IDs that 0.4.0 wrote', async () => {
  const { url } = await loadRelease('0.4.0');
  const read = () => querySql(url, 'SELECT builds FROM family_versions ORDER BY id');
  const before = await read();
  await upgrade(url);
  expect(await read()).toEqual(before);
});
