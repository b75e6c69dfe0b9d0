import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { worldSchema } from '../../src/simulator/world/schema.ts';
import { buildWorkbook, encode, toRows } from '../domain/roster-file/files.ts';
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
  expect((await listScripts()).filter((url) => url.includes('/workbook-'))).toEqual([]);
  const rows = toRows([['Kurs 7a'], ['Vorname', 'Nachname'], ['Jörg', 'Weiß'], ['Bo', 'Ek']], [4]);
  await importFile('7a.xlsx', buildWorkbook({ '7a': rows, Notes: toRows([['Read me']]) }));
  await preview().getByText('Jörg Weiß (no Proxmox user)').waitFor();
  await page.getByText('Only the sheet "7a" was read').waitFor();
  await page.getByText('1 hidden row was skipped').waitFor();
  expect(await listScripts()).toContainEqual(expect.stringContaining('/workbook-'));
  expect(dashboard.violations).toEqual([]);
});

test('asks for the encoding, which one click chooses', async () => {
  await importFile('7a.csv', encode('Фамилия;Имя\r\nОрлова;Вера', 'windows-1251'));
  await page.getByRole('button', { name: 'Орлова Cyrillic' }).click();
  await preview().getByText('Вера Орлова (no Proxmox user)').waitFor();
  expect(await page.getByText('legacy code page').count()).toBe(0);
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
  await expect.poll(() => page.getByText('Cannot import').count()).toBe(0);
  expect(dashboard.violations).toEqual([]);
});

test('asks whether a first row without a login is a student', async () => {
  await importFile('7a.csv', Buffer.from('Al\nBo,bo@example.edu'));
  await preview().getByRole('button', { name: 'The list has no heading row' }).click();
  await preview().getByText('Al (no Proxmox user)').waitFor();
});
