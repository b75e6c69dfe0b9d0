/** Tests that nobody is stranded, that people find things by what they know, and that each page's query runs. */
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { Secret } from '../../src/config/secret.ts';
import { worldSchema } from '../../src/simulator/world/schema.ts';
import { buildTemplate, buildWorld } from '../features/replication/support/small-world.ts';
import { createOidcConfig } from '../server/auth/oidc-config.ts';
import { startIssuer, type TestIssuer } from '../support/issuer.ts';
import { intercept } from './support/network.ts';
import { openDashboard, type Dashboard } from './support/open-dashboard.ts';
import { createToken, signIn } from './support/tokens.ts';

const apiToken = 'a-token-that-is-long-enough-for-this-test';
const accounts = {
  ann: { preferred_username: 'Änn.Smith', groups: ['staff'], clusters: '*' },
  eve: { groups: [], clusters: '*' },
  lost: { groups: ['staff'], clusters: ['elsewhere'] },
};

const createLocal = (vmid: number, name: string) => ({
  ...buildTemplate(vmid, 'pve1', { storage: 'local-lvm', bytes: 2 ** 20 }),
  name,
});

/** These templates only fill the first page, and are not copied. */
const otherNames = Array.from({ length: 54 }, (_, index) => `${index % 2 ? 'Win' : 'app'}-${index}`);

function createWorld() {
  const others = otherNames.map((name, index) => ({
    ...buildTemplate(9500 + index, 'pve1', { storage: 'nas', bytes: 2 ** 20 }),
    name,
  }));
  const guests = [createLocal(9000, 'noble'), createLocal(9001, 'rocky-9'), ...others];
  const [cluster] = buildWorld({ local: 0, shared: 0 }).clusters;
  return worldSchema.parse({ clusters: [{ ...cluster, guests }] });
}

let issuer: TestIssuer;
let dashboard: Dashboard;
let admin: Page;
beforeAll(async () => {
  issuer = await startIssuer({ accounts });
  dashboard = await openDashboard({
    world: createWorld(),
    speed: 200,
    config: {
      apiToken: new Secret(apiToken),
      oidc: createOidcConfig(issuer),
      replicateAtStart: false,
      scanInterval: 3_600_000,
      webhookAllowedHosts: ['127.0.0.1'],
    },
  });
  await mutate('scanCluster(input: { clusterId: "lab" })');
  await mutate('replicate(input: { clusterId: "lab", vmids: [9000, 9001] })');
  await dashboard.hub().jobs?.settled();
  admin = await signIn(dashboard, '/runs', apiToken);
  await admin.getByRole('heading', { name: 'History' }).waitFor();
});
afterAll(async () => {
  await dashboard.close();
  await issuer.close();
});

const prisma = () => dashboard.hub().store.prisma;
const go = (path: string) => admin.goto(`${dashboard.url}${path}`);
const readText = (page: Page) => page.locator('body').innerText();
const readRows = (table: string) =>
  admin.getByRole('table', { name: table }).locator('tbody tr').allInnerTexts();

async function open(path: string): Promise<Page> {
  const page = await dashboard.open(path);
  onTestFinished(() => page.context().close());
  return page;
}

async function execute(query: string) {
  const response = await fetch(`${dashboard.url}/graphql`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', authorization: `Bearer ${apiToken}` },
    body: JSON.stringify({ query }),
  });
  const schema = z.object({ data: z.unknown().optional(), errors: z.unknown().optional() });
  return schema.parse(await response.json());
}

async function mutate(field: string): Promise<void> {
  const result = await execute(`mutation { payload: ${field} { userErrors { message } } }`);
  expect(result).toEqual({ data: { payload: { userErrors: [] } } });
}

async function signInAs(user: string, path = '/runs'): Promise<Page> {
  issuer.user = user;
  const page = await open(path);
  await page.getByRole('link', { name: 'Sign in with single sign-on' }).click();
  return page;
}

async function signOut(page: Page): Promise<void> {
  await page.getByTitle('User menu').click();
  await page.getByRole('button', { name: 'Sign out' }).click();
}

