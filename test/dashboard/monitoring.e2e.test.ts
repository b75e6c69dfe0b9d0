/** Tests that an open page follows a replication run without reloading. */
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { openDashboard, type Dashboard } from './support/open-dashboard.ts';

describe('template matrix', () => {
  let dashboard: Dashboard;
  let page: Page;
  beforeAll(async () => {
    dashboard = await openDashboard({ speed: 10 });
    page = await dashboard.open('/');
  });
  afterAll(() => dashboard.close());

  const cell = (name: string) => page.getByRole('button', { name });

  test('shows copy progress from start to finish without a reload', async () => {
    await page.evaluate(() => Reflect.set(window, 'isFirst', true));
    await cell('debian-12 on alpha2: Planned').or(cell('debian-12 on alpha2: Cloning')).waitFor();
    const seen = new Map<string, number[]>();
    const isSettled = async () => {
      for (const label of await page.locator('.cell.state-IN_PROGRESS').evaluateAll(readLabels)) {
        const [, placement = '', percent] = /^(.*): .*?(\d+) %$/.exec(label) ?? [];
        seen.set(placement, [...(seen.get(placement) ?? []), Number(percent)]);
      }
      return page.locator('.cell.state-PRESENT').count();
    };
    await expect.poll(isSettled, { interval: 100 }).toBe(8);
    expect(seen.size).toBeGreaterThan(4);
    for (const percents of seen.values()) expect(percents).toEqual(percents.toSorted((a, b) => a - b));
    expect(await page.evaluate(() => Reflect.get(window, 'isFirst'))).toBe(true);
  });

  test('shows why a template cannot be copied to a node', async () => {
    await page.getByRole('columnheader', { name: 'beta3 Offline' }).waitFor();
    await cell('rocky-9 on beta3: Offline').click();
    await expect.poll(() => page.getByRole('dialog').innerText()).toContain('beta3 is offline');
    await page.keyboard.press('Escape');
    await expect.poll(() => page.getByRole('dialog').count()).toBe(0);
  });

  test('supports keyboard-only navigation', async () => {
    await page.reload();
    await cell('alpine-3.20 on alpha1').waitFor();
    const isInMatrix = () => page.evaluate(() => document.activeElement?.matches('[data-cell]'));
    for (let presses = 0; presses < 60 && !(await isInMatrix()); presses += 1)
      await page.keyboard.press('Tab');
    for (const key of ['ArrowRight', 'ArrowDown', 'End', 'Home', 'ArrowDown']) await page.keyboard.press(key);
    const focused = () => page.evaluate(() => document.activeElement?.getAttribute('aria-label'));
    expect(await focused()).toMatch(/^ubuntu-24.04 on alpha1: Synced, VMID \d+$/);
    await page.keyboard.press('Enter');
    await expect.poll(() => page.getByRole('dialog').innerText()).toContain('ubuntu-24.04 on alpha1');
    await page.keyboard.press('Escape');
    await expect.poll(focused).toMatch(/^ubuntu-24.04 on alpha1: Synced, VMID \d+$/);
  });

  test('causes no external requests, CSP violations or page errors', () => {
    expect(dashboard.violations).toEqual([]);
  });
});

function readLabels(placements: readonly Element[]): string[] {
  return placements.map((placement) => placement.getAttribute('aria-label') ?? '');
}
