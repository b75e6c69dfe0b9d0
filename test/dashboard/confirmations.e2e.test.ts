/** Tests that a dialog does what it names, or is refused, if someone else acts while it is open. */
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { worldSchema } from '../../src/simulator/world/schema.ts';
import { buildClassWorld, clusterId, original } from '../features/classes/support/class-world.ts';
import { chooseFromMenu, confirmDialog, findDialogButton, press, pressInDialog } from './support/buttons.ts';
import { loseNextResponse } from './support/network.ts';
import { openDashboard, type Dashboard } from './support/open-dashboard.ts';

const versions = { '1.9.0': 7190, '2.0.0': 7200, '2.1.0': 7210 };
const family = { name: 'web', originals: { names: ['web-*'] }, version: { pattern: 'web-(?<version>.+)' } };

const createOriginal = (vmid: number, name: string) => ({
  vmid,
  name,
  node: 'pve1',
  template: true,
  disks: [{ key: 'scsi0', storage: 'data', size: '1G' }],
});

let dashboard: Dashboard;
let page: Page;

beforeAll(async () => {
  const originals = Object.entries(versions).map(([version, vmid]) => createOriginal(vmid, `web-${version}`));
  const clusters = buildClassWorld({ nodes: 2 }).clusters.map((cluster) => ({
    ...cluster,
    guests: [...(cluster.guests ?? []), ...originals],
  }));
  dashboard = await openDashboard({
    world: worldSchema.parse({ clusters }),
    speed: 500,
    config: { families: [family], replicateAtStart: false },
  });
  await send(`scanCluster(input: { clusterId: "${clusterId}" })`);
  page = await dashboard.open('/');
});
afterAll(() => dashboard.close());

/** Executes a mutation as another user, and waits for the work that it starts. */
async function send(mutation: string): Promise<void> {
  const response = await fetch(`${dashboard.url}/graphql`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ query: `mutation { payload: ${mutation} { userErrors { message } } }` }),
  });
  expect(await response.json()).toEqual({ data: { payload: { userErrors: [] } } });
  await dashboard.hub().jobs?.settled();
}

const promote = (version: string, channel: string) =>
  send(`promoteVersion(input: { family: "web", version: "${version}", channel: "${channel}", force: true })`);

async function resolve(channel: string): Promise<number> {
  const url = `${dashboard.url}/api/families/web/channels/${channel}?node=pve1`;
  return Number(await (await fetch(url, { headers: { accept: 'text/plain' } })).text());
}

const sheet = () => page.getByRole('dialog');
const waitForPreview = (name: string) => findDialogButton(page, name).click({ trial: true });

/** Presses a button of the dialog, and expects a refusal. */
async function expectRefusal(name: string): Promise<void> {
  await pressInDialog(page, name);
  const refusal = sheet().getByText('has changed in the meantime');
  await expect.poll(async () => (await refusal.count()) > 0 || (await sheet().count()) === 0).toBe(true);
  expect(await refusal.count()).toBe(1);
}

test('a rollback names the nodes that lack the version, and is refused after another promotion', async () => {
  await promote('1.9.0', 'stable');
  await promote('2.0.0', 'stable');
  await page.goto(`${dashboard.url}/families/web`);
  await press(page, 'Roll back stable');
  await waitForPreview('Roll back to 1.9.0');
  await send(`replicate(input: { vmids: [${versions['2.1.0']}] })`);
  await promote('2.1.0', 'stable');
  await expectRefusal('Roll back to 1.9.0');
  expect(await resolve('stable')).toBe(versions['2.1.0']);
  await sheet()
    .getByText(/pve2 .* no copy of version 2\.0\.0/)
    .waitFor();
  await confirmDialog(page, 'Roll back to 2.0.0');
  expect(await resolve('stable')).toBe(versions['2.0.0']);
});

test('the removal of a channel is refused after it has moved', async () => {
  await promote('1.9.0', 'beta');
  await page.goto(`${dashboard.url}/families/web`);
  await chooseFromMenu(page, 'More actions for 1.9.0', 'Remove channel beta');
  await waitForPreview('Remove channel');
  await promote('2.1.0', 'beta');
  await expectRefusal('Remove channel');
  expect(await resolve('beta')).toBe(versions['2.1.0']);
  await confirmDialog(page, 'Remove channel');
  expect(await resolve('beta')).toBeNaN();
});

