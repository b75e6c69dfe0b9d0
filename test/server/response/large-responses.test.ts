/** What is sent in pieces holds nobody up, and waits for nobody who does not read. */
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { ManualClock } from '../../../src/lib/manual-clock.ts';
import { watchStatements } from '../../support/watch-statements.ts';
import { startHub, type StartedHub } from '../start-hub.ts';

/** Clusters by their templates. All of `long` is far more than the buffers of sockets hold. */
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

/** Notes each statement that reads rows for an answer, with the turn of the event loop that it was in. */
function watchPages(): { readonly turns: number[]; end(): void } {
  const turns: number[] = [];
  let turn = 0;
  const unwatch = watchStatements((text) => {
    if (text.includes('string_agg')) turns.push(turn);
  });
  const count = () => {
    turn += 1;
    next = setImmediate(count);
  };
  let next = setImmediate(count);
  return {
    turns,
    end: () => {
      clearImmediate(next);
      unwatch();
    },
  };
}

test('between the parts of a large list others are answered', async () => {
  const watched = watchPages();
  const ends: string[] = [];
  const read = async (what: string, response: Response) => {
    await response.text();
    ends.push(what);
  };
  const list = await fetch(`${hub.url}/api/templates?cluster_id=short`);
  await Promise.all([read('list', list), fetch(`${hub.url}/livez`).then((small) => read('small', small))]);
  watched.end();
  expect(ends).toEqual(['small', 'list']);
  expect(watched.turns).toHaveLength(12);
  expect(new Set(watched.turns).size).toBe(12);
});

test('of a large list whose head alone is asked for no more than the first rows are read', async () => {
  const watched = watchPages();
  const response = await fetch(`${hub.url}/api/templates?cluster_id=short`, { method: 'HEAD' });
  await fetch(`${hub.url}/livez`);
  watched.end();
  expect(response.status).toBe(200);
  expect(response.headers.get('content-type')).toMatch(/^application\/json/);
  expect(response.headers.get('content-length')).toBeNull();
  expect(watched.turns).toHaveLength(1);
});

test('a stream whose head alone is asked for takes no place from others', async () => {
  const path = `/graphql?query=${encodeURIComponent('subscription { templateChanged { kind } }')}`;
  const first = await ask('HEAD', path);
  const second = await ask('HEAD', path);
  expect([first.text, second.text].map((text) => text.slice(0, 12))).toEqual([
    'HTTP/1.1 200',
    'HTTP/1.1 200',
  ]);
  first.socket.destroy();
  second.socket.destroy();
});

test('who does not read a large list is dropped', async () => {
  const { socket, text } = await ask('GET', '/api/templates?cluster_id=long');
  socket.pause();
  for (let second = 0; second < 30; second += 1) {
    await clock.advance(1000);
    await delay(5);
  }
  let received = text.length;
  socket.on('data', (chunk: Buffer) => (received += chunk.length));
  // What the system had taken over already is read; then comes the end of the connection instead of the list's.
  socket.resume();
  await once(socket, 'close');
  expect(received).toBeLessThan(clusters.long.templates * clusters.long.name.length);
});

/** Asks by hand: the connection stays until somebody ends it. @returns it, and what came first */
async function ask(method: string, path: string): Promise<{ socket: Socket; text: string }> {
  const socket = connect(Number(new URL(hub.url).port), '127.0.0.1');
  // Being cut off is expected here.
  socket.on('error', () => undefined);
  socket.write(`${method} ${path} HTTP/1.1\r\nHost: localhost\r\nAccept: text/event-stream, */*\r\n\r\n`);
  const [first] = await once(socket, 'data');
  return { socket, text: String(first) };
}
