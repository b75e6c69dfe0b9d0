import { expect, onTestFinished, test } from 'vitest';
import { openBrowser } from '../browser/open-browser.ts';
import { startDemo } from '../support/demo.ts';

test('a class with only a registered base is no draft, offers no deployment, and is named on the page of its base', async () => {
  const demo = await startDemo();
  onTestFinished(() => demo.close());
  const created = await demo.query(`mutation {
    createClass(input: { name: "Networks", clusterId: "alpha", sourceVmid: 111 }) { class { databaseId state } }
  }`);
  expect(created).toEqual({ data: { createClass: { class: { databaseId: 2, state: 'DRAFT' } } } });
  const registered = await demo.query(`mutation {
    registerClassTemplate(input: { classId: 2, vmid: 112, sourceVmid: 111, replicate: true }) { userErrors { code } }
  }`);
  expect(registered).toEqual({ data: { registerClassTemplate: { userErrors: [] } } });
  await demo.settle();

  const browser = await openBrowser();
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  await page.goto(`${demo.url}/classes/2`);
  await page.getByText('Bases only').waitFor();
  expect(await page.getByRole('button', { name: /Deploy|Add students/ }).count()).toBe(0);
  await page.getByRole('button', { name: 'More actions' }).click();
  expect(await page.locator('.action-menu').getByRole('button').allTextContents()).toEqual([
    'Edit class',
    'Delete class',
  ]);

  await page.goto(`${demo.url}/templates/alpha/112`);
  await page.getByRole('heading', { name: 'History' }).waitFor();
  expect(await page.locator('.notice a[href$="/classes/2"]').allInnerTexts()).toEqual(['Networks']);
});
