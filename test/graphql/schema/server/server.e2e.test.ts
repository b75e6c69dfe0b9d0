import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { z } from 'zod';
import manifest from '../../../../package.json' with { type: 'json' };
import { createTemplateHub, type TemplateHub } from '../../../../src/app/main.ts';
import { loadConfig } from '../../../../src/config/loader.ts';
import { replicationPolicySchema } from '../../../../src/features/replication/policy/policy.ts';
import { startSimulator, type StartedSimulator } from '../../../../src/simulator/simulator.ts';
import { findWorld, readWorld } from '../../../../src/simulator/world/schema.ts';
import { createSilentLogger } from '../../../../src/telemetry/logger.ts';

const secret = 'a-token-of-the-environment-0123456789';
const folder = mkdtempSync(join(tmpdir(), 'server-'));
let simulator: StartedSimulator;
let hub: TemplateHub | undefined;

beforeAll(async () => {
  simulator = await startSimulator({ world: await readWorld(findWorld('small')) });
  const entries = simulator.addresses.map(({ cluster: id, host, port, fingerprint }) => ({
    id,
    name: id,
    host,
    port,
    fingerprint,
    user: 'root@pam',
    password: 'small',
    replication: { schedule: '0 2 * * *' },
  }));
  // Nobody listens on the discard port.
  const dead = { ...entries[0], id: 'dead', host: '127.0.0.3', port: 9 };
  writeFileSync(join(folder, 'clusters.json'), JSON.stringify([...entries, dead]), { mode: 0o600 });
});

afterEach(async () => {
  await hub?.stop();
  hub = undefined;
});

afterAll(async () => {
  await simulator.close();
  rmSync(folder, { recursive: true });
});

/** Starts a whole server; the answer asks it as an administrator. */
async function boot(environment: Record<string, string>) {
  const given = { PORT: '0', API_TOKEN: secret, REPLICATE_AT_START: 'false', SCAN_INTERVAL: '10m' };
  const config = loadConfig({
    environment: { ...given, ...environment },
    folder,
    replication: replicationPolicySchema,
  });
  hub = await createTemplateHub({ config, logger: createSilentLogger(), folder });
  const { url } = await hub.start();
  return async (query: string, authorization = `Bearer ${secret}`): Promise<unknown> => {
    const headers = { 'content-type': 'application/json', authorization };
    const response = await fetch(`${url}/graphql`, {
      method: 'POST',
      headers,
      body: JSON.stringify({ query }),
    });
    return response.json();
  };
}

const query = `{ server {
  version mode database scanInterval replicationInterval startedAt now nextScanAt nextRunAt settings { name value }
} }`;
const times = z.object({ startedAt: z.coerce.date(), now: z.coerce.date(), nextRunAt: z.coerce.date() });
const clusterResponse = z.object({
  data: z.object({
    cluster: z.object({
      certificateExpiresAt: z.coerce.date(),
      nodes: z.array(z.object({ version: z.string().nullable() })),
    }),
  }),
});
const responseSchema = z.object({ data: z.object({ server: times }) });

test('a server tells of itself, when it does something next, and its settings without secrets', async () => {
  const ask = await boot({ REPLICATION_INTERVAL: '0' });
  const found = await ask(query);
  expect(found).toMatchObject({
    data: {
      server: {
        version: manifest.version,
        mode: 'ONLINE',
        database: 'SQLITE',
        scanInterval: 600,
        replicationInterval: null,
        nextScanAt: expect.any(String),
        settings: expect.arrayContaining([
          { name: 'API_TOKEN', value: 'set' },
          { name: 'SCAN_INTERVAL', value: '10m' },
        ]),
      },
    },
  });
  expect(JSON.stringify(found)).not.toContain(secret);
  const { startedAt, now, nextRunAt } = responseSchema.parse(found).data.server;
  expect(now.getTime()).toBeGreaterThanOrEqual(startedAt.getTime());
  expect(nextRunAt.toISOString()).toMatch(/T02:00:00.000Z$/);
  expect(nextRunAt.getTime() - now.getTime()).toBeLessThanOrEqual(86_400_000);
});

