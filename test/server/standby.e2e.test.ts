/** A standby of PostgreSQL answers queries, while it is well and while it is not. */
import { setTimeout as delay } from 'node:timers/promises';
import pg from 'pg';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { z } from 'zod';
import { preferStandby } from '../../src/store/backend.ts';
import { createScopedStore } from '../../src/store/scoped-store.ts';
import { openStore } from '../../src/store/store.ts';
import { startPostgres, type PostgresServer, type PostgresStandby } from '../support/postgres.ts';
import { watchStatements } from '../support/watch-statements.ts';
import { startHub, type StartedHub } from './start-hub.ts';

let postgres: PostgresServer;
let standby: PostgresStandby;
let databaseUrl: string;
let standbyUrl: string;
/** One that reads from the standby, and one that does not. */
let hub: StartedHub;
let other: StartedHub;
/** What was told of the standby, the newest last. */
const told: (string | undefined)[] = [];

beforeAll(async () => {
  postgres = await startPostgres();
  standby = await postgres.startStandby();
  databaseUrl = await postgres.createDatabase('hub');
  standbyUrl = standby.place(databaseUrl);
  other = await startHub({ databaseUrl, empty: true });
  hub = await startHub({
    databaseUrl,
    empty: true,
    standby: { standbyUrl, onStatusChange: (fault) => told.push(fault) },
  });
  await other.store.prisma.template.create({ data: { id: 1, name: 'counted', vmid: 100 } });
  await vi.waitFor(() => expect(told).toEqual([undefined]), 10_000);
}, 90_000);
afterAll(async () => {
  await hub.close();
  await other.close();
  await standby.stop();
  await postgres.stop();
});

/** By the planner, and by resolvers: the planner leaves what is asked by a global id alone. */
const documents = [
  '{ templates(first: 1) { nodes { vmid } } }',
  `{ node(id: "${btoa('Template:1')}") { ... on Template { vmid } } }`,
];
const answer = z.union([
  z.object({ templates: z.object({ nodes: z.tuple([z.object({ vmid: z.int() })]) }) }),
  z.object({ node: z.object({ vmid: z.int() }) }),
]);

async function readNumber(document = documents[0] ?? ''): Promise<number> {
  const { data, errors } = await hub.query(document);
  expect(errors).toBeUndefined();
  const found = answer.parse(data);
  return 'node' in found ? found.node.vmid : found.templates.nodes[0].vmid;
}

/** Replaces the number by the next one. */
async function count({ store }: StartedHub): Promise<number> {
  const data = { vmid: { increment: 1 } };
  return (await store.prisma.template.update({ where: { id: 1 }, data })).vmid;
}

/** Does something, and says to how many statements that read templates the standby answered, and how many the first server. */
async function watchReads(work: () => Promise<void>): Promise<{ there: number; here: number }> {
  const ports: unknown[] = [];
  const end = watchStatements((text, port) => {
    if (/SELECT[^]*templates/.test(text)) ports.push(port);
  });
  await work().finally(end);
  const there = ports.filter((port) => String(port) === new URL(standbyUrl).port).length;
  return { there, here: ports.length - there };
}

/** Tells the standby something. */
const ask = async (sql: string) => {
  const client = new pg.Client({ connectionString: standbyUrl });
  await client.connect();
  await client.query(sql);
  await client.end();
};
const readHealth = async () => (await fetch(`${hub.url}/health`)).json();

