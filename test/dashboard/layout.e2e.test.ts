/** Tests the navigation, the shared components and the administration pages. */
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { reservePort } from '../support/reserve-port.ts';
import { confirmDialog, press } from './support/buttons.ts';
import { openDashboard, type Dashboard } from './support/open-dashboard.ts';

test('the dashboard has at most 250 kB of gzipped JavaScript, besides the readers for roster files', () => {
  const assets = join(import.meta.dirname, '..', '..', 'dist', 'dashboard', 'assets');
  // roster.e2e.test.ts checks that these two are loaded only when a file is imported.
  const scripts = readdirSync(assets).filter(
    (name) => name.endsWith('.js') && !/^(text|workbook)-/.test(name),
  );
  expect(scripts).not.toEqual([]);
  expect(
    scripts.reduce((bytes, name) => bytes + statSync(join(assets, `${name}.gz`)).size, 0),
  ).toBeLessThanOrEqual(250_000);
});

describe('the dashboard layout', () => {
  let dashboard: Dashboard;
  let page: Page;
  beforeAll(async () => {
    dashboard = await openDashboard({ speed: 200, config: { webhookAllowedHosts: ['127.0.0.1'] } });
    await dashboard.hub().jobs?.settled();
    page = await dashboard.open('/settings');
  });
  afterAll(() => dashboard.close());

  const go = (path: string) => page.goto(`${dashboard.url}${path}`);

  test('lets the user filter and sort a table', async () => {
    await page.locator('summary', { hasText: 'Environment variables' }).click();
    const names = page.getByRole('table', { name: 'Environment variables' }).getByRole('rowheader');
    await page.getByRole('searchbox').fill('n_interval');
    await press(page, 'Setting');
    expect(await names.allInnerTexts()).toEqual(['REPLICATION_INTERVAL', 'SCAN_INTERVAL']);
    await press(page, 'Setting');
    expect(await names.allInnerTexts()).toEqual(['SCAN_INTERVAL', 'REPLICATION_INTERVAL']);
  });

  test('has a skip link that jumps to the main content of the current page', async () => {
    await page.getByRole('link', { name: 'Skip to content' }).press('Enter');
    expect(await page.locator('main:focus h1').innerText()).toBe('Administration');
  });

  test('applies the selected theme instead of the system theme', async () => {
    const readBackground = () => page.evaluate(() => getComputedStyle(document.body).backgroundColor);
    const light = await readBackground();
    await page.getByTitle('User menu').click();
    await page.getByLabel('Dark').check();
    await page.keyboard.press('Escape');
    expect(await readBackground()).not.toBe(light);
  });

  test('loads its own font', async () => {
    const readFonts = () =>
      page.evaluate(() =>
        [...document.fonts].flatMap(({ family, status }) => (status === 'loaded' ? family : [])),
      );
    await expect.poll(readFonts).toContain('Inter Variable');
  });

  test('links to the bundled documentation', async () => {
    const href = await page.getByRole('link', { name: 'Documentation' }).getAttribute('href');
    const response = await fetch(`${dashboard.url}${href}`);
    expect(await response.text()).toContain('href="guides/classes.html"');
  });

  test('closes the drawer after navigating on a phone', async () => {
    await page.setViewportSize({ width: 390, height: 800 });
    await press(page, 'Open navigation');
    await page.getByRole('link', { name: 'Activity' }).click();
    await page.getByRole('heading', { name: 'Activity' }).waitFor();
    expect(await page.getByRole('dialog').count()).toBe(0);
    await page.setViewportSize({ width: 1400, height: 800 });
  });

  test('lets the user find a class by searching for a student', async () => {
    const query = `mutation { createClass(input: { name: "Linux", clusterId: "alpha", sourceVmid: 9000, roster: "Ada Lovelace" }) { userErrors { code } } }`;
    await page.request.post(`${dashboard.url}/graphql`, { data: { query } });
    await page.getByRole('button', { name: 'Search' }).click();
    await page.getByRole('dialog').getByRole('searchbox').pressSequentially('ada l');
    await page.getByRole('link', { name: 'Ada Lovelace' }).click();
    expect(page.url()).toBe(`${dashboard.url}/classes/1`);
  });

  test('keeps the last search result within a low window', async () => {
    await page.setViewportSize({ width: 1400, height: 300 });
    await page.getByRole('button', { name: 'Search' }).click();
    const { y = NaN, height = NaN } = (await page.getByRole('dialog').boundingBox()) ?? {};
    expect(y + height).toBeLessThanOrEqual(300);
    await page.keyboard.press('Escape');
    await page.setViewportSize({ width: 1400, height: 800 });
  });

  test('keeps a name on one line in Activity, even beside a long detail', async () => {
    const name = 'ubuntu-22.04-template-replica';
    await dashboard.hub().store.prisma.templateChange.create({
      data: {
        at: new Date(),
        kind: 'DISCOVERED',
        clusterId: 'alpha',
        vmid: 777,
        name,
        detail: 'long '.repeat(80),
      },
    });
    await go('/changes');
    const lines = await page.getByRole('rowheader', { name: `${name} 777` }).evaluate((cell) => {
      const range = document.createRange();
      range.selectNodeContents(cell.firstChild ?? cell);
      return range.getClientRects().length;
    });
    expect(lines).toBe(1);
  });

  test('counts the steps of a finished run only if some were not done', async () => {
    const { prisma } = dashboard.hub().store;
    const run = { clusterId: 'alpha', trigger: 'COMMAND', status: 'FINISHED', stepsTotal: 7 } as const;
    await prisma.replicationRun.createMany({
      data: [
        { ...run, outcome: 'SUCCEEDED', stepsDone: 7 },
        { ...run, outcome: 'CANCELLED', stepsDone: 3 },
      ],
    });
    await go('/runs');
    await page.getByRole('row', { name: /Cancelled.*3 of 7/ }).waitFor();
    expect(await page.getByRole('row', { name: /Succeeded.*step/ }).count()).toBe(0);
  });

  test('shows idle runs only on request, and no card without active runs', async () => {
    const { id } = await dashboard.hub().store.prisma.replicationRun.create({
      data: { clusterId: 'alpha', trigger: 'TIMER', status: 'FINISHED', outcome: 'SUCCEEDED' },
    });
    const idle = page.getByText(`run ${id}`, { exact: true });
    await go('/runs');
    await page.getByRole('table', { name: 'History' }).waitFor();
    expect(await idle.count()).toBe(0);
    await page.getByRole('region', { name: 'Active runs' }).waitFor({ state: 'detached' });
    await page.getByLabel('Show idle runs').click();
    await idle.waitFor();
  });

  test('shows the VMID of a matrix cell only on hover, on focus and in its details', async () => {
    await page.setViewportSize({ width: 800, height: 800 });
    await go('/');
    const cell = page.getByRole('button', { name: 'debian-12 on alpha2: Synced' });
    const vmid = (await cell.getAttribute('aria-label'))?.split('VMID ')[1];
    const readOverlay = () => cell.evaluate((element) => getComputedStyle(element, '::after').content);
    expect(await cell.textContent()).toBe('');
    await cell.hover();
    await expect.poll(readOverlay).toBe(`"${vmid}"`);
    await page.mouse.move(0, 0);
    await expect.poll(readOverlay).toBe('none');
    await cell.focus();
    await expect.poll(readOverlay).toBe(`"${vmid}"`);
    await cell.click();
    expect(await page.getByRole('dialog').innerText()).toContain(vmid);
    await page.setViewportSize({ width: 1400, height: 800 });
  });

  test('lets the user change the format of a webhook', async () => {
    await go('/settings?view=webhooks');
    await press(page, 'New webhook');
    await page.getByLabel('URL').fill(`http://127.0.0.1:${await reservePort()}/message?token=key`);
    await confirmDialog(page, 'Save webhook');
    await page.getByRole('cell', { name: 'Gotify' }).waitFor();
    await page.locator('.toast').filter({ hasText: 'ECONNREFUSED' }).waitFor();
    await press(page, 'Edit');
    await page.getByLabel('Format').selectOption('Discord');
    await confirmDialog(page, 'Save webhook');
    await page.getByRole('cell', { name: 'Discord' }).waitFor();
    expect(await page.locator('.toast').innerText()).toContain('Webhook saved');
  });

  test('shows the target of an action in the audit log', async () => {
    await press(page, 'Audit log');
    const row = page.getByRole('row', { name: 'createClass' });
    expect(await row.locator('[data-name=Target]').innerText()).toContain('alpha');
  });

  test('warns with a banner at any address but loopback that authentication is off', async () => {
    expect(await page.locator('.auth-banner').count()).toBe(0);
    // The test is the reverse proxy, so nothing is sent to this address.
    const proxied = await page.context().newPage();
    await proxied.addInitScript(() => Reflect.deleteProperty(window, 'SharedWorker'));
    await proxied.route('**', async (route) => {
      if (route.request().headers()['accept']?.includes('event-stream')) return route.abort();
      const { pathname, search } = new URL(route.request().url());
      const headers = { ...route.request().headers(), origin: dashboard.url };
      return route.fulfill({
        response: await route.fetch({ url: dashboard.url + pathname + search, headers }),
      });
    });
    await proxied.goto('http://hub.invalid/settings');
    await proxied.locator('.auth-banner').waitFor();
    expect(await proxied.locator('.auth-indicator').count()).toBe(0);
    await proxied.unrouteAll({ behavior: 'ignoreErrors' });
    await proxied.close();
  });

  test('offers nothing that does not apply: links, other servers, or controls on a short list', async () => {
    await go('/settings');
    await page.locator('summary', { hasText: 'Environment variables' }).waitFor();
    expect(await page.getByRole('table').count()).toBe(0);
    await go('/clusters');
    await page.getByRole('table', { name: 'Clusters' }).waitFor();
    expect(await page.locator('thead button').count()).toBe(0);
    await go('/templates/alpha/9000');
    await page.getByRole('region', { name: 'History' }).getByText('copied to alpha2').waitFor();
    expect(await page.getByRole('button', { name: 'Replicate' }).count()).toBe(0);
    await go('/');
    await page.getByRole('grid').first().waitFor();
    expect(
      await page
        .getByRole('search')
        .or(page.getByRole('link', { name: 'Links' }))
        .count(),
    ).toBe(0);
  });

  test('removes the authentication indicator when the first token is created', async () => {
    await page.getByRole('link', { name: 'Authentication off' }).click();
    await press(page, 'Create the first token');
    await page.getByLabel('Name').fill('admin');
    await page.keyboard.press('Enter');
    expect(await page.getByRole('dialog', { name: 'Your new token' }).innerText()).toContain('thub_');
    await page.locator('.auth-indicator').waitFor({ state: 'detached' });
  });

  test('causes no external requests, CSP violations or page errors', () => {
    expect(dashboard.violations).toEqual([]);
  });
});
