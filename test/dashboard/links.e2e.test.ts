/** What the page of a cluster tells of the links to others. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Secret } from '../../src/config/secret.ts';
import { worldSchema } from '../../src/simulator/world/schema.ts';
import { northToSouth, readSites } from '../features/links/support/two-sites.ts';
import { openDashboard, type Dashboard } from './support/open-dashboard.ts';

describe('a link between clusters', { timeout: 60_000 }, () => {
  let dashboard: Dashboard;
  beforeAll(async () => {
    const link = northToSouth();
    dashboard = await openDashboard({
      world: worldSchema.parse(await readSites()),
      config: {
        links: [{ ...link, token: new Secret(link.token.reveal()), rules: {} }],
        replicateAtStart: false,
      },
    });
  });
  afterAll(() => dashboard.close());

  test('is told at both of its ends, with what would be sent next, or why nothing is', async () => {
    const page = await dashboard.open('/clusters/south');
    const row = page.getByRole('table', { name: 'Links to other clusters' }).getByRole('row').last();
    await expect.poll(() => row.innerText()).toContain('all originals');
    await page.goto(`${dashboard.url}/clusters/north`);
    await row.getByRole('button', { name: 'What would be sent' }).click();
    const sheet = page.getByRole('dialog', { name: 'north → south' });
    // The certificate here is not the one that the link knows.
    await expect
      .poll(() => sheet.innerText(), { timeout: 12_000 })
      .toContain('finds no way into cluster south');
    expect(dashboard.violations).toEqual([]);
  });
});