describe('a standby', () => {
  it.each(documents)('answers %s', async (document) => {
    const reads = await watchReads(async () => {
      for (let turn = 0; turn < 10; turn += 1) {
        await count(other);
        await delay(100);
        await readNumber(document);
      }
    });
    expect(reads.there).toBeGreaterThan(5);
  });

  it('that lags hides no write of this server, and none of another for a second', async () => {
    await ask("ALTER SYSTEM SET recovery_min_apply_delay = '200ms'");
    await ask('SELECT pg_reload_conf()');
    for (let turn = 0; turn < 50; turn += 1) {
      const number = await count(hub);
      expect(await readNumber(documents[turn % 2])).toBe(number);
    }
    for (let turn = 0; turn < 4; turn += 1) {
      const number = await count(other);
      // What is answered now, old or new, must not be kept as new.
      for (let more = 0; more < 20; more += 1) await readNumber(documents[more % 2]);
      await delay(1_000);
      for (const document of documents) expect(await readNumber(document)).toBe(number);
    }
    await ask('ALTER SYSTEM RESET recovery_min_apply_delay');
    await ask('SELECT pg_reload_conf()');
  });

  it('that replays nothing makes no answer old, and is told of', { timeout: 60_000 }, async () => {
    await ask('SELECT pg_wal_replay_pause()');
    const number = await count(hub);
    const reads = await watchReads(async () => {
      for (let turn = 0; turn < 20; turn += 1) {
        expect(await readNumber(documents[turn % 2])).toBe(number);
        await delay(50);
      }
    });
    expect(reads.there).toBe(0);
    await expect.poll(() => told.at(-1)).toMatch(/more than 5 s behind/);
    expect(await readHealth()).toMatchObject({
      status: 'degraded',
      reason: expect.stringContaining('DATABASE_READ_URL'),
    });
    await ask('SELECT pg_wal_replay_resume()');
    await expect.poll(() => told.at(-1)).toBeUndefined();
    expect(await readHealth()).toMatchObject({ status: 'ok' });
  });

  it('that dies is survived, told of once, and used again when it is back', { timeout: 60_000 }, async () => {
    const before = told.length;
    const over = new AbortController();
    let completed = 0;
    const reading = [0, 1, 2, 3].map(async (reader) => {
      while (!over.signal.aborted) {
        await count(other);
        await readNumber(documents[reader % 2]);
        completed += 1;
      }
    });
    await expect.poll(() => completed).toBeGreaterThan(10);
    const resume = await standby.pause();
    await expect.poll(() => told.length).toBeGreaterThan(before);
    const completedAtFailure = completed;
    await expect.poll(() => completed).toBeGreaterThan(completedAtFailure + 50);
    expect(told.slice(before)).toEqual([expect.stringMatching(/does not answer there[^]*DATABASE_READ_URL/)]);
    await resume();
    await expect.poll(() => told.length).toBe(before + 2);
    over.abort();
    await Promise.all(reading);
    // Each attempt writes first, so that the response cache cannot serve the read.
    await vi.waitFor(async () => {
      const number = await count(other);
      await delay(500);
      const reads = await watchReads(async () => expect(await readNumber(documents[1])).toBe(number));
      expect(reads).toEqual({ there: 1, here: 0 });
    }, 30_000);
  });

  it('shows nobody more than the first server does', async () => {
    const { prisma } = preferStandby(createScopedStore(hub.store, { clusters: ['lab'], hub: false }));
    expect(await prisma.template.findMany()).toEqual([]);
    expect(await preferStandby(hub.store).prisma.template.count()).toBe(1);
  });

  it.each([
    ['no standby', () => databaseUrl, /leads to a server that is no standby/],
    ['another database', () => standbyUrl.replace(/hub$/, 'postgres'), /leads to another database/],
    ['nobody', () => 'postgresql://hub:hunter2@127.0.0.1:1/hub', /^(?![^]*hunter2).* does not answer/],
    ['no address', () => 'postgresql://hub:hunter2#@db/hub', /^(?![^]*hunter2).*DATABASE_READ_URL/],
  ])('that is %s is not read, and the reason is told', async (_what, place, words) => {
    const heard: (string | undefined)[] = [];
    const standbyUrl = place();
    const store = await openStore({
      url: databaseUrl,
      standby: { standbyUrl, onStatusChange: (fault) => heard.push(fault) },
    });
    await expect.poll(() => heard).toEqual([expect.stringMatching(words)]);
    expect(await preferStandby(store).prisma.template.count()).toBe(1);
    await store.close();
  });
});
