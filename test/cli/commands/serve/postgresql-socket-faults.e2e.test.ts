/** A `template-hub serve` process that reaches PostgreSQL through the TCP proxy. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { systemClock } from '../../../../src/lib/clock.ts';
import { startSimulator } from '../../../../src/simulator/simulator.ts';
import { openStore } from '../../../../src/store/store.ts';
import { createRandom } from '../../../features/replication/support/random.ts';
import { buildWorld, clusterId, password, user } from '../../../features/replication/support/small-world.ts';
import { startPostgres, type PostgresServer } from '../../../support/postgres.ts';
import { socketFaults, startTcpProxy } from '../../../support/tcp-proxy.ts';
import { createTempFolder, startHub } from '../../support.ts';

const temp = createTempFolder();
let postgres: PostgresServer;
let directUrl: string;

beforeAll(async () => {
  postgres = await startPostgres();
  directUrl = await postgres.createDatabase('hub');
});

afterAll(async () => {
  await postgres.stop();
  temp.remove();
});

async function startDatabaseProxy() {
  const url = new URL(directUrl);
  const proxy = await startTcpProxy(Number(url.port));
  onTestFinished(() => proxy.die());
  url.port = String(proxy.port);
  return { proxy, databaseUrl: url.href };
}

/** Starts a server with a simulated cluster, so that its workers and timers use the database too. */
async function startServer(databaseUrl: string) {
  const world = buildWorld({ nodes: 1, local: 3, shared: 0 });
  const { addresses, close } = await startSimulator({ world, clock: systemClock, random: createRandom(1) });
  onTestFinished(close);
  const { port, fingerprint } = addresses[0] ?? {};
  const cluster = { id: clusterId, host: `127.0.0.1:${port}`, fingerprint, user, password };
  writeFileSync(join(temp.folder, 'clusters.json'), JSON.stringify([cluster]), { mode: 0o600 });
  const environment = { DATABASE_URL: databaseUrl, PORT: '0', LOG_FORMAT: 'json' };
  const server = startHub(['serve'], { folder: temp.folder, environment });
  onTestFinished(() => server.kill('SIGKILL'));
  const [, url = ''] = await server.waitFor(/"url":"(http:[^"]+)"/);
  return { ...server, url };
}

const scan = `mutation { scanCluster(input: { clusterId: "${clusterId}" }) { cluster { status } userErrors { code } } }`;
const headline = '{ headline { state } }';

async function send(url: string, query: string): Promise<unknown> {
  const headers = { 'content-type': 'application/json' };
  const response = await fetch(`${url}/graphql`, {
    method: 'POST',
    headers,
    body: JSON.stringify({ query }),
  });
  return response.json();
}

/** Checks readiness as a load balancer does, for which a late response is a failure. */
async function isReady(url: string): Promise<boolean> {
  const signal = AbortSignal.timeout(2000);
  try {
    return (await fetch(`${url}/readyz`, { method: 'HEAD', signal })).ok;
  } catch (error) {
    if (signal.aborted) return false;
    throw error;
  }
}

/** Keeps the server scanning and reading while `work` runs. Every request must get a response, if only an error. */
async function underLoad(url: string, work: () => Promise<void>): Promise<void> {
  const done = new AbortController();
  const repeat = async (query: string) => {
    while (!done.signal.aborted) await Promise.all([send(url, query), delay(20)]);
  };
  await Promise.all([repeat(scan), repeat(headline), work().finally(() => done.abort())]);
}

test('the server stays up under every socket fault, and works again after each', async () => {
  const { proxy, databaseUrl } = await startDatabaseProxy();
  const server = await startServer(databaseUrl);

  for (const fault of socketFaults) {
    const options = { message: fault };
    await underLoad(server.url, async () => {
      await send(server.url, headline);
      proxy.fail(fault);
      await expect.poll(() => isReady(server.url), options).toBe(false);
      // Long enough for the notification listener to reconnect during the fault.
      await delay(1500);
      await proxy.recover();
    });
    await expect.poll(() => isReady(server.url), options).toBe(true);
    await expect
      .poll(() => send(server.url, scan), options)
      .toEqual({ data: { scanCluster: { cluster: { status: 'ONLINE' }, userErrors: [] } } });
  }

  await expect.poll(() => send(server.url, headline)).toEqual({ data: { headline: { state: 'OK' } } });
  // A connection that was never returned to the pool would block the shutdown.
  server.kill();
  expect(await server.ended).toMatchObject({ code: 0, stderr: '' });
});

// A starting server waits after this error code, and exits after any other.
test.each(socketFaults)(
  'opening the database during the fault %s reports it as unreachable',
  async (fault) => {
    const { proxy, databaseUrl } = await startDatabaseProxy();
    proxy.fail(fault);
    await expect(openStore({ url: databaseUrl })).rejects.toMatchObject({ code: 'DATABASE_UNREACHABLE' });
  },
);
