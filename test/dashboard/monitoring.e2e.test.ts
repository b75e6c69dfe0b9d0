/** A replication as somebody watches it: the page is opened once, and shows everything by itself. */
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { openDashboard, type Dashboard } from './support/open-dashboard.ts';

describe('the matrix', { timeout: 120_000 }, () => {
  let dashboard: Dashboard;
  let page: Page;
  beforeAll(async () => {
    dashboard = await openDashboard({ speed: 10 });
    page = await dashboard.open('/templates');
  });
  afterAll(() => dashboard.close());

  const cell = (name: string) => page.getByRole('button', { name });

  test('follows the copies from beginning to end without being loaded again', async () => {
    await page.evaluate(() => Reflect.set(window, 'isFirst', true));
    await cell('debian-12 on alpha2: waiting').or(cell('debian-12 on alpha2: cloning')).waitFor();
    const seen = new Map<string, number[]>();
    const isSettled = async () => {
      for (const label of await page.locator('.place.look-BEING_MADE').evaluateAll(readLabels)) {
        const [, place = '', percent] = /^(.*): .*?(\d+) percent$/.exec(label) ?? [];
        seen.set(place, [...(seen.get(place) ?? []), Number(percent)]);
      }
      return page.locator('.place.look-PRESENT').count();
    };
    await expect.poll(isSettled, { timeout: 100_000, interval: 100 }).toBe(8);
    expect(seen.size).toBeGreaterThan(4);
    for (const percents of seen.values()) expect(percents).toEqual(percents.toSorted((a, b) => a - b));
    expect(await page.evaluate(() => Reflect.get(window, 'isFirst'))).toBe(true);
  });

  test('says what is not possible, and why', async () => {
    await cell('rocky-9 on beta3: not possible now').click();
    await expect.poll(() => page.getByRole('dialog').innerText()).toContain('beta3 is offline');
    await page.keyboard.press('Escape');
    await expect.poll(() => page.getByRole('dialog').count()).toBe(0);
  });

  test('is used by keyboard alone', async () => {
    await page.reload();
    await cell('alpine-3.20 on alpha1').waitFor();
    const isInMatrix = () => page.evaluate(() => document.activeElement?.matches('[data-place]'));
    for (let presses = 0; presses < 60 && !(await isInMatrix()); presses += 1)
      await page.keyboard.press('Tab');
    for (const key of ['ArrowRight', 'ArrowDown', 'End', 'Home', 'ArrowDown']) await page.keyboard.press(key);
    const focused = () => page.evaluate(() => document.activeElement?.getAttribute('aria-label'));
    expect(await focused()).toBe('ubuntu-24.04 on alpha1: replica');
    await page.keyboard.press('Enter');
    await expect.poll(() => page.getByRole('dialog').innerText()).toContain('ubuntu-24.04 on alpha1');
    await page.keyboard.press('Escape');
    await expect.poll(focused).toBe('ubuntu-24.04 on alpha1: replica');
  });

  test('its page asked nobody else, and broke no rule of its policy', () => {
    expect(dashboard.violations).toEqual([]);
  });
});

function readLabels(places: readonly Element[]): string[] {
  return places.map((place) => place.getAttribute('aria-label') ?? '');
}
