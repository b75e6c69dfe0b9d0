/** Tests a running server during and after a PostgreSQL outage. */
import { afterAll, beforeAll, expect, it } from 'vitest';
import { explainStoreError } from '../../src/store/errors.ts';
import { startPostgres, type PostgresServer } from '../support/postgres.ts';
import { startHub, type StartedHub } from './start-hub.ts';

let postgres: PostgresServer;
let hub: StartedHub;
let url: string;

beforeAll(async () => {
  postgres = await startPostgres();
  url = await postgres.createDatabase('hub');
  hub = await startHub({ databaseUrl: url });
});

afterAll(async () => {
  await hub.close();
  await postgres.stop();
});

const read = async (path: string) => {
  const response = await fetch(`${hub.url}${path}`);
  return { status: response.status, text: (await response.text()).trim() };
};

it('the server reports a database outage on /readyz until the outage ends', async () => {
  expect(await read('/readyz')).toMatchObject({ status: 200 });
  const resume = await postgres.pause();
  expect(await read('/livez')).toMatchObject({ status: 200 });
  expect(await read('/readyz')).toEqual({ status: 503, text: '{"status":"unavailable"}' });
  const health = await read('/health');
  expect(health).toMatchObject({ status: 503, text: expect.stringContaining('database is unavailable') });
  const lost = await read('/api/templates?limit=7');
  expect(lost.status).toBeGreaterThanOrEqual(500);
  expect(lost.text).not.toMatch(/ at .*:\d+|prisma|node_modules/i);
  const error: unknown = await hub.store.prisma.lease.count().catch((cause: unknown) => cause);
  expect(explainStoreError({ url }, error)?.message).toMatch(
    /^The database hub at 127\.0\.0\.1:\d+ cannot be used: PostgreSQL is unreachable .*\nStart PostgreSQL or check DATABASE_URL\.$/,
  );
  await resume();
  await expect.poll(async () => (await read('/readyz')).status).toBe(200);
  expect(await read('/api/templates?limit=7')).toMatchObject({ status: 200 });
  const created = await hub.store.prisma.lease.create({
    data: { name: 'x', owner: 'test', expiresAt: new Date(0) },
  });
  expect(created.name).toBe('x');
});
