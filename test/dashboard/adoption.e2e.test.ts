import { expect, onTestFinished, test } from 'vitest';
import { worldSchema } from '../../src/simulator/world/schema.ts';
import { buildTemplate, buildWorld } from '../features/replication/support/small-world.ts';
import { loseNextResponse } from './support/network.ts';
import { openDashboard } from './support/open-dashboard.ts';

test('adopting an unverified template has no default role, and a copy needs a confirmation', async () => {
  const dashboard = await openDashboard({
    world: worldSchema.parse(buildWorld({ storage: 'data', nodes: 2, shared: 0 })),
    config: { replicateAtStart: false, scanInterval: 1000 },
  });
  onTestFinished(() => dashboard.close());
  const page = await dashboard.open('/templates/lab/9000');
  const { name } = buildTemplate(9000, 'pve1', { storage: 'data', bytes: 1 });
  await page.getByRole('heading', { name }).waitFor();
  const guest = {
    ...buildTemplate(151, 'pve2', { storage: 'data', bytes: 2 ** 20 }),
    name: `${name}-replica-pve2`,
  };
  await dashboard.simulator.control({ do: 'add-guest', cluster: 'lab', guest });
  await page.goto(`${dashboard.url}/templates/lab/151`);
  await page.locator('.page-header').getByRole('button', { name: 'Adopt' }).click();

  const dialog = page.getByRole('dialog');
  const submit = dialog.getByRole('button', { name: /^Adopt/ });
  expect(await submit.isDisabled()).toBe(true);
  await dialog.getByLabel('Role').selectOption('copy');
  await dialog.getByRole('button', { name: 'Adopt as copy', disabled: true }).waitFor();
  await dialog.getByRole('textbox').fill('151');
  await submit.click();
  await dialog.waitFor({ state: 'hidden' });
  const adopted = await dashboard.hub().store.prisma.template.findFirst({ where: { vmid: 151 } });
  expect(adopted).toMatchObject({ isReplica: true, sourceVmid: 9000 });
});

