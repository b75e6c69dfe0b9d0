import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { createTemplateHub, type TemplateHub } from '../../src/app/main.ts';
import type { ClusterConfig } from '../../src/config/config.ts';
import { Secret } from '../../src/config/secret.ts';
import { startSimulator, type StartedSimulator } from '../../src/simulator/simulator.ts';
import { readWorld } from '../../src/simulator/world/schema.ts';
import { createSilentLogger } from '../../src/telemetry/logger.ts';
import { createTestConfig } from '../support/config.ts';
import { startIdleClock } from '../support/idle-clock.ts';
import { mixedWorldFile } from '../support/mixed-world.ts';
import { startPostgres, type PostgresServer } from '../support/postgres.ts';
import { reservePort } from '../support/reserve-port.ts';

const { clock, stop: stopClock } = startIdleClock();
let postgres: PostgresServer;
let simulator: StartedSimulator;
let folder: string;
const hubs: TemplateHub[] = [];

beforeAll(async () => {
  postgres = await startPostgres();
});

afterAll(() => Promise.all([postgres.stop(), stopClock()]));

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'hub-main-'));
  simulator = await startSimulator({ world: await readWorld(mixedWorldFile), clock });
});

afterEach(async () => {
  for (const hub of hubs.splice(0)) await hub.stop();
  await simulator.close();
  rmSync(folder, { recursive: true, force: true });
});

const databases = [
  { provider: 'SQLite', createUrl: () => Promise.resolve(`file:${join(folder, 'hub.db')}`) },
  { provider: 'PostgreSQL', createUrl: () => postgres.createDatabase('hub') },
];

it('queries are answered from the database while Proxmox is down', async () => {
  const databaseUrl = `file:${join(folder, 'hub.db')}`;
  const { hub, url } = await boot({ databaseUrl, clusters: describeClusters() });
  await hub.jobs?.settled();
  const { templates } = await summarise(url);
  expect(templates).toHaveLength(13);
  await simulator.close();
  await hub.replicator?.scan();
  const after = await summarise(url);
  expect(new Set(after.clusters.map(({ status }) => status))).toEqual(new Set(['UNREACHABLE']));
  expect(after.templates).toEqual(templates);
});

describe.each(databases)('the application on $provider', ({ createUrl }) => {
  it('continues replicating while another cluster is unreachable', async () => {
    const databaseUrl = await createUrl();
    const dead = await describeDeadCluster();
    const first = await boot({ databaseUrl, clusters: [...describeClusters(), dead] });
    await first.hub.store.prisma.template.create({
      data: { name: 'kept', vmid: 100, node: 'pve', clusterId: dead.id, clusterIp: dead.host },
    });
    await first.hub.jobs?.settled();
    const before = await summarise(first.url);
    expect(before.templates).toHaveLength(14);
    expect(before.templates).toContainEqual(
      expect.objectContaining({ name: 'kept', state: 'PRESENT', lastVerifiedAt: null }),
    );
    expect(before.clusters).toContainEqual({
      clusterId: dead.id,
      status: 'UNREACHABLE',
      lastErrorCode: 'UNREACHABLE',
    });
    const offline = await first.hub.store.prisma.node.findMany({ where: { state: 'OFFLINE' } });
    expect(offline).toHaveLength(1);
    expect(before.templates.some(({ node }) => node === offline[0]?.name)).toBe(false);
    await stop(first.hub);

    const clones = countClones();
    const second = await boot({ databaseUrl, clusters: [...describeClusters(), dead] });
    await second.hub.jobs?.settled();
    expect(countClones()).toBe(clones);
    const after = await summarise(second.url);
    const identify = ({ templates }: typeof before) =>
      templates.map(({ name, vmid, node, state }) => [name, vmid, node, state]);
    expect(identify(after)).toEqual(identify(before));
  });
});

it('an open GraphQL subscription receives the new replication policy after the configuration is reloaded', async () => {
  const databaseUrl = `file:${join(folder, 'hub.db')}`;
  const clusters = describeClusters();
  const { hub, url } = await boot({ databaseUrl, clusters });
  await hub.jobs?.settled();
  const stream = await openStream(url, '{ activity { clusters { replicationPolicy { bandwidthLimit } } } }');
  await hub.replicator?.scan();
  await expect.poll(stream.read).toContain('"bandwidthLimit":null');
  const limited = clusters.map((cluster) => ({ ...cluster, replication: { bandwidthLimit: 77_777 } }));
  await hub.reload(createTestConfig({ databaseUrl, clusters: limited }));
  await hub.replicator?.scan();
  await expect.poll(stream.read).toContain('"bandwidthLimit":77777');
  await stream.end();
});

/** Opens a subscription. `read` returns the text received so far. */
async function openStream(url: string, selection: string) {
  const controller = new AbortController();
  const { body } = await fetch(`${url}/graphql`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', accept: 'text/event-stream' },
    body: JSON.stringify({ query: `subscription ${selection}` }),
    signal: controller.signal,
  });
  let text = '';
  const collect = async () => {
    for await (const piece of body?.pipeThrough(new TextDecoderStream()) ?? []) text += piece;
  };
  const collected = collect().catch(() => undefined);
  return {
    read: () => text,
    end: async () => {
      controller.abort();
      await collected;
    },
  };
}

const responseSchema = z.object({
  data: z.object({
    templates: z.object({
      nodes: z.array(
        z.object({
          name: z.string(),
          vmid: z.int(),
          node: z.string(),
          state: z.string(),
          lastVerifiedAt: z.iso.datetime().nullable(),
        }),
      ),
    }),
    clusters: z.array(
      z.object({ clusterId: z.string(), status: z.string(), lastErrorCode: z.string().nullable() }),
    ),
  }),
});

async function summarise(url: string) {
  const query = `{
    templates(first: 100) { nodes { name vmid node state lastVerifiedAt } }
    clusters { clusterId status lastErrorCode }
  }`;
  const response = await fetch(`${url}/graphql`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ query }),
  });
  const { data } = responseSchema.parse(await response.json());
  return { templates: data.templates.nodes, clusters: data.clusters };
}

function describeClusters(): ClusterConfig[] {
  return simulator.addresses.map(({ cluster, host, port, fingerprint }) => ({
    id: cluster,
    name: cluster,
    host,
    port,
    user: 'root@pam',
    password: new Secret('demo'),
    tls: { mode: 'fingerprint', sha256: fingerprint.replaceAll(':', '').toLowerCase() },
  }));
}

/** Returns a cluster configuration that points to a closed port. */
async function describeDeadCluster(): Promise<ClusterConfig> {
  const port = await reservePort();
  return {
    id: 'dead',
    name: 'dead',
    host: '127.0.0.3',
    port,
    token: new Secret('a@pve!bb=c'),
    tls: { mode: 'system' },
  };
}

async function boot(options: {
  databaseUrl: string;
  clusters: ClusterConfig[];
}): Promise<{ hub: TemplateHub; url: string }> {
  const config = createTestConfig({ ...options, replicateAtStart: true });
  const hub = await createTemplateHub({ config, logger: createSilentLogger(), clock, leaseMs: 240_000 });
  hubs.push(hub);
  const { url } = await hub.start();
  return { hub, url };
}

async function stop(hub: TemplateHub): Promise<void> {
  hubs.splice(hubs.indexOf(hub), 1);
  await hub.stop();
}

function countClones(): number {
  return simulator.simulator.state().clusters.reduce((sum, { counts }) => sum + counts.clones, 0);
}
