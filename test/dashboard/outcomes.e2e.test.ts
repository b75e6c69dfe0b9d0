/** Tests that actions report what happened, that forms advise in their own terms, and that typed text is kept. */
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { startReceiver, type Receiver } from '../webhooks/support/receiver.ts';
import { chooseFromMenu, confirmDialog, press, pressInDialog } from './support/buttons.ts';
import { cutRequests, loseNextResponse } from './support/network.ts';
import { openDashboard, type Dashboard } from './support/open-dashboard.ts';
import { createToken, signIn } from './support/tokens.ts';

let dashboard: Dashboard;
let page: Page;
let token: string;
let receiver: Receiver;

beforeAll(async () => {
  receiver = await startReceiver();
  receiver.react = () => 500;
  dashboard = await openDashboard({
    speed: 200,
    config: { replicateAtStart: false, scanInterval: 0, webhookAllowedHosts: ['127.0.0.1'] },
  });
  await dashboard.hub().replicator?.scan();
  token = await createToken(dashboard, { name: 'ada', role: 'ADMIN' });
  page = await signIn(dashboard, '/', token);
  await sheet().waitFor({ state: 'detached' });
});
afterEach(() => dashboard.hub().jobs?.settled());
afterAll(async () => {
  await dashboard.close();
  await receiver.close();
});

const go = (path: string) => page.goto(`${dashboard.url}${path}`);
const sheet = () => page.getByRole('dialog');
const toast = () => page.locator('.toast');
const prisma = () => dashboard.hub().store.prisma;
const readAudit = (action: string) =>
  prisma().auditEvent.findFirst({ where: { action }, orderBy: { id: 'desc' } });

/** Resolves to the link of the next toast. The page itself watches for it, because a toast of success expires. */
function readNextToastLink(): Promise<string> {
  return page.evaluate(() => {
    const { promise, resolve } = Promise.withResolvers<string>();
    const observer = new MutationObserver(() => {
      const link = document.querySelector<HTMLAnchorElement>('.toast a');
      if (link) resolve(link.href);
    });
    observer.observe(document.body, { childList: true, subtree: true });
    return promise;
  });
}

/** Leaves rocky-9 as the only template that lacks a copy. */
async function removeRockyReplicas(): Promise<void> {
  const { replicator, jobs } = dashboard.hub();
  await replicator?.request({ trigger: 'MUTATION' });
  await jobs?.settled();
  await replicator?.removeReplicas({ clusterId: 'beta', sourceVmids: [8000], trigger: 'MUTATION' });
  await jobs?.settled();
}