test('an edited replica is modified on every page, and its own page restores it', async () => {
  const dashboard = await openDashboard({
    world: worldSchema.parse(buildWorld({ storage: 'data', nodes: 2, shared: 0 })),
    speed: 200,
    config: { scanInterval: 1000 },
  });
  onTestFinished(() => dashboard.close());
  await dashboard.hub().jobs?.settled();
  const page = await dashboard.open('/');
  const vmid = Number(await page.locator('.cell.state-PRESENT').first().getAttribute('data-vmid'));
  await dashboard.simulator.control({ do: 'set-guest', cluster: 'lab', vmid, config: { memory: '64' } });
  await page.getByRole('button', { name: `Modified, VMID ${vmid}` }).waitFor();
  await page.getByRole('link', { name: 'Activity' }).click();
  const entry = page.getByRole('row').filter({ has: page.getByText('Modified', { exact: true }) });
  await entry.getByRole('link').click();
  const badge = page.locator('.page-header .tag');
  await badge.getByText('Modified').waitFor();
  await page.locator('.page-header').getByRole('button', { name: 'Discard edits' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Discard edits' }).click();
  await badge.getByText('Synced').waitFor();
  const changes = await dashboard
    .hub()
    .store.prisma.templateChange.findMany({ where: { vmid, kind: { in: ['MODIFIED', 'OUTDATED'] } } });
  expect(changes).toMatchObject([{ kind: 'MODIFIED' }]);
});

test('the replicas of a deleted original stay in the matrix until the problem removes them', async () => {
  const dashboard = await openDashboard({
    world: worldSchema.parse(buildWorld({ storage: 'data', nodes: 3, local: 2, shared: 0 })),
    speed: 200,
    config: { scanInterval: 1000 },
  });
  onTestFinished(() => dashboard.close());
  await dashboard.hub().jobs?.settled();
  const page = await dashboard.open('/');
  await page.locator('.cell.state-PRESENT').first().waitFor();
  await dashboard.simulator.control({ do: 'remove-guest', cluster: 'lab', vmid: 9000, task: true });
  const orphans = page.locator('.cell.state-ORPHANED');
  await expect.poll(() => orphans.count()).toBe(2);

  const overview = await dashboard.open('/');
  await overview.getByRole('button', { name: 'Remove the copies' }).click();
  // Neither the problem's button nor the one that confirms it is primary.
  await expect
    .poll(() => overview.locator('button.danger:not(.primary)', { hasText: 'Remove the copies' }).count())
    .toBe(2);
  const protect = async (protection: string | null) => {
    for (const { vmid } of await dashboard
      .hub()
      .store.prisma.template.findMany({ where: { state: 'ORPHANED' } }))
      await dashboard.simulator.control({ do: 'set-guest', vmid, config: { protection } });
  };
  const dialog = overview.getByRole('dialog');
  await dialog.getByRole('button', { name: 'Remove the copies', disabled: false }).waitFor();
  await protect('1');
  await dialog.getByRole('button', { name: 'Remove the copies' }).click();
  await dialog.getByRole('alert').filter({ hasText: 'has changed in the meantime' }).waitFor();
  // The next preview keeps both replicas, so there is nothing to confirm.
  await dialog.getByText('2 replicas would be kept').waitFor();
  expect(await dashboard.hub().store.prisma.replicationRun.count({ where: { kind: 'REMOVAL' } })).toBe(0);
  expect(await dialog.getByRole('button', { name: 'Remove the copies' }).isDisabled()).toBe(true);

  await protect(null);
  await overview.keyboard.press('Escape');
  await dialog.waitFor({ state: 'hidden' });
  await overview.getByRole('button', { name: 'Remove the copies' }).click();
  await dialog.getByText('2 replicas would be removed').waitFor();

  // The lost request was refused, so repeating it removes the replicas.
  await protect('1');
  await loseNextResponse(overview, 'removeReplicas');
  await dialog.getByRole('button', { name: 'Remove the copies' }).click();
  await dialog.getByRole('alert').filter({ hasText: 'the outcome is unknown' }).waitFor();
  await protect(null);
  await dialog.getByRole('button', { name: 'Remove the copies' }).click();
  await expect.poll(() => orphans.count()).toBe(0);
});

test("a deleted original's page lists its image and recovers it", async () => {
  const dashboard = await openDashboard({
    world: worldSchema.parse(buildWorld({ storage: 'data', nodes: 2, shared: 0 })),
    speed: 200,
    config: { scanInterval: 1000, replicationInterval: 3_600_000 },
  });
  onTestFinished(() => dashboard.close());
  await dashboard.hub().jobs?.settled();
  await dashboard.simulator.control({ do: 'remove-guest', cluster: 'lab', vmid: 9000, task: true });
  const cluster = await dashboard.open('/clusters/lab');
  const previousImages = cluster.locator('dt:text-is("Previous images") + dd');
  await previousImages.getByText(/^0/).waitFor();
  const page = await dashboard.open('/templates/lab/9000');
  await page.getByRole('button', { name: /^Recover from/ }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByText('(9000) on pve1').waitFor();
  await dialog.getByRole('button', { name: 'Recover' }).click();
  await page.locator('td[data-name="Kept until"]', { hasText: /\d/ }).waitFor();
  await previousImages.getByText(/^[1-9]/).waitFor();
  const recovered = await dashboard.hub().store.prisma.template.findFirst({ where: { vmid: 9000 } });
  expect(recovered).toMatchObject({ state: 'PRESENT', history: 'RECOVERED', integrity: 'VERIFIED' });
});

test("a tenant's templates are a note and a warning, and their pages adopt them", async () => {
  const dashboard = await openDashboard({
    world: worldSchema.parse(buildWorld({ storage: 'data', nodes: 2, shared: 0 })),
    speed: 200,
    config: { scanInterval: 1000 },
  });
  onTestFinished(() => dashboard.close());
  await dashboard.hub().jobs?.settled();
  const { simulator } = dashboard;
  const { name } = buildTemplate(9000, 'pve1', { storage: 'data', bytes: 1 });
  await simulator.control({ do: 'set-user', user: { id: 'tenant@pve' } });
  for (const [vmid, ownName] of [
    [500, name],
    [501, 'app'],
  ] as const) {
    const guest = { ...buildTemplate(vmid, 'pve2', { storage: 'data', bytes: 2 ** 20 }), name: ownName };
    await simulator.control({
      do: 'set-acl',
      acl: { path: `/vms/${vmid}`, id: 'tenant@pve', role: 'PVEVMAdmin' },
    });
    await simulator.control({ do: 'add-guest', guest });
  }
  const page = await dashboard.open('/templates/lab/500');
  await page.getByText('Untrusted template has a trusted name').first().waitFor();
  await page.goto(`${dashboard.url}/templates/lab/501`);
  await page.locator('.page-header').getByRole('button', { name: 'Adopt' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: 'Adopt' }).click();
  await dialog.waitFor({ state: 'hidden' });
  const adopted = await dashboard.hub().store.prisma.template.findFirst({ where: { vmid: 501 } });
  expect(adopted).toMatchObject({ integrity: 'VERIFIED', trustVerdict: 'ACCEPTED' });
});
