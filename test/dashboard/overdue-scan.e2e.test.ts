import { expect, onTestFinished, test, vi } from 'vitest';
import { openDashboard } from './support/open-dashboard.ts';

async function openScanned() {
  const dashboard = await openDashboard({
    world: 'small',
    speed: 1,
    config: { replicateAtStart: false, scanInterval: 0 },
  });
  onTestFinished(() => dashboard.close());
  const { replicator, store } = dashboard.hub();
  await replicator?.scan();
  return { dashboard, store };
}

test('the overview shows an overdue scan as a problem and on its cluster, and claims no success', async () => {
  const { dashboard, store } = await openScanned();
  const lastScanAt = new Date(Date.now() - 5 * 3_600_000);
  await store.prisma.cluster.updateMany({ data: { lastScanAt, scanIntervalSeconds: 300 } });
  const page = await dashboard.open('/');
  await page.locator('.problems').getByText('Scan overdue').waitFor();
  await page.locator('.tag.warn', { hasText: 'Last scanned' }).waitFor();
  expect(await page.locator('.headline.bad').count()).toBe(1);
  expect(await page.locator('.headline').textContent()).toBe('Scan overdue');
});

test('the overview claims no success while the database is not writable', async () => {
  const { dashboard, store } = await openScanned();
  vi.spyOn(store, 'canWrite').mockResolvedValue(false);
  const page = await dashboard.open('/');
  await page.locator('.problems').getByText('Database not writable').waitFor();
  const problem = page.locator('.problems > li', { hasText: 'Database not writable' });
  expect(await problem.getByRole('link').getAttribute('href')).toBe('/settings');
  expect(await page.locator('.headline.bad').count()).toBe(1);
});
