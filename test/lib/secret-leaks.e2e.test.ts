/** Exercises a server with two simulated clusters, then searches its output and files for secrets. */
import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { z } from 'zod';
import { createScaledClock } from '../../src/cli/commands/demo/scaled-clock.ts';
import { systemClock } from '../../src/lib/clock.ts';
import type { SimulatorRequest } from '../../src/simulator/http/message.ts';
import { startSimulator, type StartedSimulator } from '../../src/simulator/simulator.ts';
import type { WorldInput } from '../../src/simulator/world/schema.ts';
import { createTempFolder, runHub, runHubInProcess, startHub, type RunningHub } from '../cli/support.ts';
import { buildWorld, user } from '../features/replication/support/small-world.ts';
import { isSigned, startReceiver, type Receiver } from '../webhooks/support/receiver.ts';
import { findInFiles, findSecrets, listForms, readProcessList } from './support/find-secrets.ts';

/** Creates a unique secret that includes characters that need URL encoding. */
const createSecret = (name: string) => `${name}/${randomUUID()}+&= %`;

/** The secrets to search for. Server-generated secrets are added during the test. */
const secrets: Record<string, string> = {
  password: createSecret('password'),
  clusterToken: randomUUID(),
  apiToken: `api-${randomUUID()}`,
  secretKey: `key-${randomUUID()}`,
  webhook: createSecret('webhook'),
  changedWebhook: createSecret('changed'),
  deletedWebhook: createSecret('deleted'),
};
const { password = '', apiToken = '', secretKey = '' } = secrets;
const temp = createTempFolder();
/** All server and CLI output, except responses that intentionally return a new token. */
const outputs: string[] = [];
let simulator: StartedSimulator;
let receiver: Receiver;
let server: RunningHub;
let url = '';

beforeAll(async () => {
  receiver = await startReceiver();
  const clock = createScaledClock(systemClock, 20);
  simulator = await startSimulator({ world: buildTwoClusters(), clock, onRequest: recordSession });
  const [first, second] = ['first', 'second'].map((id) => {
    const address = simulator.addresses.find(({ cluster }) => cluster === id);
    return { id, host: `127.0.0.1:${address?.port}`, fingerprint: address?.fingerprint };
  });
  const token = `${user}!hub=${secrets['clusterToken']}`;
  const clusters = [
    { ...first, user, password },
    { ...second, token },
  ];
  writeFileSync(join(temp.folder, 'clusters.json'), JSON.stringify(clusters), { mode: 0o600 });
  const args = ['serve', '--json', '--log-level', 'trace', '--port', '0'];
  server = startHub(args, { folder: temp.folder, environment });
  [, url = ''] = await server.waitFor(/^\{"url":"([^"]+)"\}$/);
});

afterAll(async () => {
  server.kill();
  await server.ended;
  await simulator.close();
  await receiver.close();
  temp.remove();
});

const environment = {
  API_TOKEN: apiToken,
  SECRET_KEY: secretKey,
  WEBHOOK_ALLOWED_HOSTS: '127.0.0.1',
  DATABASE_URL: 'file:./hub.db',
};

/** Builds one cluster with password authentication and one with token authentication. */
function buildTwoClusters(): WorldInput {
  const [cluster] = buildWorld({ nodes: 2, bytes: 1024 ** 2 }).clusters;
  if (!cluster) throw new TypeError('no cluster');
  const tokens = [{ user, id: 'hub', secret: secrets['clusterToken'], privsep: false }];
  return {
    clusters: [
      { ...cluster, id: 'first', name: 'first', users: [{ id: user, password }] },
      { ...cluster, id: 'second', name: 'second', tokens },
    ],
  };
}

/** Records session secrets. A ticket grants the same access as the password for two hours. */
function recordSession({ headers = {} }: SimulatorRequest): void {
  const ticket = /PVEAuthCookie=([^;]+)/.exec(headers['cookie'] ?? '')?.[1];
  if (ticket !== undefined) secrets['ticket'] = decodeURIComponent(ticket);
  const csrf = headers['csrfpreventiontoken'];
  if (csrf !== undefined) secrets['csrf'] = csrf;
}

async function send(path: string, request: RequestInit = {}, token = apiToken): Promise<string> {
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
  return (await fetch(url + path, { headers, ...request })).text();
}

/** Sends a mutation and returns its payload. Records the response unless it returns a token. */
async function sendQuery(mutation: string, input: object, fields = 'userErrors { code message }') {
  const type = `${mutation.charAt(0).toUpperCase()}${mutation.slice(1)}Input!`;
  const query = `mutation ($input: ${type}) { ${mutation}(input: $input) { ${fields} } }`;
  const text = await send('/graphql', {
    method: 'POST',
    body: JSON.stringify({ query, variables: { input } }),
  });
  const response = z
    .object({ data: z.record(z.string(), z.looseObject({})).nullish() })
    .parse(JSON.parse(text));
  const payload = response.data?.[mutation] ?? {};
  if (!('token' in payload)) outputs.push(text);
  return payload;
}

