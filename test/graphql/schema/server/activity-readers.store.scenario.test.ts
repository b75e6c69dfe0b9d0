import { request as sendRequest } from 'node:http';
import type { ExecutionResult } from 'graphql';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { localAdmin } from '../../../../src/access/caller.ts';
import { familyChannels } from '../../../../src/features/families/channel-source.ts';
import { createContext } from '../../../../src/graphql/context.ts';
import { createGraphqlYoga } from '../../../../src/graphql/execution/yoga.ts';
import { createSchema } from '../../../../src/graphql/schema/index.ts';
import { createServerState, type ServerState } from '../../../../src/graphql/server-state.ts';
import { systemClock as clock } from '../../../../src/lib/clock.ts';
import { startHub, type StartedHub } from '../../../server/start-hub.ts';
import { waitUntil } from '../../../support/time-limit.ts';
import { watchStatements } from '../../../support/watch-statements.ts';

let hub: StartedHub;
beforeAll(async () => {
  hub = await startHub();
});
afterAll(() => hub.close());

const query = `subscription ($after: String) { activity(after: $after) {
  complete clusters { name replicationPolicy { source } } templates { name placements { node } }
} }`;

/** Opens an activity stream. `read` returns the text received so far. */
async function openStream(after: string) {
  const headers = { 'content-type': 'application/json', accept: 'text/event-stream' };
  let text = '';
  const started = Promise.withResolvers<void>();
  const sent = sendRequest(`${hub.url}/graphql`, { method: 'POST', headers, agent: false }, (response) => {
    response.setEncoding('utf8').on('data', (piece: string) => {
      text += piece;
      if (text.includes('"complete"')) started.resolve();
    });
    response.once('error', () => undefined);
  });
  sent.once('error', started.reject);
  sent.end(JSON.stringify({ query, variables: { after } }));
  await started.promise;
  return { read: () => text, end: () => sent.destroy() };
}

/** Counts the read statements executed during `work`. */
async function countReads(work: () => Promise<unknown>): Promise<number> {
  let reads = 0;
  const end = watchStatements((sql) => {
    if (/^\s*(?:WITH|SELECT)/i.test(sql)) reads += 1;
  });
  await work().finally(end);
  return reads;
}

test('500 identical activity subscriptions share their database queries', async () => {
  const rename = (name: string) => async () => {
    await hub.store.prisma.cluster.update({ where: { id: 'cluster1' }, data: { name, status: 'ONLINE' } });
    await waitUntil(() => streams.every((stream) => stream.read().includes(name)));
  };
  const streams = [await openStream('')];
  const forOne = await countReads(rename('single subscriber'));
  for (let index = 1; index < 500; index += 1) streams.push(await openStream(`unknown cursor ${index}`));
  const forAll = await countReads(rename('many subscribers'));
  for (const { end } of streams) end();
  expect(forOne).toBeGreaterThan(3);
  expect(forAll).toBeLessThan(2 * forOne);
});

/** Subscribes without HTTP. `signal` ends the event source. */
async function subscribe({
  signal,
  server = createServerState({ store: hub.store, clock }),
}: {
  signal: AbortSignal;
  server?: ServerState;
}) {
  const { store } = hub;
  const yoga = createGraphqlYoga({ schema: createSchema(), introspection: true });
  const context = createContext({
    store,
    services: { channels: familyChannels },
    clock,
    server,
    caller: localAdmin,
    clientAddress: null,
    unlimited: false,
    trigger: 'MUTATION',
    requestId: 'test',
    signal,
  });
  const enveloped = yoga.getEnveloped(context);
  const document = enveloped.parse('subscription { activity { clusters { name } } }');
  const stream: AsyncIterator<ExecutionResult> = await enveloped.subscribe({
    schema: enveloped.schema,
    document,
    contextValue: context,
  });
  return stream;
}

test('a slow subscriber receives only the latest state of each object', async () => {
  const { store } = hub;
  const ended = new AbortController();
  const stream = await subscribe({ signal: ended.signal });
  await stream.next();
  for (const name of ['first', 'second', 'third', 'last']) {
    await store.prisma.cluster.update({ where: { id: 'cluster2' }, data: { name } });
    // Wait longer than the poll interval, so that a fast subscriber would receive every update.
    await clock.sleep(300);
  }
  const { value } = await stream.next();
  expect(value.data).toEqual({ activity: { clusters: [{ name: 'last' }] } });
  const next = stream.next();
  ended.abort();
  expect(await next).toMatchObject({ done: true });
});

test('a subscription stops listening if its client disconnects while an event is being read', async () => {
  const disconnected = new AbortController();
  const server = createServerState({ store: hub.store, clock });
  const { read } = server.activity;
  const stopListening = vi.fn<() => void>();
  vi.spyOn(server.activity, 'listen').mockReturnValue(stopListening);
  vi.spyOn(server.activity, 'read').mockImplementation((after, caller) => {
    disconnected.abort();
    return read(after, caller);
  });
  const stream = await subscribe({ signal: disconnected.signal, server });
  await stream.next();
  expect(await stream.next()).toMatchObject({ done: true });
  await expect.poll(() => stopListening).toHaveBeenCalledOnce();
});
