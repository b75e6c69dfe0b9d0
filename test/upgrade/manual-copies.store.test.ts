import { expect, onTestFinished, test } from 'vitest';
import { readClusterEvaluation } from '../../src/features/placements/index.ts';
import { executeSql, querySql } from '../store/support/release-databases.ts';
import { openTestStore } from '../support/database.ts';
import { loadRelease } from './support/load-release.ts';

test.each([
  ['12:00:00.000', ['CURRENT', 'CURRENT']],
  ['12:00:00.001', ['DISPLACED', 'CURRENT']],
])('two originals that were found at midnight and at %s keep their standing', async (time, expected) => {
  const { url } = await loadRelease('0.14.0');
  const [first, second] = await querySql(
    url,
    `SELECT id FROM templates WHERE cluster_id = 'lab' AND NOT is_replica AND NOT is_class_template
       AND state = 'PRESENT' AND kind = 'QEMU' ORDER BY id`,
  );
  const ids = [first, second].map((row) => Number(row?.['id']));
  const place = (id: number | undefined, node: string, at: string) =>
    executeSql(
      url,
      `UPDATE templates SET name = 'twin', node = '${node}', discovered_at = '2026-03-01T${at}+00:00',
         history = 'CONVERTED', integrity = 'VERIFIED', pool = NULL, version_id = NULL, data_disks = 1
       WHERE id = ${id}`,
    );
  await place(ids[0], 'pve1', '00:00:00.000');
  await place(ids[1], 'pve2', time);
  await executeSql(url, 'DELETE FROM replication_policies');
  await executeSql(url, 'UPDATE clusters SET file_policy = NULL');
  const store = await openTestStore({ url, upgrade: true });
  onTestFinished(() => store.close());

  const cluster = await readClusterEvaluation({ store, clock: { now: () => 0 } }, 'lab');
  expect(ids.map((id) => cluster?.originals.find((row) => row.id === id)?.standing)).toEqual(expected);
});
