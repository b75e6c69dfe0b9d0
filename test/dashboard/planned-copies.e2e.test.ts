import { expect, onTestFinished, test } from 'vitest';
import { worldSchema } from '../../src/simulator/world/schema.ts';
import { buildWorld } from '../features/replication/support/small-world.ts';
import { openDashboard } from './support/open-dashboard.ts';

test('the copy of a cancelled run can be started from its cell, its note and the selection', async () => {
  const dashboard = await openDashboard({
    world: worldSchema.parse(buildWorld({ nodes: 2, shared: 0, bytes: 2 ** 36 })),
    speed: 1,
    config: { replicationInterval: 3_600_000 },
  });
  onTestFinished(() => dashboard.close());
  const { jobs, store } = dashboard.hub();
  await expect.poll(() => store.prisma.replicationStep.count()).toBe(1);
  await jobs?.cancel(1);
  dashboard.speedUp(500);
  const page = await dashboard.open('/');
  await page.getByText('Starts by itself in').waitFor();

  await page.getByLabel('Select template-9000').check();
  await page.locator('.selection').getByRole('button', { name: 'Replicate' }).waitFor();
  await page.getByRole('button', { name: 'template-9000 on pve2: Planned' }).click();
  await page.getByRole('button', { name: 'Copy to this node' }).waitFor();
  await page.keyboard.press('Escape');
  await page.getByText('1 note').click();
  await page.getByRole('button', { name: 'Replicate now' }).click();
  await page.getByRole('button', { name: 'template-9000 on pve2: Synced' }).waitFor();
});
