/** Tests dashboard authentication and role-based access. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Secret } from '../../src/config/secret.ts';
import { confirmDialog, press, pressInDialog } from './support/buttons.ts';
import { openDashboard, type Dashboard } from './support/open-dashboard.ts';

const apiToken = 'a-token-that-is-long-enough-for-this-test';

describe('dashboard with token authentication', () => {
  let dashboard: Dashboard;
  let viewer: string;
  beforeAll(async () => {
    dashboard = await openDashboard({ speed: 200, config: { apiToken: new Secret(apiToken) } });
    await dashboard.hub().jobs?.settled();
    viewer = await createViewer('viewer');
  });
  afterAll(() => dashboard.close());

  async function createViewer(name: string, role = 'VIEWER'): Promise<string> {
    const expiresAt = new Date(Date.now() + 3_600_000).toISOString();
    const query = `mutation { createToken(input: { name: "${name}", role: ${role}, expiresAt: "${expiresAt}" }) { token } }`;
    const response = await fetch(`${dashboard.url}/graphql`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', authorization: `Bearer ${apiToken}` },
      body: JSON.stringify({ query }),
    });
    const [, token = ''] = /"token":"([^"]+)"/.exec(await response.text()) ?? [];
    return token;
  }

  /** Opens a page and signs in. */
  async function signIn(path: string, token: string) {
    const page = await dashboard.open(path);
    await page.getByLabel('Token').fill(token);
    await pressInDialog(page, 'Sign in');
    return page;
  }

  test('shows an error and no data for an invalid token', async () => {
    const page = await signIn('/', 'thub_99_wrong');
    await page.getByRole('dialog').getByRole('alert').getByText('Invalid token').waitFor();
    expect(await page.locator('main').innerText()).not.toContain('debian');
    await page.context().close();
  });

  test('shows data to a viewer but hides all actions', async () => {
    const page = await signIn('/', viewer);
    await page.getByRole('button', { name: 'debian-12 on alpha2: Synced' }).click();
    await expect.poll(() => page.getByRole('dialog').getByRole('button').allInnerTexts()).toEqual(['Close']);
    for (const path of ['/clusters/alpha', '/runs/1', '/classes', '/templates/alpha/9000']) {
      await page.goto(`${dashboard.url}${path}`);
      await page.locator('main h1').waitFor();
      await expect.poll(() => page.locator('.loading').count()).toBe(0);
      const names = await page.locator('main').getByRole('button').allInnerTexts();
      expect.soft(names.join(), path).not.toMatch(/scan|pause|cancel|retry|new class|replicate|diagnostics/i);
    }
    await page.context().close();
  });

  test('shows a teacher only classes, without denied requests or links to other pages', async () => {
    const page = await signIn('/', await createViewer('Ada', 'TEACHER'));
    const expectOnlyClassLinks = async () => {
      const paths = await page
        .locator('a[href^="/"]')
        .evaluateAll((links) => links.map((link) => link.getAttribute('href')));
      expect(paths.filter((path) => !/^\/(classes|runs\/\d|assets\/)/.test(path ?? ''))).toEqual([]);
    };
    await press(page, 'New class');
    await page.getByLabel('Name', { exact: true }).fill('Networks');
    await page.getByLabel('Students', { exact: true }).fill('2');
    await expectOnlyClassLinks();
    await press(page, 'Create class');
    await press(page, 'Deploy teacher VM');
    await confirmDialog(page, 'Deploy');
    await expectOnlyClassLinks();
    await page.getByRole('region', { name: 'Runs' }).locator('a[href^="/runs/"]').click();
    await page.getByRole('heading', { name: 'Summary' }).waitFor();
    await expectOnlyClassLinks();
    await page.goto(`${dashboard.url}/settings`);
    await page.getByRole('link', { name: 'Networks' }).waitFor();
    await page.keyboard.press('Control+k');
    await page.getByLabel('Name, VMID or run ID').fill('e');
    await page
      .getByRole('dialog')
      .getByRole('link', { name: /^Networks/ })
      .first()
      .waitFor();
    await expectOnlyClassLinks();
    const where = { actor: 'Ada', outcome: 'DENIED' } as const;
    expect(await dashboard.hub().store.prisma.auditEvent.findMany({ where })).toEqual([]);
    await page.context().close();
  });

  test('prompts for sign-in when the token expires and preserves the page', async () => {
    const page = await signIn('/', await createViewer('expiring'));
    await page.getByRole('button', { name: 'debian-12 on alpha2: Synced' }).waitFor();
    // A short lifetime could end before the page has loaded.
    const { apiToken: tokens } = dashboard.hub().store.prisma;
    await tokens.updateMany({ where: { name: 'expiring' }, data: { expiresAt: new Date() } });
    await page.getByRole('dialog', { name: 'Sign in' }).waitFor();
    expect(await page.locator('main').innerText()).toContain('debian-12');
    await page.getByLabel('Token').fill(viewer);
    await pressInDialog(page, 'Sign in');
    await expect.poll(() => page.locator('.connection').innerText()).toBe('Live');
    await expect.poll(() => page.getByRole('dialog').count()).toBe(0);
    await page.context().close();
  });

  test('clears a shown token when the session ends', async () => {
    const page = await signIn('/settings?view=tokens', await createViewer('departing', 'ADMIN'));
    await page.getByRole('button', { name: 'New token' }).click();
    await page.getByRole('dialog').getByLabel('Name').fill('shown once');
    await pressInDialog(page, 'New token');
    await page.getByRole('dialog', { name: 'Your new token' }).waitFor();
    expect(await page.content()).toMatch(/thub_\d/);
    const { apiToken: tokens } = dashboard.hub().store.prisma;
    await tokens.updateMany({ where: { name: 'departing' }, data: { revokedAt: new Date() } });
    await page.getByRole('dialog', { name: 'Sign in' }).waitFor();
    await expect.poll(() => page.content()).not.toMatch(/thub_\d/);
    await page.context().close();
  });

  test('leaves a page that the new role may not open after a second sign-in', async () => {
    const page = await signIn('/links', await createViewer('replaced'));
    await page.getByRole('heading', { name: 'Links', exact: true }).waitFor();
    await expect.poll(() => page.locator('.connection').innerText()).toBe('Live');
    const { apiToken: tokens } = dashboard.hub().store.prisma;
    await tokens.updateMany({ where: { name: 'replaced' }, data: { expiresAt: new Date() } });
    await page.getByLabel('Token').fill(await createViewer('Grace', 'TEACHER'));
    await pressInDialog(page, 'Sign in');
    await expect.poll(() => new URL(page.url()).pathname).toBe('/classes');
    await page.context().close();
  });

  test('keeps an administrator signed in after a reload', async () => {
    const page = await signIn('/clusters/alpha', apiToken);
    await page.getByRole('button', { name: 'Scan now' }).waitFor();
    await page.reload();
    await page.getByText(/Valid for 7\d\dd/).waitFor();
    await page.getByRole('button', { name: 'Pause replication' }).click();
    await page.getByText('by API_TOKEN').waitFor();
    await page.locator('[popovertarget=you]').click();
    await page.getByRole('button', { name: 'Sign out' }).click();
    await page.getByRole('dialog', { name: 'Sign in' }).waitFor();
    await page.context().close();
  });
});
