/** Tests live updates while the stream, the server or a cluster is unavailable. */
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { openDashboard, type Dashboard } from './support/open-dashboard.ts';

const status = (page: Page) => page.locator('.connection');

describe('the live dashboard', () => {
  let dashboard: Dashboard;
  beforeAll(async () => {
    dashboard = await openDashboard({ speed: 200 });
    await dashboard.hub().jobs?.settled();
  });
  afterAll(() => dashboard.close());

  test('keeps its data and reconnects when the server restarts', async () => {
    const page = await dashboard.open('/');
    // The indicator starts as "Live", before anything has loaded.
    await expect.poll(() => page.locator('.cell.state-PRESENT').count()).toBe(8);
    await expect.poll(() => status(page).innerText()).toBe('Live');
    await dashboard.restart(async () => {
      await expect.poll(() => status(page).innerText()).toBe('Reconnecting');
      // The last loaded data stays visible.
      expect(await page.locator('.cell.state-PRESENT').count()).toBe(8);
    });
    await expect.poll(() => status(page).innerText()).toBe('Live');
    await page.context().close();
  });

  test('falls back to polling if the event stream is blocked', async () => {
    const page = await dashboard.open('/clusters');
    const context = page.context();
    // Playwright cannot intercept shared worker requests, so force a dedicated worker per tab.
    await context.addInitScript(() => Reflect.deleteProperty(window, 'SharedWorker'));
    await context.route('**/graphql', (route) => {
      const isStream = route.request().headers()['accept']?.includes('event-stream');
      return isStream ? route.abort() : route.continue();
    });
    const again = await context.newPage();
    await again.goto(`${dashboard.url}/clusters`);
    await expect.poll(() => status(again).innerText()).toBe('Polling every 5 s');
    await dashboard.hub().replicator?.pause('alpha');
    await expect.poll(() => again.locator('main').innerText()).toContain('Paused');
    await dashboard.hub().replicator?.resume('alpha');
    await page.context().close();
  });

  test('shows a cluster becoming unreachable and recovering', async () => {
    const page = await dashboard.open('/clusters');
    const card = page.locator('tr', { hasText: 'beta' });
    await card.getByText('2 of 3 nodes online').waitFor();
    await dashboard.simulator.control({
      do: 'fault-on',
      cluster: 'beta',
      fault: { kind: 'cut-connection', when: 'before' },
      id: 'dead',
    });
    await card.getByText('Unreachable').first().waitFor();
    await dashboard.simulator.control({ do: 'fault-off', cluster: 'beta', id: 'dead' });
    await card.getByText('2 of 3 nodes online').waitFor();
    await page.context().close();
  });

  test('causes no external requests, CSP violations or page errors', () => {
    expect(dashboard.violations).toEqual([]);
  });
});

// Each tab starts a renderer process, which takes several seconds on a loaded machine.
describe('the dashboard in many tabs', () => {
  let dashboard: Dashboard;
  beforeAll(async () => {
    // Periodic scans would make every open tab refetch, and starve the tabs that are still loading.
    dashboard = await openDashboard({ speed: 200, config: { scanInterval: 3_600_000 } });
    await dashboard.hub().jobs?.settled();
  });
  afterAll(() => dashboard.close());

  test('keeps 20 tabs up to date despite the browser limit of six connections', async () => {
    const first = await dashboard.open('/');
    const tabs = [first];
    while (tabs.length < 20) {
      const tab = await first.context().newPage();
      await tab.goto(`${dashboard.url}/`);
      tabs.push(tab);
    }
    for (const tab of tabs) await tab.locator('.cell.state-PRESENT').first().waitFor();
    const page = tabs[7] ?? first;
    await page.goto(`${dashboard.url}/clusters`);
    await dashboard.hub().replicator?.pause('beta');
    await expect.poll(() => page.locator('main').innerText()).toContain('Paused');
    for (const tab of tabs) expect(await status(tab).innerText()).toBe('Live');
    expect(dashboard.violations).toEqual([]);
  });
});
