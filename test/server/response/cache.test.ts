import { afterAll, beforeAll, expect, test } from 'vitest';
import { restRoutes } from '../../../src/rest/routes.ts';
import { createResponseCache } from '../../../src/server/response/cache.ts';
import { startHub, type StartedHub } from '../start-hub.ts';

let hub: StartedHub;
beforeAll(async () => {
  hub = await startHub();
});
afterAll(() => hub.close());

test('the response cache never serves stale data after a database write', async () => {
  for (let round = 1; round <= 5; round += 1) {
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

test('the server returns 304 for a matching ETag until the data changes', async () => {
  for (const path of [
    '/api/templates/stats',
    `/graphql?query=${encodeURIComponent('{ stats { totalTemplates } }')}`,
  ]) {
    const first = await fetch(hub.url + path);
    const etag = first.headers.get('etag') ?? '';
    expect(etag).toMatch(/^W\/".+"$/);
    const again = await fetch(hub.url + path, { headers: { 'if-none-match': etag } });
    expect(again.status).toBe(304);
    expect(await again.text()).toBe('');
    const created = await hub.store.prisma.template.create({ data: { name: 'new', vmid: 4000 } });
    const changed = await fetch(hub.url + path, { headers: { 'if-none-match': etag } });
    expect(changed.status).toBe(200);
    await hub.store.prisma.template.delete({ where: { id: created.id } });
  }
});

test.each([
  ['/api/templates/nodes?vmid=4100', 4100],
  ['/api/templates/by-name/build-4101', 4101],
])('%s stops returning a build as soon as it is revoked', async (path, vmid) => {
  const { prisma } = hub.store;
  const name = `build-${vmid}`;
  await prisma.template.create({ data: { name, vmid, buildId: name } });
  const read = async () => (await fetch(hub.url + path)).text();
  expect(await read()).toContain(name);
  await prisma.revokedBuild.create({ data: { buildId: name, revokedFrom: new Date(0) } });
  expect(await read()).not.toContain(name);
});

test('every table that a REST route names exists', () => {
  const known = [...hub.store.tables.values()].map(({ name }) => name);
  for (const { tables = [] } of Object.values(restRoutes))
    expect(known).toEqual(expect.arrayContaining([...tables]));
});

/** Creates a cache whose responses contain the number of the load that produced them. */
function createCountingCache(maxBytes = 10_000) {
  let versions = new Map<string, number>();
  let loads = 0;
  const cache = createResponseCache({
    revision: { current: () => versions },
    maxBytes,
    countLookup: () => undefined,
  });
  const write = (table: string) =>
    void (versions = new Map(versions).set(table, (versions.get(table) ?? 0) + 1));
  const read = async (during?: () => void) => {
    const response = await cache('key', ['templates'], async () => {
      loads += 1;
      during?.();
      return { status: 200, headers: {}, body: String(loads).padEnd(2000) };
    });
    return Number(response.body);
  };
  return { read, write };
}

test('a response is reused until one of its tables changes', async () => {
  const { read, write } = createCountingCache();
  expect(await Promise.all([read(), read()])).toEqual([1, 1]);
  write('leases');
  expect(await read()).toBe(1);
  write('templates');
  expect(await read()).toBe(2);
});

test('a response that was loaded during a write is not reused', async () => {
  const { read, write } = createCountingCache();
  await read(() => write('templates'));
  expect(await read()).toBe(2);
});

test('a failed load is not reused', async () => {
  const { read } = createCountingCache();
  await expect(read(() => expect.fail('The database is down'))).rejects.toThrow('down');
  expect(await read()).toBe(2);
});

test.each([0, 2000])('a response does not stay in a cache of %i bytes', async (maxBytes) => {
  const { read } = createCountingCache(maxBytes);
  expect([await read(), await read()]).toEqual([1, 2]);
});

test('a small cached body does not keep a larger block of memory alive', async () => {
  const { revision } = hub.store;
  const cache = createResponseCache({ revision, maxBytes: 10_000, countLookup: () => undefined });
  const slice = Buffer.alloc(8192, 'abc').subarray(1, 3);
  const read = () => cache('key', [], async () => ({ status: 200, headers: {}, body: slice }));
  await read();
  const { body } = await read();
  expect(String(body)).toBe('bc');
  expect(body).toHaveProperty('buffer.byteLength', 2);
});
