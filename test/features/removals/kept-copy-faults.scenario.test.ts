/** Something happens to a previous image after a run has chosen it, and before that run removes the other replica. */
import { expect, onTestFinished, test } from 'vitest';
import type { Simulator } from '../../../src/simulator/simulator.ts';
import { createTestEnvironment, type TestServer } from '../../support/environment/environment.ts';
import { buildTemplate, buildWorld } from '../replication/support/small-world.ts';

const kept = { vmid: 100, node: 'pve2' };
const sibling = 101;

type Fault = Parameters<Simulator['control']>[0];

/** Rebuilds template 9000, and applies the fault at the first request after the sibling's removal was queued. */
async function rebuildWith(fault: Fault | ((now: number) => Fault)) {
  let watched: TestServer | undefined;
  const lab = await createTestEnvironment({
    world: buildWorld({ shared: 0 }),
    injectFaults: (transport) => async (request) => {
      const removals = await watched?.store.prisma.replicationStep.count({
        where: { vmid: sibling, kind: 'REMOVE' },
      });
      if (watched && removals) {
        watched = undefined;
        await lab.simulator.control(typeof fault === 'function' ? fault(lab.clock.now()) : fault);
      }
      return transport(request);
    },
  });
  onTestFinished(() => lab.close());
  await lab.settle(lab.boot());
  const template = buildTemplate(9001, 'pve1', { storage: 'local-lvm', bytes: 2 ** 30 });
  await lab.simulator.control({ do: 'remove-guest', vmid: 9000 });
  await lab.simulator.control({ do: 'add-guest', guest: { ...template, name: 'template-9000' } });
  await lab.simulator.control({ do: 'broadcast' });
  watched = lab.boot();
  await lab.settle(watched);
  expect(watched).toBeUndefined();
  return {
    simulator: lab.simulator,
    readFirstRemoval: () =>
      lab.store.prisma.replicationStep.findFirst({
        where: { vmid: sibling, kind: 'REMOVE' },
        orderBy: { id: 'asc' },
      }),
    readRow: (vmid: number) => lab.store.prisma.template.findFirst({ where: { vmid } }),
    findGuest: (vmid: number) =>
      lab.simulator.state().clusters[0]?.guests.find((guest) => guest.vmid === vmid),
    runLater: async () => {
      await lab.drive(lab.clock.sleep(600_000));
      await lab.settle(lab.boot());
    },
  };
}

test.each<[string, Fault]>([
  [
    'gets another identity',
    { do: 'set-guest', vmid: kept.vmid, config: { smbios1: 'uuid=00000000-0000-4000-9000-000000000001' } },
  ],
  ['becomes a regular guest', { do: 'set-guest', vmid: kept.vmid, config: { template: null } }],
  ['is deleted', { do: 'remove-guest', vmid: kept.vmid }],
  [
    'loses its disk',
    { do: 'remove-volume', node: kept.node, storage: 'local-lvm', name: `base-${kept.vmid}-disk-0` },
  ],
])('if it %s, the other replica takes its place and its deadline', async (_name, fault) => {
  const lab = await rebuildWith(fault);
  const keptUntil = (await lab.readRow(kept.vmid))?.keptUntil;
  await lab.runLater();

  expect(lab.findGuest(sibling)).toBeDefined();
  expect(await lab.readRow(sibling)).toMatchObject({ state: 'PREVIOUS', keptUntil });
});

test('if a backup with its generation is restored over it, the removal is planned again', async () => {
  const lab = await rebuildWith((now) => {
    const time = Math.floor(now / 1000);
    const task = { node: kept.node, type: 'qmrestore', id: String(kept.vmid), exitStatus: 'OK' };
    return { do: 'add-task', task: { ...task, startTime: time, endTime: time } };
  });
  expect(await lab.readFirstRemoval()).toMatchObject({ errorCode: 'PREVIOUS_IMAGE_PENDING' });
});

test('if its node goes off, the other replica stays until that node is back', async () => {
  const lab = await rebuildWith({ do: 'fault-on', fault: { kind: 'node-off', node: kept.node } });
  await lab.runLater();
  expect(lab.findGuest(sibling)).toBeDefined();
  expect(await lab.readRow(sibling)).toMatchObject({ state: 'OUTDATED' });

  await lab.simulator.control({ do: 'fault-off' });
  await lab.runLater();
  expect(lab.findGuest(sibling)).toBeUndefined();
  expect(await lab.readRow(kept.vmid)).toMatchObject({ state: 'PREVIOUS' });
});
