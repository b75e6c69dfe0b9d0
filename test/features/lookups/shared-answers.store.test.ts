import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, inject, onTestFinished, test, vi } from 'vitest';
import { getAccessScope, type Caller } from '../../../src/access/caller.ts';
import { familyChannels } from '../../../src/features/families/channel-source.ts';
import { createFamilyService } from '../../../src/features/families/index.ts';
import { shareLookup } from '../../../src/features/lookups/index.ts';
import { createScopedStore } from '../../../src/store/scoped-store.ts';
import { openStore } from '../../../src/store/store.ts';
import { startHub, type StartedHub } from '../../server/start-hub.ts';
import { createTestDatabase } from '../../support/database.ts';
import { ManualClock } from '../../support/manual-clock.ts';
import { watchStatements } from '../../support/watch-statements.ts';

const clock = new ManualClock();
const findVersion = vi.fn<typeof familyChannels.findVersion>();
const channels = { ...familyChannels, findVersion };
let folder: string;
let databaseUrl: string;
let hub: StartedHub;

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'hub-shared-answers-'));
  databaseUrl = await createTestDatabase(join(folder, 'hub.db'));
  hub = await startHub({
    databaseUrl,
    empty: true,
    clock,
    createServices: (store) => ({ families: createFamilyService({ store, clock }) }),
  });
  const { prisma } = hub.store;
  for (const id of ['east', 'west']) {
    await prisma.cluster.create({ data: { id, name: id, host: `${id}.test`, configured: true } });
    await prisma.node.create({ data: { clusterId: id, name: 'pve1', state: 'ONLINE' } });
  }
  const ownerId = scopeTo({ role: 'TEACHER', subject: 'ada' }).scope?.ownerId;
  await prisma.class.create({ data: { id: 1, clusterId: 'east', name: 'Class', ownerId } });
});
afterAll(async () => {
  await hub.close();
  rmSync(folder, { recursive: true });
});

beforeEach(async () => {
  findVersion.mockReset().mockImplementation((...args) => familyChannels.findVersion(...args));
  const { prisma } = hub.store;
  await prisma.template.deleteMany();
  await prisma.family.deleteMany();
  await prisma.revokedBuild.deleteMany();
  const place = { clusterId: 'east', node: 'pve1' };
  await prisma.template.createMany({
    data: [
      { ...place, vmid: 9000, name: 'debian' },
      { ...place, vmid: 9001, name: 'debian', clusterId: 'west' },
      { ...place, vmid: 9002, name: 'web-1.0.0', buildId: 'a'.repeat(16) },
      { ...place, vmid: 500, name: 'base', isReplica: true, isClassTemplate: true, classId: 1 },
    ],
  });
  const family = { name: 'web', originals: { names: ['web-*'] }, version: { pattern: 'web-(?<version>.+)' } };
  await createFamilyService({ store: hub.store, clock }).save({ family });
  await waitForSharing();
});

/** On PostgreSQL, nothing is shared until the notifications of this server's writes have arrived. */
function waitForSharing() {
  const { revision } = hub.store;
  return vi.waitUntil(() => Object.is(revision.current(), revision.current()), inject('waitLimitMs'));
}

function scopeTo(caller: Partial<Caller>) {
  return createScopedStore(
    hub.store,
    getAccessScope({ role: 'VIEWER', clusters: null, tokenId: null, ...caller }),
  );
}

const debian = { name: 'debian', channel: 'latest', node: 'pve1', clusterId: 'east' };

function lookUp(request = debian, { store = hub.store, now = clock.now() } = {}) {
  return shareLookup({ store, channels, now }, request);
}

test('equal lookups share an answer until the second ends', async () => {
  const [first, second, later] = await Promise.all([5000, 5999, 6000].map((now) => lookUp(debian, { now })));
  expect(first?.instance?.vmid).toBe(9000);
  expect(second).toBe(first);
  expect(later).not.toBe(first);
});

