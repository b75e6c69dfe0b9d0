import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import got from 'got';
import { createServer } from 'vite';
import { expect, onTestFinished, test, vi } from 'vitest';
import { openBrowser } from '../browser/open-browser.ts';
import { startHubWithRuns } from '../clients/start-hub-with-runs.ts';
import { startDemo } from '../support/demo.ts';

const apiToken = 'a-token-that-is-long-enough-for-this';
const stoppedHubUrl = 'http://127.0.0.1:1';

/** Serves the example as its documented command does, and returns its origin. */
async function serveExample(hubUrl: string): Promise<string> {
  vi.stubEnv('TEMPLATE_HUB_URL', hubUrl);
  const root = join(import.meta.dirname, '../../examples/front-end');
  const cacheDir = mkdtempSync(join(tmpdir(), 'front-end-'));
  const vite = await createServer({ root, cacheDir, logLevel: 'silent', server: { port: 0, watch: null } });
  onTestFinished(async () => {
    vi.unstubAllEnvs();
    await vite.close();
    rmSync(cacheDir, { recursive: true });
  });
  await vite.listen();
  return new URL(vite.resolvedUrls?.local[0] ?? '').origin;
}

test('the example front end lists and replicates the templates of the demo without a token', async () => {
  const demo = await startDemo();
  onTestFinished(() => demo.close());
  const origin = await serveExample(demo.url);
  const browser = await openBrowser();
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  await page.goto(origin);
  const copies = page.getByRole('listitem').filter({ hasText: 'rocky-9' });
  await expect.poll(() => copies.count()).toBe(1);
  await copies.getByRole('button').click();
  // Only the subscription reports the outcome.
  await expect.poll(() => page.getByRole('status').textContent()).toContain('SUCCEEDED');
  await expect.poll(() => copies.count()).toBe(2);
  const nodes = await page.getByRole('heading', { level: 2 }).allInnerTexts();
  expect(nodes).toEqual(nodes.toSorted());
});

test('the development proxy serves no other origin or host name, and no other file', async () => {
  const hub = await startHubWithRuns();
  onTestFinished(() => hub.close());
  const origin = await serveExample(hub.url);
  const json = { query: 'mutation { replicate(input: { clusterId: "cluster1" }) { runs { id } } }' };
  const strangers = [
    { origin: 'https://evil.example' },
    { origin: 'http://localhost:3000' },
    { origin: 'null' },
    { origin: 'http://rebound.example', host: 'rebound.example' },
  ];
  for (const headers of strangers) {
    for (const method of ['OPTIONS', 'POST'] as const) {
      const response = await got(`${origin}/graphql`, { method, json, headers, throwHttpErrors: false });
      expect(response.statusCode).toBeOneOf([403, 404]);
      expect(response.headers).not.toHaveProperty('access-control-allow-origin');
    }
  }
  expect(await hub.store.prisma.replicationRun.count()).toBe(0);
  await got.post(`${origin}/graphql`, { json, headers: { origin } });
  expect(await hub.store.prisma.replicationRun.count()).toBe(1);
  const outside = join(import.meta.dirname, '../../schema.graphql');
  expect((await fetch(`${origin}/@fs${outside}`)).status).toBe(403);
});

/** Asks for the caller's role from a process of another user, and returns the HTTP status. */
async function askAsOtherUser(origin: string, headers: Record<string, string> = {}): Promise<number> {
  const request = JSON.stringify([`${origin}/graphql?query={viewer{role}}`, { headers }]);
  const script = `process.setuid(54321); fetch(...${request}).then(({ status }) => console.log(String(status)));`;
  return Number(await text(spawn(process.execPath, ['--eval', script]).stdout));
}

// Only root can become another user.
test.runIf(process.getuid?.() === 0).each([
  { settings: {}, status: 403 },
  { settings: { apiToken }, status: 200 },
])('another user needs a token behind the development proxy too ($status)', async ({ settings, status }) => {
  const hub = await startHubWithRuns({ settings });
  onTestFinished(() => hub.close());
  const origin = await serveExample(hub.url);
  expect(await askAsOtherUser(origin)).toBeOneOf([401, 403]);
  expect(await askAsOtherUser(origin, { authorization: `Bearer ${apiToken}` })).toBe(status);
});

test('without the proxy, the example front end works only from a listed origin and only with a token', async () => {
  const listed = await serveExample(stoppedHubUrl);
  const hub = await startHubWithRuns({ settings: { apiToken, corsOrigins: [listed] } });
  onTestFinished(() => hub.close());
  const browser = await openBrowser();
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  const readStatus = () => page.getByRole('status').textContent();
  async function connectFrom(origin: string): Promise<void> {
    await page.goto(origin);
    await expect.poll(readStatus).toContain('npm run demo');
    await page.getByLabel('API').fill(`${hub.url}/graphql`);
    await page.getByLabel('Token').fill(apiToken);
    await page.getByRole('button', { name: 'Connect' }).click();
  }

  await connectFrom(listed);
  await page.getByRole('listitem').filter({ hasText: '(111)' }).getByRole('button').first().click();
  await expect.poll(readStatus).toContain('QUEUED');
  await hub.engine.advance(1);
  await expect.poll(readStatus).toMatch(/RUNNING \d+%/);
  await hub.engine.finish(1, 'BLOCKED');
  await expect.poll(readStatus).toMatch(/BLOCKED[^%]*$/);

  await connectFrom(listed.replace('127.0.0.1', 'localhost'));
  await expect.poll(readStatus).toContain('CORS_ORIGINS');
  expect(await page.getByRole('listitem').count()).toBe(0);

  const call = (path: string, init: Omit<RequestInit, 'body'> & { body?: string } = {}) =>
    page.evaluate(
      ([url, options]) =>
        fetch(url, { credentials: 'include', ...options }).then(
          ({ status }) => status,
          () => 'blocked',
        ),
      [`${hub.url}${path}`, init] as const,
    );
  const mutation = {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({
      query: 'mutation { replicate(input: { clusterId: "cluster1" }) { runs { id } } }',
    }),
  };
  const callWithCookie = () =>
    Promise.all([
      call('/api/templates/stats'),
      call('/graphql?query={__typename}'),
      call('/graphql', mutation),
    ]);
  await page.goto(`${hub.url}/livez`);
  await call('/auth/session', { method: 'POST', headers: { authorization: `Bearer ${apiToken}` } });
  expect(await callWithCookie()).toEqual([200, 200, 200]);

  // Another port is the same site, so SameSite does not hold the cookie back.
  await page.goto(listed);
  expect(await callWithCookie()).toEqual(['blocked', 'blocked', 'blocked']);
  expect(await call('/graphql', { ...mutation, mode: 'no-cors' })).toBe('blocked');
  // The browser has cached this response, but must not reuse it.
  expect(await call('/api/templates/stats', { credentials: 'omit', cache: 'force-cache' })).toBe(401);
  expect(await hub.store.prisma.replicationRun.count()).toBe(2);
});
