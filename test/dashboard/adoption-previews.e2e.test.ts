/** Tests that the dialog for adopting a template says what will happen, and to which template. */
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { worldSchema } from '../../src/simulator/world/schema.ts';
import { buildTemplate, buildWorld } from '../features/replication/support/small-world.ts';
import { confirmDialog, findDialogButton, press, pressInDialog } from './support/buttons.ts';
import { openDashboard, type Dashboard } from './support/open-dashboard.ts';

const disk = { storage: 'data', bytes: 2 ** 20 };
const family = {
  name: 'web',
  originals: { names: ['web-*'] },
  version: { pattern: 'web-(?<version>.+)' },
  keep: { versions: 1 },
  removeOriginals: true,
};

let dashboard: Dashboard;
let page: Page;

beforeAll(async () => {
  const foreign = [{ ...buildTemplate(7000, 'pve1', disk), name: 'web-1.0.0' }];
  dashboard = await openDashboard({
    world: worldSchema.parse(buildWorld({ ...disk, storage: 'data', nodes: 2, shared: 0, foreign })),
    speed: 500,
    config: { families: [family], scanInterval: 3_600_000 },
  });
  await dashboard.hub().jobs?.settled();
  await dashboard.simulator.control({ do: 'set-user', user: { id: 'tenant@pve' } });
  page = await dashboard.open('/');
});
afterAll(() => dashboard.close());

const sheet = () => page.getByRole('dialog');
const findRow = (where: object) => dashboard.hub().store.prisma.template.findFirstOrThrow({ where });

async function scan(): Promise<void> {
  await dashboard.simulator.control({ do: 'broadcast' });
  await dashboard.hub().replicator?.scan('lab');
}

async function addTenantTemplate(vmid: number, name: string): Promise<void> {
  const { simulator } = dashboard;
  const pool = `tenant-${vmid}`;
  await simulator.control({ do: 'set-pool', pool: { id: pool, guests: [vmid] } });
  await simulator.control({
    do: 'set-acl',
    acl: { path: `/pool/${pool}`, id: 'tenant@pve', role: 'PVEVMAdmin' },
  });
  await simulator.control({ do: 'add-guest', guest: { ...buildTemplate(vmid, 'pve1', disk), name } });
  await scan();
  await page.goto(`${dashboard.url}/templates/lab/${vmid}`);
}

test('the cell of an untrusted template offers its adoption, and no copy', async () => {
  await addTenantTemplate(500, 'app');
  await press(page, /^app on pve2/);
  await sheet().getByText('is not copied').waitFor();
  expect(await findDialogButton(page, 'Copy to this node').count()).toBe(0);
  await pressInDialog(page, 'Adopt');
  await sheet().getByText('Lookups of app then return it').waitFor();
  await confirmDialog(page, 'Adopt');
  expect(await findRow({ vmid: 500 })).toMatchObject({ integrity: 'VERIFIED' });
});

test('an adoption is refused after a rename, and says that a name in use stays where it is', async () => {
  await addTenantTemplate(501, 'scratch');
  await press(page, 'Adopt');
  await findDialogButton(page, 'Adopt').click({ trial: true });
  await dashboard.simulator.control({ do: 'set-guest', vmid: 501, config: { name: 'template-9000' } });
  await pressInDialog(page, 'Adopt');
  await sheet().getByText('has changed in the meantime').waitFor();
  expect(await findRow({ vmid: 501 })).toMatchObject({ integrity: 'UNTRUSTED' });
  await sheet().getByRole('heading', { name: 'Adopt template-9000 (501)' }).waitFor();
  await sheet()
    .getByText(/stays with template 9000.*namesake-501-template-9000/)
    .waitFor();
  await confirmDialog(page, 'Adopt');
  await dashboard.hub().replicator?.request({ clusterId: 'lab', trigger: 'MUTATION' });
  await dashboard.hub().jobs?.settled();
  expect(await findRow({ sourceVmid: 501 })).toMatchObject({ name: 'namesake-501-template-9000' });
});

test('an adoption says that a family may then delete the template', async () => {
  const { vmid } = await findRow({ sourceVmid: 7000 });
  await dashboard.simulator.control({ do: 'remove-guest', vmid: 7000, task: true });
  await scan();
  await page.goto(`${dashboard.url}/templates/lab/${vmid}`);
  await press(page, 'Adopt');
  await sheet()
    .getByText(/Family web has removeOriginals.*delete/)
    .waitFor();
  await confirmDialog(page, 'Adopt as original');
  expect(await findRow({ vmid })).toMatchObject({ isReplica: false, versionId: expect.any(Number) });
  expect(dashboard.violations).toEqual([]);
});
