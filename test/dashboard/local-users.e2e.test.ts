/** Tests what the dashboard tells people who have no token while authentication is off. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { LocalUser } from '../../src/server/auth/local-user.ts';
import { openDashboard, type Dashboard } from './support/open-dashboard.ts';

const command = 'template-hub token create';
let dashboard: Dashboard;
let user: LocalUser;

beforeAll(async () => {
  const config = { replicateAtStart: false };
  dashboard = await openDashboard({ config, identifyLocalUser: async () => user });
});
afterAll(() => dashboard.close());

test('tells another user why access is refused, and how to get a token', async () => {
  user = 'UNTRUSTED';
  const page = await dashboard.open('/');
  const advice = page.getByRole('dialog').getByText('Authentication is off');
  expect(await advice.innerText()).toContain(command);
  await page.waitForTimeout(700);
  await page.context().close();
});

test('tells a viewer without a token how to make changes', async () => {
  user = 'UNKNOWABLE';
  const page = await dashboard.open('/');
  expect(await page.getByRole('complementary', { name: 'Authentication' }).innerText()).toContain(command);
  await page.waitForTimeout(700);
  await page.context().close();
});

test('shows the reason for refusing a request through a proxy', async () => {
  user = 'TRUSTED';
  const page = await dashboard.open('/', { extraHTTPHeaders: { via: 'proxy' } });
  expect(await page.getByText('Access through a proxy').innerText()).toContain(command);
  await page.waitForTimeout(700);
  await page.context().close();
});
