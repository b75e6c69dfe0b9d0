/** Checks every page with axe, in both color schemes and at several viewport widths. */
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { checkColorSchemes, installAxe } from './support/axe.ts';
import { openDashboard, type Dashboard } from './support/open-dashboard.ts';

const paths = [
  '/',
  '/templates',
  '/templates/alpha/9000',
  '/runs',
  '/runs/1',
  '/clusters',
  '/clusters/beta',
  '/clusters/beta?view=policy',
  '/links',
  '/families',
  '/families?new=yes',
  '/families/debian',
  '/classes',
  '/classes?new=yes',
  '/classes/1',
  '/changes',
  '/settings',
  '/settings?view=webhooks',
  '/settings?view=tokens',
  '/settings?view=audit',
  '/runs/1/2/3',
  '/runs/4711',
];

const family = {
  name: 'debian',
  originals: { names: ['debian-*'] },
  version: { pattern: 'debian-(?<version>.+)' },
};

describe('dashboard accessibility', () => {
  let dashboard: Dashboard;
  let page: Page;
  beforeAll(async () => {
    dashboard = await openDashboard({ speed: 200, config: { families: [family] } });
    await dashboard.hub().jobs?.settled();
    await dashboard
      .hub()
      .services.classes?.createClass({ name: 'Linux 101', clusterId: 'alpha', sourceVmid: 9000 });
    page = await dashboard.open('/changes', { reducedMotion: 'reduce' });
    await installAxe(page);
  });
  afterAll(() => dashboard.close());

  /** Navigates without reloading, so that the dashboard and axe are compiled only once. */
  async function visit(path: string): Promise<void> {
    await page.evaluate((url) => {
      history.pushState(null, '', url);
      dispatchEvent(new PopStateEvent('popstate'));
    }, path);
    await page.locator('main h1').waitFor();
    await page.waitForFunction(() => !document.querySelector('.loading'));
  }

  test.each(paths)('%s has no axe violations or overflow at any width', async (path) => {
    await visit(path);
    for (const width of [1400, 768, 390]) {
      await page.setViewportSize({ width, height: 900 });
      expect.soft(await checkColorSchemes(page), `${width} px`).toEqual([]);
    }
    for (const width of [320, 768, 1024]) {
      await page.setViewportSize({ width, height: 900 });
      await expect
        .poll(() => page.evaluate(() => document.documentElement.scrollWidth))
        .toBeLessThanOrEqual(width);
    }
  });

  test('the navigation drawer has no axe violations', async () => {
    await visit('/changes');
    await page.setViewportSize({ width: 390, height: 900 });
    await page.getByRole('button', { name: 'Open navigation' }).click();
    expect(await checkColorSchemes(page)).toEqual([]);
    await page.keyboard.press('Escape');
  });

  test('dialogs have no axe violations', async () => {
    await page.setViewportSize({ width: 1400, height: 900 });
    await visit('/');
    await page.getByRole('button', { name: 'debian-12 on alpha2: Synced' }).click();
    await page.getByRole('dialog').waitFor();
    expect.soft(await checkColorSchemes(page), 'placement dialog').toEqual([]);
    await page.getByRole('button', { name: 'Remove this replica' }).click();
    await page.getByText('1 replica would be removed').waitFor();
    expect.soft(await checkColorSchemes(page), 'removal preview').toEqual([]);
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'Search' }).click();
    await page.getByLabel('Name, VMID or run ID').fill('deb');
    await page.getByRole('dialog').getByText('template 9000').waitFor();
    expect.soft(await checkColorSchemes(page), 'search').toEqual([]);
    await page.keyboard.press('Escape');
  });

  test('nothing moves if the user prefers reduced motion', async () => {
    await visit('/templates/alpha/9000');
    const summary = page.getByText('Ansible', { exact: true });
    expect(
      await summary.evaluate((element) => getComputedStyle(element, '::before').transitionDuration),
    ).toBe('0s');
  });
});
