import { expect, test } from 'vitest';
import { recordConfiguredLinks } from '../../../src/features/links/repository.ts';
import { logConversion } from '../../support/conversion-task.ts';
import { listGuests, northToSouth, openSites, pick } from './support/two-sites.ts';

test('a rebuilt original template replaces its old copies on the linked cluster', async () => {
  const open = await openSites({
    policy: { mode: 'ALL_NODES' },
    links: [northToSouth({ templates: pick('debian-12') })],
  });
  const rules = { bridge: { '*': 'lan' }, templates: pick('debian-12') };
  await recordConfiguredLinks(open.store.prisma, ['north'], [{ from: 'north', to: 'south', rules }]);
  const copies = () =>
    listGuests(open, 'south')
      .filter(({ name, template }) => template && name?.includes('debian-12'))
      .map(({ vmid, node }) => ({ vmid, node }));
  const pass = async () => {
    const server = open.boot();
    await open.settle(server);
    await open.drive(server.replicator.request({ clusterId: 'south', trigger: 'COMMAND' }));
    await open.drive(server.jobs.settled());
    await open.drive(server.jobs.stop());
  };
  try {
    await pass();
    const before = copies();
    expect(before.map(({ node }) => node).sort()).toEqual(['south1', 'south2']);
    const uuid = '00000000-0000-4000-8000-00000000beef';
    await open.drive(
      open.simulator.control({
        do: 'set-guest',
        cluster: 'north',
        vmid: 9000,
        config: { smbios1: `uuid=${uuid}` },
      }),
    );
    await open.simulator.control(logConversion(open.clock, { cluster: 'north', vmid: 9000, node: 'north1' }));
    await open.drive(open.clock.sleep(15 * 60_000));
    await pass();
    await pass();
    const after = copies();
    expect(after.map(({ node }) => node).sort()).toEqual(['south1', 'south2']);
    expect(after.filter(({ vmid }) => before.some((item) => item.vmid === vmid))).toEqual([]);
    expect(open.simulator.state().clusters[1]?.counts.arrivals).toBe(2);
    const [row, ...others] = await open.store.prisma.template.findMany({
      where: { sourceClusterId: 'north', state: { not: 'MISSING' } },
    });
    expect(others).toEqual([]);
    expect(row).toMatchObject({ sourceVmid: 9000, isReplica: false, state: 'PRESENT' });
  } finally {
    await open.close();
  }
});
