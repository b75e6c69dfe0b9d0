/** What a page shows when the stream, the server or a cluster is away. */
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { openDashboard, type Dashboard } from './support/open-dashboard.ts';

describe('a page stays current', { timeout: 120_000 }, () => {
  let dashboard: Dashboard;
  beforeAll(async () => {
    dashboard = await openDashboard({ speed: 200 });
    await dashboard.hub().replicator?.settled();
  });
  afterAll(() => dashboard.close());

  const status = (page: Page) => page.locator('.currency');

  test('while its server is started again under it', async () => {
    const page = await dashboard.open('/templates');
    await expect.poll(() => status(page).innerText()).toBe('live');
    await dashboard.restart(async () => {
      await expect.poll(() => status(page).innerText(), { timeout: 20_000 }).toBe('reconnecting');
      // What was known stays.
      expect(await page.locator('.place.look-PRESENT').count()).toBe(8);
    });
    await expect.poll(() => status(page).innerText(), { timeout: 60_000 }).toBe('live');
    await page.context().close();
  });

  test('by asking, where the stream does not pass', async () => {
    const page = await dashboard.open('/clusters');
    const context = page.context();
    // Requests of a shared worker can not be refused here: this browser has none, and its tabs have streams of their own.
    await context.addInitScript(() => Reflect.deleteProperty(window, 'SharedWorker'));
    await context.route('**/graphql', (route) => {
      const isStream = route.request().headers()['accept']?.includes('event-stream');
      return isStream ? route.abort() : route.continue();
    });
    const again = await context.newPage();
    await again.goto(`${dashboard.url}/clusters`);
    await expect.poll(() => status(again).innerText(), { timeout: 30_000 }).toBe('asking every 5 s');
    await dashboard.hub().replicator?.pause('alpha');
    await expect.poll(() => again.locator('main').innerText(), { timeout: 20_000 }).toContain('paused');
    await dashboard.hub().replicator?.resume('alpha');
    await page.context().close();
  });

  test('when a cluster dies and comes back', async () => {
    const page = await dashboard.open('/clusters');
    const card = page.locator('tr', { hasText: 'beta' });
    await card.getByText('answers in part').waitFor();
    await dashboard.simulator.control({
      do: 'fault-on',
      cluster: 'beta',
      fault: { kind: 'cut-connection', when: 'before' },
      id: 'dead',
    });
    await card.getByText('does not answer').first().waitFor({ timeout: 60_000 });
    await dashboard.simulator.control({ do: 'fault-off', cluster: 'beta', id: 'dead' });
    await card.getByText('answers in part').waitFor({ timeout: 60_000 });
    await page.context().close();
  });

  test('in 20 tabs at once, which a browser gives no more than six connections', async () => {
    const first = await dashboard.open('/templates');
    const tabs = [first];
    while (tabs.length < 20) {
      const tab = await first.context().newPage();
      await tab.goto(`${dashboard.url}/templates`);
      tabs.push(tab);
    }
    for (const tab of tabs) await tab.locator('.place.look-PRESENT').first().waitFor();
    const page = tabs[7] ?? first;
    await page.goto(`${dashboard.url}/clusters`);
    await dashboard.hub().replicator?.pause('beta');
    await expect.poll(() => page.locator('main').innerText(), { timeout: 20_000 }).toContain('paused');
    for (const tab of tabs) expect(await status(tab).innerText()).toBe('live');
    await dashboard.hub().replicator?.resume('beta');
    await first.context().close();
  });

  test('without asking anybody else, or breaking its policy', () => {
    expect(dashboard.violations).toEqual([]);
  });
});
