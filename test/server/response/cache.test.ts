import { afterAll, beforeAll, expect, test } from 'vitest';
import type { CacheMiss } from '../../../src/graphql/cache/recording.ts';
import { createResponseCache } from '../../../src/server/response/cache.ts';
import { ManualClock } from '../../support/manual-clock.ts';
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

/** What a load does after it has been accepted. By default, it reads the templates. */
type Work = (miss: CacheMiss) => unknown;

const readTemplates: Work = ({ recording }) => recording?.dependencies.tables.add('templates');

/** Creates a cache whose responses contain the number of the load that produced them. */
function createCountingCache(maxBytes = 10_000) {
  const clock = new ManualClock(0);
  let versions = new Map<string, number>();
  let loads = 0;
  const lookups: string[] = [];
  const revision = { current: () => versions };
  const cache = createResponseCache({ revision, clock, maxBytes, countLookup: (kind) => lookups.push(kind) });
  const write = (table: string) =>
    void (versions = new Map(versions).set(table, (versions.get(table) ?? 0) + 1));
  const read = async (work = readTemplates, key = 'key') => {
    const response = await cache(key, async (miss) => {
      const body = String((loads += 1)).padEnd(2000);
      miss.recording?.accept();
      await work(miss);
      return { status: 200, headers: {}, body };
    });
    return Number(response.body);
  };
  return { cache, revision, read, write, clock, lookups };
}

test('a response is reused until one of its tables changes', async () => {
  const { read, write, lookups } = createCountingCache();
  expect(await Promise.all([read(), read()])).toEqual([1, 1]);
  write('leases');
  expect(await read()).toBe(1);
  write('templates');
  expect(await read()).toBe(2);
  expect(lookups).toEqual(['miss', 'hit', 'hit', 'miss']);
});

test('a response ends when it expires, or when the clock is set back', async () => {
  const { read, clock } = createCountingCache();
  const readAfter = (ms: number) => {
    clock.skip(ms);
    return read(({ recording }) =>
      Object.assign(recording?.dependencies ?? {}, { expiresAt: clock.now() + 10 }),
    );
  };
  expect([await readAfter(0), await readAfter(9), await readAfter(1), await readAfter(-1)]).toEqual([
    1, 1, 2, 3,
  ]);
});

test('a response that was loaded during a write is not reused', async () => {
  const { read, write } = createCountingCache();
  await read((miss) => [readTemplates(miss), write('templates')]);
  expect(await read()).toBe(2);
});

test.each([
  ['has read', 'templates'],
  ['will read', 'clusters'],
])('requests after a write to a table that an earlier load %s share a new load', async (_name, table) => {
  const { read, write } = createCountingCache();
  const gate = Promise.withResolvers<undefined>();
  const earlier = read(async (miss) => {
    readTemplates(miss);
    await gate.promise;
    miss.recording?.dependencies.tables.add('clusters');
  });
  write(table);
  const later = [read(), read()];
  gate.resolve(undefined);
  expect(await Promise.all([earlier, ...later])).toEqual([1, 2, 2]);
});

test('a load is still shared after a write to another table', async () => {
  const { read, write } = createCountingCache();
  const earlier = read();
  write('leases');
  expect(await Promise.all([earlier, read()])).toEqual([1, 1]);
});

test('a request waits for an equal one only until that is refused, and learns how long it waited', async () => {
  const { read, clock } = createCountingCache();
  const gate = Promise.withResolvers<undefined>();
  const refused = read(async ({ recording }) => {
    await clock.sleep(300);
    recording?.refuse();
    await gate.promise;
  });
  const waiting = read(({ waitedMs }) => expect(waitedMs).toBe(300));
  await clock.advance(300);
  expect(await waiting).toBe(2);
  gate.resolve(undefined);
  expect([await refused, await read()]).toEqual([1, 3]);
});

test('a response for which no document was accepted is neither stored nor counted', async () => {
  const { cache, read, lookups } = createCountingCache();
  await cache('key', async () => ({ status: 400, headers: {}, body: '0' }));
  expect(lookups).toEqual([]);
  expect(await read()).toBe(1);
});

test('a failed load is neither shared nor reused', async () => {
  const { read } = createCountingCache();
  const [failed, waiting] = [read(() => expect.fail('The database is down')), read()];
  await expect(failed).rejects.toThrow('down');
  expect([await waiting, await read()]).toEqual([2, 3]);
});

test('nothing is reused while the write counters are unreadable', async () => {
  const { read, revision } = createCountingCache();
  await read();
  revision.current = () => expect.fail('The database is damaged');
  expect([await read(), await read()]).toEqual([2, 3]);
});

test.each([0, 2000])('a response does not stay in a cache of %i bytes', async (maxBytes) => {
  const { read } = createCountingCache(maxBytes);
  expect([await read(), await read()]).toEqual([1, 2]);
});

test('new responses displace the least recently used one', async () => {
  const { read } = createCountingCache();
  const loads: number[] = [];
  for (const key of 'abacab') loads.push(await read(readTemplates, key));
  expect(loads).toEqual([1, 2, 1, 3, 1, 4]);
});

test('a small cached body does not keep a larger block of memory alive', async () => {
  const { cache } = createCountingCache();
  const { body } = await cache('key', async ({ recording }) => {
    recording?.accept();
    return { status: 200, headers: {}, body: 'bü' };
  });
  expect(String(body)).toBe('bü');
  expect(body).toHaveProperty('buffer.byteLength', 3);
});
