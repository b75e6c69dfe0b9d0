/** Tests subscriptions with slow and reconnecting clients. */
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { createClient } from 'graphql-sse';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { ManualClock } from '../support/manual-clock.ts';
import { progressDocument, type ProgressData } from './front-end-documents.ts';
import { startHubWithRuns, type HubWithRuns } from './start-hub-with-runs.ts';

const clock = new ManualClock();
let hub: HubWithRuns;
beforeAll(async () => {
  hub = await startHubWithRuns({ clock });
});
afterAll(() => hub.close());

/** Subscribes to a run and disconnects after at most `limit` events. */
async function watchRun(id: string, limit: number): Promise<ProgressData['replicationRun'][]> {
  const client = createClient({ url: `${hub.url}/graphql`, retryAttempts: 0 });
  const states: ProgressData['replicationRun'][] = [];
  for await (const { data } of client.iterate<ProgressData>({ query: progressDocument, variables: { id } })) {
    states.push(data?.replicationRun ?? null);
    if (states.length === limit) break;
  }
  client.dispose();
  return states;
}

test('the server sends the current state, rather than the missed events, to a client that reconnects', async () => {
  const { databaseId, id } = await hub.startRun();
  expect(await watchRun(id, 1)).toMatchObject([{ status: 'QUEUED', stepsDone: 0 }]);
  await hub.engine.advance(databaseId);
  await hub.engine.advance(databaseId);
  expect(await watchRun(id, 1)).toMatchObject([{ status: 'RUNNING', stepsDone: 2 }]);
  await hub.engine.finish(databaseId, 'SUCCEEDED');
  expect(await watchRun(id, 9)).toMatchObject([{ status: 'FINISHED', outcome: 'SUCCEEDED' }]);
});

/** Enough run updates for their events to overflow the socket buffers. */
const updates = 250;
const steps = 200;
const stepText = 'x'.repeat(1000);

test('the server disconnects a client that stops reading, instead of buffering events for it', async () => {
  const { databaseId, id } = await hub.startRun();
  await hub.store.prisma.replicationStep.createMany({
    data: Array.from({ length: steps }, (_, index) => ({
      runId: databaseId,
      clusterId: 'cluster1',
      sourceVmid: 111,
      targetNode: 'pve4',
      method: 'SHARED_TARGET',
      name: stepText,
      token: `slow-${index}`,
    })),
  });
  const socket = await subscribeRaw(id);
  const closed = once(socket, 'close');
  await once(socket, 'data');
  socket.pause();
  for (let update = 0; update < updates; update += 1) {
    await hub.engine.advance(databaseId);
    // Run updates are emitted at most once per second.
    await clock.advance(1_000);
    await delay(5);
  }
  await clock.advance(15_000);
  let received = 0;
  let text = '';
  socket.on('data', (chunk: Buffer) => {
    received += chunk.length;
    text = chunk.toString('latin1').slice(-200);
  });
  // The client drains the kernel buffers. The connection then closes without a "complete" event.
  socket.resume();
  await closed;
  expect(text).not.toContain('event: complete');
  expect(received).toBeLessThan((updates * steps * stepText.length) / 2);
});

async function subscribeRaw(id: string): Promise<Socket> {
  const query = 'subscription ($id: ID!) { replicationRun(id: $id) { stepsDone steps { name } } }';
  const body = JSON.stringify({ query, variables: { id } });
  const socket = connect(Number(new URL(hub.url).port), '127.0.0.1');
  // The server is expected to reset the connection.
  socket.on('error', () => undefined);
  socket.write(
    `POST /graphql HTTP/1.1\r\nHost: localhost\r\nAccept: text/event-stream\r\nContent-Type: application/json\r\nContent-Length: ${body.length}\r\n\r\n${body}`,
  );
  await once(socket, 'connect');
  return socket;
}
