/**
 * Servers with different clusters files share the union of their clusters and families without losing user
 * changes.
 */
import { afterAll, afterEach, beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { z } from 'zod';
import { runConfigSync, recordConfigured } from '../../src/app/config-sync.ts';
import { createTemplateHub, type TemplateHub } from '../../src/app/main.ts';
import type { Config } from '../../src/config/config.ts';
import { Secret } from '../../src/config/secret.ts';
import { systemClock } from '../../src/lib/clock.ts';
import { startSimulator, type StartedSimulator } from '../../src/simulator/simulator.ts';
import { openStore } from '../../src/store/store.ts';
import { createSilentLogger } from '../../src/telemetry/logger.ts';
import { buildWorld, password, user } from '../features/replication/support/small-world.ts';
import { createTestConfig } from '../support/config.ts';
import { startPostgres, type PostgresServer } from '../support/postgres.ts';
import { waitUntil } from '../support/time-limit.ts';

const servers = new Map<TemplateHub, string>();
let postgres: PostgresServer;
let simulator: StartedSimulator;
let databaseUrl: string;
let count = 0;

beforeAll(async () => {
  postgres = await startPostgres();
});
// Revocations are recorded in Proxmox, so each test needs its own simulator.
beforeEach(async () => {
  const [lab] = buildWorld({ nodes: 1, local: 1, shared: 0 }).clusters;
  if (!lab) throw new Error('the world has no cluster');
  const clusters = ['new', 'old'].map((id) => ({ ...lab, id, name: id }));
  simulator = await startSimulator({ world: { clusters } });
  databaseUrl = await postgres.createDatabase(`hub${(count += 1)}`);
});
afterEach(async () => {
  for (const hub of servers.keys()) await stop(hub);
  await simulator.close();
});
afterAll(async () => {
  await postgres.stop();
});

const family = {
  name: 'debian',
  originals: { names: ['*'] },
  version: { pattern: '(?<version>.+)' },
};

/** Builds a configuration for the clusters. Includes the family only if the cluster "new" is listed. */
function configure(...ids: string[]): Config {
  const addresses = simulator.addresses.filter(({ cluster }) => ids.includes(cluster));
  return createTestConfig({
    databaseUrl,
    clusters: addresses.map(({ cluster: id, host, port }) => {
      return { id, name: id, host, port, user, password: new Secret(password), tls: { mode: 'insecure' } };
    }),
    families: ids.includes('new') ? [family] : [],
    scanInterval: 60_000,
  });
}

async function start(...ids: string[]): Promise<TemplateHub> {
  const hub = await createTemplateHub({
    config: configure(...ids),
    logger: createSilentLogger(),
  });
  servers.set(hub, (await hub.start()).url);
  return hub;
}

async function stop(hub: TemplateHub): Promise<void> {
  servers.delete(hub);
  await hub.stop();
}

const responseSchema = z.object({
  data: z.object({
    clusters: z.array(z.object({ clusterId: z.string(), configured: z.boolean() })),
    families: z.array(
      z.object({
        channels: z.array(z.object({ name: z.string(), version: z.string().nullable() })),
        versions: z.array(z.object({ name: z.string(), state: z.string() })),
      }),
    ),
  }),
});

/** Queries a server for its configured clusters and families. */
async function readState(hub: TemplateHub) {
  const query =
    '{ clusters { clusterId configured } families { channels { name version } versions { name state } } }';
  const response = await fetch(`${servers.get(hub)}/graphql`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ query }),
  });
  const { clusters, families } = responseSchema.parse(await response.json()).data;
  const configuredClusters = clusters
    .filter(({ configured }) => configured)
    .map(({ clusterId }) => clusterId);
  return { clusters: configuredClusters.toSorted(), families };
}

/** Promotes the only version to stable, revokes it, and returns the expected family state. */
async function promoteAndRevoke(hub: TemplateHub) {
  const version = await waitUntil(async () => (await readState(hub)).families[0]?.versions[0]?.name);
  const { families } = hub.services;
  if (!families) throw new Error('no families');
  const target = { family: family.name, version, actor: 'somebody' };
  await families.promote({ ...target, channel: 'stable', force: true });
  await families.revoke({ ...target, reason: 'vulnerability' });
  return {
    channels: [
      { name: 'latest', version: null },
      { name: 'stable', version },
    ],
    versions: [{ name: version, state: 'REVOKED' }],
  };
}

it('starting a server with an outdated clusters file removes no clusters or families', async () => {
  const first = await start('new', 'old');
  const expected = await promoteAndRevoke(first);
  const late = await start('old');
  for (const hub of [first, late])
    expect(await readState(hub)).toEqual({ clusters: ['new', 'old'], families: [expected] });
});

it('a template family keeps its state while it is temporarily absent from the configuration', async () => {
  const first = await start('new', 'old');
  const expected = await promoteAndRevoke(first);
  await first.reload(configure('old'));
  expect(await readState(first)).toEqual({ clusters: ['old'], families: [] });
  expect(await first.store.prisma.template.count({ where: { versionId: { not: null } } })).toBe(0);
  await first.reload(configure('new', 'old'));
  expect(await readState(first)).toEqual({ clusters: ['new', 'old'], families: [expected] });
});

it('reloading the configuration saves it to the database even if the clusters file is unchanged', async () => {
  const hub = await start('new', 'old');
  const before = await readState(hub);
  await hub.store.prisma.cluster.updateMany({ data: { configured: false } });
  await hub.store.prisma.family.updateMany({ data: { dormant: true } });
  expect(await hub.reload(configure('new', 'old'))).toEqual([]);
  expect(await readState(hub)).toMatchObject({ clusters: before.clusters, families: [{}] });
});

it('the clusters of a stopped server remain configured for ten minutes', async () => {
  const store = await openStore({ url: databaseUrl });
  const minute = 60_000;
  const now = Date.now();
  const [old, fresh] = [configure('new', 'old'), configure('old')];
  await recordConfigured({ store, clock: systemClock }, old);
  const row = { owner: 'ended', clusterIds: '["new","old"]', families: '["debian"]' };
  await store.prisma.server.create({
    data: { ...row, startedAt: new Date(0), expiresAt: new Date(now) },
  });
  /** Runs one sync after the given number of minutes and returns the resulting state. */
  const syncAfter = async (minutes: number) => {
    const controller = new AbortController();
    const clock = { now: () => now + minutes * minute, sleep: async () => controller.abort() };
    const onChange = vi.fn<() => void>();
    const tools = { store, clock, logger: createSilentLogger() };
    await runConfigSync(tools, fresh, { signal: controller.signal, onChange });
    const configuredClusters = await store.prisma.cluster.findMany({
      where: { configured: true },
      orderBy: { id: 'asc' },
    });
    const families = await store.prisma.family.count({ where: { dormant: false } });
    return {
      changes: onChange.mock.calls.length,
      clusters: configuredClusters.map(({ id }) => id),
      families,
    };
  };
  expect(await syncAfter(9)).toEqual({ changes: 0, clusters: ['new', 'old'], families: 1 });
  expect(await syncAfter(11)).toEqual({ changes: 1, clusters: ['old'], families: 0 });
  await store.prisma.cluster.updateMany({ data: { configured: false } });
  expect(await syncAfter(12)).toEqual({ changes: 1, clusters: ['old'], families: 0 });
  expect(await syncAfter(13)).toEqual({ changes: 0, clusters: ['old'], families: 0 });
  await store.close();
});
