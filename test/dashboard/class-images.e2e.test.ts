/** Follows a teacher with a TEACHER token through a term in which the class loses its base. Each test continues the last. */
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { worldSchema } from '../../src/simulator/world/schema.ts';
import {
  buildClassWorld,
  clusterId,
  createGuestInput,
  original,
} from '../features/classes/support/class-world.ts';
import { chooseFromMenu, confirmDialog, press } from './support/buttons.ts';
import { openDashboard, type Dashboard } from './support/open-dashboard.ts';
import { createToken, signIn } from './support/tokens.ts';

let dashboard: Dashboard;
let adminToken: string;
let page: Page;

beforeAll(async () => {
  const world = worldSchema.parse(buildClassWorld({ nodes: 2, storage: 'thin', bytes: 1024 ** 2 }));
  dashboard = await openDashboard({ world, speed: 500, config: { replicateAtStart: false } });
  adminToken = await createToken(dashboard, { name: 'admin', role: 'ADMIN' });
  const token = await createToken(dashboard, { name: 'ada', role: 'TEACHER', adminToken });
  const input = `name: "Net", clusterId: "${clusterId}", sourceVmid: ${original}, roster: "Name\\nUna\\nVal"`;
  await fetch(`${dashboard.url}/graphql`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', authorization: `Bearer ${token}` },
    body: JSON.stringify({ query: `mutation { createClass(input: { ${input} }) { __typename } }` }),
  });
  page = await signIn(dashboard, '/classes/1', token);
});
afterAll(() => dashboard.close());

const sheet = () => page.getByRole('dialog');
const readCluster = () => dashboard.simulator.state().clusters[0];
const findVmid = (name: string) => readCluster()?.guests.find((guest) => guest.name === name)?.vmid ?? 0;
const readDisk = (name: string) => readCluster()?.volumes.find(({ vmid }) => vmid === findVmid(name))?.image;

/** Confirms the open dialog, and waits until the run that it starts has ended. */
async function confirm(name: string, on = page): Promise<void> {
  await confirmDialog(on, name);
  await dashboard.hub().jobs?.settled();
}

async function beginAdding(name: string): Promise<void> {
  await press(page, 'Add students');
  await sheet().getByRole('textbox').first().fill(name);
}

test('an administrator registers a base, which the teacher deploys', async () => {
  const { disks = [], ...guest } = createGuestInput(610, { storage: 'thin', bytes: 1024 ** 2 });
  const base = {
    ...guest,
    name: 'net-lab',
    template: true,
    disks: disks.map((disk) => ({ ...disk, image: 'course' })),
  };
  await dashboard.simulator.control({ do: 'add-guest', guest: base });
  await dashboard.simulator.control({ do: 'broadcast' });
  const admin = await signIn(dashboard, '/classes/1', adminToken);
  await admin.getByRole('button', { name: 'More actions' }).click();
  await admin.getByRole('button', { name: 'Register base template' }).click();
  await admin.getByLabel('VMID of the template').fill('610');
  await admin.getByText('It would be copied to pve2').waitFor();
  await confirm('Register', admin);
  await admin.close();

  await page.getByText('give the students a registered base template').waitFor();
  await press(page, 'Deploy all VMs');
  await sheet().getByText('cloned from net-lab (610)').waitFor();
  await confirm('Deploy');
  expect(['Net-Una', 'Net-Val'].map(readDisk)).toEqual(['course', 'course']);
  await page.locator('.facts').getByText('net-lab (610)').waitFor();
});

test('the teacher sees that the base is lost, and chooses its kept copy', async () => {
  await dashboard.simulator.control({ do: 'remove-guest', vmid: 610, task: true });
  await dashboard.simulator.control({ do: 'broadcast' });
  await dashboard.hub().services.replicator?.scan(clusterId);
  await page.getByText('net-lab (610), is no longer available').waitFor();
  await beginAdding('Wes');
  await sheet().getByText('is no longer available').waitFor();
  await sheet()
    .getByLabel('Base template')
    .selectOption(String(findVmid('net-lab-replica')));
  await sheet().getByText('cloned from a kept copy of net-lab').waitFor();
  await confirm('Add students');
  expect(readDisk('Net-Wes')).toBe('course');
  await page.getByText('is no longer available').waitFor({ state: 'detached' });
});

test('a student with another image is marked', async () => {
  await beginAdding('Xia');
  await sheet().getByLabel('Base template').selectOption(String(original));
  await sheet().getByText('cloned from the original').waitFor();
  await confirm('Add students');
  await page.getByRole('row').filter({ hasText: 'Xia' }).getByText('Has the original debian-12').waitFor();
  expect(await page.locator('.other-image').count()).toBe(1);
});

test('a deletion names the VM that it leaves, and the class offers only to finish it', async () => {
  const vmid = findVmid('Net-teacher');
  await dashboard.simulator.control({ do: 'set-guest', vmid, config: { description: 'Course notes' } });
  const confirmDeletion = async () => {
    await sheet().getByLabel('to confirm').fill('Net');
    await confirm('Delete class and VMs');
  };
  await chooseFromMenu(page, 'More actions', 'Delete class');
  await confirmDeletion();
  await page.getByText('Partly deleted').waitFor();
  await page
    .getByRole('alert')
    .getByText(/Net-teacher: .* its notes/)
    .waitFor();
  expect(await page.getByRole('button', { name: /Deploy|Add students|Publish|Start all/ }).count()).toBe(0);

  await dashboard.simulator.control({ do: 'remove-guest', vmid, task: true });
  await dashboard.simulator.control({ do: 'broadcast' });
  await press(page, 'Delete class again');
  await sheet().getByText('No guests would be created or removed').waitFor();
  expect(await sheet().getByText('would be kept').count()).toBe(0);
  await confirmDeletion();
  await page.getByText('Deleted', { exact: true }).waitFor();
  expect(await page.getByText('The last run failed').count()).toBe(0);
});
