/** Runs examples/deploy/nginx.conf in nginx, with TLS on a non-default port. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import got from 'got';
import { expect, onTestFinished, test } from 'vitest';
import { Secret } from '../../src/config/secret.ts';
import { createTempFolder } from '../cli/support.ts';
import { openDashboard } from '../dashboard/support/open-dashboard.ts';
import { apiToken } from '../server/access/callers.ts';
import { startHub } from '../server/start-hub.ts';
import { createKeyPair } from '../support/certificates.ts';
import { findProgram } from '../support/find-program.ts';
import { reservePort } from '../support/reserve-port.ts';
import { waitFor } from '../support/time-limit.ts';

const example = readFileSync(join(import.meta.dirname, '../../examples/deploy/nginx.conf'), 'utf8');
const client = got.extend({
  https: { rejectUnauthorized: false },
  throwHttpErrors: false,
  retry: { limit: 0 },
});
const trustProxy = ['127.0.0.1'];
const reserveUrl = async (path: string) => new URL(`https://127.0.0.1:${await reservePort()}${path}`);

/** Forwards `url` to `upstream` until the test finishes. */
async function startNginx(url: URL, upstream: string): Promise<void> {
  const program = findProgram(['nginx'], { folders: ['/usr/sbin'] });
  if (!program) throw new Error('nginx is not installed. See docs/development/testing.md.');
  const temp = createTempFolder();
  const { cert, key } = await createKeyPair();
  const server = example
    .replace('listen 443', `listen ${url.host}`)
    .replace('listen [::]:443 ssl;', '')
    .replace('location / {', `location ${url.pathname} {`)
    .replace('http://127.0.0.1:8080', upstream)
    .replaceAll('/etc/ssl/template-hub', temp.folder);
  const paths = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(
    (name) => `${name}_temp_path ${name};`,
  );
  const config = `daemon off; master_process off; pid pid; events {}
    http { access_log off; ${paths.join(' ')} ${server} }`;
  for (const [name, text] of Object.entries({ 'fullchain.pem': cert, 'key.pem': key, 'nginx.conf': config }))
    writeFileSync(join(temp.folder, name), text);
  const nginx = spawn(program, ['-p', temp.folder, '-c', 'nginx.conf', '-e', 'stderr'], { stdio: 'inherit' });
  const exited = once(nginx, 'exit');
  onTestFinished(async () => {
    nginx.kill('SIGKILL');
    await exited;
    temp.remove();
  });
  await waitFor(() => client(new URL('livez', url)));
}

test.each([{ trustProxy }, {}])(
  'a server with no API token configured denies requests that arrive through nginx (settings: %j)',
  async (settings) => {
    const hub = await startHub({ settings, empty: true });
    onTestFinished(() => hub.close());
    const url = await reserveUrl('/');
    await startNginx(url, hub.url);
    const json = { query: '{ viewer { role } }' };
    for (const host of ['localhost', url.host])
      expect((await client.post(new URL('graphql', url), { json, headers: { host } })).statusCode).toBe(403);
  },
);

test('a session passes the origin check on a non-default port without PUBLIC_URL', async () => {
  const hub = await startHub({ settings: { trustProxy, apiToken }, empty: true });
  onTestFinished(() => hub.close());
  const url = await reserveUrl('/');
  await startNginx(url, hub.url);
  const session = new URL('auth/session', url);
  const login = await client.post(session, { headers: { authorization: `Bearer ${apiToken}` } });
  const cookie = login.headers['set-cookie']?.[0]?.split(';')[0];
  expect((await client(session, { headers: { cookie, origin: url.origin } })).statusCode).toBe(200);
});

test('the dashboard works under a sub-path, from sign-in to sign-out', async () => {
  const url = await reserveUrl('/hub/');
  const config = { publicUrl: url.href, trustProxy, apiToken: new Secret(apiToken) };
  const dashboard = await openDashboard({ world: 'small', config });
  onTestFinished(() => dashboard.close());
  await startNginx(url, dashboard.url);
  const page = await dashboard.open('/clusters/small', { ignoreHTTPSErrors: true });
  await page.getByLabel('Token').fill(apiToken);
  await page.getByRole('button', { name: 'Sign in' }).click();
  await expect.poll(() => page.locator('.connection').innerText()).toBe('Live');
  await page.getByRole('button', { name: 'Pause replication' }).click();
  await page.getByText('by API_TOKEN').first().waitFor();

  await page.getByRole('link', { name: 'Templates', exact: true }).first().click();
  await page.getByRole('link', { name: 'debian-12', exact: true }).first().click();
  await page.waitForURL(`${url.href}templates/small/9000`);
  await page.reload();
  await page.getByRole('heading', { name: 'debian-12' }).first().waitFor();
  expect(await page.locator('a[href^="/"]:not([href^="/hub/"])').count()).toBe(0);

  await page.locator('[popovertarget=you]').click();
  await page.getByRole('button', { name: 'Sign out' }).click();
  await page.waitForURL(url.href);
  await page.getByRole('dialog', { name: 'Sign in' }).waitFor();
  expect(dashboard.violations).toEqual([]);
});
