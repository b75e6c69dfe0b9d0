import { expect, onTestFinished, test } from 'vitest';
import { isClassDeleted } from '../../src/domain/class-deletion.ts';
import { executeSql } from '../store/support/release-databases.ts';
import { openTestStore } from '../support/database.ts';
import { loadRelease } from './support/load-release.ts';

test.each([
  ['DELETED', 'CLASS_DEPLOY', 'SUCCEEDED', true],
  ['DEGRADED', 'CLASS_DELETE', 'FAILED', true],
  ['DEGRADED', 'CLASS_DELETE', 'CANCELLED', false],
  ['DEGRADED', 'CLASS_DEPLOY', 'FAILED', false],
])('a %s class of 0.10.0 whose %s run %s is deleted: %s', async (state, kind, outcome, isDeleted) => {
  const { url } = await loadRelease('0.10.0');
  await executeSql(
    url,
    `UPDATE classes SET state = '${state}';
     UPDATE replication_runs SET kind = '${kind}', outcome = '${outcome}' WHERE class_id = 1`,
  );
  const store = await openTestStore({ url, upgrade: true });
  onTestFinished(() => store.close());

  expect(isClassDeleted(await store.prisma.class.findUniqueOrThrow({ where: { id: 1 } }))).toBe(isDeleted);
});
