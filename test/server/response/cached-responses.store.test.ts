/** Tests which requests a server with default settings executes, and which it serves from its response cache. */
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { familyChannels } from '../../../src/features/families/channel-source.ts';
import { createFamilyService } from '../../../src/features/families/index.ts';
import { createActivityFeed } from '../../../src/graphql/subscriptions/activity-feed.ts';
import { ManualClock } from '../../support/manual-clock.ts';
import { waitForOwnWrites } from '../../support/revision.ts';
import { watchStatements } from '../../support/watch-statements.ts';
import { startHub, type StartedHub } from '../start-hub.ts';

const clock = new ManualClock();
const findVersion = vi.fn<typeof familyChannels.findVersion>();
let hub: StartedHub;

beforeAll(async () => {
  hub = await startHub({
    empty: true,
    clock,
    createServices: (store) => ({
      channels: { ...familyChannels, findVersion },
      families: createFamilyService({ store, clock }),
    }),
  });
  const nodes = { create: { name: 'pve1', state: 'ONLINE' } } as const;
  const cluster = { id: 'lab', name: 'Lab', host: 'lab.test', configured: true, nodes };
  await hub.store.prisma.cluster.create({ data: cluster });
});
afterAll(() => hub.close());

beforeEach(async () => {
  findVersion.mockReset().mockImplementation((...args) => familyChannels.findVersion(...args));
  const { prisma } = hub.store;
  await prisma.template.deleteMany();
  await prisma.family.deleteMany();
  await prisma.revokedBuild.deleteMany();
  const template = { clusterId: 'lab', node: 'pve1', vmid: 9000, name: 'web-1.0.0', buildId: 'a'.repeat(16) };
  await prisma.template.create({ data: template });
  const family = { name: 'web', originals: { names: ['web-*'] }, version: { pattern: 'web-(?<version>.+)' } };
  await createFamilyService({ store: hub.store, clock }).save({ family });
  await waitForOwnWrites(hub.store);
});

const lookup = '{ resolveTemplate(name: "web", channel: "1.0.0", node: "pve1") { vmid reasonCode } }';
const found = { data: { resolveTemplate: { vmid: 9000, reasonCode: null } } };
const revoked = { data: { resolveTemplate: { vmid: null, reasonCode: 'REVOKED' } } };

function toPath(query: string): string {
  return `/graphql?${new URLSearchParams({ query }).toString()}`;
}

async function countStatements(path: string, headers?: Record<string, string>): Promise<number> {
  let count = 0;
  const stop = watchStatements((text) => (count += Number(text.includes('templates'))));
  await (await fetch(hub.url + path, { headers }).finally(stop)).text();
  return count;
}

test.each([
  toPath('{ templates { nodes { name cluster { name } placements { status } } } }'),
  toPath(lookup),
  '/api/templates',
  '/api/templates/stats',
  '/api/templates/nodes?vmid=9000',
  '/api/templates/by-name/web-1.0.0',
  '/api/families/web/channels/1.0.0?node=pve1',
])('%s is executed once, even if a lease is renewed', async (path) => {
  expect(await countStatements(path)).toBeGreaterThan(0);
  const repeat = async () => {
    const lease = { name: 'lease', owner: 'server', expiresAt: new Date(0) };
    await hub.store.prisma.lease.upsert({ where: { name: lease.name }, create: lease, update: lease });
    await waitForOwnWrites(hub.store);
    return countStatements(path);
  };
  // A late heartbeat from PostgreSQL suspends the cache.
  await expect.poll(repeat).toBe(0);
});

test.each([
  ['a personal field', '{ stats { totalTemplates } viewer { name } }', undefined],
  ['an error', '{ stats { totalTemplates } template { name } }', undefined],
  ['a stream', '{ stats { totalTemplates } }', 'text/event-stream'],
  ['an unsupported media type', '{ stats { totalTemplates } }', 'image/png'],
])('a query with %s is executed every time', async (_name, query, accept = 'application/json') => {
  for (let round = 0; round < 2; round += 1)
    expect(await countStatements(toPath(query), { accept })).toBeGreaterThan(0);
});

test('a cached response has its own request ID, and the cost of the query', async () => {
  const send = async () => (await fetch(hub.url + toPath(lookup))).headers;
  const [first, second] = [await send(), await send()];
  expect(second.get('x-request-id')).not.toBe(first.get('x-request-id'));
  expect([first, second].map((headers) => headers.get('x-query-cost'))).toEqual(['3', '3']);
});

test('equal lookups that arrive together share one execution', async () => {
  const countExecutions = async () => {
    clock.skip(1000);
    findVersion.mockClear();
    const results = await Promise.all(Array.from({ length: 30 }, () => hub.query(lookup)));
    for (const result of results) expect(result).toEqual(found);
    return findVersion.mock.calls.length;
  };
  await expect.poll(countExecutions).toBe(1);
});

test('a revocation counts as soon as its mutation has returned', async () => {
  expect(await hub.query(lookup)).toEqual(found);
  const result = await hub.query(`mutation {
    revokeVersion(input: { family: "web", version: "1.0.0", reason: "Broken" }) { userErrors { code } }
  }`);
  expect(result).toEqual({ data: { revokeVersion: { userErrors: [] } } });
  expect(await hub.query(lookup)).toEqual(revoked);
});

test('a scheduled revocation counts in the next second, without a write', async () => {
  await hub.store.prisma.familyVersion.updateMany({ data: { revokedFrom: new Date(clock.now() + 500) } });
  await waitForOwnWrites(hub.store);
  expect(await hub.query(lookup)).toEqual(found);
  clock.skip(1000);
  expect(await hub.query(lookup)).toEqual(revoked);
});

test('a lookup that read before a write is neither shared nor reused after it', async () => {
  const [hasRead, mayFinish] = [Promise.withResolvers<undefined>(), Promise.withResolvers<undefined>()];
  findVersion.mockImplementationOnce(async (...args) => {
    const version = await familyChannels.findVersion(...args);
    hasRead.resolve(undefined);
    return mayFinish.promise.then(() => version);
  });
  const before = hub.query(lookup);
  await hasRead.promise;
  await hub.store.prisma.familyVersion.updateMany({ data: { revokedFrom: new Date(0) } });
  expect(await hub.query(lookup)).toEqual(revoked);
  mayFinish.resolve(undefined);
  expect(await before).toEqual(found);
  expect(await hub.query(lookup)).toEqual(revoked);
});

test('after new activity, PostgreSQL must deliver its notifications before a response is reused', async () => {
  const { store } = hub;
  const before = store.revision.current();
  await createActivityFeed({ store, clock }).poll();
  expect(store.revision.current() === before).toBe(store.provider === 'sqlite');
});

test('a failure is not reused', async () => {
  findVersion.mockRejectedValueOnce(new Error('The connection was lost'));
  expect(await hub.query(lookup)).toMatchObject({
    errors: [{ extensions: { code: 'INTERNAL_SERVER_ERROR' } }],
  });
  expect(await hub.query(lookup)).toEqual(found);
});
