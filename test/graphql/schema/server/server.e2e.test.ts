import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { z } from 'zod';
import manifest from '../../../../package.json' with { type: 'json' };
import { createTemplateHub, type TemplateHub } from '../../../../src/app/main.ts';
import { loadConfig } from '../../../../src/config/loader.ts';
import { replicationPolicySchema } from '../../../../src/features/placements/policy/policy.ts';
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
  // Port 9 (discard) is closed.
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

/** Starts the application and returns a query function that authenticates as an administrator by default. */
async function boot(environment: Record<string, string>) {
  const defaults = { PORT: '0', API_TOKEN: secret, REPLICATE_AT_START: 'false', SCAN_INTERVAL: '10m' };
  const config = loadConfig({
    environment: { ...defaults, ...environment },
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

test('the API reports the server version, schedule and settings without revealing secrets', async () => {
  const send = await boot({ REPLICATION_INTERVAL: '0' });
  const found = await send(query);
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

test('diagnoseCluster reports an unreachable cluster as a finding', async () => {
  const send = await boot({});
  const diagnose = (id: string) =>
    send(`mutation { diagnoseCluster(input: { clusterId: "${id}" }) {
      findings { level subject message commands } userErrors { code }
    } }`);
  const [address] = simulator.addresses;
  expect(await diagnose(address?.cluster ?? '')).toMatchObject({
    data: {
      diagnoseCluster: {
        findings: expect.arrayContaining([
          {
            level: 'OK',
            subject: 'connection',
            message: expect.stringMatching(/^connected to Proxmox VE \d/),
            commands: [],
          },
          expect.objectContaining({ subject: 'storages' }),
          expect.objectContaining({ subject: 'privileges' }),
        ]),
        userErrors: [],
      },
    },
  });
  expect(await diagnose('dead')).toMatchObject({
    data: {
      diagnoseCluster: { findings: [{ level: 'FAILURE', subject: 'connection' }], userErrors: [] },
    },
  });
  expect(await diagnose('nowhere')).toMatchObject({
    data: { diagnoseCluster: { findings: [], userErrors: [{ code: 'CLUSTER_NOT_FOUND' }] } },
  });
});

test('the API reports when the certificate of a cluster expires', async () => {
  const clusterId = simulator.addresses[0]?.cluster ?? '';
  const read = `{ cluster(clusterId: "${clusterId}") { pausedAt pausedBy certificateExpiresAt nodes { version } } }`;
  const change = (name: string) =>
    `mutation { ${name}(input: { clusterId: "${clusterId}" }) { cluster { pausedBy } userErrors { code } } }`;
  const send = await boot({});
  await send(change('scanCluster'));
  expect(await send(change('pauseReplication'))).toEqual({
    data: { pauseReplication: { cluster: { pausedBy: 'API_TOKEN' }, userErrors: [] } },
  });
  const found = await send(read);
  const { cluster } = clusterResponse.parse(found).data;
  // Simulator certificates are valid for two years.
  expect(Math.round((cluster.certificateExpiresAt.getTime() - Date.now()) / 86_400_000)).toBe(730);
  expect(new Set(cluster.nodes.map(({ version }) => version))).toEqual(new Set(['9.3.1']));
  await hub?.stop();
  const sendAfterRestart = await boot({ API_TOKEN: '' });
  expect(await sendAfterRestart(read, '')).toEqual(found);
  // Callers have no name if authentication is not configured.
  await sendAfterRestart(change('resumeReplication'), '');
  expect(await sendAfterRestart(change('pauseReplication'), '')).toMatchObject({
    data: { pauseReplication: { cluster: { pausedBy: null } } },
  });
});

test('a server in offline mode rejects diagnoseCluster and reports no schedule', async () => {
  const send = await boot({ OFFLINE: 'true' });
  const document =
    'mutation { diagnoseCluster(input: { clusterId: "dead" }) { findings { level } userErrors { code } } }';
  expect(await send(document)).toEqual({
    data: { diagnoseCluster: { findings: [], userErrors: [{ code: 'OFFLINE' }] } },
  });
  const nothing = { scanInterval: null, replicationInterval: null, nextScanAt: null, nextRunAt: null };
  expect(await send(query)).toMatchObject({ data: { server: { mode: 'OFFLINE', ...nothing } } });
});

test('only hub administrators can read the server settings', async () => {
  const send = await boot({ OFFLINE: 'true' });
  const expiresAt = new Date(Date.now() + 60_000);
  const createToken = async (name: string, role: 'ADMIN' | 'OPERATOR', clusterIds?: string[]) => {
    const created = await hub?.services.tokens?.create({ name, role, clusterIds, expiresAt });
    return `Bearer ${created?.text}`;
  };
  const operators = [await createToken('first', 'OPERATOR'), await createToken('second', 'OPERATOR')];
  const restricted = await createToken('restricted', 'ADMIN', ['dead']);
  for (const token of [...operators, restricted])
    expect(await send('{ server { settings { name } } }', token)).toMatchObject({
      errors: [{ extensions: { code: 'FORBIDDEN' } }],
    });
  // Both operators have the same access scope, but they must not share a cached `viewer` response.
  for (const [index, name] of ['first', 'second', 'first', 'second', 'first', 'second'].entries())
    expect(await send('{ viewer { name role clusterIds } }', operators[index % 2])).toEqual({
      data: { viewer: { name, role: 'OPERATOR', clusterIds: null } },
    });
  expect(await send('{ viewer { clusterIds } }', restricted)).toEqual({
    data: { viewer: { clusterIds: ['dead'] } },
  });
});
