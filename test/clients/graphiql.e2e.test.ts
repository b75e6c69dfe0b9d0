/** Tests GraphiQL in a browser. */
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { openBrowser } from '../browser/open-browser.ts';
import { startHub } from '../server/start-hub.ts';
import { executeTab } from './graphiql-page.ts';
import { startHubWithRuns, type HubWithRuns } from './start-hub-with-runs.ts';

let hub: HubWithRuns;
beforeAll(async () => {
  hub = await startHubWithRuns();
});
afterAll(() => hub.close());

describe('GraphiQL in Chromium', () => {
  let browser: Browser;
  let page: Page;
  const origins = new Set<string>();
  const violations: string[] = [];
  beforeAll(async () => {
    browser = await openBrowser();
    page = await browser.newPage();
    page.on('console', (message) => {
      if (/content security policy/i.test(message.text())) violations.push(message.text());
    });
    page.on('request', (request) => origins.add(new URL(request.url()).origin));
    await page.goto(`${hub.url}/graphql`);
    await page.locator('.graphiql-execute-button').waitFor();
  });
  afterAll(() => browser.close());

  /** Waits until the result pane contains the text. */
  async function waitForResult(text: string): Promise<void> {
    // The editor renders spaces as non-breaking spaces.
    const readResult = async () =>
      (await page.locator('.result-window').innerText()).replaceAll('\u00a0', ' ');
    await expect.poll(readResult).toContain(text);
  }

  test('runs the query in the Templates tab', async () => {
    await executeTab(page, 'Templates');
    await waitForResult('"totalCount": 25');
  });

  test('opens a tab on the first click', async () => {
    await executeTab(page, 'Stats');
    await waitForResult('"totalTemplates"');
  });

  test('streams run progress in the Progress tab', async () => {
    // The tab subscribes to run 1.
    const { databaseId } = await hub.startRun();
    expect(databaseId).toBe(1);
    await executeTab(page, 'Progress');
    await waitForResult('"status": "QUEUED"');
    await hub.engine.advance(databaseId);
    await waitForResult('"status": "RUNNING"');
    await hub.engine.finish(databaseId, 'SUCCEEDED');
    await waitForResult('"outcome": "SUCCEEDED"');
  });

  test('blocks injected scripts through the Content Security Policy', async () => {
    expect(violations).toEqual([]);
    const executed = await page.evaluate(() => {
      const script = document.createElement('script');
      script.textContent = 'window.executed = true';
      document.head.append(script);
      return 'executed' in window;
    });
    expect(executed).toBe(false);
    expect(violations).toHaveLength(1);
  });

  test('accepts the API token as a Basic authentication password', async () => {
    const apiToken = 'a-token-that-is-long-enough-for-this';
    const secured = await startHub({ settings: { apiToken } });
    try {
      const context = await browser.newContext({ httpCredentials: { username: 'any', password: apiToken } });
      const securedPage = await context.newPage();
      await securedPage.goto(`${secured.url}/graphiql`);
      await securedPage.locator('.graphiql-execute-button').click();
      const readResult = () => securedPage.locator('.result-window').innerText();
      await expect.poll(readResult).toContain('"data"');
      await context.close();
    } finally {
      await secured.close();
    }
  });

  test('sends no requests to other origins', () => {
    // Inline resources (data: URLs and workers) have the origin "null" or the origin of the page.
    expect(origins.difference(new Set(['null']))).toEqual(new Set([hub.url]));
  });
});

test('the server serves a self-contained GraphiQL page with the example tabs', async () => {
  const page = await fetch(`${hub.url}/graphql`, { headers: { accept: 'text/html' } });
  const html = await page.text();
  expect(html).not.toMatch(/<(?:script|link|img|iframe)\b[^>]*(?:src|href)="(?:https?:)?\/\//);
  expect(html).toContain('GRAPHQL_SSE');
  for (const name of ['query Templates', 'subscription Progress']) expect(html).toContain(name);
});
