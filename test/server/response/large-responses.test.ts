/** Streamed responses must not block other requests or wait indefinitely for a stalled client. */
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { ManualClock } from '../../../src/lib/manual-clock.ts';
import { watchStatements } from '../../support/watch-statements.ts';
import { startHub, type StartedHub } from '../start-hub.ts';

/** Template count and name per cluster. The list for `long` is much larger than the socket buffers. */
const clusters = {
  short: { templates: 12_000, name: 'template' },
  long: { templates: 3000, name: 'x'.repeat(8000) },
};

const clock = new ManualClock();
let hub: StartedHub;
beforeAll(async () => {
  hub = await startHub({ empty: true, clock, settings: { streams: { each: 1, all: 1 } } });
  const { prisma } = hub.store;
  for (const [clusterId, { templates, name }] of Object.entries(clusters)) {
    await prisma.cluster.create({ data: { id: clusterId, name: clusterId, host: clusterId } });
    await prisma.template.create({ data: { clusterId, clusterIp: clusterId, node: 'a', name, vmid: 100 } });
    await prisma.$executeRaw`
      WITH RECURSIVE numbers(number) AS (SELECT 1 UNION ALL SELECT number + 1 FROM numbers WHERE number + 1 < ${templates})
      INSERT INTO templates (name, proxmox_vmid, cluster_ip, cluster_id, node, updated_at)
      SELECT name, proxmox_vmid + number, cluster_ip, cluster_id, node, updated_at FROM templates, numbers
      WHERE cluster_id = ${clusterId}`;
  }
});
afterAll(() => hub.close());

/** Records the event loop tick in which each page of rows is read. */
function watchPages(): { readonly ticks: number[]; end(): void } {
  const ticks: number[] = [];
  let tick = 0;
  const unwatch = watchStatements((text) => {
    if (text.includes('string_agg')) ticks.push(tick);
  });
  const count = () => {
    tick += 1;
    next = setImmediate(count);
  };
  let next = setImmediate(count);
  return {
    ticks,
    end: () => {
      clearImmediate(next);
      unwatch();
    },
  };
}

test('the server handles other requests while streaming a large template list', async () => {
  const watched = watchPages();
  const ends: string[] = [];
  const read = async (name: string, response: Response) => {
    await response.text();
    ends.push(name);
  };
  const list = await fetch(`${hub.url}/api/templates?cluster_id=short`);
  await Promise.all([read('list', list), fetch(`${hub.url}/livez`).then((small) => read('small', small))]);
  watched.end();
  expect(ends).toEqual(['small', 'list']);
  expect(watched.ticks).toHaveLength(12);
  expect(new Set(watched.ticks).size).toBe(12);
});

test('a HEAD request for a large list loads only the first page', async () => {
  const watched = watchPages();
  const response = await fetch(`${hub.url}/api/templates?cluster_id=short`, { method: 'HEAD' });
  await fetch(`${hub.url}/livez`);
  watched.end();
  expect(response.status).toBe(200);
  expect(response.headers.get('content-type')).toMatch(/^application\/json/);
  expect(response.headers.get('content-length')).toBeNull();
  expect(watched.ticks).toHaveLength(1);
});

test('a HEAD request does not count toward the stream limit', async () => {
  const path = `/graphql?query=${encodeURIComponent('subscription { templateChanged { kind } }')}`;
  const first = await sendRaw('HEAD', path);
  const second = await sendRaw('HEAD', path);
  expect([first.text, second.text].map((text) => text.slice(0, 12))).toEqual([
    'HTTP/1.1 200',
    'HTTP/1.1 200',
  ]);
  first.socket.destroy();
  second.socket.destroy();
});

test('the server disconnects a client that stops reading a large response', async () => {
  const { socket, text } = await sendRaw('GET', '/api/templates?cluster_id=long');
  socket.pause();
  for (let second = 0; second < 30; second += 1) {
    await clock.advance(1000);
    await delay(5);
  }
  let received = text.length;
  socket.on('data', (chunk: Buffer) => (received += chunk.length));
  // The client drains the kernel buffers. The connection then closes before the list is complete.
  socket.resume();
  await once(socket, 'close');
  expect(received).toBeLessThan(clusters.long.templates * clusters.long.name.length);
});

/** Sends a raw HTTP request and returns the open socket with the first chunk of the response. */
async function sendRaw(method: string, path: string): Promise<{ socket: Socket; text: string }> {
  const socket = connect(Number(new URL(hub.url).port), '127.0.0.1');
  // The server is expected to reset the connection.
  socket.on('error', () => undefined);
  socket.write(`${method} ${path} HTTP/1.1\r\nHost: localhost\r\nAccept: text/event-stream, */*\r\n\r\n`);
  const [first] = await once(socket, 'data');
  return { socket, text: String(first) };
}
