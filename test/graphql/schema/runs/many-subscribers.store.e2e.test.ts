import { request as sendRequest } from 'node:http';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startHub, type StartedHub } from '../../../server/start-hub.ts';
import { FakeEngine } from '../../fake-engine.ts';

const subscribers = 1000;
const steps = 200;

let hub: StartedHub;
let runId: number;
let started = 0;
const streams: Promise<string>[] = [];
const engine = new FakeEngine();
beforeAll(async () => {
  hub = await startHub({ services: engine.services });
  engine.store = hub.store;
  const [run] = await engine.request({ clusterId: 'cluster1', trigger: 'MUTATION' });
  if (!run) throw new TypeError('no run');
  runId = run.id;
  await hub.store.prisma.replicationStep.createMany({
    data: Array.from({ length: steps }, (_, index) => ({
      runId: run.id,
      clusterId: 'cluster1',
      sourceVmid: 111,
      targetNode: `pve${index}`,
      method: 'SHARED_TARGET',
      name: 'replica',
      token: `token-${index}`,
    })),
  });
});
afterAll(() => hub.close());

/** Subscribes to the run and resolves with the last 20 chunks when the stream ends. */
function subscribe(onStart: () => void): Promise<string> {
  const id = Buffer.from(`ReplicationRun:${runId}`).toString('base64');
  const query =
    'subscription ($id: ID!) { replicationRun(id: $id) { status outcome stepsDone steps { phase } } }';
  const headers = { 'content-type': 'application/json', accept: 'text/event-stream' };
  return new Promise((resolve, reject) => {
    const sent = sendRequest(`${hub.url}/graphql`, { method: 'POST', headers, agent: false }, (response) => {
      const chunks: Buffer[] = [];
      response.once('data', onStart);
      response.on('data', (chunk: Buffer) => {
        if (chunks.push(chunk) > 20) chunks.shift();
      });
      response.once('end', () => resolve(Buffer.concat(chunks).toString()));
    });
    sent.once('error', reject);
    sent.end(JSON.stringify({ query, variables: { id } }));
  });
}

// The clients connect in batches. They share this process, and the server drops those that send headers too late.
test.each([250, 500, 750, subscribers])('the server accepts %i subscribers', async (count) => {
  while (streams.length < count) streams.push(subscribe(() => (started += 1)));
  await expect.poll(() => started).toBe(count);
});

test('the server delivers the final state of a 200-step run to all of them', async () => {
  const { prisma } = hub.store;
  for (let step = 0; step < steps; step += 1) {
    await prisma.replicationStep.updateMany({ where: { token: `token-${step}` }, data: { phase: 'DONE' } });
    await engine.advance(runId);
  }
  await engine.finish(runId, 'SUCCEEDED');
  const last = (text: string) => text.trim().split('\n\n').slice(-2);
  const ends = new Set((await Promise.all(streams)).map((text) => last(text).join('\n')));
  expect(started).toBe(subscribers);
  expect([...ends]).toHaveLength(1);
  const [end = ''] = ends;
  expect(end).toContain('"status":"FINISHED","outcome":"SUCCEEDED","stepsDone":200');
  expect(end.match(/"phase":"DONE"/g)).toHaveLength(steps);
  expect(end).toMatch(/event: complete/);
});