describe('nobody is stranded', () => {
  test('Escape leaves the sign-in dialog open, and a visit is no denial', async () => {
    const page = await open('/templates');
    await page.getByRole('link', { name: 'Sign in with single sign-on' }).waitFor();
    for (let presses = 0; presses < 4; presses += 1) await page.keyboard.press('Escape');
    expect.soft(await prisma().auditEvent.count({ where: { outcome: 'DENIED' } })).toBe(0);
    await expect.poll(() => page.getByRole('dialog', { name: 'Sign in' }).isVisible()).toBe(true);
  });

  test('signing out clears the other tabs, and is recorded', async () => {
    const token = await createToken(dashboard, { name: 'leaver', role: 'ADMIN', adminToken: apiToken });
    const page = await signIn(dashboard, '/runs', token);
    onTestFinished(() => page.context().close());
    await page.getByRole('heading', { name: 'History' }).waitFor();
    const other = await page.context().newPage();
    await other.goto(`${dashboard.url}/settings?view=audit`);
    await other.getByText('createToken').first().waitFor();
    await signOut(page);
    await other.getByRole('dialog', { name: 'Sign in' }).waitFor();
    // The end of the stream can open the dialog before the tab is reloaded.
    await expect.poll(() => other.content()).not.toContain('createToken');
    const readLogout = () => prisma().auditEvent.findFirst({ where: { action: 'logout' } });
    await expect.poll(readLogout).toMatchObject({ actor: 'leaver', outcome: 'DONE' });
  });

  test('a user without a role reads why, and can change the account', async () => {
    const page = await signInAs('eve');
    await page.getByRole('heading', { name: 'Sign-in failed' }).waitFor();
    expect(await readText(page)).toContain('"groups" claim');
    issuer.user = 'ann';
    await page.getByRole('link', { name: 'Use another account' }).click();
    await page.getByRole('heading', { name: 'History' }).waitFor();
    expect(await page.getByTitle('User menu').innerText()).toBe('Änn.Smith (ann)');
  });

  test('signing out of single sign-on returns to the sign-in dialog', async () => {
    const page = await signInAs('ann');
    await page.getByRole('heading', { name: 'History' }).waitFor();
    await signOut(page);
    await page.getByRole('dialog', { name: 'Sign in' }).waitFor();
    const listUrls = () =>
      page
        .context()
        .pages()
        .map((tab) => tab.url());
    await expect.poll(listUrls).toContainEqual(expect.stringContaining(`${issuer.url}/session/end`));
  });

  test('a user whose clusters do not exist is not told to set up the server', async () => {
    const page = await signInAs('lost', '/');
    await expect.poll(() => readText(page)).toContain('elsewhere');
    expect(await readText(page)).not.toContain('template-hub init');
  });

  test.each(['/nope', '/nope/deeper?a=b', '/classes/77', '/templates/lab/-99999999999', '/clusters/%E0'])(
    'the address %s is a page with a way back',
    async (path) => {
      await go(path);
      await expect.poll(() => readText(admin)).toMatch(/not found|not valid/);
      await admin.getByRole('main').getByRole('link').first().click();
      await admin.locator('.sidebar').first().waitFor();
    },
  );
});

