import { expect, onTestFinished, test } from 'vitest';
import {
  addLeftoverVolumes,
  addSkippedVolumes,
  deleteVolumeRecords,
  readRecordedVolumes,
} from '../../src/guests/volumes.ts';
import { executeSql } from '../store/support/release-databases.ts';
import { openTestStore } from '../support/database.ts';
import { loadRelease } from './support/load-release.ts';

const volume = { clusterId: 'lab', node: 'pve1', volume: 'local-lvm:vm-100-disk-0', vmid: 100 };

async function upgrade(url: string) {
  const store = await openTestStore({ url, upgrade: true });
  onTestFinished(() => store.close());
  return store.prisma;
}

test('the volumes that steps of 0.10.0 recorded are found until they are gone', async () => {
  const { url } = await loadRelease('0.10.0');
  // No step in the recording has such volumes, so two get them in the form that 0.10.0 wrote. A third is damaged.
  const list = JSON.stringify([volume]);
  await executeSql(
    url,
    `UPDATE replication_steps SET parameters = '{"leftVolumes":${list},' || substr(parameters, 2) WHERE id = 1;
     UPDATE replication_steps SET parameters = '{"skippedVolumes":${list},' || substr(parameters, 2) WHERE id = 2;
     UPDATE replication_steps SET parameters = '{' WHERE id = 3`,
  );
  const database = await upgrade(url);

  const steps = await readRecordedVolumes(database);
  expect(steps.toSorted((a, b) => a.id - b.id)).toMatchObject([
    { id: 1, volumes: [volume] },
    { id: 2, volumes: [volume] },
  ]);
  await deleteVolumeRecords(database, () => true);
  expect(await readRecordedVolumes(database)).toEqual([]);
});

test('the generated columns follow every change of the parameters', async () => {
  const { url } = await loadRelease('0.10.0');
  const { replicationStep } = await upgrade(url);
  const select = { hasLeftVolumes: true, hasSkippedVolumes: true };
  const write = (state: object) =>
    replicationStep.update({
      where: { id: 1 },
      data: { parameters: JSON.stringify(state, null, 2) },
      select,
    });
  const neither = { hasLeftVolumes: false, hasSkippedVolumes: false };
  const left = addLeftoverVolumes({}, [volume]);

  expect(await write(left)).toEqual({ ...neither, hasLeftVolumes: true });
  expect(await write(addSkippedVolumes({}, [volume]))).toEqual({ ...neither, hasSkippedVolumes: true });
  expect(await write({ leftVolumes: [], nested: left })).toEqual(neither);
  // PostgreSQL's JSON parser rejects the first two characters.
  expect(await write({ message: '\0\uD83D C:\\users', ...left })).toEqual({
    ...neither,
    hasLeftVolumes: true,
  });
});
