import { afterAll, beforeAll, expect, test } from 'vitest';
import { createResponseCache } from '../../../src/server/cache/response-cache.ts';
import { startHub, type StartedHub } from '../start-hub.ts';

let hub: StartedHub;
beforeAll(async () => {
  hub = await startHub();
});
afterAll(() => hub.close());

test('the response cache never serves stale data after a database write', async () => {
  for (let round = 1; round <= 50; round += 1) {
    const name = `round ${round}`;
    await hub.store.prisma.template.update({ where: { id: 1 }, data: { name } });
    const [graphql, rest] = await Promise.all([
      hub.query('{ node(id: "VGVtcGxhdGU6MQ==") { ... on Template { name } } }'),
      fetch(`${hub.url}/api/templates?vmid=111&cluster_id=cluster1`).then((response) => response.json()),
    ]);
    expect(graphql).toEqual({ data: { node: { name } } });
    expect(rest).toMatchObject([{ id: 1, name }]);
  }
});

test('the response cache does not reuse a response that was computed during a database write', async () => {
  const send = () =>
    hub.query(
      '{ templates(first: 30) { nodes { name source { name } replicas { name source { name } } } } }',
    );
  const during = send();
  await hub.store.prisma.template.update({ where: { id: 1 }, data: { name: 'written meanwhile' } });
  await during;
  expect(JSON.stringify(await send())).toContain('written meanwhile');
});

test('the server returns 304 for a matching ETag until the data changes', async () => {
  for (const path of [
    '/api/templates/stats',
    `/graphql?query=${encodeURIComponent('{ stats { totalTemplates } }')}`,
  ]) {
    const first = await fetch(hub.url + path);
    const etag = first.headers.get('etag') ?? '';
    expect(etag).toMatch(/^"[\w-]+"$/);
    const again = await fetch(hub.url + path, { headers: { 'if-none-match': etag } });
    expect(again.status).toBe(304);
    expect(await again.text()).toBe('');
    const created = await hub.store.prisma.template.create({ data: { name: 'new', vmid: 4000 } });
    const changed = await fetch(hub.url + path, { headers: { 'if-none-match': etag } });
    expect(changed.status).toBe(200);
    await hub.store.prisma.template.delete({ where: { id: created.id } });
  }
});

test('the server sends no ETag with an error response', async () => {
  const failing = '{ template(id: "nonsense") { name } }';
  const response = await fetch(`${hub.url}/graphql?query=${encodeURIComponent(failing)}`);
  expect(response.headers.get('etag')).toBeNull();
});

test('a response is not cached if the cache is cleared during the request', async () => {
  const versions = { get: () => 1 };
  const cache = createResponseCache({
    revision: { current: () => versions },
    tables: hub.store.tables,
    maxBytes: 10_000,
  });
  const reply = { status: 200, headers: {}, body: 'x', cacheable: true, models: ['Template'] };
  const compute = async (work = async () => reply) => cache.compute('key', work);
  await compute();
  const clearing = async () => {
    cache.clear();
    return reply;
  };
  expect(await compute(clearing)).toMatchObject({ status: 200, body: 'x' });
  expect(cache.find('key')).toBeUndefined();
  await compute();
  expect(cache.find('key')).toBeDefined();
});
