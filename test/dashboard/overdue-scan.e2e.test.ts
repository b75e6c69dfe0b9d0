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

test('an overdue scan is stated once on the overview, and marks its cluster', async () => {
  const { dashboard, store } = await openScanned();
  const lastScanAt = new Date(Date.now() - 5 * 3_600_000);
  await store.prisma.cluster.updateMany({ data: { lastScanAt, scanIntervalSeconds: 300 } });
  const page = await dashboard.open('/');
  await page.locator('.problems').waitFor();
  expect(await page.getByText('Scan overdue').count()).toBe(1);
  expect(await page.locator('.headline.bad').count()).toBe(1);
  expect(await page.locator('.headline').textContent()).toBe('Scan overdue');
  await page.getByRole('link', { name: 'Clusters' }).click();
  await page.locator('.tag.warn', { hasText: 'Last scanned' }).waitFor();
});

test('the overview claims no success while the database is not writable', async () => {
  const { dashboard, store } = await openScanned();
  vi.spyOn(store, 'canWrite').mockResolvedValue(false);
  const page = await dashboard.open('/');
  await page.locator('.headline').getByText('Database not writable').waitFor();
  const problem = page.locator('.problems > li').first();
  expect(await problem.getByRole('link').getAttribute('href')).toBe('/settings');
  expect(await page.locator('.headline.bad').count()).toBe(1);
});