/** Creates and rotates a token, and uses both the old and the new secret. */
async function useTokens(): Promise<void> {
  const expiresAt = new Date(Date.now() + 3_600_000);
  const tokenSchema = z.object({ token: z.string() });
  const created = tokenSchema.parse(
    await sendQuery('createToken', { name: 'ci', role: 'ADMIN', expiresAt }, 'token'),
  );
  secrets['createdToken'] = created.token;
  outputs.push(await send('/api/templates', {}, created.token));
  secrets['rotatedToken'] = tokenSchema.parse(await sendQuery('rotateToken', { id: 1 }, 'token')).token;
  for (const token of [created.token, secrets['rotatedToken'], `${created.token}x`])
    outputs.push(await send('/health', {}, token));
  await sendQuery('revokeToken', { id: 1 });
}

async function useWebhooks(): Promise<void> {
  for (const secret of [secrets['webhook'], secrets['deletedWebhook']])
    await sendQuery('createWebhook', { url: receiver.url, secret });
  await sendQuery('testWebhook', { id: 2 });
  await sendQuery('deleteWebhook', { id: 2 });
  await sendQuery('updateWebhook', { id: 1, secret: secrets['changedWebhook'] });
  await sendQuery('testWebhook', { id: 1 });
}

/** Sends invalid requests that contain misplaced secrets. */
async function sendInvalidRequests(): Promise<void> {
  const secret = JSON.stringify(secrets['webhook']);
  await sendQuery('createWebhook', { url: receiver.url, seecret: secrets['webhook'] });
  await sendQuery('createWebhook', { url: 5, secret: secrets['webhook'] });
  for (const query of [
    `mutation { createWebhook(input: { url: "x", secret: ${secret} `,
    `mutation { createWebhook(input: { url: "x", seecret: ${secret} }) { webhook { id } } }`,
  ])
    outputs.push(await send('/graphql', { method: 'POST', body: JSON.stringify({ query }) }));
  outputs.push(await send('/graphql', { method: 'POST', body: `{"query": ${secret}` }));
  outputs.push(await send(`/api/templates?token=${apiToken}`), await send(`/${apiToken}`, {}, 'wrong'));
}

async function replicate(): Promise<void> {
  await sendQuery('replicate', {});
  const query =
    '{ replicationRuns { nodes { outcome stepsDone } } clusters { clusterId status } auditEvents { nodes { actor action input code } } }';
  const read = () => send('/graphql', { method: 'POST', body: JSON.stringify({ query }) });
  await expect.poll(read, { interval: 500 }).not.toContain('"outcome":null');
  outputs.push(await read());
  expect(outputs.at(-1)).toMatch(/"outcome":"SUCCEEDED","stepsDone":[1-9]/);
}

async function runCommands(): Promise<void> {
  const remote = ['--server', url];
  for (const args of [
    ['stats', ...remote],
    ['audit', ...remote],
    ['token', 'list'],
    ['config', 'print'],
    ['doctor'],
    ['template', 'list', '--json'],
  ]) {
    const { stdout, stderr } = await runHub(args, { folder: temp.folder, environment });
    outputs.push(stdout, stderr);
  }
}

it('the server does not expose secrets in its output or database', async () => {
  await useTokens();
  await useWebhooks();
  await sendInvalidRequests();
  await replicate();
  const processList = readProcessList();
  expect(processList).toContain('serve --json --log-level trace');
  outputs.push(processList);
  await runCommands();
  for (const path of ['/metrics', '/health', '/graphiql', '/openapi.json', '/'])
    outputs.push(await send(path));
  const found = () => findInFiles(secrets, temp.folder, ['clusters.json']);
  expect(found()).toEqual([]);
  server.kill();
  const { stdout, stderr } = await server.ended;
  outputs.push(stdout, stderr);
  expect(found()).toEqual([]);
  expect(outputs.filter((text) => findSecrets(secrets, text).length > 0)).toEqual([]);
  // Confirm that the secrets were actually used.
  const signed = (secret = '') => receiver.requests.some((request) => isSigned(request, secret));
  expect([secrets['deletedWebhook'], secrets['changedWebhook']].map(signed)).toEqual([true, true]);
  expect(Object.keys(secrets)).toEqual(
    expect.arrayContaining(['ticket', 'csrf', 'createdToken', 'rotatedToken']),
  );
});

it('findSecrets detects a secret in every encoding and at any offset', () => {
  const text = 'pa/55 wörd+';
  const forms = ['', 'a', 'ab'].map((before) => Buffer.from(`${before}${text}:x`).toString('base64'));
  const others = [text, encodeURIComponent(text), `x=${String(new URLSearchParams({ text }))}`];
  for (const form of [...forms, ...others])
    expect(findSecrets({ text }, Buffer.from(`<${form}>`))).toEqual(['text']);
  expect(findSecrets({ text }, 'pa/55')).toEqual([]);
  expect(listForms(text).every((form) => form.length > 8)).toBe(true);
});

it.each([
  ['--database', 'postgresql://hub:hunter2@db/hub', 'DATABASE_URL_FILE'],
  ['--database', 'postgresql://db/hub?password=hunter2', 'DATABASE_URL_FILE'],
  ['--server', 'https://hub:hunter2@hub.example.org', 'API_TOKEN_FILE'],
])(
  'the CLI rejects the option "%s %s" because the password would appear in the process list',
  async (option, value, instead) => {
    const { code, stderr } = await runHubInProcess(['stats', option, value], temp);
    expect(code).not.toBe(0);
    expect(stderr).toContain(instead);
    expect(stderr).not.toContain('hunter2');
  },
);
