/** Tests the Links page and the links section of the cluster page. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Secret } from '../../src/config/secret.ts';
import { worldSchema } from '../../src/simulator/world/schema.ts';
import { northToSouth, readSites } from '../features/links/support/two-sites.ts';
import { openDashboard, type Dashboard } from './support/open-dashboard.ts';

describe('links in the dashboard', () => {
  let dashboard: Dashboard;
  beforeAll(async () => {
    const link = northToSouth({ endpoints: [{ host: '127.0.0.1', port: 1 }] });
    dashboard = await openDashboard({
      world: worldSchema.parse(await readSites()),
      config: {
        links: [{ ...link, token: new Secret(link.token.reveal()), rules: {} }],
        replicateAtStart: false,
      },
    });
  });
  afterAll(() => dashboard.close());

  test('are listed in both the incoming and outgoing directions', async () => {
    const page = await dashboard.open('/clusters/south');
    const row = page.getByRole('table', { name: 'Links to other clusters' }).getByRole('row').last();
    await expect.poll(() => row.innerText()).toContain('All originals');
    await page.goto(`${dashboard.url}/clusters/north`);
    await row.getByRole('button', { name: 'Preview transfers' }).click();
    const sheet = page.getByRole('dialog', { name: /north.* → .*south/i });
    // No server listens on the link's endpoint.
    await expect.poll(() => sheet.innerText()).toContain('Cannot connect to cluster south');
    expect(dashboard.violations).toEqual([]);
  });

  test('can have their rules saved and reset', async () => {
    const page = await dashboard.open('/links');
    const sheet = page.getByRole('dialog');
    await page.getByRole('button', { name: 'Edit rules' }).click();
    await sheet.getByLabel('Excluded templates').fill('old-*');
    await sheet.getByLabel('Bridge mappings').fill('vmbr0 = vmbr1');
    await sheet.getByLabel('Bandwidth (MiB/s)').fill('1.5');
    await sheet.getByRole('button', { name: 'Save rules' }).click();
    await page.getByText('All originals except old-*').waitFor();
    const query = '{ links { bandwidthLimit bridge { source target } } }';
    const response = await page.request.post(`${dashboard.url}/graphql`, { data: { query } });
    expect(await response.json()).toMatchObject({
      data: { links: [{ bandwidthLimit: 1536, bridge: [{ source: 'vmbr0', target: 'vmbr1' }] }] },
    });
    await page.getByRole('button', { name: 'Reset rules' }).click();
    await sheet.getByRole('button', { name: 'Reset rules' }).click();
    await page.getByText('All originals', { exact: true }).waitFor();
  });
});
