import { expect, onTestFinished, test } from 'vitest';
import { openDashboard } from './support/open-dashboard.ts';

test('"Stop copying" warns about a namesake, removes the replicas and excludes the name until it is resumed', async () => {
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
  await page.getByRole('button', { name: 'Resume copying' }).click();
  await button.waitFor();
  expect(await page.getByText('Copying has stopped').count()).toBe(0);
  const resumed = await store.prisma.replicationPolicy.findUniqueOrThrow({ where: { clusterId: 'alpha' } });
  expect(JSON.parse(resumed.policy)).toEqual(JSON.parse(policy.replace('"debian-12"', '')));
});

test('the policy page offers to remove the replicas of an excluded node, and a pattern cannot be resumed', async () => {
  const dashboard = await openDashboard({ speed: 200 });
  onTestFinished(() => dashboard.close());
  const { jobs, store } = dashboard.hub();
  const templatePage = await dashboard.open('/templates/alpha/9000');
  await templatePage.getByRole('region', { name: 'Lineage' }).getByText('2 replicas').waitFor();
  await jobs?.settled();
  const replicas = { clusterId: 'alpha', isReplica: true, state: 'PRESENT' } as const;
  const { node } = await store.prisma.template.findFirstOrThrow({ where: replicas });
  const count = () => store.prisma.template.count({ where: { ...replicas, node } });
  const page = await dashboard.open('/clusters/alpha?view=policy');
  await page.getByLabel('Excluded nodes').fill(node ?? '');
  const notice = page.getByText(`${node} holds ${await count()} replica`);
  await notice.waitFor();
  await page.getByRole('button', { name: 'Save policy' }).click();
  await page.getByRole('button', { name: 'Remove excluded replicas' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Remove replicas' }).click();
  await page.getByText(`${node} holds`).waitFor({ state: 'detached' });
  expect(await count()).toBe(0);

  const policy = JSON.stringify({ templates: { exclude: { names: ['debian-12', 'debian-*'] } } });
  await store.prisma.replicationPolicy.update({ where: { clusterId: 'alpha' }, data: { policy } });
  await templatePage.reload();
  const stopped = templatePage.locator('.notice', { hasText: 'Copying has stopped' });
  await stopped.waitFor();
  const buttons = templatePage.getByRole('button', { name: /copying|Remove replicas/ });
  expect(await buttons.allTextContents()).toEqual(['Remove replicas']);
});
