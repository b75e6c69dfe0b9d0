/** Tests reads from a healthy, lagging or failed PostgreSQL standby. */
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
/** `hub` reads from the standby; `other` uses only the primary. */
let hub: StartedHub;
let other: StartedHub;
/** Standby status changes, oldest first. Undefined means healthy. */
const statuses: (string | undefined)[] = [];

beforeAll(async () => {
  postgres = await startPostgres();
  standby = await postgres.startStandby();
  databaseUrl = await postgres.createDatabase('hub');
  standbyUrl = standby.place(databaseUrl);
  other = await startHub({ databaseUrl, empty: true });
  hub = await startHub({
    databaseUrl,
    empty: true,
    standby: { standbyUrl, onStatusChange: (failure) => statuses.push(failure) },
  });
  await other.store.prisma.template.create({ data: { id: 1, name: 'counted', vmid: 100 } });
  await vi.waitFor(() => expect(statuses).toEqual([undefined]), 10_000);
}, 90_000);
afterAll(async () => {
  await hub.close();
  await other.close();
  await standby.stop();
  await postgres.stop();
});

/** A list query and a lookup by global ID. */
const documents = [
  '{ templates(first: 1) { nodes { vmid } } }',
  `{ node(id: "${btoa('Template:1')}") { ... on Template { vmid } } }`,
];
const responseSchema = z.union([
  z.object({ templates: z.object({ nodes: z.tuple([z.object({ vmid: z.int() })]) }) }),
  z.object({ node: z.object({ vmid: z.int() }) }),
]);

async function readVmid(document = documents[0] ?? ''): Promise<number> {
  const { data, errors } = await hub.query(document);
  expect(errors).toBeUndefined();
  const found = responseSchema.parse(data);
  return 'node' in found ? found.node.vmid : found.templates.nodes[0].vmid;
}

/** Increments the VMID of the test template and returns the new value. */
async function incrementVmid({ store }: StartedHub): Promise<number> {
  const data = { vmid: { increment: 1 } };
  return (await store.prisma.template.update({ where: { id: 1 }, data })).vmid;
}

/** Counts the template reads sent to the standby and to the primary during `work`. */
async function watchReads(work: () => Promise<void>): Promise<{ onStandby: number; onPrimary: number }> {
  const ports: unknown[] = [];
  const end = watchStatements((text, port) => {
    if (/SELECT[^]*templates/.test(text)) ports.push(port);
  });
  await work().finally(end);
  const onStandby = ports.filter((port) => String(port) === new URL(standbyUrl).port).length;
  return { onStandby, onPrimary: ports.length - onStandby };
}

/** Executes a statement on the standby. */
const executeOnStandby = async (sql: string) => {
  const client = new pg.Client({ connectionString: standbyUrl });
  await client.connect();
  await client.query(sql);
  await client.end();
};
const readHealth = async () => (await fetch(`${hub.url}/health`)).json();

