import { mkdtempSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { setTimeout as delay } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { familyChannels } from '../../../src/features/families/channel-source.ts';
import { systemClock } from '../../../src/lib/clock.ts';
import { createHubServer } from '../../../src/server/server.ts';
import { openStore, type Store } from '../../../src/store/store.ts';
import { createLogger } from '../../../src/telemetry/logger.ts';
import { startPostgres } from '../../support/postgres.ts';

/** Nested operations, so that a client can disconnect between two SQL statements. */
const documents = [
  '{ templates(first: 40) { totalCount nodes { name placements { node status } replicas { vmid } source { name } } } }',
  '{ clusters { name nodes { name } replicationPolicy { mode } } replicationRuns { nodes { waitingFor { reason } steps { name } } } }',
  'mutation { pauseReplication(input: { clusterId: "lab" }) { cluster { name } userErrors { code } } }',
  'subscription { templateChanged { kind vmid } }',
];
const requests = [
  ...documents.map((query) => {
    const body = JSON.stringify({ query });
    const accept = query.startsWith('subscription') ? 'text/event-stream' : 'application/json';
    return `POST /graphql HTTP/1.1\r\nhost: localhost\r\naccept: ${accept}\r\ncontent-type: application/json\r\ncontent-length: ${Buffer.byteLength(body)}\r\n\r\n${body}`;
  }),
  'GET /api/templates HTTP/1.1\r\nhost: localhost\r\n\r\n',
  'GET /api/templates/stats HTTP/1.1\r\nhost: localhost\r\n\r\n',
  // A truncated body.
  'POST /graphql HTTP/1.1\r\nhost: localhost\r\ncontent-type: application/json\r\ncontent-length: 500\r\n\r\n{"query":',
];
/** Delays between sending a request and disconnecting, in milliseconds. */
const disconnectDelays = [0, 1, 2, 5, 13, 34];

async function fill({ prisma }: Store): Promise<void> {
  const cluster = { id: 'lab', name: 'lab', host: 'h' };
  await prisma.cluster.create({ data: { ...cluster, nodes: { create: [{ name: 'a' }, { name: 'b' }] } } });
  const template = { clusterId: 'lab', clusterIp: 'h', node: 'a' };
  await prisma.template.createMany({
    data: Array.from({ length: 40 }, (_, index) => ({ ...template, name: `t${index}`, vmid: 100 + index })),
  });
  await prisma.replicationRun.create({ data: { clusterId: 'lab', trigger: 'BOOT' } });
}

/** Sends a request and resets the connection without waiting for the response. */
async function sendAndDisconnect(port: number, text: string, afterMs: number): Promise<void> {
  const socket = connect(port, '127.0.0.1');
  socket.on('error', () => undefined);
  await new Promise((resolve) => socket.once('connect', resolve));
  socket.write(text);
  await delay(afterMs);
  socket.resetAndDestroy();
}

/** Runs a server whose clients all disconnect mid-request, and returns its warning and error log. */
async function serveDisconnectingClients(url: string): Promise<string> {
  const store = await openStore({ url });
  await fill(store);
  const output = new PassThrough();
  let log = '';
  output.on('data', (chunk: Buffer) => (log += chunk.toString()));
  const settings = { host: '127.0.0.1', port: 0, cacheBytes: 0 };
  const logger = createLogger({ level: 'warn', format: 'json', output });
  const server = createHubServer({
    settings,
    store,
    services: { channels: familyChannels },
    logger,
    clock: systemClock,
  });
  const { port } = await server.listen();
  for (const afterMs of disconnectDelays)
    await Promise.all(requests.flatMap((text) => [0, 1].map(() => sendAndDisconnect(port, text, afterMs))));
  const alive = await fetch(`http://127.0.0.1:${port}/api/templates/stats`);
  expect(alive.status).toBe(200);
  await server.close();
  await store.close();
  return log;
}

test('a server that uses SQLite logs no errors when clients disconnect mid-request', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'hub-leavers-'));
  expect(await serveDisconnectingClients(`file:${join(folder, 'hub.db')}`)).toBe('');
  rmSync(folder, { recursive: true });
});

test('a server that uses PostgreSQL logs no errors when clients disconnect mid-request', async () => {
  const server = await startPostgres();
  try {
    expect(await serveDisconnectingClients(await server.createDatabase('leavers'))).toBe('');
  } finally {
    await server.stop();
  }
});
