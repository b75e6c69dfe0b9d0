/** Follows a teacher with an operator token through the life of a class. */
import { readFile } from 'node:fs/promises';
import { parse } from 'csv-parse/sync';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { chooseFromMenu, confirmDialog, press } from './support/buttons.ts';
import { openDashboard, type Dashboard } from './support/open-dashboard.ts';
import { createToken, signIn } from './support/tokens.ts';

const names =
  'Anna Ben Cleo Dev Émile Farah Gus Hana Ivo Jin Kai Lena Mo Nia Omar Pia Quinn Rosa Sam Tara Uma Vik Wen Yara Zoë'.split(
    ' ',
  );
const family = {
  name: 'debian',
  originals: { names: ['debian-*'] },
  version: { pattern: 'debian-(?<version>.+)' },
};

describe('a teacher', () => {
  let dashboard: Dashboard;
  let page: Page;
  let adminToken: string | undefined;
  beforeAll(async () => {
    dashboard = await openDashboard({ speed: 500, config: { families: [family] } });
    await dashboard.hub().jobs?.settled();
    adminToken = await createToken(dashboard, { name: 'admin', role: 'ADMIN' });
    page = await signInAs('grace', '/classes');
  });
  afterAll(() => dashboard.close());

  const signInAs = async (name: string, path: string) =>
    signIn(dashboard, path, await createToken(dashboard, { name, role: 'OPERATOR', adminToken }));

  const sheet = () => page.getByRole('dialog');
  const table = () => page.getByRole('table', { name: 'Students' });
  const row = (name: string) => table().getByRole('row').filter({ hasText: name });
  const waitForState = (state: string) => page.locator('.page-header').getByText(state).waitFor();
  const readCluster = () => dashboard.simulator.state().clusters[0];
  // Replicas start at VMID 90000.
  const listGuests = () => readCluster()?.guests.filter(({ vmid }) => vmid >= 10_000 && vmid < 90_000) ?? [];
  const exportCsv = async () => {
    const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Export CSV')]);
    return parse<Record<string, string>>(await readFile(await download.path()), { bom: true, columns: true });
  };

  test('sees which line of a rejected roster is invalid', async () => {
    await press(page, 'New class');
    await page.getByLabel('Name', { exact: true }).fill('Linux');
    await page.getByLabel('Students', { exact: true }).fill('anna, anna@pve, cleo');
    await press(page, 'Create class');
    await page.locator('.field-error').getByText('Line 1:').waitFor();
    expect(await dashboard.hub().store.prisma.class.count()).toBe(0);
  });

  test('deploys 25 VMs from a CSV roster', async () => {
    const buffer = Buffer.from(['Name', ...names].join('\r\n'));
    await page.locator('[type=file]').setInputFiles({ name: 'roster.csv', mimeType: 'text/csv', buffer });
    await page.getByLabel('Template or channel').selectOption('debian@latest alpha');
    await page.getByLabel('Create a teacher VM').uncheck();
    await page.getByText('guests would be created').waitFor();
    await press(page, 'Create class');
    await confirmDialog(page, 'Deploy');
    await waitForState('Ready');
    expect(await table().getByRole('rowheader').allInnerTexts()).toEqual(names);
    expect(listGuests().filter(({ template }) => !template)).toHaveLength(25);
  });

  test('starts all VMs and exports the list', async () => {
    await press(page, 'Start all');
    await expect.poll(() => row('Running').count()).toBe(25);
    expect(await exportCsv()).toMatchObject(names.map((Name) => ({ Name, Power: 'running' })));
    expect(await row('Anna').getByRole('link').getAttribute('href')).toContain('console=kvm');
  });

  test('shows whether some or all students are selected', async () => {
    const all = page.getByLabel('Select all');
    const isPartial = () => all.evaluate((box) => box.matches(':indeterminate'));
    await page.getByLabel('Select Ben').check();
    await expect.poll(isPartial).toBe(true);
    await all.check();
    await expect.poll(isPartial).toBe(false);
    await all.uncheck();
    await expect.poll(() => page.getByLabel('Select Ben').isChecked()).toBe(false);
  });

  test('shuts down only the selected VM', async () => {
    await page.getByLabel('Select Ben').check();
    await press(page, 'Shut down VM');
    await confirmDialog(page, 'Shut down VM');
    await row('Ben').getByText('Stopped').waitFor();
    expect(listGuests().filter(({ running }) => running)).toHaveLength(24);
  });

  test('resets a student VM without changing its VMID', async () => {
    const before = (await exportCsv()).map(({ Name, VMID }) => ({ Name, VMID }));
    await chooseFromMenu(page, 'Actions for Cleo', 'Reset VM');
    await sheet().getByText('All data on this VM will be deleted').waitFor();
    await confirmDialog(page, 'Reset VM');
    await page.getByRole('row', { name: /VM reset.*Succeeded/ }).waitFor();
    expect(await exportCsv()).toMatchObject(before);
  });

  test('renames and removes a student', async () => {
    await chooseFromMenu(page, 'Actions for Gus', 'Edit student');
    await sheet().getByLabel('Name').fill('Gustav');
    await confirmDialog(page, 'Save student');
    await chooseFromMenu(page, 'Actions for Gustav', 'Remove student');
    await confirmDialog(page, 'Remove student and delete VM');
    await expect.poll(() => table().getByRole('rowheader').count()).toBe(24);
  });

  test('adds a student to a deployed class', async () => {
    await waitForState('Ready');
    await press(page, 'Add students');
    await sheet().getByLabel('Students').fill('Xavier');
    const preview = sheet().getByRole('region', { name: 'Roster preview' });
    await preview.getByText('1 student:').waitFor();
    expect(await preview.locator('input:visible, select:visible, .notice').count()).toBe(0);
    await confirmDialog(page, 'Add students');
    await expect.poll(() => row('Xavier').innerText()).toContain('Stopped');
  });

  test("sees no action buttons for another teacher's class", async () => {
    const other = await signInAs('alan', '/classes/1');
    await other.getByText('Only the owner of this class').waitFor();
    expect(await other.getByRole('button', { name: /actions|start all|reset|add students/i }).count()).toBe(
      0,
    );
    await other.context().close();
  });

  test('can edit and delete the class', async () => {
    await chooseFromMenu(page, 'More actions', 'Edit class');
    await sheet().getByLabel('Name').fill('Unix');
    await confirmDialog(page, 'Save class');
    await chooseFromMenu(page, 'More actions', 'Delete class');
    await sheet().getByLabel('Type “Unix”').fill('Unix');
    await confirmDialog(page, 'Delete class and VMs');
    await waitForState('Deleted');
    expect(listGuests()).toEqual([]);
  });

  test('sees the cause of a failed deployment on the class page and on the overview', async () => {
    const message = 'clone failed: No space left on device';
    await dashboard.simulator.control({
      do: 'fault-on',
      fault: { kind: 'task-fails', type: 'qmclone', message },
    });
    await page.goto(`${dashboard.url}/classes?new=yes`);
    await page.getByLabel('Name', { exact: true }).fill('Networks');
    await page.getByLabel('Template or channel').selectOption('debian@latest alpha');
    await page.getByLabel('Students', { exact: true }).fill('2');
    await press(page, 'Create class');
    await press(page, 'Deploy all VMs');
    await confirmDialog(page, 'Deploy');
    await page.getByRole('alert').getByText(message).waitFor();
    await row('Student 1').getByText('Failed').waitFor();
    await page.goto(dashboard.url);
    const problem = page.locator('.problem', { hasText: 'Networks' });
    await problem.getByText(/because .*space/).waitFor();
    await problem.getByText(message, { exact: true }).waitFor();
    await problem.getByText('Details', { exact: true }).click();
    await problem.locator('details').getByText(message).waitFor();
    expect(dashboard.violations).toEqual([]);
  });
});
