/** Tests that the editors of policies and families name what saving leads to. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { readWorld } from '../../src/simulator/world/schema.ts';
import { openDashboard, type Dashboard } from './support/open-dashboard.ts';

let dashboard: Dashboard;

/** The original 9000 is deleted and has left a replica. `web@stable` points to version 1.0.0. */
beforeAll(async () => {
  const { clusters } = await readWorld(`${import.meta.dirname}/../data/worlds/one-template.yaml`);
  const world = {
    clusters: clusters.map((cluster) => ({
      ...cluster,
      nodes: cluster.nodes.map((node) => ({ ...node, host: undefined })),
      guests: cluster.guests.flatMap((guest) => {
        return [guest, { ...guest, vmid: 9001, name: 'web-1.0.0', config: { ostype: 'l26' } }];
      }),
    })),
  };
  dashboard = await openDashboard({
    world,
    speed: 200,
    config: { replicateAtStart: false, scanInterval: 0 },
  });
  const {
    replicator,
    jobs,
    services: { families },
  } = dashboard.hub();
  await replicator?.request({ trigger: 'MUTATION' });
  await jobs?.settled();
  await dashboard.simulator.control({ do: 'remove-guest', cluster: 'lab', vmid: 9000 });
  await dashboard.simulator.control({ do: 'broadcast', cluster: 'lab' });
  await replicator?.scan();
  const version = { pattern: 'web-(?<version>.+)' };
  await families?.save({ family: { name: 'web', originals: { names: ['web-*'] }, version } });
  await families?.promote({
    family: 'web',
    version: '1.0.0',
    channel: 'stable',
    actor: 'ada',
    isAdmin: true,
    force: false,
  });
});
afterAll(() => dashboard.close());

test('the policy editor names deletions, renames, tags and a mistyped pool', async () => {
  const page = await dashboard.open('/clusters/lab?view=policy');
  const preview = page.locator('aside.card');
  await page.getByText('Replica storage, names and tags').click();
  await page.getByText('Advanced rules').click();
  await page.getByLabel('Replicas of deleted originals').selectOption('REMOVE');
  await page.getByLabel('Keep previous images (days)').fill('0');
  await page.getByLabel('Replica name pattern').fill('<name>-copy');
  await page.getByLabel('Tags to add').fill('managed');
  await page.getByLabel('Pool', { exact: true }).fill('tempaltes');
  await expect.poll(() => preview.innerText()).toContain('pool "tempaltes", which does not exist');

  const text = await preview.innerText();
  expect(text).toMatch(/debian-1.0.0-replica \(\d+\) on pve2 is deleted.*No copy of its image remains/);
  expect(text).toContain('is renamed to web-1.0.0-copy');
  expect(text).toContain('gets the tag managed');
});

test('the family editor names a channel that would be lost', async () => {
  const page = await dashboard.open('/families/web?view=edit');
  await page.getByLabel('Template names').fill('web-2*');
  await expect
    .poll(() => page.locator('aside.card').innerText())
    .toContain('web@stable has no template in lab');
  expect(dashboard.violations).toEqual([]);
});