describe('people find things by what they know', () => {
  const findReplica = () => prisma().template.findFirstOrThrow({ where: { sourceVmid: 9001 } });

  test('the search finds a replica, also if Enter precedes the results', async () => {
    const { vmid } = await findReplica();
    await go('/runs');
    await admin.getByRole('heading', { name: 'History' }).waitFor();
    await admin.keyboard.press('Control+k');
    const field = admin.getByLabel('Name, VMID or run ID');
    await field.fill('ROCKY-9-Replica');
    await expect.poll(() => admin.getByRole('dialog').getByRole('link').count()).toBe(2);
    const { promise: isReleased, resolve: release } = Promise.withResolvers<void>();
    await intercept(admin, /query\+Find/, (route) => isReleased.then(() => route.continue()));
    onTestFinished(() => release());
    await field.fill(String(vmid));
    await field.press('Enter');
    release();
    await admin.waitForURL(`${dashboard.url}/templates/lab/${vmid}`);
  });

  test('Templates finds a replica by its VMID', async () => {
    const { vmid } = await findReplica();
    await go(`/templates?text=+${vmid}`);
    await expect.poll(() => readRows('Templates')).toEqual([expect.stringContaining(String(vmid))]);
  });

  test('Templates has one order across its pages, and Back returns to the page', async () => {
    const readNames = () => admin.getByRole('rowheader').allInnerTexts();
    const withReplicas = (name: string) => [name, `${name}-replica`, `${name}-replica`];
    const expected = [
      ...otherNames.filter((name) => name.startsWith('app')),
      ...['noble', 'rocky-9'].flatMap(withReplicas),
      ...otherNames.filter((name) => name.startsWith('Win')),
    ];
    await go('/templates');
    await expect.poll(readNames).toEqual(expected.slice(0, 50));
    await admin.getByRole('button', { name: 'Next' }).click();
    await expect.poll(readNames).toEqual(expected.slice(50));
    await admin.getByRole('link', { name: 'Win-53' }).click();
    await admin.getByRole('heading', { name: 'Win-53' }).waitFor();
    await admin.goBack();
    await expect.poll(readNames).toEqual(expected.slice(50));

    await admin.getByRole('button', { name: 'State' }).click();
    await expect.poll(async () => (await readNames()).length).toBe(50);
    await admin.getByRole('button', { name: 'Next' }).click();
    const readRoles = async () =>
      (await readRows('Templates')).map((row) => /Original|Replica/.exec(row)?.[0]);
    await expect.poll(readRoles).toEqual([...Array(6).fill('Original'), ...Array(4).fill('Replica')]);
  });

  test.each(['abc', '99999999999'])('Activity says that %s is no VMID', async (text) => {
    await go(`/changes?vmid=${text}`);
    await admin.getByText('A VMID is a number').waitFor();
    expect(await admin.locator('main :is(table, [role=alert])').count()).toBe(0);
  });

  test('the audit log finds an actor by a part of the name, in any letter case', async () => {
    await (await signInAs('ann')).getByRole('heading', { name: 'History' }).waitFor();
    await go(`/settings?view=audit&actor=${encodeURIComponent('äNN.s')}`);
    const readActors = async () =>
      new Set((await readRows('Audit log')).map((row) => /\S+ \(ann\)/.exec(row)?.[0]));
    await expect.poll(readActors).toEqual(new Set(['Änn.Smith (ann)']));
    await admin.getByLabel('Actor').clear();
    await admin.getByLabel('Action').pressSequentially('createt');
    await expect.poll(() => readRows('Audit log')).toEqual([expect.stringContaining('createToken')]);
  });

  test('tokens and webhooks have the same names in their lists, the audit log and the search', async () => {
    await createToken(dashboard, { name: 'Alice', role: 'VIEWER', adminToken: apiToken });
    const { id } = await prisma().apiToken.findFirstOrThrow({ where: { name: 'Alice' } });
    await mutate(`revokeToken(input: { id: "${id}" })`);
    // The receiver is this test's issuer, which refuses every message.
    await mutate(
      `createWebhook(input: { url: "${issuer.url}/hook", secret: "${apiToken}", kinds: [MOVED] })`,
    );
    const failure = { attempts: 1, failedAt: new Date(), lastStatus: 410, createdAt: new Date() };
    await prisma().webhook.updateMany({ data: { active: false } });
    await prisma().webhookDelivery.create({ data: { webhookId: 1, changeId: 1, ...failure } });

    await go('/settings?view=audit');
    await admin.getByRole('row', { name: `revokeToken token ${id} (Alice)` }).waitFor();
    await admin.getByRole('row', { name: `createWebhook webhook 1 (${new URL(issuer.url).host})` }).waitFor();
    await go('/settings?view=webhooks');
    await expect.poll(() => readRows('Webhooks')).toEqual([expect.stringMatching(/webhook\s1[^]*Failing/)]);
    await admin.keyboard.press('Control+k');
    await admin.getByLabel('Name, VMID or run ID').fill('aLiC');
    await admin.keyboard.press('Enter');
    await expect.poll(() => readRows('Tokens')).toEqual([expect.stringMatching(`Alice token\\s${id}`)]);
  });
});