describe('an action shows its real outcome', () => {
  test("the server's warning is shown before and after a policy is saved", async () => {
    await go('/clusters/beta?view=policy');
    const { promise: released, resolve: release } = Promise.withResolvers<void>();
    await page.route('**/graphql', async (route) => {
      if (route.request().postData()?.includes('BETA2')) await released;
      await route.continue();
    });
    await page.getByLabel('Excluded nodes').fill('BETA2');
    await page.getByRole('button', { name: 'Discard changes' }).waitFor();
    expect.soft(await page.getByRole('button', { name: 'Save policy' }).isDisabled()).toBe(true);
    release();
    await page.getByRole('complementary').getByText('did you mean "beta2"?').waitFor();
    await page.unrouteAll({ behavior: 'wait' });
    await press(page, 'Save policy');
    await toast().getByText('did you mean "beta2"?').waitFor();
    expect(await toast().innerText()).toContain('“Excluded nodes” refers to');
    await dashboard.hub().replicator?.resetPolicy('beta');
  });

  test('a failed webhook test is a failure, which ends when the webhook is saved', async () => {
    await go('/settings?view=webhooks');
    await press(page, 'New webhook');
    await page.getByLabel('URL').fill(receiver.url);
    await confirmDialog(page, 'Save webhook');
    await press(page, 'Test');
    await expect.poll(() => readAudit('testWebhook')).toMatchObject({ outcome: 'FAILED' });
    await toast().getByText('The test failed').waitFor();
    await press(page, 'Edit');
    await confirmDialog(page, 'Save webhook');
    await expect.poll(() => page.getByText('The test failed').count()).toBe(0);
  });

  test('a run links to its retry, and is not retried twice', async () => {
    const { replicator, jobs } = dashboard.hub();
    // The run cannot end before it is cancelled.
    const fault = { kind: 'task-hangs', type: 'qmclone' } as const;
    await dashboard.simulator.control({ do: 'fault-on', cluster: 'alpha', fault });
    const [run] = (await replicator?.request({ clusterId: 'alpha', trigger: 'MUTATION' })) ?? [];
    await expect.poll(() => prisma().replicationStep.count({ where: { runId: run?.id } })).toBeGreaterThan(0);
    await go(`/runs/${run?.id}`);
    await press(page, 'Cancel run');
    await confirmDialog(page, 'Cancel run');
    await jobs?.settled();
    await dashboard.simulator.control({ do: 'fault-off', cluster: 'alpha' });
    await press(page, 'Retry');
    await page.getByRole('link', { name: /^Retried as run \d+$/ }).waitFor();
    expect(await page.getByRole('button', { name: 'Retry' }).count()).toBe(0);
    await jobs?.settled();
    await expect(jobs?.retry(run?.id ?? 0, 'MUTATION')).rejects.toMatchObject({ code: 'NOTHING_TO_RETRY' });
  });

  test('"View run" opens the run that copies', async () => {
    await removeRockyReplicas();
    await go('/');
    await page.getByRole('checkbox', { name: 'debian-12' }).check();
    await page.getByRole('checkbox', { name: 'rocky-9' }).check();
    await press(page, 'Replicate');
    const [path] = await Promise.all([readNextToastLink(), confirmDialog(page, 'Start replication')]);
    await dashboard.hub().jobs?.settled();
    const run = await prisma().replicationRun.findUnique({ where: { id: Number(path.split('/').at(-1)) } });
    expect(run).toMatchObject({ clusterId: 'beta', stepsDone: 1 });
  });

  test('the preview of a policy compares with the current plan', async () => {
    await removeRockyReplicas();
    await go('/clusters/beta?view=policy');
    await page.getByText('Full plan').waitFor();
    await dashboard.hub().replicator?.request({ clusterId: 'beta', trigger: 'MUTATION' });
    await dashboard.hub().jobs?.settled();
    await page.getByLabel('Bandwidth (MiB/s)').fill('50');
    await page.getByText('The planned copies stay the same.').waitFor();
    await press(page, 'Discard changes');
  });

  // Rejected credentials are not tried again for a while, so the later tests use the other cluster.
  test('a failed scan is a failure, in the audit log too', async () => {
    const fault = { kind: 'refuse', status: 401, reason: 'invalid token value' } as const;
    await dashboard.simulator.control({ do: 'fault-on', cluster: 'beta', fault });
    await go('/clusters/beta');
    await page.locator('.page-header').getByRole('button', { name: 'Scan now' }).click();
    expect(await toast().innerText()).toContain('The scan failed');
    await expect.poll(() => readAudit('scanCluster')).toMatchObject({ outcome: 'FAILED' });
  });
});

describe('a form advises in its own terms', () => {
  test('the error of a bandwidth has the unit of its field', async () => {
    await go('/clusters/alpha?view=policy');
    await page.getByLabel('Bandwidth (MiB/s)').fill('1,5');
    const error = page.locator('.field-error');
    expect(await error.innerText()).toMatch(/^Bandwidth \(MiB\/s\) must be .*1\.5/);
    expect(await page.locator('main').innerText()).not.toContain('KiB/s');
    await page.getByLabel('Bandwidth (MiB/s)').fill('');
    await page.getByText('Replica storage, names and tags').click();
    await page.getByLabel('First VMID').fill('5');
    await page.getByLabel('Last VMID').fill('500');
    await error.getByText('First VMID must be at least 100.').waitFor();
    await press(page, 'Discard changes');
  });

  test('an error names its field by the label, and is shown once', async () => {
    await go('/settings?view=tokens');
    await press(page, 'New token');
    await sheet().getByLabel('Name').fill('old');
    await sheet().getByLabel('Expires').fill('2020-01-01');
    await pressInDialog(page, 'New token');
    await sheet().getByRole('alert').waitFor();
    const errors = await sheet().getByText('must be').allInnerTexts();
    expect(errors).toEqual([expect.stringMatching(/^Expires must be /)]);
    await confirmDialog(page, 'Close');
  });

  test('the mode of a policy decides whether templates are selected', async () => {
    await go('/clusters/alpha?view=policy');
    await page.getByLabel('Replication mode').selectOption('Selected templates');
    await page.getByLabel('Included templates').fill('debian-12');
    await page.getByRole('button', { name: 'Discard changes' }).waitFor();
    await page.getByLabel('Replication mode').selectOption('All templates');
    await page.getByText('Edit a field to preview its effect').waitFor();
  });

  test('revoking the token of the session has a warning', async () => {
    await go('/settings?view=tokens');
    await press(page, 'Revoke');
    expect(await sheet().innerText()).toContain('You are signed in with this token');
  });
});