test.each(['resolveTemplate', 'nearestTemplate'])('%s shares its answer between requests', async (field) => {
  const countNodeReads = async () => {
    const statements: string[] = [];
    const stop = watchStatements((text) => statements.push(text));
    await hub.query(`{ ${field}(vmid: 9000, node: "pve1") { vmid } }`).finally(stop);
    return statements.filter((text) => /["`]nodes["`]/.test(text)).length;
  };
  expect(await countNodeReads()).toBeGreaterThan(0);
  // A late heartbeat from PostgreSQL suspends sharing.
  await expect.poll(countNodeReads).toBe(0);
});

test.each<[string, Partial<Caller>, Partial<Caller>]>([
  ['roles', { role: 'VIEWER', subject: 'bob' }, { role: 'TEACHER', subject: 'bob' }],
  ['teachers', { role: 'TEACHER', subject: 'ada' }, { role: 'TEACHER', subject: 'bob' }],
  ['callers with different clusters', { clusters: ['east'] }, { clusters: ['west'] }],
])('two %s share no answer', async (_name, allowed, denied) => {
  const answers = await Promise.all(
    [allowed, denied].map((caller) => lookUp({ ...debian, name: 'base' }, { store: scopeTo(caller) })),
  );
  expect(answers).toMatchObject([{ instance: { vmid: 500 } }, { instance: null }]);
});

test('requests for two clusters share no answer', async () => {
  const answers = await Promise.all([lookUp(), lookUp({ ...debian, clusterId: 'west' })]);
  expect(answers.map(({ instance }) => instance?.vmid)).toEqual([9000, 9001]);
});

test('a revocation counts as soon as its mutation has returned', async () => {
  const document = `{
    resolveTemplate(name: "web", channel: "1.0.0", clusterId: "east") { reasonCode }
    nearestTemplate(vmid: 9002, node: "pve1") { vmid }
  }`;
  expect(await hub.query(document)).toEqual({
    data: { resolveTemplate: { reasonCode: null }, nearestTemplate: { vmid: 9002 } },
  });
  const revoked = await hub.query(`mutation {
    revokeVersion(input: { family: "web", version: "1.0.0", reason: "Broken" }) { userErrors { code } }
  }`);
  expect(revoked).toEqual({ data: { revokeVersion: { userErrors: [] } } });
  expect(await hub.query(document)).toEqual({
    data: { resolveTemplate: { reasonCode: 'REVOKED' }, nearestTemplate: null },
  });
});

test('a scheduled revocation counts in the next second, without a write', async () => {
  await hub.store.prisma.familyVersion.updateMany({ data: { revokedFrom: new Date(5500) } });
  await waitForSharing();
  const request = { ...debian, name: 'web', channel: '1.0.0' };
  expect(await lookUp(request, { now: 5000 })).toMatchObject({ reasonCode: null });
  expect(await lookUp(request, { now: 6000 })).toMatchObject({ reasonCode: 'REVOKED' });
});

const renumbering = { where: { vmid: 9000 }, data: { vmid: 9100 } };

test.each([
  ['a statement', () => hub.store.prisma.template.updateMany(renumbering)],
  ['a transaction', () => hub.store.transaction((database) => database.template.updateMany(renumbering))],
])('%s of this server counts at once', async (_name, write) => {
  expect((await lookUp()).instance?.vmid).toBe(9000);
  await write();
  expect((await lookUp()).instance?.vmid).toBe(9100);
});

test("another process's write counts within the same second, and on SQLite at once", async () => {
  const other = await openStore({ url: databaseUrl });
  onTestFinished(() => other.close());
  const readVmid = async () => (await lookUp()).instance?.vmid;
  await waitForSharing();
  expect(await readVmid()).toBe(9000);
  await other.prisma.template.updateMany(renumbering);
  if (other.provider === 'postgresql') await expect.poll(readVmid).toBe(9100);
  expect(await readVmid()).toBe(9100);
});

test('a lookup that began before a write is not shared after it', async () => {
  const gate = Promise.withResolvers<undefined>();
  findVersion.mockReturnValueOnce(gate.promise);
  const before = lookUp();
  await hub.store.prisma.template.updateMany(renumbering);
  const after = lookUp();
  gate.resolve(undefined);
  expect(await after).not.toBe(await before);
});

test('an error is not kept', async () => {
  const error = new Error('The connection was lost');
  findVersion.mockRejectedValueOnce(error);
  await expect(lookUp()).rejects.toBe(error);
  expect((await lookUp()).instance?.vmid).toBe(9000);
});

test('long requests displace earlier answers instead of adding memory', async () => {
  const first = await lookUp();
  for (const letter of 'ab') await lookUp({ ...debian, name: letter.repeat(1_000_000) });
  expect(await lookUp()).not.toBe(first);
});
