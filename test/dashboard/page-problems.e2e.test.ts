/** Tests the folded notes, and the problems on a class's page and on the links page. */
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { Secret } from '../../src/config/secret.ts';
import { lostBaseSettingsSchema } from '../../src/inventory/lost-bases.ts';
import { waitingPeriodMs } from '../../src/inventory/waiting-period.ts';
import { worldSchema } from '../../src/simulator/world/schema.ts';
import { northToSouth, readSites } from '../features/links/support/two-sites.ts';
import { buildWorld } from '../features/replication/support/small-world.ts';
import { reservePort } from '../support/reserve-port.ts';
import { openDashboard, type Dashboard } from './support/open-dashboard.ts';
import { createToken, signIn } from './support/tokens.ts';

const listTitles = (page: Page) => page.locator('.problem h2').allInnerTexts();

async function mutate({ url }: Dashboard, name: string, input: string, token?: string) {
  const response = await fetch(`${url}/graphql`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', ...(token && { authorization: `Bearer ${token}` }) },
    body: JSON.stringify({ query: `mutation { ${name}(input: { ${input} }) { userErrors { message } } }` }),
  });
  expect(await response.json()).toEqual({ data: { [name]: { userErrors: [] } } });
}

test('a class that loses its base says so, and the note about its last copies can be unfolded', async () => {
  const dashboard = await openDashboard({
    world: worldSchema.parse(buildWorld({ storage: 'data', local: 2, shared: 0 })),
    speed: 200,
    config: { replicateAtStart: false },
  });
  onTestFinished(() => dashboard.close());
  const { jobs, store } = dashboard.hub();
  await mutate(dashboard, 'scanCluster', 'clusterId: "lab"');
  await mutate(dashboard, 'createClass', 'name: "Networks", clusterId: "lab", sourceVmid: 9000');
  await mutate(
    dashboard,
    'registerClassTemplate',
    'classId: 1, vmid: 9001, sourceVmid: 9000, replicate: true',
  );
  await mutate(dashboard, 'replicate', 'clusterId: "lab"');
  await jobs?.settled();
  const page = await dashboard.open('/classes/1');
  await page.getByText('has registered base templates').waitFor();

  await dashboard.simulator.control({ do: 'remove-guest', cluster: 'lab', vmid: 9001 });
  await dashboard.simulator.control({ do: 'broadcast', cluster: 'lab' });
  await mutate(dashboard, 'scanCluster', 'clusterId: "lab"');
  await page.getByText('No base', { exact: true }).waitFor();
  expect(await page.getByText(/has registered base templates|Bases only/).count()).toBe(0);
  await page.getByText('1 note', { exact: true }).click();
  await page.getByRole('heading', { name: 'Copies of a base kept' }).waitFor();
  expect(await page.getByRole('button', { name: 'Acknowledge' }).count()).toBe(0);

  const overview = await dashboard.open('/');
  await overview.getByText('1 note', { exact: true }).waitFor();
  expect(await overview.locator('.headline.good').count()).toBe(1);
  expect(await listTitles(overview)).toEqual([]);
  await overview.getByText('1 note', { exact: true }).click();
  await overview.getByText('make a full clone').waitFor();

  const { settings } = await store.prisma.class.findUniqueOrThrow({ where: { id: 1 } });
  const { lostBase } = lostBaseSettingsSchema.parse(JSON.parse(settings));
  if (!lostBase) throw new Error('The scan did not record the loss.');
  const backdated = { ...JSON.parse(settings), lostBase: { ...lostBase, at: lostBase.at - waitingPeriodMs } };
  await store.prisma.class.update({ where: { id: 1 }, data: { settings: JSON.stringify(backdated) } });
  await dashboard.hub().replicator?.pause('lab');
  await page.getByRole('heading', { name: 'Class has no base' }).waitFor();
  expect(await listTitles(page)).toHaveLength(2);

  // Teachers may not ask for problems.
  const adminToken = await createToken(dashboard, { name: 'admin', role: 'ADMIN' });
  const token = await createToken(dashboard, { name: 'grace', role: 'TEACHER', adminToken });
  await mutate(dashboard, 'createClass', 'name: "Linux", clusterId: "lab", sourceVmid: 9000', token);
  const teacher = await signIn(dashboard, '/classes/2', token);
  await teacher.getByRole('heading', { name: 'Details' }).waitFor();
  await teacher.getByText('Loading…').waitFor({ state: 'detached' });
  expect(await teacher.getByRole('alert').count()).toBe(0);
  expect(dashboard.violations).toEqual([]);
});

test('the links page shows the problem of a link for as long as it lasts, and no others', async () => {
  const link = northToSouth({ endpoints: [{ host: '127.0.0.1', port: await reservePort() }] });
  const dashboard = await openDashboard({
    world: worldSchema.parse(await readSites()),
    config: {
      links: [{ ...link, token: new Secret(link.token.reveal()), rules: {} }],
      replicateAtStart: false,
    },
  });
  onTestFinished(() => dashboard.close());
  await dashboard.hub().replicator?.pause('south');
  const page = await dashboard.open('/links');
  await page.getByText('Enabled', { exact: true }).waitFor();
  await mutate(dashboard, 'pauseLink', 'fromClusterId: "north", toClusterId: "south"');
  const card = page.getByRole('region', { name: 'Problems' });
  await card.getByRole('heading', { name: 'Link paused' }).waitFor();
  expect(await listTitles(page)).toHaveLength(1);
  await card.getByRole('button', { name: 'Resume' }).click();
  await page.getByRole('heading', { name: 'Link paused' }).waitFor({ state: 'detached' });

  // The problem names the target, which this token may not see.
  await mutate(dashboard, 'pauseLink', 'fromClusterId: "north", toClusterId: "south"');
  const adminToken = await createToken(dashboard, { name: 'admin', role: 'ADMIN' });
  const token = await createToken(dashboard, {
    name: 'north',
    role: 'VIEWER',
    clusterIds: ['north'],
    adminToken,
  });
  const restricted = await signIn(dashboard, '/links', token);
  await restricted.getByText('No links configured').waitFor();
  await restricted.getByText('Loading…').waitFor({ state: 'detached' });
  expect(await listTitles(restricted)).toEqual([]);
  expect(await restricted.getByRole('alert').count()).toBe(0);
  expect(dashboard.violations).toEqual([]);
});
