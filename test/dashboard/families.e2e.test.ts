/** Tests version and channel management on the family page. */
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { press, pressInDialog } from './support/buttons.ts';
import { openDashboard, type Dashboard } from './support/open-dashboard.ts';

/** Treats the simulated templates as versions of one family. */
const family = {
  name: 'linux',
  originals: { names: ['debian-*', 'rocky-*'] },
  version: { pattern: '[a-z]+-(?<version>.+)' },
};

describe('family page', () => {
  let dashboard: Dashboard;
  let page: Page;
  beforeAll(async () => {
    dashboard = await openDashboard({ speed: 200, config: { families: [family] } });
    await dashboard.hub().jobs?.settled();
    page = await dashboard.open('/families');
  });
  afterAll(() => dashboard.close());

  const sheet = () => page.getByRole('dialog');
  const version = (name: string) =>
    page.getByRole('table', { name: 'Versions' }).getByRole('row').filter({ hasText: name });
  const resolveChannel = async (channel: string) => {
    const url = `${dashboard.url}/api/families/linux/channels/${channel}?node=alpha1`;
    const response = await fetch(url, { headers: { accept: 'text/plain' } });
    return { status: response.status, text: (await response.text()).trim() };
  };

  test('promotes a version to the stable channel', async () => {
    await page.getByRole('link', { name: 'linux' }).click();
    await version('9000 in alpha').getByText('Ready', { exact: true }).waitFor();
    expect(await resolveChannel('stable')).toMatchObject({ status: 404 });
    await version('9000 in alpha').getByRole('button', { name: 'Promote' }).click();
    await sheet().getByLabel('Reason').fill('tests are green');
    await pressInDialog(page, 'Create channel and promote');
    await version('9000 in alpha').getByText('stable', { exact: true }).waitFor();
    expect(await resolveChannel('stable')).toEqual({ status: 200, text: '9000' });
    await page.getByText('What to clone, and channel history').click();
    await page.getByText('tests are green').waitFor();
  });

  test('does not call a version ready while an offline node lacks it', async () => {
    expect(await version('in beta').first().innerText()).toContain('Partly ready');
  });

  test('updates without a reload when another client promotes a version', async () => {
    const request = async (query: string) => {
      const headers = { 'content-type': 'application/json' };
      const body = JSON.stringify({ query });
      return (await fetch(`${dashboard.url}/graphql`, { method: 'POST', headers, body })).text();
    };
    const variables = 'family: "linux", version: "12", channel: "candidate"';
    expect(
      await request(`mutation { promoteVersion(input: { ${variables} }) { userErrors { code } } }`),
    ).toContain('"userErrors":[]');
    await version('9000 in alpha').getByText('candidate', { exact: true }).waitFor();
  });

  test('shows which version a rollback will restore', async () => {
    await dashboard.hub().services.families?.promote({
      family: 'linux',
      version: '9',
      channel: 'candidate',
      actor: 'ci',
      force: true,
    });
    await page.getByRole('button', { name: 'Roll back candidate' }).click();
    await pressInDialog(page, 'Roll back to 12');
    await sheet().waitFor({ state: 'detached' });
    expect(await resolveChannel('candidate')).toEqual({ status: 200, text: '9000' });
  });

  test('revokes a version, after which requests for its channel return HTTP 410', async () => {
    await version('9000 in alpha').getByRole('button', { name: 'Revoke' }).click();
    await sheet()
      .getByText(/These channels point to this version:.*stable/)
      .waitFor();
    await sheet().getByLabel('Reason').fill('a key was left in it');
    await pressInDialog(page, 'Revoke');
    await version('9000 in alpha').getByText('a key was left in it').waitFor();
    expect(await resolveChannel('stable')).toMatchObject({ status: 410 });
    const actions = version('9000 in alpha').getByRole('button', { name: /Promote|Revoke|revocation/ });
    expect(await actions.allInnerTexts()).toEqual(['Undo revocation']);
  });

  test('rolls back the channels of a version that is revoked', async () => {
    const promotion = { family: 'linux', channel: 'stable', actor: 'ci', force: true };
    await version('9000 in alpha').getByRole('button', { name: 'Undo revocation' }).click();
    await pressInDialog(page, 'Undo revocation');
    await sheet().waitFor({ state: 'detached' });
    await dashboard.hub().services.families?.promote({ ...promotion, version: '9' });
    await version('stable').filter({ hasText: 'in beta' }).getByRole('button', { name: 'Revoke' }).click();
    await sheet().getByText('stable will point to 12.').waitFor();
    await sheet().getByLabel('Reason').fill('does not boot');
    await pressInDialog(page, 'Revoke');
    await sheet().waitFor({ state: 'detached' });
    expect(await resolveChannel('stable')).toEqual({ status: 200, text: '9000' });
    await page.goto(`${dashboard.url}/`);
    await page.getByRole('rowheader', { name: 'rocky-9' }).getByText('Revoked').waitFor();
    await page.locator('.cell.state-REVOKED').first().waitFor();
    await page.goto(`${dashboard.url}/changes?kind=REVOKED`);
    await page.getByRole('row', { name: 'rocky-9' }).getByText('does not boot').waitFor();
    await page.goto(`${dashboard.url}/changes?kind=UNREVOKED`);
    await page.getByRole('row', { name: 'debian-12' }).waitFor();
  });

  test('lets the user create, edit and delete a family', async () => {
    await page.goto(`${dashboard.url}/families?new=yes`);
    await page.getByLabel('Family name').fill('linux');
    await page.getByRole('alert').getByText('already exists').waitFor();
    await page.getByLabel('Family name').fill('ubuntu');
    await page.getByLabel('Template names').fill('ubuntu-*');
    await page.getByLabel('Version pattern').fill('ubuntu-(?<version>.+)');
    await page
      .getByText(/^Version 24/)
      .first()
      .waitFor();
    await press(page, 'Create family');
    await press(page, 'Edit family');
    await page.getByLabel('Versions to keep').fill('3');
    await press(page, 'Save family');
    await page.getByText('Keep the newest 3 versions').waitFor();
    await press(page, 'Delete family');
    await pressInDialog(page, 'Delete family');
    await page.getByRole('table', { name: 'Families' }).waitFor();
    expect(await page.getByRole('rowheader').allInnerTexts()).toEqual(['linux']);
    expect(dashboard.violations).toEqual([]);
  });
});

test('the rollback of one channel shows that the alias of another stays on the rejected version', async () => {
  const dashboard = await openDashboard({
    speed: 200,
    config: { families: [{ ...family, aliases: { latest: 'newest-linux' } }] },
  });
  onTestFinished(() => dashboard.close());
  await dashboard.hub().jobs?.settled();
  const promotion = { family: 'linux', channel: 'stable', actor: 'ci', force: true };
  for (const version of ['9', '12'])
    await dashboard.hub().services.families?.promote({ ...promotion, version });
  const page = await dashboard.open('/families/linux');
  await page.getByRole('button', { name: 'Roll back stable' }).click();
  await page
    .getByRole('dialog')
    .getByText(/newest-linux .*latest.* 12/)
    .waitFor();
  await page.getByRole('button', { name: 'Roll back to 9' }).click();
  const findVersion = (hasText: string) =>
    page.getByRole('table', { name: 'Versions' }).getByRole('row').filter({ hasText }).getByRole('rowheader');
  await findVersion('stable').getByText('9').waitFor();
  expect(await findVersion('newest-linux').allInnerTexts()).toEqual(['12']);
  expect(await page.locator('.clone-names').innerText()).toMatch(/newest-linux .*latest.* 12/);
});
