import { expect, test } from 'vitest';
import { build, deletion, openWatchedCluster, powerOff } from './support/lasting-faults.ts';

test('a rebuild causes no warning and no message while a node is off on purpose', async () => {
  const cluster = await openWatchedCluster();
  await cluster.settle(powerOff('pve3'));
  await cluster.acknowledgeAll();
  await cluster.settle(deletion, build());
  expect.soft(await cluster.listNoise()).toEqual([]);
  expect.soft(await cluster.readAlarms()).toMatchObject([{ code: 'NODE_OFFLINE', acknowledged: true }]);
  expect(await cluster.readChat()).toEqual(['OPENED lab/cluster/NODE_OFFLINE/pve3']);
});
