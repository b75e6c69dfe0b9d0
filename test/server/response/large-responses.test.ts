/** Large responses must not block other requests. */
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { watchStatements } from '../../support/watch-statements.ts';
import { startHub, type StartedHub } from '../start-hub.ts';

const templates = 4000;

let hub: StartedHub;
beforeAll(async () => {
  hub = await startHub({ empty: true, settings: { streams: { each: 1, all: 1 } } });
  const { prisma } = hub.store;
  const [clusterId, name] = ['lab', 'template'];
  await prisma.cluster.create({ data: { id: clusterId, name: clusterId, host: clusterId } });
  await prisma.template.create({ data: { clusterId, clusterIp: clusterId, node: 'a', name, vmid: 100 } });
  await prisma.$executeRaw`
      WITH RECURSIVE numbers(number) AS (SELECT 1 UNION ALL SELECT number + 1 FROM numbers WHERE number + 1 < ${templates})
      INSERT INTO templates (name, proxmox_vmid, cluster_ip, cluster_id, node, updated_at)
      SELECT name, proxmox_vmid + number, cluster_ip, cluster_id, node, updated_at FROM templates, numbers
      WHERE cluster_id = ${clusterId}`;
});
afterAll(() => hub.close());

/** Records the event loop tick in which each page of rows is read. */
function watchPages(): { readonly ticks: number[]; end(): void } {
  const ticks: number[] = [];
  let tick = 0;
  const unwatch = watchStatements((text) => {
    if (/FROM \S*templates\b/.test(text)) ticks.push(tick);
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

test('a large template list is read in pages, once for all requests, and lets other requests through', async () => {
  const watched = watchPages();
  const read = async (query: string) => (await fetch(`${hub.url}/api/templates?${query}`)).json();
  const lists = await Promise.all([read('cluster_id=lab'), read('ignored=1&cluster_id=lab')]);
  lists.push(await read('cluster_id=lab'));
  watched.end();
  for (const list of lists) expect(list).toHaveLength(templates);
  expect(new Set(watched.ticks).size).toBe(templates / 1000);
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

/** Sends a raw HTTP request and returns the open socket with the first chunk of the response. */
async function sendRaw(method: string, path: string): Promise<{ socket: Socket; text: string }> {
  const socket = connect(Number(new URL(hub.url).port), '127.0.0.1');
  // The server is expected to reset the connection.
  socket.on('error', () => undefined);
  socket.write(`${method} ${path} HTTP/1.1\r\nHost: localhost\r\nAccept: text/event-stream, */*\r\n\r\n`);
  const [first] = await once(socket, 'data');
  return { socket, text: String(first) };
}
