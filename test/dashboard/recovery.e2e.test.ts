import { expect, onTestFinished, test } from 'vitest';
import { worldSchema } from '../../src/simulator/world/schema.ts';
import { buildTemplate, buildWorld } from '../features/replication/support/small-world.ts';
import { openDashboard } from './support/open-dashboard.ts';

/** Rebuilds 9000, and replicates the result. `good` is the VMID of the previous image. */
async function openAfterBadBuild() {
  const dashboard = await openDashboard({
    world: worldSchema.parse(buildWorld({ storage: 'data', nodes: 2, shared: 0 })),
    speed: 200,
    config: { scanInterval: 1000, replicationInterval: 3_600_000 },
  });
  onTestFinished(() => dashboard.close());
  const { jobs, store } = dashboard.hub();
  const waitForCopy = async (state: 'PREVIOUS' | 'ORPHANED') => {
    await expect.poll(() => store.prisma.template.count({ where: { state } })).toBe(1);
    await jobs?.settled();
    return (await store.prisma.template.findFirstOrThrow({ where: { state } })).vmid;
  };
  const destroy = () =>
    dashboard.simulator.control({ do: 'remove-guest', cluster: 'lab', vmid: 9000, task: true });
  await jobs?.settled();
  await destroy();
  const template = buildTemplate(9000, 'pve1', { storage: 'data', bytes: 2 ** 20 });
  const identity = {
    smbios1: 'uuid=00000000-0000-4000-8000-000000000bad',
    meta: 'creation-qemu=9.0.2,ctime=1730000000',
  };
  const guest = { ...template, config: { ...template.config, ...identity } };
  await dashboard.simulator.control({ do: 'add-guest', cluster: 'lab', guest });
  // A requested run does not wait for the debounce.
  await fetch(`${dashboard.url}/graphql`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ query: 'mutation { replicate(input: { clusterId: "lab" }) { __typename } }' }),
  });
  return { dashboard, good: await waitForCopy('PREVIOUS'), destroy, waitForCopy };
}

/** Also deletes the new 9000. `bad` is the VMID of its copy. */
async function openAfterDeletedBuild() {
  const { dashboard, good, destroy, waitForCopy } = await openAfterBadBuild();
  await destroy();
  return { dashboard, good, bad: await waitForCopy('ORPHANED') };
}

test('the note about a deleted bad build leads to the good image, and then to the recovered template', async () => {
  const { dashboard, good, bad } = await openAfterDeletedBuild();
  const page = await dashboard.open(`/templates/lab/${bad}`);
  const copies = page.getByRole('table', { name: 'Previous images' }).getByRole('rowheader');
  await expect
    .poll(() => copies.allInnerTexts())
    .toEqual([`${good} on pve2`, expect.stringContaining('Deleted build')]);

  await page.getByRole('link', { name: 'Overview' }).click();
  const note = page.locator('.problems > li', { hasText: 'Original deleted' });
  await note.waitFor();
  expect(await note.locator('button.primary').allInnerTexts()).toEqual(['Recover']);
  const removal = note.locator('.remedies > li', { has: page.locator('button.danger') });
  expect(await removal.locator('.caution').innerText()).toMatch(/last cop/);
  await note.getByRole('button', { name: 'Recover' }).click();

  const dialog = page.getByRole('dialog');
  await dialog.getByRole('radio', { name: String(good), checked: true }).waitFor();
  await dialog.getByLabel('VMID').fill(String(bad));
  await dialog.getByRole('alert').waitFor();
  expect(await dialog.innerText()).not.toContain('--');
  // The page of another VMID does not exist until the recovery ends.
  await dialog.getByLabel('VMID').fill('9001');
  await dialog.getByText('(9001) on pve1').waitFor();
  const previewWithoutPool = page.waitForRequest(
    (request) => request.postData()?.includes('"pool":""') === true,
  );
  await dialog.getByLabel('No pool').check();
  await previewWithoutPool;
  await dialog.getByRole('button', { name: 'Recover' }).click();
  await page.waitForURL(/\/templates\/lab\/9001/);
  await page
    .locator('.timeline li', { hasText: 'recovered on pve1' })
    .getByText(`from copy ${good}`)
    .waitFor();

  await page.getByRole('link', { name: 'Overview' }).click();
  await page.locator('.recent-changes').getByText('recovered, and copied to pve2').waitFor();
  await page.getByRole('link', { name: 'Activity' }).first().click();
  await page.getByRole('row', { name: '9001' }).getByText('Recovered', { exact: true }).waitFor();
  expect(dashboard.violations).toEqual([]);
});