describe('a failed request says so, and can be repeated', () => {
  test('in a preview and in the action, whose outcome is unknown', async () => {
    await go('/');
    const cell = page.getByRole('button', { name: /^debian-12 on alpha2/ });
    await cell.click();
    const reconnect = await cutRequests(page, '**/graphql');
    await pressInDialog(page, 'Remove this replica');
    await sheet().getByRole('alert').getByText('Cannot reach the server').waitFor();
    await pressInDialog(page, 'Try again');
    reconnect();
    await sheet().getByText('1 replica would be removed').waitFor();
    await loseNextResponse(page, 'removeReplicas');
    await pressInDialog(page, 'Remove replicas');
    await sheet().getByRole('alert').getByText('the outcome is unknown').waitFor();
    await confirmDialog(page, 'Close');
    await expect.poll(() => cell.evaluate((element) => element === document.activeElement)).toBe(true);
  });

  test('a class is created once, although the first response was lost', async () => {
    await go('/classes?new=yes');
    await page.getByLabel('Name', { exact: true }).fill('Linux');
    await page.getByLabel('Students', { exact: true }).fill('Anna Berg');
    await page.getByText('would be created').waitFor();
    await loseNextResponse(page, 'createClass');
    await press(page, 'Create class');
    await page.getByRole('alert').waitFor();
    await press(page, 'Create class');
    await page.getByRole('heading', { name: 'Linux' }).waitFor();
    expect(await prisma().class.count()).toBe(1);
  });

  test('when signing out', async () => {
    await go('/');
    await cutRequests(page, '**/auth/logout');
    await chooseFromMenu(page, 'ada', 'Sign out');
    await page.getByRole('alert').getByText('You may still be signed in').waitFor();
  });

  test('when signing in', async () => {
    const visitor = await dashboard.open('/');
    onTestFinished(() => visitor.context().close());
    const submit = async (text: string, message: string) => {
      await visitor.getByRole('dialog').locator('input').fill(text);
      await visitor.keyboard.press('Enter');
      await visitor.getByRole('alert').getByText(message).waitFor();
    };
    await submit('тoken', 'characters that no token has');
    await submit('wrong', 'Invalid token');
    expect(await visitor.getByRole('dialog').innerText()).not.toContain('Bearer');
    const reconnect = await cutRequests(visitor, '**/auth/session');
    await submit(token, 'Cannot reach the server');
    reconnect();
    await visitor.getByRole('dialog').locator('input').fill(`“${token}\u{200B}”`);
    await visitor.keyboard.press('Enter');
    await visitor.getByRole('dialog').waitFor({ state: 'detached' });
  });
});

describe('what someone has typed is kept', () => {
  test('when the data of the page is refreshed', async () => {
    await go('/settings?view=audit&outcome=DONE');
    await page.getByLabel('Actor').pressSequentially('ada');
    const refreshed = page.waitForResponse((response) => response.url().includes('Audit'));
    await dashboard.hub().replicator?.scan('alpha');
    await refreshed;
    await page.getByLabel('Actor').pressSequentially(' l');
    expect(await page.getByLabel('Actor').inputValue()).toBe('ada l');
  });

  test('in another tab of the page, and after a reload', async () => {
    await go('/clusters/alpha?view=policy');
    await page.getByLabel('Excluded nodes').fill('alpha3');
    await press(page, 'State');
    await press(page, 'Replication policy');
    expect(await page.getByLabel('Excluded nodes').inputValue()).toBe('alpha3');
    await page.reload();
    expect(await page.getByLabel('Excluded nodes').inputValue()).toBe('alpha3');
    await press(page, 'Discard changes');
    await page.reload();
    expect(await page.getByLabel('Excluded nodes').inputValue()).toBe('');
  });

  test('after a drag, a click beside the dialog, the Back button or one press of Escape', async () => {
    await go('/classes');
    await page.getByRole('link', { name: 'Linux' }).click();
    await press(page, 'Add students');
    const roster = sheet().getByLabel('Students', { exact: true });
    await roster.fill('Ben Okafor');
    await roster.hover();
    await page.mouse.down();
    await page.mouse.move(2, 2);
    await page.mouse.up();
    await page.mouse.click(2, 2);
    const dismissal = page.waitForEvent('dialog').then((question) => question.dismiss());
    await Promise.all([dismissal, page.evaluate(() => history.back())]);
    await page.keyboard.press('Escape');
    await sheet().getByText('to discard').waitFor();
    expect(await roster.inputValue()).toBe('Ben Okafor');
    await page.keyboard.press('Escape');
    await sheet().waitFor({ state: 'detached' });
  });
});

test('causes no external requests, CSP violations or page errors', () => {
  expect(dashboard.violations).toEqual([]);
});
