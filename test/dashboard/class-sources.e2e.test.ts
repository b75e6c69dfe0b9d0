import { expect, onTestFinished, test } from 'vitest';
import { worldSchema } from '../../src/simulator/world/schema.ts';
import { buildClassWorld } from '../features/classes/support/class-world.ts';
import { buildTemplate } from '../features/replication/support/small-world.ts';
import { openDashboard } from './support/open-dashboard.ts';
import { createToken, signIn } from './support/tokens.ts';

test('a teacher sees copies made by hand as one template, and can still use each', async () => {
  const guests = [1, 2].map((index) => ({
    ...buildTemplate(100 * index, `pve${index}`, { storage: 'data', bytes: 2 ** 20 }),
    name: 'kali',
  }));
  const clusters = buildClassWorld({ nodes: 2 }).clusters.map((cluster) => ({ ...cluster, guests }));
  const dashboard = await openDashboard({
    world: worldSchema.parse({ clusters }),
    config: { replicateAtStart: false },
  });
  onTestFinished(() => dashboard.close());
  await dashboard.hub().replicator?.scan();
  const adminToken = await createToken(dashboard, { name: 'admin', role: 'ADMIN' });
  const token = await createToken(dashboard, { name: 'ada', role: 'TEACHER', adminToken });
  const page = await signIn(dashboard, '/classes?new=yes', token);
  await page.getByLabel('Name', { exact: true }).fill('Linux');
  expect(await page.getByLabel('Template or channel').locator('option').count()).toBe(1);

  await page.getByLabel('Students', { exact: true }).fill('2');
  await page.getByText('Advanced options').click();
  await page.getByLabel('Copy to use').selectOption({ index: 1 });
  await page.getByRole('button', { name: 'Create class' }).click();
  await page.getByRole('heading', { name: 'Linux' }).waitFor();
  expect(await dashboard.hub().store.prisma.class.findMany()).toMatchObject([{ sourceVmid: 200 }]);
});