test('a cluster is examined as `hub doctor` does it, and one that does not answer is a finding', async () => {
  const ask = await boot({});
  const examine = (id: string) =>
    ask(`mutation { examineCluster(input: { clusterId: "${id}" }) {
      findings { level subject message commands } userErrors { code }
    } }`);
  const [address] = simulator.addresses;
  expect(await examine(address?.cluster ?? '')).toMatchObject({
    data: {
      examineCluster: {
        findings: expect.arrayContaining([
          {
            level: 'OK',
            subject: 'connection',
            message: expect.stringMatching(/^Proxmox VE .* answers$/),
            commands: [],
          },
          expect.objectContaining({ subject: 'storages' }),
          expect.objectContaining({ subject: 'rights' }),
        ]),
        userErrors: [],
      },
    },
  });
  expect(await examine('dead')).toMatchObject({
    data: {
      examineCluster: { findings: [{ level: 'FAILURE', subject: 'connection' }], userErrors: [] },
    },
  });
  expect(await examine('nowhere')).toMatchObject({
    data: { examineCluster: { findings: [], userErrors: [{ code: 'CLUSTER_NOT_FOUND' }] } },
  });
});

test('a cluster tells until when its certificate is valid, the versions of its nodes, and who paused it', async () => {
  const clusterId = simulator.addresses[0]?.cluster ?? '';
  const read = `{ cluster(clusterId: "${clusterId}") { pausedAt pausedBy certificateExpiresAt nodes { version } } }`;
  const change = (name: string) =>
    `mutation { ${name}(input: { clusterId: "${clusterId}" }) { cluster { pausedBy } userErrors { code } } }`;
  const ask = await boot({});
  await ask(change('scanCluster'));
  expect(await ask(change('pauseReplication'))).toEqual({
    data: { pauseReplication: { cluster: { pausedBy: 'API_TOKEN' }, userErrors: [] } },
  });
  const found = await ask(read);
  const { cluster } = clusterResponse.parse(found).data;
  // The simulator's are valid for two years.
  expect(Math.round((cluster.certificateExpiresAt.getTime() - Date.now()) / 86_400_000)).toBe(730);
  expect(new Set(cluster.nodes.map(({ version }) => version))).toEqual(new Set(['8.4.21']));
  await hub?.stop();
  const askAgain = await boot({ API_TOKEN: '' });
  expect(await askAgain(read, '')).toEqual(found);
  // Whoever asks a server without tokens has no name.
  await askAgain(change('resumeReplication'), '');
  expect(await askAgain(change('pauseReplication'), '')).toMatchObject({
    data: { pauseReplication: { cluster: { pausedBy: null } } },
  });
});

test('offline nothing is examined, and nothing comes next', async () => {
  const ask = await boot({ OFFLINE: 'true' });
  const document =
    'mutation { examineCluster(input: { clusterId: "dead" }) { findings { level } userErrors { code } } }';
  expect(await ask(document)).toEqual({
    data: { examineCluster: { findings: [], userErrors: [{ code: 'OFFLINE' }] } },
  });
  const nothing = { scanInterval: null, replicationInterval: null, nextScanAt: null, nextRunAt: null };
  expect(await ask(query)).toMatchObject({ data: { server: { mode: 'OFFLINE', ...nothing } } });
});

test('the settings are for administrators of all clusters, and each caller is told who they are', async () => {
  const ask = await boot({ OFFLINE: 'true' });
  const expiresAt = new Date(Date.now() + 60_000);
  const make = async (name: string, role: 'ADMIN' | 'OPERATOR', clusterIds?: string[]) => {
    const made = await hub?.services.tokens?.create({ name, role, clusterIds, expiresAt });
    return `Bearer ${made?.text}`;
  };
  const operators = [await make('first', 'OPERATOR'), await make('second', 'OPERATOR')];
  const ofOne = await make('of one', 'ADMIN', ['dead']);
  for (const token of [...operators, ofOne])
    expect(await ask('{ server { settings { name } } }', token)).toMatchObject({
      errors: [{ extensions: { code: 'FORBIDDEN' } }],
    });
  // Both see the same: an answer that was kept for one is not given to the other.
  for (const [index, name] of ['first', 'second', 'first', 'second', 'first', 'second'].entries())
    expect(await ask('{ viewer { name role clusterIds } }', operators[index % 2])).toEqual({
      data: { viewer: { name, role: 'OPERATOR', clusterIds: null } },
    });
  expect(await ask('{ viewer { clusterIds } }', ofOne)).toEqual({
    data: { viewer: { clusterIds: ['dead'] } },
  });
});
