/** What people do on the pages, from the button to what came of it in the simulated clusters. */
import { createServer, type Server } from 'node:http';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { openDashboard, type Dashboard } from './support/open-dashboard.ts';

describe('somebody', { timeout: 120_000 }, () => {
  let dashboard: Dashboard;
  let page: Page;
  let receiver: Server;
  const received: string[] = [];
  beforeAll(async () => {
    receiver = createServer((request, response) => {
      received.push(String(request.headers['x-template-hub-event']));
      response.writeHead(204).end();
    }).listen(0, '127.0.0.1');
    dashboard = await openDashboard({ speed: 5, config: { webhookAllow: ['127.0.0.1'] } });
    page = await dashboard.open('/');
  });
  afterAll(async () => {
    await dashboard.close();
    receiver.close();
  });

  const go = (path: string) => page.goto(`${dashboard.url}${path}`);
  const press = (name: string | RegExp) => page.getByRole('button', { name }).first().click();
  const sheet = () => page.getByRole('dialog');
  const see = (text: string | RegExp, timeout = 60_000) =>
    page.locator('body').getByText(text).first().waitFor({ timeout });

  test('cancels a run that is under way, and has it done again', async () => {
    await go('/runs');
    await page.getByRole('link', { name: 'Replication' }).first().click();
    await press('Cancel');
    await sheet().getByRole('button', { name: 'Cancel' }).click();
    await sheet().getByText('Begun.').waitFor();
    await page.keyboard.press('Escape');
    await see('cancelled');
    dashboard.speedUp(200);
    await press('Try again');
    await sheet().getByRole('button').last().click();
    await sheet().getByText('Begun.').waitFor();
    await dashboard.hub().replicator?.settled();
  });

  test('copies a single cell after seeing what that means', async () => {
    await dashboard.hub().replicator?.settled();
    await go('/templates');
    await page.getByRole('button', { name: 'debian-12 on alpha2: replica' }).click();
    await press('Remove this replica');
    await sheet().getByText('1 template would be removed').waitFor();
    await sheet().getByRole('button', { name: 'Remove' }).click();
    await sheet().getByText('Begun.').waitFor();
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'debian-12 on alpha2: missing' }).click();
    await press('Copy to this node');
    await sheet().getByText('1 copy, 8 GiB').waitFor();
    await sheet().getByRole('button', { name: 'Start' }).click();
    await sheet().getByText('Begun.').waitFor();
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'debian-12 on alpha2: replica' }).waitFor({ timeout: 60_000 });
  });

  test('pauses a cluster, and lets it go on', async () => {
    await go('/clusters/alpha');
    await press('Pause replication');
    await see('Replication was paused');
    await press('Resume replication');
    await page.getByRole('button', { name: 'Pause replication' }).waitFor();
  });

  test('changes a policy, with its plan beside it while typing', async () => {
    const readSource = async () =>
      (await dashboard.hub().replicator?.readPolicies(['beta']))?.get('beta')?.source;
    await go('/clusters/beta?view=policy');
    await page.getByLabel('Never to these nodes').fill('beta3');
    await see('rocky-9 on beta3: not possible → not wanted');
    expect(await readSource()).toBe('DEFAULT');
    const other = await dashboard.open('/clusters/beta?view=policy');
    await other.getByLabel('Never to these nodes').fill('beta2');
    await press('Save the policy');
    await expect.poll(readSource).toBe('STORED');
    await other.getByText('Somebody has set another policy').waitFor();
    await other.context().close();
    await press('Back to the clusters file');
    await sheet().getByRole('button', { name: 'Back to the clusters file' }).click();
    await expect.poll(readSource).toBe('DEFAULT');
  });

  test('makes a class, its machines, and deletes it', async () => {
    await go('/classes');
    await page
      .getByRole('link', { name: 'New class' })
      .or(page.getByRole('button', { name: 'New class' }))
      .click();
    await page.getByLabel('Name', { exact: true }).fill('Databases');
    await page.getByLabel('Students', { exact: true }).fill('2');
    // What would be made stands beside the form before anything is booked.
    await page.locator('aside').getByText('Databases-2 on').waitFor();
    await press('Book the class');
    await sheet()
      .getByText(/would be made/)
      .waitFor();
    await sheet().getByRole('button', { name: 'Start' }).click();
    await sheet().getByText('Begun.').waitFor();
    await page.keyboard.press('Escape');
    await see('ready');
    await press('Delete class');
    await sheet()
      .getByText(/would go/)
      .waitFor();
    const name = sheet().getByRole('textbox');
    if (await name.count()) await name.fill('Databases');
    await sheet()
      .getByRole('button', { name: /Delete|Start/ })
      .click();
    await sheet().getByText('Begun.').waitFor();
    await page.keyboard.press('Escape');
    await see('deleted');
  });

  test('makes a webhook, and tests it', async () => {
    const address = receiver.address();
    const port = address !== null && typeof address === 'object' ? address.port : 0;
    await go('/settings?view=webhooks');
    await press('New webhook');
    await sheet().getByLabel('Where').fill(`http://127.0.0.1:${port}/`);
    await sheet().getByRole('button').last().click();
    await press('Test');
    await see(/^Taken, status 204/);
    expect(received).toContain('TEST');
  });

  test('does all that without a request to others, or a breach of the policy', () => {
    expect(dashboard.violations).toEqual([]);
  });
});
