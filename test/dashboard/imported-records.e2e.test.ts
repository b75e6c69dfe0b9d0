import { expect, onTestFinished, test } from 'vitest';
import { recordConfiguredClusters } from '../../src/store/clusters.ts';
import { findSample, runImport } from '../features/legacy-import/support.ts';
import { openDashboard } from './support/open-dashboard.ts';

test('imported records that match no cluster are not in the matrix, and have no dead links', async () => {
  const config = { replicateAtStart: false, scanInterval: 0 };
  const dashboard = await openDashboard({ world: 'small', speed: 1, config });
  onTestFinished(() => dashboard.close());
  const { replicator, store } = dashboard.hub();
  await replicator?.scan();
  const page = await dashboard.open('/');
  const templateLinks = page.locator('table a[href^="/templates/"]');
  const readOverview = async () => {
    await templateLinks.first().waitFor();
    const headline = await page.locator('.headline').textContent();
    return { headline, rows: await page.locator('table tr').count() };
  };
  const before = await readOverview();

  const connected = await store.prisma.cluster.findMany({ select: { id: true } });
  const clusters = [{ id: 'old', name: 'Old', host: '10.220.12.6', port: 8006 }];
  await runImport(store, findSample('lab_portal'), { clusters });
  await recordConfiguredClusters(store, [], new Set(connected.map(({ id }) => id)));
  await page.reload();
  expect(await readOverview()).toEqual(before);

  await page.goto(`${dashboard.url}/templates`);
  await page.getByText('Windows 11 Pro').first().waitFor();
  expect(await page.locator('a[href^="/templates//"]').count()).toBe(0);
  await page.locator('a[href^="/templates/old/"]', { hasText: 'padded' }).first().click();
  await page.getByRole('link', { name: 'Open in Proxmox' }).waitFor();

  await page.goto(`${dashboard.url}/classes/1`);
  await page.getByText('Template', { exact: true }).waitFor();
  expect(await page.locator('a[href^="/templates/"]').count()).toBe(0);
});
