import { afterAll, beforeAll, expect, it } from 'vitest';
import { z } from 'zod';
import { openStore } from '../../../src/store/store.ts';
import { openCliSession } from '../session.ts';
import { runHubInProcess } from '../support.ts';

const session = openCliSession();
let server: Awaited<ReturnType<typeof session.serve>>;
beforeAll(async () => {
  const store = await openStore({ url: 'file:./data/template-hub.db', folder: session.folder });
  await store.prisma.cluster.create({ data: { id: 'lab', name: 'Lab', host: '10.0.0.1' } });
  await store.close();
  server = await session.serve(['--offline']);
});
afterAll(() => session.close());

const hub = (...args: string[]) => runHubInProcess(args, session);
const withToken = (token: string, ...args: string[]) =>
  runHubInProcess([...args, '--server', server.url], { ...session, environment: { API_TOKEN: token } });

const tokenSchema = z.object({ databaseId: z.int(), token: z.string().regex(/^thub_\d+_[\da-f]{64}$/) });

it('a server without tokens warns that authentication is disabled', async () => {
  await server.waitFor(
    /Authentication is disabled.*every client needs one.*template-hub token create <name> --role admin/,
  );
});

it('a running server picks up tokens that the CLI creates, rotates or revokes', async () => {
  expect((await hub('token', 'list')).stdout).toMatch(
    /^No tokens found\. Create one with: template-hub token create/,
  );
  expect((await hub('stats', '--server', server.url)).code).toBe(0);
  const created = await hub('token', 'create', 'me', '--role', 'admin', '--expires', '30d', '--json');
  const { token } = tokenSchema.parse(JSON.parse(created.stdout));
  expect(created.stdout).toMatch(/every client needs one, including scripts that use the legacy/);
  const closed = await hub('stats', '--server', server.url, '--json');
  expect(JSON.parse(closed.stderr)).toMatchObject({ error: { code: 'UNAUTHENTICATED' } });
  expect(closed.stderr).toContain('Authentication required');
  expect((await withToken(`${token}0`, 'stats')).stderr).toContain('Invalid token');
  expect((await withToken(token, 'stats')).code).toBe(0);

  const viewer = await withToken(
    token,
    'token',
    'create',
    'a viewer of the lab',
    '--cluster',
    'lab',
    '--json',
  );
  expect(viewer.stdout).not.toContain('every client');
  const viewerToken = tokenSchema.parse(JSON.parse(viewer.stdout));
  const rejected = await withToken(viewerToken.token, 'token', 'list', '--json');
  expect(JSON.parse(rejected.stderr)).toMatchObject({ error: { code: 'FORBIDDEN' } });
  expect((await withToken(viewerToken.token, 'stats')).code).toBe(0);

  const rotated = await hub('token', 'rotate', String(viewerToken.databaseId), '--json');
  expect((await withToken(viewerToken.token, 'stats')).code).toBe(1);
  const rotatedToken = tokenSchema.parse(JSON.parse(rotated.stdout));
  expect((await withToken(rotatedToken.token, 'stats')).code).toBe(0);
  const revoked = await hub('token', 'revoke', String(viewerToken.databaseId));
  expect(revoked.stdout).toBe(
    `Revoked token ${viewerToken.databaseId}. Its subscriptions will close within 5 seconds.\n`,
  );
  expect((await withToken(rotatedToken.token, 'stats')).code).toBe(1);

  const list = (await hub('token', 'list')).stdout;
  expect(list).toMatch(/1 +me +admin +all +active/);
  expect(list).toMatch(/2 +a viewer of the lab +viewer +lab +revoked/);
  for (const line of list.split('\n')) expect(line.length).toBeLessThanOrEqual(80);
  expect(list).not.toContain(token.slice(-64));
});

it('`template-hub audit` lists actions from both local commands and HTTP requests', async () => {
  const audit = (await hub('audit', '--action', 'createToken')).stdout;
  expect(audit).toMatch(/me +127\.0\.0\.1 +createToken +done/);
  expect(audit).toMatch(/command line +– +createToken +done/);
  const narrow = await runHubInProcess(['audit', '--action', 'createToken'], {
    ...session,
    environment: { COLUMNS: '80' },
  });
  expect(narrow.stdout).toMatch(/createToken +done +token 1 \(me\)/);
  for (const line of narrow.stdout.split('\n')) expect(line.length).toBeLessThanOrEqual(80);
  expect((await hub('audit', '--outcome', 'denied')).stdout).toMatch(/unknown .*POST \/graphql/);
});

it('the output of `template-hub token create` fits in 80 columns', async () => {
  const { stdout } = await hub('token', 'create', 'grafana');
  expect(stdout).toMatch(/grafana +viewer +all +active/);
  expect(stdout).toMatch(/^Token \(shown only once\):\nthub_\d+_[\da-f]{64}\n/m);
  for (const line of stdout.split('\n')) expect(line.length).toBeLessThanOrEqual(80);
});

it.each([
  [['token', 'create', 'x', '--role', 'king'], 2, /Expected viewer, teacher, operator or admin/],
  [['token', 'create', 'x', '--cluster', 'lba'], 1, /Unknown cluster "lba"; did you mean "lab"\?/],
  [['token', 'revoke', '4711'], 1, /Token 4711 does not exist/],
])('the command %j reports which argument is invalid', async (args, code, message) => {
  const outcome = await hub(...args);
  expect(outcome.code).toBe(code);
  expect(outcome.stderr).toMatch(message);
});
