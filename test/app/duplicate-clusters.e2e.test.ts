/** Detection of configuration entries that point to the same Proxmox cluster. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Writable } from 'node:stream';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { createTemplateHub, type TemplateHub } from '../../src/app/main.ts';
import type { ClusterConfig } from '../../src/config/config.ts';
import { Secret } from '../../src/config/secret.ts';
import { startSimulator, type StartedSimulator } from '../../src/simulator/simulator.ts';
import { createLogger } from '../../src/telemetry/logger.ts';
import { buildWorld, password, user } from '../features/replication/support/small-world.ts';
import { createTestConfig } from '../support/config.ts';
import { createTestDatabase } from '../support/database.ts';
import { startTcpProxy, type TcpProxy } from '../support/tcp-proxy.ts';

const world = buildWorld({ nodes: 2, local: 2, shared: 0, bytes: 1024 ** 2 });
const host = '127.0.0.1';

let folder: string;
let databaseUrl: string;
let simulators: StartedSimulator[];
let hub: TemplateHub | undefined;
let log: string;

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'hub-twins-'));
  databaseUrl = await createTestDatabase(join(folder, 'hub.db'));
  simulators = [];
  log = '';
});

afterEach(async () => {
  await hub?.stop();
  for (const simulator of simulators) await simulator.close();
  rmSync(folder, { recursive: true, force: true });
});

/** Starts a cluster and returns its port. All clusters have identical node names and addresses. */
async function startCluster(): Promise<number> {
  const simulator = await startSimulator({ world });
  simulators.push(simulator);
  return simulator.addresses[0]?.port ?? 0;
}

/** Starts a replicating server with one cluster (`a`, `b`, …) per port. */
async function boot(...ports: readonly number[]): Promise<TemplateHub> {
  const clusters = ports.map((port, index): ClusterConfig => {
    const id = String.fromCodePoint(97 + index);
    return { id, name: id, host, port, user, password: new Secret(password), tls: { mode: 'insecure' } };
  });
  const config = createTestConfig({
    databaseUrl,
    clusters,
    replicateAtStart: true,
    scanInterval: 200,
    log: { level: 'debug', format: 'json' },
  });
  const output = new Writable({
    write: (chunk: Buffer, _encoding, done) => {
      log += chunk.toString();
      done();
    },
  });
  hub = await createTemplateHub({ config, logger: createLogger({ ...config.log, output }) });
  await hub.start();
  return hub;
}

/** Waits until every cluster has had a scan attempt and replication is idle. */
async function settle({ store, jobs }: TemplateHub): Promise<void> {
  const waiting = () => store.prisma.cluster.count({ where: { configured: true, status: 'NEVER_SCANNED' } });
  await expect.poll(waiting).toBe(0);
  await jobs?.settled();
}

const countClones = () =>
  simulators.map((simulator) => simulator.simulator.state().clusters[0]?.counts.clones);

const read = ({ store }: TemplateHub, id: string) =>
  store.prisma.cluster.findUniqueOrThrow({
    where: { id },
    select: {
      status: true,
      lastErrorCode: true,
      lastErrorMessage: true,
      _count: { select: { templates: true } },
    },
  });

it('the server reports a second configuration entry for the same cluster as a duplicate', async () => {
  const port = await startCluster();
  const proxy: TcpProxy = await startTcpProxy(port);
  const first = await boot(proxy.port, port);
  await settle(first);

  expect(countClones()).toEqual([2]);
  expect(await read(first, 'a')).toMatchObject({ status: 'ONLINE', _count: { templates: 4 } });
  const duplicate = {
    status: 'UNREACHABLE',
    lastErrorCode: 'SAME_CLUSTER',
    lastErrorMessage: expect.stringContaining(
      `points to the same cluster as "a". Put both addresses into one entry: host: [${host}:${proxy.port}, ${host}:${port}]`,
    ),
    _count: { templates: 0 },
  };
  expect(await read(first, 'b')).toMatchObject(duplicate);
  const findings = await first.services.doctor?.diagnose('b');
  expect(findings?.[0]).toMatchObject({ severity: 'ERROR', message: duplicate.lastErrorMessage });

  await first.replicator?.scan('b');
  await first.replicator?.scan('b');
  const logged = log.split('\n').filter((line) => line.includes('"Cluster is configured twice'));
  expect(logged).toHaveLength(1);
  expect(logged[0]).toContain('Put both addresses into one entry');

  // The duplicate is still detected after a restart while the first address is unreachable.
  await first.stop();
  await proxy.die();
  const second = await boot(proxy.port, port);
  await second.replicator?.scan('b');
  expect(await read(second, 'b')).toMatchObject(duplicate);
  expect(countClones()).toEqual([2]);
});

it('two clusters with identical node names and addresses are not mistaken for duplicates', async () => {
  const both = await boot(await startCluster(), await startCluster());
  await settle(both);
  expect(countClones()).toEqual([2, 2]);
  const online = { status: 'ONLINE', lastErrorCode: null, _count: { templates: 4 } };
  expect(await read(both, 'a')).toMatchObject(online);
  expect(await read(both, 'b')).toMatchObject(online);
});
