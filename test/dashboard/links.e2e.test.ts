/** Tests the Links page and the links section of the cluster page. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Secret } from '../../src/config/secret.ts';
import { worldSchema } from '../../src/simulator/world/schema.ts';
import { northToSouth, readSites } from '../features/links/support/two-sites.ts';
import { reservePort } from '../support/reserve-port.ts';
import { openDashboard, type Dashboard } from './support/open-dashboard.ts';

describe('links in the dashboard', () => {
  let dashboard: Dashboard;
  beforeAll(async () => {
    const link = northToSouth({ endpoints: [{ host: '127.0.0.1', port: await reservePort() }] });
    dashboard = await openDashboard({
      world: worldSchema.parse(await readSites()),
      config: {
        links: [
          { ...link, token: new Secret(link.token.reveal()), rules: { bandwidthLimit: 1536, bridge: 'lan' } },
        ],
        replicateAtStart: false,
      },
    });
  });
  afterAll(() => dashboard.close());

  test('are listed in both the incoming and outgoing directions', async () => {
    const page = await dashboard.open('/clusters/south');
    const row = page.getByRole('table', { name: 'Links to other clusters' }).getByRole('row').last();
    await expect.poll(() => row.innerText()).toContain('All originals');
    await page.goto(`${dashboard.url}/clusters/north`);
    await row.getByRole('button', { name: 'Preview transfers' }).click();
    const sheet = page.getByRole('dialog', { name: /north.* → .*south/i });
    // No server listens on the link's endpoint.
    await expect.poll(() => sheet.innerText()).toContain('Cannot connect to cluster south');
    expect(dashboard.violations).toEqual([]);
  });

  test('show their rules and can be paused and resumed', async () => {
    const page = await dashboard.open('/');
    await page.getByRole('navigation').getByRole('link', { name: 'Links' }).click();
    await page.getByRole('button', { name: 'Pause' }).click();
    await page.getByText('Paused', { exact: true }).waitFor();
    await page.getByRole('table').getByRole('button', { name: 'Resume' }).click();
    await page.getByText('Enabled', { exact: true }).waitFor();
    await page.getByRole('button', { name: 'View rules' }).click();
    expect(await page.getByRole('dialog').innerText()).toMatch(/\* → lan[^]*1\.5 MiB\/s/);
  });

  test('say that a transfer is failing while it is retried', async () => {
    const { prisma } = dashboard.hub().store;
    // No worker takes up the step of a finished run.
    const run = await prisma.replicationRun.create({
      data: { clusterId: 'north', trigger: 'MUTATION', status: 'FINISHED' },
    });
    await prisma.replicationStep.create({
      data: {
        runId: run.id,
        clusterId: 'north',
        remoteClusterId: 'south',
        kind: 'TRANSFER',
        phase: 'MIGRATING',
        guestKind: 'QEMU',
        token: 'stalled',
        name: 'gold',
        sourceVmid: 9000,
        targetNode: 'north1',
        method: 'REMOTE_MIGRATE',
        attempts: 2,
        errorMessage: 'No route to host',
      },
    });
    const page = await dashboard.open('/links');
    const row = page.getByRole('table').getByRole('row').last();
    await row.getByText('Retrying', { exact: true }).waitFor();
    expect(await row.innerText()).toContain('No route to host');
  });

  test('say that queued transfers continue while paused, and lead to their run', async () => {
    const page = await dashboard.open('/links');
    await page.getByRole('button', { name: 'Pause' }).click();
    await page.getByText('Queued transfers continue').waitFor();
    await page.getByRole('link', { name: /^Cancel in run/ }).click();
    await page.waitForURL(/\/runs\/\d+$/);
  });
});
