import { expect, onTestFinished, test } from 'vitest';
import { openDashboard } from './support/open-dashboard.ts';

test('"Stop copying" warns about a namesake, removes the replicas and excludes the name', async () => {
  const dashboard = await openDashboard({ speed: 200 });
  onTestFinished(() => dashboard.close());
  const { jobs, store } = dashboard.hub();
  const page = await dashboard.open('/templates/alpha/9000');
  const lineage = page.getByRole('region', { name: 'Lineage' });
  await lineage.getByText('2 replicas').waitFor();
  await jobs?.settled();
  const { name: node } = await store.prisma.node.findFirstOrThrow({
    where: { clusterId: 'alpha', state: 'ONLINE' },
  });
  const guest = { vmid: 9500, name: 'debian-12', node, type: 'lxc', template: true } as const;
  await dashboard.simulator.control({ do: 'add-guest', cluster: 'alpha', guest });
  await dashboard.simulator.control({ do: 'broadcast', cluster: 'alpha' });
  const button = page.locator('.page-header').getByRole('button', { name: 'Stop copying' });
  await button.click();
  const sheet = page.getByRole('dialog');
  await sheet.getByText('debian-12 (9500)').waitFor();
  await sheet.getByRole('button', { name: 'Stop copying' }).click();
  await lineage.getByText('0 replicas').waitFor();
  await expect.poll(() => button.count()).toBe(0);
  const { policy } = await store.prisma.replicationPolicy.findUniqueOrThrow({
    where: { clusterId: 'alpha' },
  });
  expect(JSON.parse(policy)).toMatchObject({ templates: { exclude: { names: ['debian-12'], vmids: [] } } });
});
