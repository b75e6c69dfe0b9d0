/** Checks every page with axe, in both color schemes and at several viewport widths. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { openDashboard, type Dashboard } from './support/open-dashboard.ts';

const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

const paths = [
  '/',
  '/templates',
  '/templates?view=list',
  '/templates?view=nodes',
  '/templates/alpha/9000',
  '/runs',
  '/runs/1',
  '/clusters',
  '/clusters/beta',
  '/clusters/beta?view=policy',
  '/families',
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

describe('dashboard accessibility', { timeout: 120_000 }, () => {
  let dashboard: Dashboard;
  beforeAll(async () => {
    dashboard = await openDashboard({ speed: 200, config: { families: [family] } });
    await dashboard.hub().replicator?.settled();
    await dashboard
      .hub()
      .services.classes?.createClass({ name: 'Linux 101', clusterId: 'alpha', sourceVmid: 9000 });
  });
  afterAll(() => dashboard.close());

  test.each([390, 768, 1400])(
    'pages have no axe violations at %d px in light and dark mode',
    async (width) => {
      const page = await dashboard.open('/', { viewport: { width, height: 900 } });
      for (const path of paths) {
        await page.goto(`${dashboard.url}${path}`);
        await page.locator('main :is(h1, .empty)').first().waitFor();
        await expect.poll(() => page.locator('.loading').count()).toBe(0);
        expect.soft(await checkColorSchemes(page), path).toEqual([]);
      }
      await page.context().close();
    },
  );

  test('dialogs have no axe violations', async () => {
    const page = await dashboard.open('/templates');
    await page.getByRole('button', { name: 'debian-12 on alpha2: Synced' }).click();
    await page.getByRole('dialog').waitFor();
    expect.soft(await checkColorSchemes(page), 'placement dialog').toEqual([]);
    await page.getByRole('button', { name: 'Remove this replica' }).click();
    await page.getByText('1 template would be removed').waitFor();
    expect.soft(await checkColorSchemes(page), 'removal preview').toEqual([]);
    await page.context().close();
  });

  test('pages do not overflow a 320 px viewport', async () => {
    const page = await dashboard.open('/', { viewport: { width: 320, height: 700 } });
    for (const path of paths) {
      await page.goto(`${dashboard.url}${path}`);
      await expect.poll(() => page.locator('.loading').count()).toBe(0);
      const width = await page.evaluate(() => document.documentElement.scrollWidth);
      expect.soft(width, path).toBeLessThanOrEqual(320);
    }
    await page.context().close();
  });
});

async function checkColorSchemes(page: Page): Promise<string[]> {
  // Inject axe through DevTools, because the Content Security Policy blocks script tags.
  await page.evaluate(axe);
  await page.emulateMedia({ colorScheme: 'light' });
  const light = await runAxe(page, {});
  await page.emulateMedia({ colorScheme: 'dark' });
  // Dark mode changes only colors, so the other rules need no second run.
  const colorRules = { type: 'rule', values: ['color-contrast', 'link-in-text-block'] };
  const dark = await runAxe(page, { runOnly: colorRules });
  return [...light.map((finding) => `light: ${finding}`), ...dark.map((finding) => `dark: ${finding}`)];
}

/** Runs axe and returns the rule, element and suggested fix of each violation. */
async function runAxe(page: Page, options: object): Promise<string[]> {
  const provided = JSON.stringify({ resultTypes: ['violations'], ...options });
  const found: unknown =
    await page.evaluate(`axe.run(${provided}).then(({ violations }) => violations.flatMap(({ id, nodes }) =>
    nodes.map(({ target, failureSummary }) => [id, target.join(' '), failureSummary].join(': '))))`);
  return Array.isArray(found) ? found.map(String) : [`Unexpected axe result: ${String(found)}`];
}
