/** Tests that two people in their own browsers neither undo each other's edits nor confirm what they have not seen. */
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { worldSchema } from '../../src/simulator/world/schema.ts';
import { buildClassWorld, clusterId, original } from '../features/classes/support/class-world.ts';
import { chooseFromMenu, confirmDialog, findDialogButton, press, pressInDialog } from './support/buttons.ts';
import { intercept } from './support/network.ts';
import { openDashboard, type Dashboard } from './support/open-dashboard.ts';
import { createToken, signIn } from './support/tokens.ts';

let dashboard: Dashboard;
let admin: Page;
let teacher: Page;
let adminToken: string;
let teacherToken: string;

beforeAll(async () => {
  dashboard = await openDashboard({
    world: worldSchema.parse(buildClassWorld({ nodes: 1, bytes: 2 ** 20 })),
    speed: 500,
    config: { replicateAtStart: false, scanInterval: 3_600_000, webhookAllowedHosts: ['127.0.0.1'] },
  });
  for (const id of ['ada@pve', 'bob@pve'])
    await dashboard.simulator.control({ do: 'set-user', user: { id } });
  adminToken = await createToken(dashboard, { name: 'admin', role: 'ADMIN' });
  teacherToken = await createToken(dashboard, { name: 'teacher', role: 'TEACHER', adminToken });
  await send(`scanCluster(input: { clusterId: "${clusterId}" })`);
  admin = await signIn(dashboard, '/', adminToken);
  teacher = await signIn(dashboard, '/classes', teacherToken);
  for (const page of [admin, teacher]) await page.getByRole('dialog').waitFor({ state: 'detached' });
});
afterAll(() => dashboard.close());

async function send(mutation: string, token = adminToken): Promise<void> {
  const response = await fetch(`${dashboard.url}/graphql`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', authorization: `Bearer ${token}` },
    body: JSON.stringify({ query: `mutation { payload: ${mutation} { userErrors { message } } }` }),
  });
  expect(await response.json()).toEqual({ data: { payload: { userErrors: [] } } });
  await dashboard.hub().jobs?.settled();
}

/** Creates a class of the teacher with the student Ben, and opens it for both people. */
async function openClass(name: string, { isDeployed = false } = {}) {
  const { prisma } = dashboard.hub().store;
  const source = `clusterId: "${clusterId}", sourceVmid: ${original}, teacherMachine: false`;
  await send(`createClass(input: { name: "${name}", ${source}, roster: "Ben" })`, teacherToken);
  const { id } = await prisma.class.findFirstOrThrow({ where: { name } });
  await send(`updateClass(input: { classId: ${id}, teacherAccess: "ada@pve" })`);
  if (isDeployed) await send(`deployClass(input: { classId: ${id} })`);
  for (const page of [admin, teacher]) {
    await page.goto(`${dashboard.url}/classes/${id}`);
    await page.getByRole('button', { name: 'Actions for Ben' }).waitFor();
  }
  return {
    read: () => prisma.class.findUniqueOrThrow({ where: { id } }),
    readStudents: () => prisma.classMachine.findMany({ where: { classId: id } }),
  };
}

const sheet = (page: Page) => page.getByRole('dialog');
const field = (page: Page, label: string) => sheet(page).getByLabel(label, { exact: true });
const waitForRefusal = (page: Page) => sheet(page).getByText('in the meantime').waitFor();

async function renameStudent(from: string, to: string): Promise<void> {
  await chooseFromMenu(admin, `Actions for ${from}`, 'Edit student');
  await field(admin, 'Name').fill(to);
  await confirmDialog(admin, 'Save student');
}

test('saving a description keeps the name and the teacher that someone else has set', async () => {
  const { read } = await openClass('Linux', { isDeployed: true });
  await chooseFromMenu(teacher, 'More actions', 'Edit class');
  await field(teacher, 'Description').fill('Mondays');
  await chooseFromMenu(admin, 'More actions', 'Edit class');
  await field(admin, 'Name').fill('Unix');
  await field(admin, 'Teacher’s Proxmox user or group').fill('bob@pve');
  await confirmDialog(admin, 'Save class');
  await confirmDialog(teacher, 'Save class');
  const { name, description, settings } = await read();
  expect([name, description, JSON.parse(settings).teacherAccess]).toEqual(['Unix', 'Mondays', 'bob@pve']);
});

