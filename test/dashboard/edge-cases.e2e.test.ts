/** Tests large clusters, unusual names and URLs, and empty or offline servers. */
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { worldSchema, type World, type WorldInput } from '../../src/simulator/world/schema.ts';
import { buildTemplate, password, user } from '../features/replication/support/small-world.ts';
import { openDashboard, type Dashboard } from './support/open-dashboard.ts';

const oddName = '<i>Büro & Söhne</i>, 100 % "alles", was hier je gewesen ist';
const longName = `template-${'x'.repeat(51)}`;

describe('the dashboard with large clusters and unusual names', () => {
  let dashboard: Dashboard;
  let page: Page;
  beforeAll(async () => {
    dashboard = await openDashboard({ world: buildWideWorld(), config: { replicateAtStart: false } });
    page = await dashboard.open('/');
  });
  afterAll(() => dashboard.close());

  const go = (path: string) => page.goto(`${dashboard.url}${path}`);
  const title = () => page.locator('main h1').first().innerText();

  test('uses a more compact layout for clusters with many nodes', async () => {
    await expect.poll(() => page.locator('[aria-label=middle] tbody [data-cell]').count()).toBe(80);
    const wide = page.locator('[aria-label=wide] tbody tr').first();
    await expect.poll(() => wide.innerText()).toContain('69');
    await wide.locator('.state-counts').click();
    await page.getByRole('dialog').getByRole('button', { name: 'pve70' }).click();
    await page.getByRole('dialog', { name: 'on pve70' }).waitFor();
    await page.keyboard.press('Escape');
    await page.keyboard.press('Escape');
    await expect.poll(() => page.getByRole('dialog').count()).toBe(0);
  });

  test('supports keyboard shortcuts and the browser back button', async () => {
    await go('/');
    await page.locator('main h2').first().waitFor();
    await page.locator('.matrix tbody a').first().focus();
    await page.keyboard.press('j');
    await page.keyboard.press('x');
    await page.getByText('1 template selected').waitFor();
    await page.keyboard.press('g');
    await page.keyboard.press('t');
    await expect.poll(title).toBe('Templates');
    await page.keyboard.press('?');
    await page.getByRole('dialog', { name: 'Shortcuts' }).waitFor();
    // The next key can arrive before the help dialog's `close` event.
    await page.evaluate(`
      document.querySelector('dialog[open]').close();
      dispatchEvent(new KeyboardEvent('keydown', { key: 'k', ctrlKey: true }));
    `);
    await page.getByLabel('Name, VMID or run ID').waitFor();
    await page.keyboard.type('söhne');
    await page.getByRole('dialog').getByText('cluster').waitFor();
    await page.keyboard.press('Enter');
    await expect.poll(title).toBe(oddName);
    await page.goBack();
    await expect.poll(title).toBe('Templates');
    await page.goBack();
    await page.locator('.matrix tbody tr').first().waitFor();
  });

  test('paginates a long table in natural order and returns to the first page when filtering', async () => {
    await go('/clusters/wide');
    const nodes = page.getByRole('table', { name: 'Storages' }).locator('[data-name=Node]');
    const names = Array.from({ length: 70 }, (_, index) => `pve${index + 1}`);
    await expect.poll(() => nodes.allInnerTexts()).toEqual(names.slice(0, 50));
    await page.getByLabel('Pagination of Storages').getByRole('button', { name: 'Next' }).click();
    await expect.poll(() => nodes.allInnerTexts()).toEqual(names.slice(50));
    await page.getByLabel('Filter Storages').fill('pve');
    await expect.poll(() => nodes.allInnerTexts()).toEqual(names.slice(0, 50));
  });

  test('shows a not-found page for malformed URLs', async () => {
    for (const path of ['/clusters/100%25', '/templates/a%2Fb/1e99', '/runs/constructor', '/classes/-1']) {
      await go(path);
      await expect.poll(() => page.locator('main').innerText(), { message: path }).toMatch(/not found/);
    }
  });

  test('links each page to a query that runs in GraphiQL', async () => {
    for (const path of [
      '/',
      '/templates',
      '/templates/middle/9000',
      '/runs',
      '/clusters/wide',
      '/changes?kind=MOVED',
    ]) {
      await go(path);
      await expect.poll(() => page.locator('.loading').count()).toBe(0);
      const link = page.getByRole('link', { name: 'Open in GraphiQL' });
      await link.focus();
      const { searchParams } = new URL((await link.getAttribute('href')) ?? '', dashboard.url);
      const response = await fetch(`${dashboard.url}/graphql?${searchParams}`);
      expect.soft(await response.text(), path).toMatch(/^\{"data":\{/);
    }
  });

  test('causes no external requests, CSP violations or page errors', () =>
    expect(dashboard.violations).toEqual([]));
});

describe('a template matrix that is taller than the viewport', () => {
  test('renders the cells of a row only if the row is visible or has keyboard focus', async () => {
    const guests = Array.from({ length: 90 }, (_, index) =>
      buildTemplate(9000 + index, 'pve1', { storage: 'data', bytes: 2 ** 30 }),
    );
    const world = worldSchema.parse({ clusters: [{ ...buildCluster('tall', 'tall', 3), guests }] });
    const dashboard = await openDashboard({ world, config: { replicateAtStart: false } });
    const page = await dashboard.open('/');
    const rows = page.locator('.matrix tbody tr');
    await expect.poll(() => rows.count()).toBe(90);
    const countCells = (row: number) => rows.nth(row).locator('[data-cell]').count();
    await expect.poll(() => countCells(5)).toBe(3);
    expect([await countCells(70), await countCells(89)]).toEqual([0, 0]);
    await page.locator('[data-cell="0.0"]').focus();
    await page.keyboard.press('Control+End');
    await expect
      .poll(() => page.evaluate(() => document.activeElement?.getAttribute('data-cell')))
      .toBe('89.2');
    // The node headings stay in sight, and do not cover the focused cell.
    for (const key of ['PageUp', 'ArrowUp', 'ArrowUp', 'ArrowUp', 'ArrowUp', 'ArrowUp']) {
      await page.keyboard.press(key);
      await expect.poll(() => page.locator('.cell:focus').evaluate(isInSight)).toBe(true);
    }
    expect(await page.locator('.matrix .node').last().evaluate(isInSight)).toBe(true);
    await rows.nth(60).scrollIntoViewIfNeeded();
    await expect.poll(() => countCells(60)).toBe(3);
    expect(dashboard.violations).toEqual([]);
    await dashboard.close();
  });
});

test('the matrix of 32 nodes and 500 templates fits the window and can be filtered', async () => {
  const guests = Array.from({ length: 500 }, (_, index) =>
    buildTemplate(9000 + index, 'pve1', { storage: 'data', bytes: 2 ** 30 }),
  );
  const world = worldSchema.parse({ clusters: [{ ...buildCluster('large', 'large', 32), guests }] });
  const dashboard = await openDashboard({ world, config: { replicateAtStart: false, scanInterval: 0 } });
  onTestFinished(() => dashboard.close());
  // A paused cluster is not planned, which for 15,500 copies would take most of this test's time.
  await dashboard.hub().replicator?.pause('large');
  await dashboard.hub().replicator?.scan();
  const page = await dashboard.open('/', { viewport: { width: 1400, height: 900 } });
  const rows = page.locator('.matrix tbody tr');
  await expect.poll(() => rows.count()).toBe(500);
  expect(await findOverflow(page)).toEqual([]);
  expect(await page.locator('[data-cell]').count()).toBeLessThan(50 * 32);
  await page.getByPlaceholder('Name or VMID').fill('9499');
  await expect.poll(() => page.locator('[data-cell]').count()).toBe(32);
  await page.locator('[data-cell="0.31"]').click();
  await page.getByRole('dialog', { name: 'on pve32' }).waitFor();

  await page.keyboard.press('Escape');
  await page.setViewportSize({ width: 390, height: 800 });
  await page.locator('.state-counts[tabindex="0"]').waitFor();
  expect(await findOverflow(page)).toEqual([]);
});

describe('the dashboard during the first replication of 16 nodes', () => {
  const names = ['debian-9', 'debian-10', longName];
  let dashboard: Dashboard;
  let page: Page;
  beforeAll(async () => {
    // The copies are too large to finish during the tests.
    const disk = { storage: 'data', bytes: 2 ** 38 };
    const guests = names.map((name, index) => ({ ...buildTemplate(9000 + index, 'pve1', disk), name }));
    const world = worldSchema.parse({ clusters: [{ ...buildCluster('prod', 'Production', 16), guests }] });
    dashboard = await openDashboard({ world, speed: 10 });
    page = await dashboard.open('/', { viewport: { width: 1400, height: 900 } });
  });
  afterAll(() => dashboard.close());

  test('shows the whole matrix in natural order', async () => {
    await expect.poll(() => page.locator('.matrix tbody a').allInnerTexts()).toEqual(names);
    expect(await findOverflow(page)).toEqual([]);
  });

  test('lists the recent changes below the matrix', async () => {
    expect(await page.locator('.recent-changes li').first().innerText()).toContain('is new');
  });

  test('links a queued run to the run that it waits for', async () => {
    const { classes } = dashboard.hub().services;
    await classes?.createClass({ name: 'Linux', clusterId: 'prod', sourceVmid: 9000, students: 1 });
    await classes?.deployClass({ classId: 1, trigger: 'COMMAND' });
    await page.getByRole('link', { name: 'Runs', exact: true }).click();
    expect(await page.locator('main .notice a').getAttribute('href')).toBe('/runs/1');
  });
});

describe('the dashboard of an empty or offline server', () => {
  test('shows setup instructions if no clusters are configured', async () => {
    const dashboard = await openDashboard({ config: { clusters: [] } });
    const page = await dashboard.open('/');
    await page.getByRole('heading', { name: 'No clusters configured' }).waitFor();
    for (const path of ['/templates', '/runs', '/classes?new=yes', '/changes', '/settings']) {
      await page.goto(`${dashboard.url}${path}`);
      await page.locator('main :is(.empty-state, .facts)').first().waitFor();
    }
    expect(dashboard.violations).toEqual([]);
    await dashboard.close();
  });

  test('hides all actions in offline mode', async () => {
    const dashboard = await openDashboard({ config: { offline: true } });
    const page = await dashboard.open('/classes');
    await page.getByText('Read-only').waitFor();
    await page.locator('main .empty-state').waitFor();
    expect(await page.locator('main').getByRole('button').allInnerTexts()).toEqual(['Active', 'Deleted']);
    expect(dashboard.violations).toEqual([]);
    await dashboard.close();
  });
});

/** Returns the elements of the home page that have their own scroll area or are too wide for their place. */
async function findOverflow(page: Page): Promise<string[]> {
  await page.locator('.recent-changes').first().waitFor();
  return page.evaluate(() => {
    const scrolling = [
      ...document.querySelectorAll('main :is(div, section, table):not(tr *, [popover], dialog *)'),
    ].filter((element) => /auto|scroll/.test(getComputedStyle(element).overflowY));
    const tooWide = [...document.querySelectorAll('html, .matrix tr:first-child')].filter(
      ({ scrollWidth, clientWidth }) => scrollWidth > clientWidth,
    );
    return [...scrolling, ...tooWide].map(({ tagName, className }) => `${tagName} ${className}`);
  });
}

/** Returns whether the center of an element is in the viewport and not covered. Runs in the browser. */
function isInSight(element: Element): boolean {
  const { x, y, width, height } = element.getBoundingClientRect();
  return element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
}

function buildWideWorld(): World {
  return worldSchema.parse({
    clusters: [buildCluster('middle', oddName, 40), buildCluster('wide', 'wide', 70)],
  });
}

function buildCluster(id: string, name: string, count: number): WorldInput['clusters'][number] {
  const disk = { storage: 'data', bytes: 2 ** 30 };
  return {
    id,
    name,
    nodes: Array.from({ length: count }, (_, index) => ({ name: `pve${index + 1}` })),
    storages: [{ id: 'data', type: 'dir', content: ['images'], total: 2 ** 42 }],
    users: [{ id: user, password }],
    acl: [{ path: '/', type: 'user', id: user, role: 'Administrator' }],
    guests: [buildTemplate(9000, 'pve1', disk), { ...buildTemplate(9001, 'pve2', disk), name: longName }],
  };
}
