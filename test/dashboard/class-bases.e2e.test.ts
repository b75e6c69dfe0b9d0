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
    'Register base template',
    'Delete class',
  ]);

  await page.goto(`${demo.url}/templates/alpha/112`);
  await page.getByRole('heading', { name: 'History' }).waitFor();
  expect(await page.locator('.notice a[href$="/classes/2"]').allInnerTexts()).toEqual(['Networks']);
});

test('a reset keeps the students’ base unless another is chosen, and adding a student asks once theirs is gone', async () => {
  const demo = await startDemo();
  onTestFinished(() => demo.close());
  const mutate = async (name: string, input: string) => {
    const result = await demo.query(`mutation { ${name}(input: { ${input} }) { userErrors { message } } }`);
    expect(result).toEqual({ data: { [name]: { userErrors: [] } } });
    await demo.settle();
  };
  const register = (vmid: number) =>
    mutate('registerClassTemplate', `classId: 2, vmid: ${vmid}, sourceVmid: 111, replicate: true`);
  await mutate(
    'createClass',
    'name: "Networks", clusterId: "alpha", sourceVmid: 111, students: 2, teacherMachine: false, nodes: ["pve1"]',
  );
  await register(112);
  await mutate('deployClass', 'classId: 2');
  const disks = [{ key: 'scsi0', storage: 'local-lvm', size: '1G' }];
  const guest = { vmid: 150, name: 'week-2', node: 'pve1', template: true, disks };
  await demo.simulator.control({ do: 'add-guest', cluster: 'alpha', guest });
  await demo.simulator.control({ do: 'broadcast', cluster: 'alpha' });
  await register(150);

  const browser = await openBrowser();
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  await page.goto(`${demo.url}/classes/2`);
  await page.getByRole('button', { name: 'Reset all students' }).click();
  const dialog = page.getByRole('dialog');
  const reset = dialog.getByRole('button', { name: 'Reset 2 VMs' });
  await dialog.getByText(/cloned from .* \(112\)/).waitFor();
  await dialog.getByLabel('Base template').selectOption('week-2 (150)');
  await dialog.getByText('cloned from week-2 (150)').waitFor();
  await reset.click();
  await dialog.waitFor({ state: 'detached' });
  await demo.settle();
  expect(await demo.query('{ class(id: "2") { students { baseVmid } } }')).toEqual({
    data: { class: { students: [{ baseVmid: 150 }, { baseVmid: 150 }] } },
  });

  await demo.simulator.control({ do: 'remove-guest', cluster: 'alpha', vmid: 150 });
  await demo.simulator.control({ do: 'broadcast', cluster: 'alpha' });
  await page.getByRole('button', { name: 'Add students' }).click();
  await dialog.getByRole('textbox').first().fill('1');
  await dialog.getByText('week-2 (150), is no longer available').waitFor();
  await expect.poll(() => dialog.getByLabel('Base template').locator('option').count()).toBe(3);
  await dialog.getByLabel('Base template').selectOption('112');
  await dialog.getByText(/cloned from .* \(112\)/).waitFor();
});