test('an edit of a field that someone else has changed is refused once, with the new value', async () => {
  const { read, readStudents } = await openClass('Go');
  await chooseFromMenu(teacher, 'More actions', 'Edit class');
  await field(teacher, 'Description').fill('Mondays');
  await chooseFromMenu(admin, 'More actions', 'Edit class');
  await field(admin, 'Description').fill('Fridays');
  await confirmDialog(admin, 'Save class');
  await pressInDialog(teacher, 'Save class');
  await sheet(teacher).getByText('"Fridays" in the meantime').waitFor();
  expect((await read()).description).toBe('Fridays');
  await confirmDialog(teacher, 'Save class');
  expect((await read()).description).toBe('Mondays');

  await chooseFromMenu(teacher, 'Actions for Ben', 'Edit student');
  await field(teacher, 'Name').fill('Benjamin');
  await renameStudent('Ben', 'Nora');
  await pressInDialog(teacher, 'Save student');
  await waitForRefusal(teacher);
  expect(await readStudents()).toMatchObject([{ assignedTo: 'Nora' }]);
  await pressInDialog(teacher, 'Close');
});

test("the edit of a student reaches the teacher's open page, and refuses an open removal", async () => {
  const { readStudents } = await openClass('Rust');
  await chooseFromMenu(teacher, 'Actions for Ben', 'Remove student');
  await findDialogButton(teacher, /^Remove student/).click({ trial: true });
  await renameStudent('Ben', 'Nora');
  await teacher.getByRole('rowheader', { name: 'Nora' }).waitFor({ state: 'attached' });
  // The student has no VM.
  await pressInDialog(teacher, 'Remove student');
  await waitForRefusal(teacher);
  await sheet(teacher).getByRole('heading', { name: 'Remove Nora' }).waitFor();
  expect(await readStudents()).toHaveLength(1);
});

test('a page that has missed an edit confirms with the current name', async () => {
  await openClass('Java', { isDeployed: true });
  await intercept(teacher, /graphql/, (route) => {
    const request = route.request();
    const isPageQuery = /operationName\W+Class\b/.test(`${request.url()} ${request.postData()}`);
    return isPageQuery ? route.abort() : route.fallback();
  });
  await renameStudent('Ben', 'Nora');
  await chooseFromMenu(teacher, 'Actions for Ben', 'Remove student');
  await findDialogButton(teacher, 'Remove student and delete VM').click({ trial: true });
  expect(await sheet(teacher).getByRole('heading').innerText()).toBe('Remove Nora');
  await pressInDialog(teacher, 'Close');

  await chooseFromMenu(teacher, 'Actions for Ben', 'Reset VM');
  await sheet(teacher).getByText('The work of Nora will be lost').waitFor();
  await pressInDialog(teacher, 'Close');

  await press(teacher, 'Shut down all');
  await pressInDialog(teacher, 'Shut down VM');
  await waitForRefusal(teacher);
});

test('saving a webhook keeps what someone else has changed, or is refused', async () => {
  const { prisma } = dashboard.hub().store;
  await send(`createWebhook(input: { url: "${dashboard.url}/first", secret: "sixteen characters" })`);
  await admin.goto(`${dashboard.url}/settings?view=webhooks`);
  await press(admin, 'Edit');
  await field(admin, 'Run failed').check();
  await send(`updateWebhook(input: { id: 1, url: "${dashboard.url}/second" })`);
  await confirmDialog(admin, 'Save webhook');
  expect(await prisma.webhook.findMany()).toMatchObject([{ url: `${dashboard.url}/second` }]);

  await press(admin, 'Edit');
  await field(admin, 'Version ready').check();
  await send('updateWebhook(input: { id: 1, events: [CHANNEL_MOVED] })');
  await pressInDialog(admin, 'Save webhook');
  await waitForRefusal(admin);
  expect(dashboard.violations).toEqual([]);
});
