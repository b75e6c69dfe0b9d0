/** Tests user actions end to end against simulated clusters. */
import { createServer, type Server } from 'node:http';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { confirmDialog, press, pressInDialog } from './support/buttons.ts';
import { openDashboard, type Dashboard } from './support/open-dashboard.ts';

describe('the dashboard', () => {
  let dashboard: Dashboard;
  let page: Page;
  let receiver: Server;
  const received: string[] = [];
  beforeAll(async () => {
    receiver = createServer((request, response) => {
      received.push(String(request.headers['x-template-hub-event']));
      response.writeHead(204).end();
    }).listen(0, '127.0.0.1');
    dashboard = await openDashboard({
      speed: 200,
      config: { replicateAtStart: false, webhookAllowedHosts: ['127.0.0.1'] },
    });
    page = await dashboard.open('/');
  });
  afterAll(async () => {
    await dashboard.close();
    receiver.close();
  });

  const go = (path: string) => page.goto(`${dashboard.url}${path}`);
  const sheet = () => page.getByRole('dialog');
  const waitForText = (text: string | RegExp) => page.locator('body').getByText(text).first().waitFor();

  test('cancels an active run and retries it', async () => {
    const { replicator, jobs } = dashboard.hub();
    await replicator?.request({ clusterId: 'beta', trigger: 'MUTATION' });
    await jobs?.settled();
    // The run cannot end before it is cancelled.
    const fault = { kind: 'task-hangs', type: 'qmclone' } as const;
    await dashboard.simulator.control({ do: 'fault-on', cluster: 'alpha', fault });
    await replicator?.request({ clusterId: 'alpha', trigger: 'MUTATION' });
    await go('/runs');
    await page
      .getByRole('region', { name: 'Active runs' })
      .getByRole('link', { name: / to \d nodes$/ })
      .click();
    await press(page, 'Cancel run');
    await pressInDialog(page, 'Cancel run');
    await page.locator('.page-header').getByText('Cancelled').waitFor();
    await dashboard.simulator.control({ do: 'fault-off', cluster: 'alpha' });
    await press(page, 'Retry');
    await page.getByRole('link', { name: /^Retried as run/ }).click();
    await waitForText('Started by');
    await dashboard.hub().jobs?.settled();
  });

  test('removes and recreates a single replica after showing a preview', async () => {
    await dashboard.hub().jobs?.settled();
    await go('/');
    await page.getByRole('button', { name: 'debian-12 on alpha2: Synced' }).click();
    await pressInDialog(page, 'Remove this replica');
    await sheet().getByText('1 replica would be removed').waitFor();
    await pressInDialog(page, 'Remove replicas');
    await page.getByRole('button', { name: 'debian-12 on alpha2: Missing' }).click();
    await pressInDialog(page, 'Copy to this node');
    await sheet().getByText('1 copy, 8 GiB').waitFor();
    await pressInDialog(page, 'Start replication');
    await page.getByRole('button', { name: 'debian-12 on alpha2: Synced' }).waitFor();
  });

  test('offers to replicate a whole cluster only while there is something to copy', async () => {
    await go('/');
    const matrix = page.getByRole('grid', { name: 'beta' });
    await matrix.locator('.cell.state-PRESENT').first().click();
    await pressInDialog(page, 'Remove this replica');
    await pressInDialog(page, 'Remove replicas');
    await matrix.locator('.cell.state-MISSING').waitFor();
    await go('/clusters/beta');
    await press(page, 'Replicate now');
    await expect.poll(() => sheet().textContent()).toContain('beta3 is offline');
    await pressInDialog(page, 'Start replication');
    await sheet().waitFor({ state: 'detached' });
    await dashboard.hub().jobs?.settled();
    await page.getByText('Replicate now').waitFor({ state: 'detached' });
  });

  test('pauses and resumes replication of a cluster', async () => {
    await go('/clusters/alpha');
    await press(page, 'Pause replication');
    await waitForText('Replication was paused');
    await press(page, 'Resume replication');
    await page.getByRole('button', { name: 'Pause replication' }).waitFor();
  });

  test('lets the user edit a replication policy', async () => {
    const readSource = async () =>
      (await dashboard.hub().replicator?.readPolicies(['beta']))?.get('beta')?.source;
    await go('/clusters/beta?view=policy');
    await page.getByLabel('Add node').selectOption('beta3');
    await waitForText('rocky-9 on beta3: Blocked → Excluded');
    expect(await readSource()).toBe('DEFAULT');
    const other = await dashboard.open('/clusters/beta?view=policy');
    await other.getByLabel('Excluded nodes').fill('beta2');
    await press(page, 'Save policy');
    await expect.poll(readSource).toBe('STORED');
    await other.getByText('A setting changed while you were editing').waitFor();
    expect(await other.getByRole('button', { name: 'Save policy' }).isDisabled()).toBe(true);
    await press(other, 'Use my value');
    await other.getByRole('button', { name: 'Save policy' }).click({ trial: true });
    await other.context().close();
    await press(page, 'Reset policy');
    await pressInDialog(page, 'Reset policy');
    await expect.poll(readSource).toBe('DEFAULT');
  });

  test('sorts the template list on the server', async () => {
    await go('/templates');
    await press(page, 'VMID');
    await press(page, 'VMID');
    const { _max: highest } = await dashboard.hub().store.prisma.template.aggregate({ _max: { vmid: true } });
    await expect.poll(() => page.locator('[data-name=VMID]').first().innerText()).toBe(String(highest.vmid));
  });

  test('removes the replicas of a template and excludes the template from replication', async () => {
    await go('/templates/alpha/9000');
    const lineage = page.getByRole('region', { name: 'Lineage' });
    await lineage.getByText('2 replicas').waitFor();
    await press(page, 'Remove replicas');
    await sheet().getByLabel('Exclude these templates').check();
    await pressInDialog(page, 'Remove and exclude');
    await lineage.getByText('0 replicas').waitFor();
    await go('/');
    await expect.poll(() => page.getByRole('button', { name: /^debian-12 on .*: Excluded/ }).count()).toBe(2);
  });

  test('approves only the pending removals that the dialog lists', async () => {
    const { store, jobs } = dashboard.hub();
    await jobs?.settled();
    const defer = (vmid: number) =>
      store.prisma.pendingRemoval.create({
        data: {
          clusterId: 'beta',
          vmid,
          name: `old-${vmid}`,
          node: 'beta1',
          cause: 'ORPHANED',
          basis: 'build',
          passedGate: false,
          needsApproval: true,
          reasonCode: 'MANY_BUILDS',
          reason: 'Many builds would be removed.',
        },
      });
    await defer(7001);
    await go('/clusters/beta');
    await press(page, 'Approve removals');
    await sheet().getByText('old-7001').waitFor();
    // The card that contains the dialog must not move it off center.
    const { y = 0, height = 0 } = (await sheet().boundingBox()) ?? {};
    expect(2 * y + height).toBeCloseTo(page.viewportSize()?.height ?? NaN, -2);
    await defer(7002);
    await store.prisma.cluster.update({ where: { id: 'beta' }, data: { lastScanAt: new Date() } });
    await waitForText('old-7002');
    await pressInDialog(page, 'Approve deletion');
    await sheet().waitFor({ state: 'detached' });
    expect(await store.prisma.pendingRemoval.findMany({ orderBy: { vmid: 'asc' } })).toMatchObject([
      { vmid: 7001, needsApproval: false },
      { vmid: 7002, needsApproval: true },
    ]);
  });

  test('creates a webhook and sends a test delivery', async () => {
    const address = receiver.address();
    const port = address !== null && typeof address === 'object' ? address.port : 0;
    await go('/settings?view=webhooks');
    await press(page, 'New webhook');
    await sheet().getByLabel('URL').fill(`http://127.0.0.1:${port}/`);
    await confirmDialog(page, 'Save webhook');
    await press(page, 'Test');
    await waitForText(/^Delivered \(HTTP 204\)/);
    expect(received).toContain('TEST');
  });

  test('causes no external requests, CSP violations or page errors', () => {
    expect(dashboard.violations).toEqual([]);
  });
});