test('the reset of a policy is refused after someone else has saved another', async () => {
  const save = (percent: number) =>
    send(
      `setReplicationPolicy(input: { clusterId: "${clusterId}", policy: { mode: ON_DEMAND, reservePercent: ${percent} } })`,
    );
  const countStored = () => dashboard.hub().store.prisma.replicationPolicy.count();
  await save(20);
  await page.goto(`${dashboard.url}/clusters/${clusterId}?view=policy`);
  await press(page, 'Reset policy');
  await waitForPreview('Reset policy');
  await save(30);
  await expectRefusal('Reset policy');
  expect(await countStored()).toBe(1);
  await confirmDialog(page, 'Reset policy');
  expect(await countStored()).toBe(0);
});

test('the reset of a student is refused after the VM was given to someone else', async () => {
  const input = `name: "Linux", clusterId: "${clusterId}", sourceVmid: ${original}, roster: "Ann", teacherMachine: false`;
  await send(`createClass(input: { ${input} })`);
  await send('deployClass(input: { classId: 1 })');
  await page.goto(`${dashboard.url}/classes/1`);
  await chooseFromMenu(page, 'Actions for Ann', 'Reset VM');
  await waitForPreview('Reset VM');
  await send('updateStudent(input: { classId: 1, number: 1, name: "Ben" })');
  await expectRefusal('Reset VM');
  await sheet().getByText('The work of Ben will be lost').waitFor();
  await confirmDialog(page, 'Reset VM');
  expect(dashboard.violations).toEqual([]);
});

test('a rollback that is repeated after a lost response says that the first may have taken effect', async () => {
  for (const version of Object.keys(versions)) await promote(version, 'edge');
  await page.goto(`${dashboard.url}/families/web`);
  await press(page, 'Roll back edge');
  await loseNextResponse(page, 'rollbackChannel');
  await pressInDialog(page, 'Roll back to 2.0.0');
  await sheet().getByText('the outcome is unknown').waitFor();
  await pressInDialog(page, 'Roll back to 2.0.0');
  await sheet().getByText('Your earlier request may have taken effect').waitFor();
  expect(await resolve('edge')).toBe(versions['2.0.0']);
});

test('a promotion shows its warnings first, and is refused after each change by someone else', async () => {
  await promote('2.1.0', 'next');
  await page.goto(`${dashboard.url}/families/web`);
  await page
    .getByRole('table', { name: 'Versions' })
    .getByRole('row')
    .filter({ hasText: '7190' })
    .getByRole('button', { name: 'Promote' })
    .click();
  await sheet().getByLabel('Channel').fill('next');
  await sheet().getByLabel('Promote even if').check();
  await sheet()
    .getByText(/pve2 .* no copy of version 1\.9\.0/)
    .waitFor();
  await waitForPreview('Promote');
  await promote('2.0.0', 'next');
  await expectRefusal('Promote');
  await waitForPreview('Promote');
  await promote('2.0.0', 'other');
  await sheet().locator('option[value=other]').waitFor({ state: 'attached' });
  await expectRefusal('Promote');
  await confirmDialog(page, 'Promote');
  expect(await resolve('next')).toBe(versions['1.9.0']);
});

test('a class does not get the name of another, by a reload after a lost response or by renaming', async () => {
  const name = page.getByLabel('Name', { exact: true });
  const create = page.getByRole('button', { name: 'Create class' });
  await page.goto(`${dashboard.url}/classes?new=yes`);
  await name.fill('Networks');
  await page.getByLabel('Students', { exact: true }).fill('2');
  await loseNextResponse(page, 'createClass');
  await create.click();
  await page.getByText('the outcome is unknown').waitFor();
  await page.reload();
  await create.click();
  await page.getByText('A class named “Networks” already exists').waitFor();
  expect(await dashboard.hub().store.prisma.class.count({ where: { name: 'Networks' } })).toBe(1);

  await page.goto(`${dashboard.url}/classes/1`);
  await chooseFromMenu(page, 'More actions', 'Edit class');
  await name.fill('networks');
  await pressInDialog(page, 'Save class');
  await sheet().getByText('A class named “Networks” already exists').waitFor();
});

test('a replication is refused after its plan has gained a template', async () => {
  const countRuns = () => dashboard.hub().store.prisma.replicationRun.count();
  await page.goto(`${dashboard.url}/clusters/${clusterId}`);
  await press(page, 'Replicate now');
  await waitForPreview('Start replication');
  await dashboard.simulator.control({ do: 'add-guest', guest: createOriginal(7300, 'unseen') });
  await dashboard.simulator.control({ do: 'broadcast' });
  await send(`scanCluster(input: { clusterId: "${clusterId}" })`);
  const before = await countRuns();
  await expectRefusal('Start replication');
  expect(await countRuns()).toBe(before);
  await sheet().getByText('unseen → pve2').waitFor();
  await confirmDialog(page, 'Start replication');
  expect(await countRuns()).toBe(before + 1);
});
