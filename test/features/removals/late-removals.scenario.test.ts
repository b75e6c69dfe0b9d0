/** Changes the cluster between the request to remove all replicas and its run. */
import { expect, onTestFinished, test } from 'vitest';
import { createTestEnvironment } from '../../support/environment/environment.ts';
import { buildWorld, clusterId } from '../replication/support/small-world.ts';

const volume = { node: 'pve1', storage: 'local-lvm', name: 'base-9000-disk-0' };

test.each([
  ['the original is deleted', { do: 'remove-guest', vmid: 9000 }, 'LAST_COPY'],
  ['the original loses its disk', { do: 'remove-volume', ...volume }, 'LAST_COPY'],
  ['it is protected', { do: 'set-guest', vmid: 100, config: { protection: '1' } }, 'PROTECTED'],
] as const)('a queued removal keeps one replica if %s', async (_name, change, errorCode) => {
  const world = buildWorld({ nodes: 3, local: 1, shared: 0, foreign: [], bytes: 2 ** 20 });
  const lab = await createTestEnvironment({ world });
  onTestFinished(() => lab.close());
  const first = lab.boot();
  await lab.settle(first);
  await lab.drive(first.jobs.stop());
  const { replicator, jobs } = lab.boot();
  await lab.drive(replicator.pause(clusterId));
  const removal = await lab.drive(replicator.removeReplicas({ clusterId, trigger: 'COMMAND', all: true }));
  const runId = removal?.run?.id ?? 0;
  await lab.simulator.control(change);
  await lab.drive(jobs.start().then(() => jobs.finished(runId)));
  expect(await lab.drive(jobs.steps(runId))).toMatchObject([{ errorCode }, { phase: 'DONE' }]);
  const guests = lab.simulator.state().clusters[0]?.guests ?? [];
  expect(guests.filter(({ vmid }) => vmid !== 9000)).toMatchObject([{ vmid: 100 }]);
});
