/** Runs every GraphiQL tab unedited in Chromium: against the demo, and against a server that only looks like it. */
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { createTemplateHub } from '../../src/app/main.ts';
import { simulatedClusterConfigs } from '../../src/cli/commands/demo/simulated-config.ts';
import { startSimulator, type StartedSimulator } from '../../src/simulator/simulator.ts';
import { findWorld, readWorld } from '../../src/simulator/world/schema.ts';
import { createSilentLogger } from '../../src/telemetry/logger.ts';
import { openBrowser } from '../browser/open-browser.ts';
import { createTempFolder } from '../cli/support.ts';
import { createTestConfig } from '../support/config.ts';
import { startDemo } from '../support/demo.ts';
import { executeTab, matchOperation, readSaved } from './graphiql-page.ts';

const coreTabs = ['Templates', 'NodeDistribution', 'Stats', 'Replicate', 'RegisterClassTemplate'];

/** Opens GraphiQL in a fresh profile. */
async function openGraphiql(url: string): Promise<Page> {
  const browser = await openBrowser();
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  await page.goto(`${url}/graphql`);
  return page;
}

/** Runs a tab and returns the response, or the last event of a subscription. The editor renders only a part of it. */
async function runTab(page: Page, name: string): Promise<unknown> {
  let body = '';
  await page.route(/\/graphql\b/, async (route) => {
    // GraphiQL subscribes with GET.
    const sent = route.request().postData() ?? new URL(route.request().url()).searchParams.get('query');
    if (!matchOperation(name).test(sent ?? '')) {
      await route.fallback();
      return;
    }
    const response = await route.fetch();
    await route.fulfill({ response });
    body = await response.text();
  });
  await executeTab(page, name);
  await expect.poll(() => body, { message: name }).not.toBe('');
  await expect.poll(() => page.locator('.result-window').innerText()).toMatch(/"(data|errors)"/);
  await page.unrouteAll();
  return JSON.parse(body.match(/(?<=^data: ).+/gm)?.at(-1) ?? body);
}

/** Clicks each tab once, runs it, and returns the responses by the name of the tab. */
async function runAllTabs(page: Page): Promise<Record<string, unknown>> {
  await page.locator('.graphiql-execute-button').waitFor();
  const responses: Record<string, unknown> = {};
  for (const name of await page.locator('.graphiql-tab-button').allInnerTexts())
    responses[name] = await runTab(page, name);
  expect(Object.keys(responses)).toEqual([...coreTabs, 'Runs', 'Progress']);
  return responses;
}

const statsSchema = z.looseObject({ total_templates: z.number(), class_templates: z.number() });

async function readStats(url: string) {
  const response = await fetch(`${url}/api/templates/stats`);
  return statsSchema.parse(await response.json());
}

function listGuests(simulator: StartedSimulator['simulator']) {
  return simulator.state().clusters.flatMap(({ guests }) => guests);
}

const including = (fields: object): unknown => expect.arrayContaining([expect.objectContaining(fields)]);

test('in the demo, every tab shows a result, and the mutations copy and register', async () => {
  const demo = await startDemo();
  onTestFinished(() => demo.close());
  expect(await demo.listProblems()).toEqual([]);
  const guests = listGuests(demo.simulator);
  const stats = await readStats(demo.url);

  const responses = await runAllTabs(await openGraphiql(demo.url));
  for (const response of Object.values(responses)) expect(response).not.toHaveProperty('errors');
  expect(responses).toMatchObject({
    Templates: { data: { templates: { nodes: including({ name: 'ubuntu-22.04-template', vmid: 111 }) } } },
    NodeDistribution: {
      data: {
        nodeDistribution: { nodes: including({ node: 'pve2', isOriginal: false }) },
        byName: { node: 'pve2' },
        byVmid: { node: 'pve2' },
      },
    },
    Stats: { data: { stats: { totalTemplates: stats.total_templates } } },
    Replicate: { data: { replicate: { runs: [{ clusterId: 'beta' }], userErrors: [] } } },
    RegisterClassTemplate: {
      data: {
        registerClassTemplate: {
          registration: { vmid: 112, sourceName: 'ubuntu-22.04-template' },
          template: { isClassTemplate: true },
          userErrors: [],
        },
      },
    },
    Runs: { data: { replicationRuns: { nodes: including({ clusterId: 'beta' }) } } },
    Progress: { data: { replicationRun: { outcome: 'SUCCEEDED', steps: including({ percent: 100 }) } } },
  });

  await demo.settle();
  const after = listGuests(demo.simulator);
  expect(after).toEqual(expect.arrayContaining(guests));
  expect(after).toHaveLength(guests.length + 1);
  expect(after).toEqual(
    including({ node: 'pve5', template: true, name: expect.stringContaining('rocky-9') }),
  );
  for (const clusterId of ['alpha', 'beta']) await demo.hub.replicator?.scan(clusterId);
  expect(await readStats(demo.url)).toMatchObject({
    total_templates: stats.total_templates + 1,
    class_templates: stats.class_templates + 1,
  });
  expect(await demo.listProblems()).toEqual([]);
});

/** Starts an ordinary server with the demo's cluster IDs, VMIDs and class ID, on which the demo's mutations would work. */
async function startLookalike(port: number) {
  const temp = createTempFolder();
  onTestFinished(() => temp.remove());
  const world = await readWorld(findWorld('demo'));
  const running = await startSimulator({ world, host: '127.0.0.1', port: 0 });
  onTestFinished(() => running.close());
  const config = createTestConfig({
    databaseUrl: `file:${join(temp.folder, 'hub.db')}`,
    clusters: simulatedClusterConfigs(world, running.addresses),
    port,
    graphiql: true,
    introspection: true,
  });
  const hub = await createTemplateHub({ config, logger: createSilentLogger() });
  onTestFinished(() => hub.stop());
  const { url } = await hub.start();
  for (const { id } of world.clusters) await hub.replicator?.scan(id);
  await hub.services.classes?.createClass({ name: 'Real', clusterId: 'alpha', sourceVmid: 111, students: 1 });
  return { hub, url, simulator: running.simulator };
}

test('outside the demo, no tab changes anything, even after the browser has used the demo at the same address', async () => {
  const demo = await startDemo();
  onTestFinished(() => demo.close());
  const page = await openGraphiql(demo.url);
  await runTab(page, 'Replicate');
  await expect.poll(() => readSaved(page, 'tabState')).toContain('dryRun: false');
  await demo.close();

  const { hub, url, simulator } = await startLookalike(Number(new URL(demo.url).port));
  const { prisma } = hub.store;
  const readState = async () => ({
    guests: listGuests(simulator),
    stats: await readStats(url),
    runs: await prisma.replicationRun.count(),
    changes: await prisma.templateChange.count(),
  });
  const before = await readState();
  await page.reload();
  const responses = await runAllTabs(page);
  expect(await readState()).toEqual(before);
  expect(responses['Replicate']).toMatchObject({
    data: {
      replicate: { plans: including({ lines: including({ sourceName: 'rocky-9', targetNode: 'pve5' }) }) },
    },
  });
  expect(await prisma.auditEvent.findMany({ orderBy: { id: 'asc' } })).toMatchObject([
    { action: 'replicate', dryRun: true },
    { action: 'registerClassTemplate', dryRun: true },
  ]);
});
