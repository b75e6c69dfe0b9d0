import { createClient } from 'graphql-sse';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startHub, type StartedHub } from '../../server/start-hub.ts';
import { createScaledClock } from '../../support/scaled-clock.ts';
import { FakeEngine } from '../fake-engine.ts';

let hub: StartedHub;
const engine = new FakeEngine();
beforeAll(async () => {
  hub = await startHub({ services: engine.services, clock: createScaledClock(20) });
  engine.store = hub.store;
});
afterAll(() => hub.close());

const document = `subscription ($id: ID!) { replicationRun(id: $id) { status outcome stepsDone stepsTotal } }`;

function watchRun(databaseId: number) {
  const client = createClient({ url: `${hub.url}/graphql`, retryAttempts: 0 });
  const id = Buffer.from(`ReplicationRun:${databaseId}`).toString('base64');
  return client.iterate<{ replicationRun: unknown }>({ query: document, variables: { id } });
}

test('a subscription to a run emits updates until the run finishes', async () => {
  const [run] = await engine.request({ clusterId: 'cluster1', trigger: 'MUTATION' });
  if (!run) throw new TypeError('no run');
  const states: unknown[] = [];
  for await (const { data } of watchRun(run.id)) {
    states.push(data?.replicationRun);
    if (states.length === 1) await engine.advance(run.id);
    if (states.length === 2) await engine.advance(run.id);
    if (states.length === 3) await engine.finish(run.id, 'SUCCEEDED');
  }
  const state = { outcome: null, stepsTotal: 2 };
  expect(states).toEqual([
    { ...state, status: 'QUEUED', stepsDone: 0 },
    { ...state, status: 'RUNNING', stepsDone: 1 },
    { ...state, status: 'RUNNING', stepsDone: 2 },
    { ...state, status: 'FINISHED', stepsDone: 2, outcome: 'SUCCEEDED' },
  ]);
});

test('a subscription to a finished run emits the final state and ends', async () => {
  const [run] = await engine.request({ clusterId: 'cluster2', trigger: 'MUTATION' });
  if (!run) throw new TypeError('no run');
  await engine.finish(run.id, 'CANCELLED');
  const states: unknown[] = [];
  for await (const { data } of watchRun(run.id)) states.push(data?.replicationRun);
  expect(states).toEqual([{ status: 'FINISHED', outcome: 'CANCELLED', stepsDone: 0, stepsTotal: 2 }]);
});

test('a subscription to a run that does not exist emits null and ends', async () => {
  const states: unknown[] = [];
  for await (const { data } of watchRun(4711)) states.push(data);
  expect(states).toEqual([{ replicationRun: null }]);
});

test('a subscription to a run emits updates written by another server that shares the database', async () => {
  const [run] = await engine.request({
    clusterId: 'cluster1',
    trigger: 'MUTATION',
    idempotencyKey: 'elsewhere',
  });
  if (!run) throw new TypeError('no run');
  const states: unknown[] = [];
  for await (const { data } of watchRun(run.id)) {
    states.push(data?.replicationRun);
    // Write to the database directly, so that the local engine emits no event.
    const finished = { status: 'FINISHED', outcome: 'FAILED' } as const;
    await hub.store.prisma.replicationRun.update({ where: { id: run.id }, data: finished });
  }
  expect(states).toHaveLength(2);
});

test('a query over server-sent events returns exactly one result', async () => {
  const client = createClient({ url: `${hub.url}/graphql`, retryAttempts: 0 });
  const results: unknown[] = [];
  for await (const result of client.iterate({ query: '{ stats { totalTemplates } }' })) results.push(result);
  expect(results).toEqual([{ data: { stats: { totalTemplates: 36 } } }]);
});

test('the templateChanged subscription emits each matching change once', async () => {
  const change = (vmid: number, kind: 'DISCOVERED' | 'MOVED') =>
    hub.store.prisma.templateChange.create({
      data: { at: new Date(0), kind, vmid, name: 'changed', clusterId: 'cluster1' },
    });
  const first = await change(900, 'DISCOVERED');
  await change(901, 'DISCOVERED');
  await change(900, 'MOVED');
  const client = createClient({ url: `${hub.url}/graphql`, retryAttempts: 0 });
  const query = `subscription ($after: Int) { templateChanged(vmid: 900, after: $after) { kind vmid } }`;
  const seen: unknown[] = [];
  for await (const { data } of client.iterate({ query, variables: { after: first.id - 1 } })) {
    seen.push(data?.['templateChanged']);
    if (seen.length === 2) await change(900, 'MOVED');
    if (seen.length === 3) break;
  }
  expect(seen).toEqual([
    { kind: 'DISCOVERED', vmid: 900 },
    { kind: 'MOVED', vmid: 900 },
    { kind: 'MOVED', vmid: 900 },
  ]);
});
