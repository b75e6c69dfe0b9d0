/** Tests what the dialogs say and do when the replicas of a deleted original are removed. */
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { worldSchema } from '../../src/simulator/world/schema.ts';
import { buildWorld } from '../features/replication/support/small-world.ts';
import { confirmDialog, findDialogButton, press, pressInDialog } from './support/buttons.ts';
import { openDashboard, type Dashboard } from './support/open-dashboard.ts';

const caution = 'This deletes the last copies of an image in this cluster, and cannot be undone';

let dashboard: Dashboard;
let page: Page;

beforeAll(async () => {
  dashboard = await openDashboard({
    world: worldSchema.parse(buildWorld({ storage: 'data', nodes: 7, local: 2, shared: 0, bytes: 2 ** 20 })),
    speed: 500,
    config: { scanInterval: 3_600_000 },
  });
  await dashboard.hub().jobs?.settled();
  page = await dashboard.open('/');
});
afterAll(() => dashboard.close());

const sheet = () => page.getByRole('dialog');

async function listReplicas(sourceVmid: number): Promise<number[]> {
  await dashboard.hub().jobs?.settled();
  const where = { sourceVmid, isReplica: true, state: { not: 'MISSING' } } as const;
  return (await dashboard.hub().store.prisma.template.findMany({ where })).map(({ vmid }) => vmid);
}

async function destroy(...vmids: number[]): Promise<void> {
  for (const vmid of vmids) await dashboard.simulator.control({ do: 'remove-guest', vmid, task: true });
  await dashboard.simulator.control({ do: 'broadcast' });
  await dashboard.hub().replicator?.scan('lab');
}

test('a removal is refused if its replica becomes the last copy, and then has the caution and excludes the name', async () => {
  const [last, ...others] = await listReplicas(9000);
  await page.goto(`${dashboard.url}/templates/lab/${last}`);
  await destroy(9000);
  await press(page, 'Remove replica');
  await findDialogButton(page, 'Remove replicas').click({ trial: true });
  expect(await sheet().innerText()).not.toContain(caution);
  await destroy(...others);
  await pressInDialog(page, 'Remove replicas');
  await sheet().getByText(caution).waitFor();
  expect(await sheet().innerText()).not.toContain('original templates are kept');
  await sheet().getByLabel('Exclude these templates').check();
  await sheet().getByText('Excluded by name: template-9000').waitFor();
  await confirmDialog(page, 'Remove and exclude');
  expect(await listReplicas(9000)).toEqual([]);
  const { policy } = await dashboard.hub().store.prisma.replicationPolicy.findFirstOrThrow();
  expect(JSON.parse(policy).templates.exclude.names).toEqual(['template-9000']);
});

test('the approval of the last copies has the caution', async () => {
  const { pendingRemoval } = dashboard.hub().store.prisma;
  await destroy(9001);
  const waiting = { clusterId: 'lab', name: 'copy', node: 'pve1', cause: 'ORPHANED', basis: '' };
  const vmids = await listReplicas(9001);
  await pendingRemoval.createMany({
    data: vmids.map((vmid) => ({ ...waiting, vmid, passedGate: false, needsApproval: true })),
  });
  onTestFinished(async () => {
    await pendingRemoval.deleteMany();
  });
  await page.goto(`${dashboard.url}/clusters/lab`);
  await press(page, 'Approve removals');
  await findDialogButton(page, 'Approve deletion').click({ trial: true });
  expect(await sheet().innerText()).toContain(caution);
});

test('the retry of a failed removal of the last copies has the caution', async () => {
  const fault = { kind: 'refuse', status: 403, reason: 'Permission check failed', method: 'DELETE' } as const;
  await dashboard.simulator.control({ do: 'fault-on', fault });
  const request = { clusterId: 'lab', confirm: 'lab', trigger: 'MUTATION' } as const;
  const vmids = await listReplicas(9001);
  const removal = await dashboard.hub().replicator?.removeReplicas({ ...request, vmids });
  await dashboard.hub().jobs?.settled();
  await dashboard.simulator.control({ do: 'fault-off' });
  await page.goto(`${dashboard.url}/runs/${removal?.run?.id}`);
  await press(page, 'Retry');
  await findDialogButton(page, 'Retry run').click({ trial: true });
  expect(await sheet().innerText()).toContain(caution);
});

test('the problem of a deleted original removes six replicas after a typed confirmation', async () => {
  expect(await listReplicas(9001)).toHaveLength(6);
  await page.goto(dashboard.url);
  await page
    .locator('.problems > li', { hasText: 'template-9001' })
    .getByRole('button', { name: 'Remove the copies' })
    .click();
  await sheet().getByText('6 replicas would be removed').waitFor();
  expect(await sheet().getByText(caution).count()).toBe(1);
  expect(await sheet().innerText()).not.toContain('It removes');
  await sheet().getByLabel('Type “lab” to confirm').fill('lab');
  await confirmDialog(page, 'Remove the copies');
  expect(await listReplicas(9001)).toEqual([]);
  expect(dashboard.violations).toEqual([]);
});