describe('Open in GraphiQL', () => {
  beforeAll(async () => {
    await mutate('createClass(input: { name: "Linux", clusterId: "lab", sourceVmid: 9001, students: 2 })');
    await mutate(
      'saveFamily(input: { definition: { name: "web", originals: { names: ["web-*"] }, version: { pattern: "^web-(?<version>.+)$" } } })',
    );
  });

  const strangeText = encodeURIComponent(`$& $' "\\ %_ ü`);

  test.each([
    ['/', 'Originals', 'noble'],
    ['/?text=noble&state=PRESENT&node=pve1&cluster=lab&os=l26&storage=local-lvm', 'Originals', 'noble'],
    ['/templates', 'TemplateList', 'noble'],
    ['/templates?text=noble', 'TemplateList', '"totalCount":3'],
    ['/templates?text=9001', 'TemplateList', '"totalCount":1'],
    [`/templates?text=${strangeText}`, 'TemplateList', '"totalCount":0'],
    ['/templates/lab/9000', 'TemplatePage', 'noble'],
    ['/families', 'Families', 'web'],
    ['/families/web', 'Family', 'web'],
    ['/runs', 'FinishedRuns', 'REPLICATION'],
    ['/runs?cluster=lab&kind=REPLICATION&status=FINISHED&idle=yes', 'FinishedRuns', 'REPLICATION'],
    ['/runs?status=RUNNING', 'ActiveRuns', 'running'],
    ['/runs/1', 'Run', 'REPLICATION'],
    ['/links', 'Links', 'links'],
    ['/classes?view=deleted', 'Classes', 'Linux'],
    ['/classes/1', 'Class', 'Linux'],
    ['/clusters', 'Clusters', 'pve1'],
    ['/clusters/lab', 'Cluster', 'pve1'],
    ['/clusters/lab?view=policy', 'Cluster', 'replicationPolicy'],
    ['/changes?kind=DISCOVERED&cluster=lab&vmid=9000&since=visit', 'Changes', 'templateChanges'],
    ['/settings', 'Server', 'SQLITE'],
    ['/settings?view=webhooks', 'Webhooks', 'webhooks'],
    ['/settings?view=tokens', 'Tokens', 'lastUsedAt'],
    ['/settings?view=audit&actor=api_&action=class&outcome=DONE&previews=yes', 'Audit', '"totalCount":1'],
  ])('%s gives its own query, which runs', async (path, operation, text) => {
    // Following a link keeps the application loaded.
    await admin.evaluate((url) => {
      history.pushState(null, '', url);
      dispatchEvent(new PopStateEvent('popstate'));
    }, path);
    const link = admin.getByRole('link', { name: 'Open in GraphiQL' });
    const runQuery = async () => {
      await link.blur();
      await link.focus();
      const query = new URL((await link.getAttribute('href')) ?? '', dashboard.url).searchParams.get('query');
      const { data, errors } = await execute(query ?? '');
      return { operation: /^query (\w+)/.exec(query ?? '')?.[1], errors, data: JSON.stringify(data) };
    };
    await expect
      .poll(runQuery, { interval: 250 })
      .toEqual({ operation: expect.stringMatching(`^${operation}`), data: expect.stringContaining(text) });
  });

  test('the query has a tab of its own on the first visit', async () => {
    await go('/templates?text=rocky');
    await admin.getByRole('link', { name: 'rocky-9', exact: true }).waitFor();
    const link = admin.getByRole('link', { name: 'Open in GraphiQL' });
    await expect.poll(() => link.getAttribute('href')).toContain('rocky');
    await link.click();
    await admin.locator('.graphiql-query-editor .view-line').first().waitFor();
    const readTabs = () => admin.locator('.graphiql-tab-button').allInnerTexts();
    await expect.poll(readTabs).toEqual(expect.arrayContaining(['Templates', 'Stats', 'TemplateList']));
    await expect.poll(() => admin.locator('.graphiql-tab-active').innerText()).toBe('TemplateList');
    await admin.locator('.graphiql-execute-button').click();
    await expect.poll(() => admin.locator('.result-window').innerText()).toMatch(/"totalCount":\s3/);
  });
});

// These tests change the templates, so they come last.
describe('a template that is gone', () => {
  const scan = () => mutate('scanCluster(input: { clusterId: "lab" })');

  test('leads to its rebuild, which is not called deleted', async () => {
    const { simulator } = dashboard;
    await simulator.control({ do: 'remove-guest', cluster: 'lab', vmid: 9000, task: true });
    await simulator.control({ do: 'add-guest', cluster: 'lab', guest: createLocal(9100, 'noble') });
    await scan();
    await go('/templates/lab/9000');
    const lineage = admin.getByRole('region', { name: 'Lineage' });
    await lineage.getByText('2 replicas').waitFor();
    expect(await lineage.innerText()).not.toContain('9100 deleted');
    await admin.locator('.notice', { hasText: 'rebuilt as' }).getByRole('link', { name: '9100' }).click();
    await admin.waitForURL(`${dashboard.url}/templates/lab/9100`);
  });

  test('keeps its name on the Overview', async () => {
    await dashboard.simulator.control({ do: 'remove-guest', cluster: 'lab', vmid: 9001, task: true });
    await scan();
    await go('/?text=rocky');
    await expect.poll(() => admin.getByRole('grid').getByRole('link').allTextContents()).toEqual(['rocky-9']);
  });
});

test('no page raises an error or violates its Content Security Policy', () => {
  expect(dashboard.violations.filter((text) => !text.startsWith('request to'))).toEqual([]);
});
