/** Every page as it is for everyone: what axe finds, in both schemes and on narrow and wide screens. */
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

describe('axe finds nothing', { timeout: 120_000 }, () => {
  let dashboard: Dashboard;
  beforeAll(async () => {
    dashboard = await openDashboard({ speed: 200, config: { families: [family] } });
    await dashboard.hub().replicator?.settled();
    await dashboard
      .hub()
      .services.classes?.createClass({ name: 'Linux 101', clusterId: 'alpha', sourceVmid: 9000 });
  });
  afterAll(() => dashboard.close());

  test.each([390, 768, 1400])('at %d px, light and dark', async (width) => {
    const page = await dashboard.open('/', { viewport: { width, height: 900 } });
    for (const path of paths) {
      await page.goto(`${dashboard.url}${path}`);
      await page.locator('main :is(h1, .empty)').first().waitFor();
      await expect.poll(() => page.locator('.loading').count()).toBe(0);
      expect.soft(await examineSchemes(page), path).toEqual([]);
    }
    await page.context().close();
  });

  test('in what lies over a page', async () => {
    const page = await dashboard.open('/templates');
    await page.getByRole('button', { name: 'debian-12 on alpha2: replica' }).click();
    await page.getByRole('dialog').waitFor();
    expect.soft(await examineSchemes(page), 'the story of a place').toEqual([]);
    await page.getByRole('button', { name: 'Remove this replica' }).click();
    await page.getByText('1 template would be removed').waitFor();
    expect.soft(await examineSchemes(page), 'a removal with its plan').toEqual([]);
    await page.context().close();
  });

  test('nothing sticks out of a narrow page', async () => {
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

async function examineSchemes(page: Page): Promise<string[]> {
  // Evaluated by the browser's tools: the page's own policy lets in no script.
  await page.evaluate(axe);
  await page.emulateMedia({ colorScheme: 'light' });
  const light = await examine(page, {});
  await page.emulateMedia({ colorScheme: 'dark' });
  // Nothing but colours is another then.
  const colours = { type: 'rule', values: ['color-contrast', 'link-in-text-block'] };
  const dark = await examine(page, { runOnly: colours });
  return [...light.map((finding) => `light: ${finding}`), ...dark.map((finding) => `dark: ${finding}`)];
}

/** What axe finds on a page: the rule, what it is about, and what to do. */
async function examine(page: Page, options: object): Promise<string[]> {
  const given = JSON.stringify({ resultTypes: ['violations'], ...options });
  const found: unknown =
    await page.evaluate(`axe.run(${given}).then(({ violations }) => violations.flatMap(({ id, nodes }) =>
    nodes.map(({ target, failureSummary }) => [id, target.join(' '), failureSummary].join(': '))))`);
  return Array.isArray(found) ? found.map(String) : [`no answer of axe: ${String(found)}`];
}
