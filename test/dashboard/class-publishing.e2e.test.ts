/** Follows a teacher with a TEACHER token from a Moodle export to the deletion of the class. Each test continues the last. */
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { worldSchema } from '../../src/simulator/world/schema.ts';
import { buildClassWorld } from '../features/classes/support/class-world.ts';
import { chooseFromMenu, press, pressInDialog } from './support/buttons.ts';
import { openDashboard, type Dashboard } from './support/open-dashboard.ts';
import { createToken, signIn } from './support/tokens.ts';

const students =
  'Anna Ben Cleo Dev Émile Farah Gus Hana Ivo Jin Kai Lena Mo Nia Omar Pia Quinn Rosa Sam Tara Uma Vik Wen Yara Zoë'
    .split(' ')
    .map((first, index) => ({ first, name: `${first} Berg`, login: `s${index + 1}` }));
const moodleExport = [
  '\u{FEFF}"First name","Last name","Email address",Groups',
  ...students.map(({ first, login }) => `${first},Berg,${login}@example.edu,A`),
].join('\r\n');

let dashboard: Dashboard;
let page: Page;
let before: ReturnType<typeof readCluster>;

beforeAll(async () => {
  const logins = ['ada@pve', ...students.map(({ login }) => `${login}@pve`)].map((id) => ({ id }));
  const clusters = buildClassWorld({ nodes: 2 }).clusters.map((cluster) => ({
    ...cluster,
    users: [...(cluster.users ?? []), ...logins],
  }));
  clusters[0]?.guests?.[0]?.disks?.push({ key: 'ide2', storage: 'data', size: '4M', cloudinit: true });
  dashboard = await openDashboard({
    world: worldSchema.parse({ clusters }),
    speed: 500,
    config: { replicateAtStart: false },
  });
  before = readCluster();
  const adminToken = await createToken(dashboard, { name: 'admin', role: 'ADMIN' });
  page = await signIn(
    dashboard,
    '/',
    await createToken(dashboard, { name: 'ada', role: 'TEACHER', adminToken }),
  );
});
afterAll(() => dashboard.close());

const sheet = () => page.getByRole('dialog');
const loginWarning = () => page.getByText('no cloud-init password');
const rows = (hasText: string) =>
  page.getByRole('table', { name: 'Students' }).getByRole('row').filter({ hasText });

/** Confirms the open dialog and waits until the run that it starts has succeeded. */
async function confirm(name: string): Promise<void> {
  const succeeded = page.getByRole('row', { name: /Succeeded/ });
  const count = await succeeded.count();
  await pressInDialog(page, name);
  await expect.poll(() => succeeded.count()).toBe(count + 1);
}

function readCluster() {
  const { guests = [], volumes = [], acl = [] } = dashboard.simulator.state().clusters[0] ?? {};
  return structuredClone({ guests, volumes, acl });
}

const readMachines = (role: 'TEACHER' | 'STUDENT') =>
  dashboard.hub().store.prisma.classMachine.findMany({ where: { role }, orderBy: { number: 'asc' } });

/** Returns the content label of each student's disk, in roster order. */
async function readStudentDisks() {
  const { volumes } = readCluster();
  const machines = await readMachines('STUDENT');
  return machines.map(({ vmid }) => volumes.find((volume) => volume.vmid === vmid && volume.image)?.image);
}

async function editAndPublish(vmid: number, image: string): Promise<void> {
  await dashboard.simulator.control({ do: 'write-data', vmid, disk: 'scsi0', image });
  await press(page, 'Publish to students');
  await sheet().getByText('machine ID').waitFor();
  expect(await loginWarning().count()).toBe(0);
  await confirm('Shut down and publish');
}

test('creates a class from the export and starts the teacher VM', async () => {
  await press(page, 'New class');
  await page.getByLabel('Name', { exact: true }).fill('Linux');
  await page.getByLabel('Teacher’s Proxmox user or group').fill('ada@pve');
  await page
    .locator('[type=file]')
    .setInputFiles({ name: 'moodle.csv', mimeType: 'text/csv', buffer: Buffer.from(moodleExport) });
  await page.getByLabel('Proxmox user column').selectOption({ label: 'Email address' });
  await page.getByLabel('Realm to append').fill('pve');
  await page.getByText('Anna Berg (s1@example.edu@pve)').waitFor();
  await page.locator('.field-error').getByText('25 students').waitFor();
  await page.getByLabel('Drop the email domain').check();
  await page.getByText('Anna Berg (s1@pve)').waitFor();
  await page.getByText('guests would be created').waitFor();
  expect(await loginWarning().count()).toBe(0);
  await press(page, 'Create class');

  await press(page, 'Deploy teacher VM');
  await loginWarning().waitFor();
  await confirm('Deploy');
  await page.getByText('Waiting to be published').waitFor();
  await page.locator('.page-header').getByText('Teacher only').waitFor();
  expect(readCluster().guests).toHaveLength(before.guests.length + 1);
  await press(page, 'Start all');
  await rows('Teacher VM').getByText('Running').waitFor();
  await rows('Teacher VM').getByText('No guest agent').waitFor();
});

test('publishes two revisions without changing existing student VMs', async () => {
  const teacherVmid = (await readMachines('TEACHER'))[0]?.vmid ?? 0;
  await editAndPublish(teacherVmid, 'first');
  await editAndPublish(teacherVmid, 'second');
  expect(await readStudentDisks()).toEqual(students.map(() => 'first'));
  expect(readCluster().guests.find(({ vmid }) => vmid === teacherVmid)).toMatchObject({
    running: true,
    template: false,
  });
});

test('resets five students to the second revision', async () => {
  const selected = students.filter((_, index) => index % 5 === 0);
  for (const { name } of selected) await page.getByLabel(`Select ${name}`).check();
  await press(page, 'Reset 5 VMs');
  for (const { name } of selected) await sheet().locator('.notice.bad').getByText(name).waitFor();
  await confirm('Reset 5 VMs');
  expect(await readStudentDisks()).toEqual(
    students.map((student) => (selected.includes(student) ? 'second' : 'first')),
  );
  await expect
    .poll(() => rows('Revision 2').getByRole('rowheader').allInnerTexts())
    .toEqual(selected.map(({ name, login }) => `${name}\n${login}@pve`));
  expect(await rows('Revision 1, behind').count()).toBe(20);
  // The teacher has access to 26 VMs, and each student to one.
  expect(readCluster().acl).toHaveLength(before.acl.length + 26 + 25);
});

test('deletes the class and leaves nothing behind', async () => {
  await chooseFromMenu(page, 'More actions', 'Delete class');
  await sheet().getByLabel('Type “Linux”').fill('Linux');
  await confirm('Delete class and VMs');
  expect(readCluster()).toEqual(before);
  expect(dashboard.violations).toEqual([]);
});
