/** Log entries and webhook events for cluster failures and recoveries. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Writable } from 'node:stream';
import { afterAll, afterEach, beforeEach, expect, it } from 'vitest';
import { z } from 'zod';
import { createTemplateHub, type TemplateHub } from '../../src/app/main.ts';
import type { ClusterConfig, Config } from '../../src/config/config.ts';
import { Secret } from '../../src/config/secret.ts';
import type { Clock } from '../../src/lib/clock.ts';
import { startSimulator, type StartedSimulator } from '../../src/simulator/simulator.ts';
import { createLogger } from '../../src/telemetry/logger.ts';
import { buildWorld, password, user } from '../features/replication/support/small-world.ts';
import { startIdleClock } from '../support/idle-clock.ts';
import { startReceiver, type Receiver } from '../webhooks/support/receiver.ts';

const world = buildWorld({ nodes: 2, local: 1, shared: 0 });
const { clock: idleClock, stop: stopClock } = startIdleClock();
const secret = 'a webhook secret that is used only in tests';

let folder: string;
let receiver: Receiver;
let simulator: StartedSimulator;
let hub: TemplateHub;
let log: string;

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'hub-troubles-'));
  receiver = await startReceiver();
  simulator = await startSimulator({ world, clock: idleClock });
  log = '';
});

afterEach(async () => {
  await hub.stop();
  await simulator.close();
  await receiver.close();
  rmSync(folder, { recursive: true, force: true });
});

afterAll(stopClock);

function address() {
  const [first] = simulator.addresses;
  if (!first) throw new Error('the simulator serves no cluster');
  return first;
}

async function boot(overrides: Partial<ClusterConfig> = {}, clock: Clock = idleClock): Promise<void> {
  const { host, port } = address();
  const cluster: ClusterConfig = {
    id: 'lab',
    name: 'lab',
    host,
    port,
    user,
    password: new Secret(password),
    tls: { mode: 'insecure' },
    ...overrides,
  };
  const config: Config = {
    databaseUrl: `file:${join(folder, 'hub.db')}`,
    clusters: [cluster],
    host: '127.0.0.1',
    port: 0,
    offline: false,
    replicateAtStart: false,
    auditRetention: 0,
    historyRetention: 0,
    scanInterval: 5000,
    replicationInterval: 0,
    log: { level: 'debug', format: 'json' },
    dashboard: false,
    graphiql: false,
    introspection: false,
    webhookAllowedHosts: ['127.0.0.1'],
    trustProxy: [],
    streams: { each: 1000, all: 2000 },
    connections: 10_000,
    warnings: [],
  };
  const output = new Writable({
    write: (chunk: Buffer, _encoding, done) => {
      log += chunk.toString();
      done();
    },
  });
  hub = await createTemplateHub({ config, logger: createLogger({ ...config.log, output }), clock });
  const events = [
    'CLUSTER_UNREACHABLE',
    'CLUSTER_CERTIFICATE_CHANGED',
    'CLUSTER_AUTH_FAILED',
    'CLUSTER_RECOVERED',
  ] as const;
  await hub.services.webhooks?.create({ url: receiver.url, secret, events: [...events] });
  await hub.start();
}

const lineSchema = z.looseObject({ level: z.union([z.string(), z.number()]), msg: z.string() });

/** Returns the log entries about cluster health. */
function readHealthLog(): string[] {
  const lines = log
    .trim()
    .split('\n')
    .map((line) => lineSchema.parse(JSON.parse(line)));
  return lines.filter(({ msg }) => msg.startsWith('Cluster ')).map(({ level, msg }) => `${level} ${msg}`);
}

const events = () => receiver.requests.map(({ event }) => event);

const status = async () =>
  (await hub.store.prisma.cluster.findUniqueOrThrow({ where: { id: 'lab' } })).status;

/** Waits for three more scans to finish. */
async function scanMore(): Promise<void> {
  let scans = 0;
  const off = hub.jobs?.events.on('scan', () => (scans += 1));
  await expect.poll(() => scans).toBeGreaterThan(2);
  off?.();
}

it('the server reports a cluster outage once and the recovery once', async () => {
  await boot();
  await expect.poll(status).toBe('ONLINE');
  const { host, port } = address();
  await simulator.close();
  await expect.poll(events).toEqual(['CLUSTER_UNREACHABLE']);
  expect(await status()).toBe('UNREACHABLE');
  const { nodes } = await hub.store.prisma.cluster.findUniqueOrThrow({
    where: { id: 'lab' },
    include: { nodes: true, templates: true },
  });
  expect(nodes.map(({ state }) => state)).toEqual(['UNKNOWN', 'UNKNOWN']);
  await scanMore();
  simulator = await startSimulator({ world, host, port, clock: idleClock });
  await expect.poll(events).toEqual(['CLUSTER_UNREACHABLE', 'CLUSTER_RECOVERED']);
  await scanMore();
  expect(events()).toHaveLength(2);
  expect(readHealthLog()).toEqual([
    'warn Cluster scan failed; keeping the last known state',
    'info Cluster recovered',
  ]);
  expect(JSON.parse(receiver.requests[0]?.body ?? '')).toMatchObject({
    event: 'CLUSTER_UNREACHABLE',
    change: null,
    data: { kind: 'CLUSTER_UNREACHABLE', clusterId: 'lab', code: 'UNREACHABLE', runId: null },
  });
});

it('the server reports a changed cluster certificate only once across repeated scans', async () => {
  await boot({ tls: { mode: 'fingerprint', sha256: 'ab'.repeat(32) } });
  await expect.poll(events).toEqual(['CLUSTER_CERTIFICATE_CHANGED']);
  await scanMore();
  expect(events()).toHaveLength(1);
  expect(readHealthLog()).toEqual(['warn Cluster certificate is not trusted; no requests will be sent']);
  expect(await status()).toBe('UNREACHABLE');
});

it('the server reports an authentication failure once without leaking the password', async () => {
  await boot({ password: new Secret('swordfish') });
  await expect.poll(events).toEqual(['CLUSTER_AUTH_FAILED']);
  expect(readHealthLog()).toEqual(['warn Cluster authentication failed']);
  expect(log + JSON.stringify(receiver.requests)).not.toContain('swordfish');
});

it('the server keeps scanning without warnings after the clock is set back by a day', async () => {
  let behind = 0;
  await boot({}, { sleep: idleClock.sleep.bind(idleClock), now: () => idleClock.now() - behind });
  await expect.poll(status).toBe('ONLINE');
  behind = 86_400_000;
  await scanMore();
  const { lastScanAt } = await hub.store.prisma.cluster.findUniqueOrThrow({ where: { id: 'lab' } });
  expect(lastScanAt?.getTime()).toBeLessThan(idleClock.now() - behind / 2);
  expect(await status()).toBe('ONLINE');
  expect(readHealthLog()).toEqual([]);
});