describe('a server that reads from a standby database', () => {
  it.each(documents)('runs the query %s on the standby', async (document) => {
    // On a busy machine, the server can temporarily consider the standby unavailable.
    await vi.waitFor(async () => {
      const reads = await watchReads(async () => {
        for (let round = 0; round < 10; round += 1) {
          await incrementVmid(other);
          await delay(100);
          await readVmid(document);
        }
      });
      expect(reads.onStandby).toBeGreaterThan(5);
    }, 30_000);
  });

  it('returns recently written data even if the standby lags', async () => {
    await executeOnStandby("ALTER SYSTEM SET recovery_min_apply_delay = '200ms'");
    await executeOnStandby('SELECT pg_reload_conf()');
    for (let round = 0; round < 50; round += 1) {
      const number = await incrementVmid(hub);
      expect(await readVmid(documents[round % 2])).toBe(number);
    }
    for (let round = 0; round < 4; round += 1) {
      const number = await incrementVmid(other);
      // These responses may be stale, so they must not be cached as current.
      for (let more = 0; more < 20; more += 1) await readVmid(documents[more % 2]);
      await delay(1_000);
      for (const document of documents) expect(await readVmid(document)).toBe(number);
    }
    await executeOnStandby('ALTER SYSTEM RESET recovery_min_apply_delay');
    await executeOnStandby('SELECT pg_reload_conf()');
  });

  it('falls back to the primary while WAL replay is paused', { timeout: 60_000 }, async () => {
    await executeOnStandby('SELECT pg_wal_replay_pause()');
    const number = await incrementVmid(hub);
    const reads = await watchReads(async () => {
      for (let round = 0; round < 20; round += 1) {
        expect(await readVmid(documents[round % 2])).toBe(number);
        await delay(50);
      }
    });
    expect(reads.onStandby).toBe(0);
    await expect.poll(() => statuses.at(-1)).toMatch(/more than 5 s behind/);
    expect(await readHealth()).toMatchObject({
      status: 'degraded',
      reason: expect.stringContaining('DATABASE_READ_URL'),
    });
    await executeOnStandby('SELECT pg_wal_replay_resume()');
    await expect.poll(() => statuses.at(-1)).toBeUndefined();
    expect(await readHealth()).toMatchObject({ status: 'ok' });
  });

  it('resumes reading from the standby after an outage', { timeout: 60_000 }, async () => {
    const before = statuses.length;
    const stop = new AbortController();
    let completed = 0;
    const reading = [0, 1, 2, 3].map(async (reader) => {
      while (!stop.signal.aborted) {
        await incrementVmid(other);
        await readVmid(documents[reader % 2]);
        completed += 1;
      }
    });
    await expect.poll(() => completed).toBeGreaterThan(10);
    const resume = await standby.pause();
    await expect.poll(() => statuses.length).toBeGreaterThan(before);
    const completedAtFailure = completed;
    await expect.poll(() => completed).toBeGreaterThan(completedAtFailure + 50);
    expect(statuses.slice(before)).toEqual([expect.stringMatching(/is unreachable[^]*DATABASE_READ_URL/)]);
    await resume();
    await expect.poll(() => statuses.length).toBe(before + 2);
    stop.abort();
    await Promise.all(reading);
    // Each attempt writes first, so that the response cache cannot serve the read.
    await vi.waitFor(async () => {
      const number = await incrementVmid(other);
      await delay(500);
      const reads = await watchReads(async () => expect(await readVmid(documents[1])).toBe(number));
      expect(reads).toEqual({ onStandby: 1, onPrimary: 0 });
    }, 30_000);
  });

  it('enforces the access restrictions of the caller when reading from the standby', async () => {
    const { prisma } = preferStandby(createScopedStore(hub.store, { clusters: ['lab'], hub: false }));
    expect(await prisma.template.findMany()).toEqual([]);
    expect(await preferStandby(hub.store).prisma.template.count()).toBe(1);
  });

  it.each([
    ['a primary', () => databaseUrl, /not a standby/],
    ['another database', () => standbyUrl.replace(/hub$/, 'postgres'), /a different database/],
    [
      'an unreachable server',
      () => 'postgresql://hub:hunter2@127.0.0.1:1/hub',
      /^(?![^]*hunter2).* is unreachable/,
    ],
    ['an invalid address', () => 'postgresql://hub:hunter2#@db/hub', /^(?![^]*hunter2).*DATABASE_READ_URL/],
  ])(
    'falls back to the primary, with an explanation, if the standby URL points to %s',
    async (_name, createUrl, message) => {
      const reported: (string | undefined)[] = [];
      const standbyUrl = createUrl();
      const store = await openStore({
        url: databaseUrl,
        standby: { standbyUrl, onStatusChange: (failure) => reported.push(failure) },
      });
      await expect.poll(() => reported).toEqual([expect.stringMatching(message)]);
      expect(await preferStandby(store).prisma.template.count()).toBe(1);
      await store.close();
    },
  );
});
