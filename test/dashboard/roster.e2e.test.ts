import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { worldSchema } from '../../src/simulator/world/schema.ts';
import { buildWorkbook, toRows, toWindows1251 } from '../domain/roster-file/files.ts';
import { buildClassWorld } from '../features/classes/support/class-world.ts';
import { openDashboard, type Dashboard } from './support/open-dashboard.ts';

let dashboard: Dashboard;
let page: Page;

beforeAll(async () => {
  dashboard = await openDashboard({
    world: worldSchema.parse(buildClassWorld({ nodes: 2 })),
    config: { replicateAtStart: false },
  });
  page = await dashboard.open('/classes?new=yes');
  await page.getByLabel('Name', { exact: true }).fill('Linux');
});
afterAll(() => dashboard.close());

const importFile = (name: string, buffer: Buffer) =>
  page.locator('[type=file]').setInputFiles({ name, mimeType: 'application/octet-stream', buffer });
const preview = () => page.getByRole('region', { name: 'Roster preview' });
const listScripts = () =>
  page.evaluate(() =>
    performance
      .getEntriesByType('resource')
      .map(({ name }) => name)
      .filter((name) => name.endsWith('.js')),
  );

test('loads the reader for a workbook only when one is imported', async () => {
  expect((await listScripts()).filter((url) => /\/(workbook|text)-/.test(url))).toEqual([]);
  // The library would inflate a sheet of this size in a worker, which the Content Security Policy forbids.
  const rows = toRows([['Kurs 7a'], ['Vorname', 'Nachname'], ['Jörg', 'Weiß']]) + '<row/>'.repeat(100_000);
  await importFile('7a.xlsx', buildWorkbook({ '7a': rows, Notes: toRows([['Read me']]) }));
  await preview().getByText('Jörg Weiß (no Proxmox user)').waitFor();
  await page.getByText('Only the sheet "7a" was read').waitFor();
  expect(await listScripts()).toContainEqual(expect.stringContaining('/workbook-'));
  expect(dashboard.violations).toEqual([]);
});

test('names a guessed encoding', async () => {
  await importFile('7a.csv', toWindows1251('Фамилия;Имя\r\nОрлова;Вера'));
  await preview().getByText('Вера Орлова (no Proxmox user)').waitFor();
  await page.getByText('read as Windows-1251').waitFor();
});

test('keeps the list if a file cannot be read', async () => {
  await importFile('7a.xls', Buffer.from('d0cf11e0a1b11ae1', 'hex'));
  await page.getByRole('alert').getByText('Save it as .xlsx or CSV').waitFor();
  expect(await page.getByLabel('Students', { exact: true }).inputValue()).toContain('Орлова');
});

test('asks for the name columns', async () => {
  await importFile('7a.csv', Buffer.from('Nro;Nimi\n1;Aino Virta'));
  await page.locator('.field-error').getByText('Choose the name columns').waitFor();
  await preview().getByLabel('Nimi', { exact: true }).check();
  await preview().getByText('Aino Virta (no Proxmox user)').waitFor();
  await page.getByText('would be created').waitFor();
  await expect.poll(() => page.getByText(/Windows-1251|Cannot import/).count()).toBe(0);
  expect(dashboard.violations).toEqual([]);
});