test('the page of a deleted original does not present it as a guest that can be opened or cloned', async () => {
  const { dashboard } = await openAfterDeletedBuild();
  const page = await dashboard.open('/templates/lab/9000');
  await page.locator('.page-header').getByText('Deleted').waitFor();
  expect(await page.getByRole('link', { name: 'Open in Proxmox' }).count()).toBe(0);
  expect(await page.locator('.facts').innerText()).not.toMatch(/Integrity|Clone modes/);
});

test('a bad build that stays after an undo looks displaced, until it has the name again', async () => {
  const { dashboard, good } = await openAfterBadBuild();
  const page = await dashboard.open('/templates/lab/9000');
  await page.getByRole('button', { name: `Recover from ${good}` }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('VMID').fill('9001');
  await dialog.getByText('(9001) on pve1').waitFor();
  await dialog.getByRole('button', { name: 'Recover' }).click();
  await page.locator('.timeline li', { hasText: 'recovered on pve1' }).waitFor();
  await dashboard.hub().jobs?.settled();

  const displaced = page.getByRole('row').filter({ has: page.getByText('Displaced', { exact: true }) });
  const listDisplaced = () => displaced.allTextContents();
  await page.getByRole('link', { name: 'Templates' }).first().click();
  await expect.poll(listDisplaced).toEqual([expect.stringContaining('9000')]);
  await displaced.getByRole('link').click();
  await page.locator('.page-header').getByText('Displaced').waitFor();
  expect(await page.locator('.notice a').getAttribute('href')).toMatch(/\/templates\/lab\/9001$/);
  expect(await page.getByRole('button', { name: 'Stop copying' }).count()).toBe(0);
  await page.getByRole('link', { name: 'Overview' }).click();
  await expect.poll(listDisplaced).toEqual([expect.stringContaining('9000')]);

  await dashboard.simulator.control({ do: 'remove-guest', cluster: 'lab', vmid: 9001, task: true });
  await expect.poll(listDisplaced).toEqual([]);
  expect(dashboard.violations).toEqual([]);
});

test('a previous image that cannot be recovered is listed with the reason, and cannot be chosen', async () => {
  const { dashboard, good, bad } = await openAfterDeletedBuild();
  await dashboard.simulator.control({
    do: 'set-guest',
    cluster: 'lab',
    vmid: good,
    config: { memory: '777' },
  });
  // Only a requested scan reads the cached configuration again at once.
  await fetch(`${dashboard.url}/graphql`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ query: 'mutation { scanCluster(input: { clusterId: "lab" }) { __typename } }' }),
  });
  const page = await dashboard.open(`/templates/lab/${bad}`);
  await page.getByText(`The image in ${good} cannot be recovered`).waitFor();
  expect(await page.getByRole('button', { name: `Recover from ${good}` }).count()).toBe(0);
  await page.getByRole('button', { name: `Recover from ${bad}` }).click();
  await page.getByRole('radio', { name: String(good), disabled: true }).waitFor();
});

test('a dead node shows its intact replicas, and folds away the step that gives it up', async () => {
  const world = buildWorld({ storage: 'data', nodes: 3, shared: 0 });
  const dashboard = await openDashboard({
    world: worldSchema.parse(world),
    speed: 200,
    config: { scanInterval: 1000, replicationInterval: 3_600_000 },
  });
  onTestFinished(() => dashboard.close());
  const { jobs, store } = dashboard.hub();
  await jobs?.settled();
  const guest = buildTemplate(9100, 'pve3', { storage: 'data', bytes: 2 ** 20 });
  await dashboard.simulator.control({ do: 'add-guest', cluster: 'lab', guest });
  await fetch(`${dashboard.url}/graphql`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ query: 'mutation { replicate(input: { clusterId: "lab" }) { __typename } }' }),
  });
  await expect.poll(() => store.prisma.template.count({ where: { sourceVmid: 9100 } })).toBe(2);
  await jobs?.settled();
  await dashboard.simulator.control({
    do: 'fault-on',
    cluster: 'lab',
    fault: { kind: 'node-off', node: 'pve3' },
  });

  const page = await dashboard.open('/');
  const problem = page.locator('.problems > li', { hasText: '(9100) has 2 intact replicas' });
  await problem.waitFor();
  const step = problem.getByText('mv /etc/pve/nodes/pve3/qemu-server/9100.conf').first();
  expect(await step.isVisible()).toBe(false);
  await problem.getByText('Only if the node will never return').first().click();
  await step.waitFor();
});
