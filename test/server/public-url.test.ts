import { expect, onTestFinished, test } from 'vitest';
import type { ServerSettings } from '../../src/server/options.ts';
import { toRoutePath } from '../../src/server/public-url.ts';
import { runHubInProcess } from '../cli/support.ts';
import { Browser } from '../support/browser.ts';
import { startIssuer } from '../support/issuer.ts';
import { reservePort } from '../support/reserve-port.ts';
import { apiToken } from './access/callers.ts';
import { createOidcConfig } from './auth/oidc-config.ts';
import { startHub } from './start-hub.ts';

const publicUrl = 'https://example.org/hub/';
const headers = { authorization: `Bearer ${apiToken}` };

async function start(settings: Partial<ServerSettings>): Promise<string> {
  const hub = await startHub({ settings: { publicUrl, ...settings }, empty: true });
  onTestFinished(() => hub.close());
  return hub.url;
}

test.each([
  ['/hub', '/'],
  ['/hub?a=1', '/?a=1'],
  ['/hub/runs/1', '/runs/1'],
  ['/hubs', '/hubs'],
  ['/livez', '/livez'],
])('under the sub-path /hub, %s is routed to %s', (url, expected) => {
  expect(toRoutePath({ publicUrl: new URL(publicUrl) }, url)).toBe(expected);
});

test('a server with a public URL denies requests if no API token exists', async () => {
  expect((await fetch(`${await start({})}/hub/api/templates`)).status).toBe(403);
});

test('a session is restricted to the path and origin of the public URL', async () => {
  const url = `${await start({ apiToken })}/hub/auth/session`;
  const browser = new Browser();
  await browser.send(url, { method: 'POST', headers });
  expect(browser.set).toEqual([expect.stringMatching(/^__Secure-.*; Path=\/hub\/; HttpOnly; Secure;/)]);
  expect((await browser.send(url, { headers: { origin: 'https://example.org' } })).status).toBe(200);
  expect((await browser.send(url, { headers: { origin: 'http://example.org' } })).status).toBe(403);
});

test('the OpenAPI document includes the sub-path of the public URL', async () => {
  const response = await fetch(`${await start({ apiToken })}/hub/openapi.json`, { headers });
  expect(await response.json()).toMatchObject({ servers: [{ url: '/hub' }] });
});

test('the CLI accepts a server URL with a sub-path', async () => {
  const args = ['webhook', 'list', '--json', '--server', `${await start({ apiToken })}/hub`];
  const result = await runHubInProcess(args, {
    folder: import.meta.dirname,
    environment: { API_TOKEN: apiToken },
  });
  expect(result).toMatchObject({ stdout: '[]\n', stderr: '' });
});

test('the single sign-on and GraphiQL URLs include the sub-path of the public URL', async () => {
  const issuer = await startIssuer({ accounts: { ada: { groups: ['hub-admins'], clusters: '*' } } });
  onTestFinished(() => issuer.close());
  issuer.user = 'ada';
  const port = await reservePort();
  const base = `http://127.0.0.1:${port}/hub/`;
  await start({ port, publicUrl: base, oidc: createOidcConfig(issuer) });
  const { url, text, way } = await new Browser().open(`${base}graphql`);
  expect(url).toBe(`${base}graphiql`);
  expect(text.slice(-20_000)).toContain('"endpoint":"/hub/graphql"');
  expect(way.filter((visited) => !visited.startsWith(base) && !visited.startsWith(issuer.url))).toEqual([]);
});
