import { expect, onTestFinished, test } from 'vitest';
import { readLeftoverVolumes } from '../../../src/guests/index.ts';
import { isIncompleteName } from '../../../src/inventory/lineage/incomplete-name.ts';
import { listGuests, northToSouth, openSites, pick } from './support/two-sites.ts';

test('a guest left behind by a failed transfer is reported', async () => {
  const open = await openSites({ links: [northToSouth({ templates: pick('debian-12') })] });
  const reported = async () => (await open.store.prisma.leftoverGuest.findMany()).map(({ vmid }) => vmid);
  try {
    const fault = { kind: 'transfer-breaks', at: 'sending', by: 'tunnel-killed', times: 1 } as const;
    await open.drive(open.simulator.control({ do: 'fault-on', cluster: 'north', fault }));
    const server = open.boot();
    await open.settle(server);
    await open.drive(server.replicator.scan());
    const [vmid = 0, ...others] = await reported();
    expect(others).toEqual([]);
    await open.drive(server.replicator.scan());
    expect(await reported()).toEqual([vmid]);
    // The partial disk is not in the guest's configuration, so a plain `qm destroy` would leave it behind.
    expect(await open.store.prisma.leftoverGuest.findFirst()).toMatchObject({
      reason: expect.stringContaining(`qm destroy ${vmid} --purge --destroy-unreferenced-disks 1`),
    });

    await open.drive(open.simulator.control({ do: 'remove-guest', cluster: 'south', vmid }));
    const guest = { vmid, node: 'south1', name: 'restored', config: { lock: 'create' } };
    await open.drive(open.simulator.control({ do: 'add-guest', cluster: 'south', guest }));
    const startTime = Math.floor(open.clock.now() / 1000) + 1;
    const task = { node: 'south1', type: 'qmrestore', id: String(vmid), startTime, endTime: startTime + 1 };
    await open.drive(open.simulator.control({ do: 'add-task', cluster: 'south', task }));
    await open.drive(server.replicator.scan());
    expect(await reported()).toEqual([]);
  } finally {
    await open.close();
  }
});

test('a transfer reports a leftover volume on the target cluster', async () => {
  const open = await openSites({ links: [northToSouth({ templates: pick('alpine-3-20') })] });
  try {
    const size = 1_073_741_824;
    const volume = {
      storage: 'vault',
      name: '100/vm-100-disk-0.raw',
      vmid: 100,
      node: 'south1',
      format: 'raw',
      content: 'rootdir',
      size,
    };
    await open.drive(open.simulator.control({ do: 'add-volume', cluster: 'south', volume }));
    await open.settle(open.boot());
    const copy = await open.store.prisma.template.findFirstOrThrow({ where: { sourceClusterId: 'north' } });
    expect(copy.vmid).toBe(100);
    const step = await open.store.prisma.replicationStep.findFirstOrThrow();
    expect(step).toMatchObject({
      phase: 'DONE',
      errorMessage: expect.stringContaining('vault:100/vm-100-disk-0.raw'),
    });
    expect(await readLeftoverVolumes(open.store.prisma, ['south'])).toMatchObject([
      { node: 'south1', volume: 'vault:100/vm-100-disk-0.raw' },
    ]);
  } finally {
    await open.close();
  }
});

test("the target cluster's run leaves an unlocked copy for the source cluster's run to finish", async () => {
  const open = await openSites({ links: [northToSouth({ templates: pick('debian-12') })] });
  onTestFinished(() => open.close());
  const { control } = open.simulator;
  const fault = { kind: 'transfer-breaks', at: 'configured', by: 'tunnel-stopped', times: 1 } as const;
  await open.drive(control({ do: 'fault-on', cluster: 'north', fault }));
  const server = open.boot();
  await open.settle(server);
  const listLeftovers = (site: 'north' | 'south') =>
    listGuests(open, site).filter(({ name }) => isIncompleteName(name));
  const replicate = async (clusterId: string) => {
    await open.drive(server.replicator.request({ clusterId, trigger: 'COMMAND', retry: true }));
    await open.drive(server.jobs.settled());
  };
  for (const cluster of ['north', 'south'] as const)
    for (const { vmid } of listLeftovers(cluster))
      await open.drive(control({ do: 'set-guest', cluster, vmid, config: { lock: null } }));
  await open.drive(open.clock.sleep(60_000));
  const [copy] = listLeftovers('south');

  await replicate('south');
  expect(listLeftovers('south')).toMatchObject([{ template: false }]);

  await replicate('north');
  await replicate('north');
  expect(listGuests(open, 'south')).toContainEqual({ ...copy, name: 'debian-12', template: true });
  expect([...listLeftovers('north'), ...listLeftovers('south')]).toEqual([]);
});
