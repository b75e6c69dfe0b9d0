/** Tests resolving and acknowledging problems on the overview. */
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { confirmDialog, press, pressInDialog } from './support/buttons.ts';
import { openDashboard, type Dashboard } from './support/open-dashboard.ts';
import { createToken, signIn } from './support/tokens.ts';

describe('overview', () => {
  let dashboard: Dashboard;
  let page: Page;
  beforeAll(async () => {
    dashboard = await openDashboard({ speed: 200 });
    await dashboard.hub().jobs?.settled();
    page = await dashboard.open('/');
  });
  afterAll(() => dashboard.close());

  const headline = () => page.locator('.headline h1').innerText();
  const problem = (text: string) => page.locator('.problems > li').filter({ hasText: text });

  test('shows the headline and the problems even if the matrix cannot be loaded', async () => {
    const other = await dashboard.open('/runs');
    await other.route(/query\+Originals/, (route) =>
      route.fulfill({ json: { errors: [{ message: 'Failed' }] } }),
    );
    await other.getByRole('link', { name: 'Overview' }).click();
    await other.locator('.problems > li').filter({ hasText: 'beta3' }).waitFor();
    await other.locator('.headline').waitFor();
    expect(await other.locator('.matrix').count()).toBe(0);
    await other.context().close();
  });

  test('resumes replication without a confirmation', async () => {
    await dashboard.hub().replicator?.pause('alpha');
    await problem('paused').getByRole('button', { name: 'Resume' }).click();
    await expect.poll(() => problem('paused').count()).toBe(0);
  });

  test('an acknowledged problem is replaced in the headline by a plain fact', async () => {
    await expect.poll(headline).toBe('Node offline (beta3 in beta)');
    await problem('beta3').getByRole('button', { name: 'Acknowledge' }).click();
    await page.getByLabel('Until').fill(`${new Date().getFullYear() + 1}-06-01`);
    await confirmDialog(page, 'Acknowledge');
    await expect.poll(headline).toMatch(/^\d+ templates on \d+ nodes; beta3 is off$/);
    await expect.poll(() => page.getByRole('region', { name: 'Problems' }).count()).toBe(0);
    await expect.poll(() => page.locator('main :is(.warn, .bad)').count()).toBe(0);
    await expect.poll(() => page.locator('.headline.good').count()).toBe(0);
    await page.getByText('1 acknowledged problem').click();
    await problem('Acknowledged until').getByRole('button', { name: 'Reopen' }).click();
    await expect.poll(headline).toBe('Node offline (beta3 in beta)');
    expect(dashboard.violations).toEqual([]);
  });

  // This test is last, because a token turns on authentication.
  test('rotating an expiring token resolves its warning', async () => {
    const token = await createToken(dashboard, { name: 'portal', role: 'ADMIN' });
    await dashboard
      .hub()
      .store.prisma.apiToken.updateMany({ data: { createdAt: new Date(0), lastUsedAt: new Date() } });
    page = await signIn(dashboard, '/', token);
    await page.getByRole('link', { name: 'View tokens' }).click();
    await press(page, 'Rotate');
    await pressInDialog(page, 'Rotate token');
    await page.getByRole('dialog', { name: 'Your new token' }).waitFor();
    await page.goto(dashboard.url);
    await problem('beta3').waitFor();
    await expect.poll(() => page.getByRole('link', { name: 'View tokens' }).count()).toBe(0);
  });
});
