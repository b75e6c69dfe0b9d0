/** Proxmox deletes a VM and reports success, although it could not delete the VM's disk. */
import { expect, onTestFinished, test } from 'vitest';
import { listProblems } from '../../../src/features/status/index.ts';
import type { FaultInput } from '../../../src/simulator/faults.ts';
import { buildWorld, clusterId } from '../../features/replication/support/small-world.ts';
import { createTestEnvironment } from '../../support/environment/environment.ts';

const vmid = 100;
const locked: FaultInput = { kind: 'storage-locked', storage: 'local-lvm' };

async function removeReplica(faults: readonly FaultInput[]) {
  const lab = await createTestEnvironment({ world: buildWorld({ nodes: 2, shared: 0 }) });
  onTestFinished(() => lab.close());
  await lab.settle(lab.boot());
  const { jobs, replicator } = lab.boot();
  const removal = await lab.drive(
    replicator.removeReplicas({ clusterId, trigger: 'COMMAND', vmids: [vmid] }),
  );
  for (const fault of faults) await lab.simulator.control({ do: 'fault-on', fault });
  await lab.drive(jobs.start().then(() => jobs.finished(removal?.run?.id ?? 0)));
  await lab.simulator.control({ do: 'fault-off' });
  return {
    ...lab,
    scanAndListProblems: async () => {
      await lab.drive(replicator.scan(clusterId));
      const problems = await listProblems(lab.store, lab.clock);
      return problems.filter(({ code }) => code === 'UNREFERENCED_VOLUMES');
    },
  };
}

test.each<[string, FaultInput[]]>([
  ['nothing else fails', []],
  ['the response is lost', [{ kind: 'cut-connection', when: 'after', method: 'DELETE', times: 1 }]],
  ['the log is unreadable at first', [{ kind: 'cut-connection', when: 'before', path: '/log', times: 2 }]],
])('status reports a disk that a locked storage has kept until it is deleted, if %s', async (_, faults) => {
  const lab = await removeReplica([locked, ...faults]);
  const problems = await lab.scanAndListProblems();
  expect(problems.flatMap(({ remedies }) => remedies.flatMap(({ steps }) => steps))).toMatchObject([
    { node: 'pve2', command: 'pvesm free local-lvm:base-100-disk-0' },
  ]);
  const volume = { storage: 'local-lvm', node: 'pve2', name: 'base-100-disk-0' };
  await lab.simulator.control({ do: 'remove-volume', ...volume });
  expect(await lab.scanAndListProblems()).toEqual([]);
});

test('a complete removal leaves no report', async () => {
  const lab = await removeReplica([]);
  expect(await lab.scanAndListProblems()).toEqual([]);
});
