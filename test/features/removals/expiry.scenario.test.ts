/** No plan selects a previous image before its days are over, so this test queues the removal itself. */
import { expect, onTestFinished, test } from 'vitest';
import { toNewStep } from '../../../src/guests/index.ts';
import { createTestEnvironment } from '../../support/environment/environment.ts';
import { buildTemplate, buildWorld, clusterId } from '../replication/support/small-world.ts';

const day = 86_400_000;

test('the gate refuses to remove a previous image until its days are over', async () => {
  const lab = await createTestEnvironment({ world: buildWorld({ nodes: 2, shared: 0, bytes: 2 ** 20 }) });
  onTestFinished(() => lab.close());
  const run = async () => {
    const server = lab.boot();
    await lab.settle(server);
    await lab.drive(server.jobs.stop());
  };
  const listVmids = () => lab.simulator.state().clusters[0]?.guests.map((guest) => guest.vmid);
  await run();
  const rebuild = buildTemplate(9001, 'pve1', { storage: 'local-lvm', bytes: 2 ** 20 });
  await lab.simulator.control({ do: 'remove-guest', vmid: 9000 });
  await lab.simulator.control({ do: 'add-guest', guest: { ...rebuild, name: 'template-9000' } });
  await lab.simulator.control({ do: 'broadcast' });
  await run();
  const { vmid, name } = await lab.store.prisma.template.findFirstOrThrow({ where: { state: 'PREVIOUS' } });

  lab.clock.skip(6 * day);
  const { jobs } = lab.boot();
  const step = toNewStep({
    kind: 'REMOVE',
    token: 'early',
    vmid,
    node: 'pve2',
    name,
    sourceVmid: 9000,
    recipe: { cause: 'EXPIRED' },
  });
  const { id } = await jobs.submit({ kind: 'REMOVAL', clusterId, trigger: 'COMMAND', steps: [step] });
  await run();
  expect(listVmids()).toContain(vmid);
  expect(await jobs.steps(id)).toMatchObject([{ phase: 'FAILED', errorCode: 'STILL_WANTED' }]);

  lab.clock.skip(2 * day);
  await run();
  expect(listVmids()).not.toContain(vmid);
});
