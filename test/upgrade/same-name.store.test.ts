import { expect, onTestFinished, test } from 'vitest';
import { executeSql, querySql } from '../store/support/release-databases.ts';
import { openTestStore } from '../support/database.ts';
import { loadRelease } from './support/load-release.ts';

test.each([
  ['0.3.0', 'merge', 'SELECT 1'],
  ['0.4.0', 'merge', 'SELECT 1'],
  ['0.4.0', 'separate', `UPDATE clusters SET file_policy = '{"sameName":"separate"}'`],
])('a policy that %s stored has sameName: %s after %s', async (release, sameName, change) => {
  const { url } = await loadRelease(release);
  await executeSql(url, change);
  const read = async () =>
    (await querySql(url, 'SELECT policy FROM replication_policies')).map(({ policy }): unknown =>
      JSON.parse(String(policy)),
    );
  const [before] = await read();
  expect(before).toMatchObject({ sameName: 'separate' });

  const store = await openTestStore({ url, upgrade: true });
  onTestFinished(() => store.close());

  expect(await read()).toEqual([Object.assign({}, before, { sameName })]);
});
