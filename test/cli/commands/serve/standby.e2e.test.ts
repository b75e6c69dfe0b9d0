/** `hub serve` with a standby that answers queries. */
import { afterAll, beforeAll, expect, it } from 'vitest';
import { startPostgres, type PostgresServer, type PostgresStandby } from '../../../support/postgres.ts';
import { createTempFolder, runHubInProcess, startHub } from '../../support.ts';

const place = createTempFolder();
let postgres: PostgresServer;
let standby: PostgresStandby;
let environment: Record<string, string>;

beforeAll(async () => {
  postgres = await startPostgres();
  standby = await postgres.startStandby();
  const url = await postgres.createDatabase('hub');
  const reading = new URL(standby.place(url));
  reading.password = 'hunter2';
  const plain = { OFFLINE: 'true', PORT: '0', LOG_FORMAT: 'json' };
  environment = { ...plain, DATABASE_URL: url, DATABASE_READ_URL: reading.href };
}, 90_000);
afterAll(async () => {
  await standby.stop();
  await postgres.stop();
  place.remove();
});

it('says when it is read and when it is not, once, without its password', { timeout: 60_000 }, async () => {
  const server = startHub(['serve'], { folder: place.folder, environment });
  const [, url] = await server.waitFor(/"url":"([^"]+)"/);
  await server.waitFor(/Queries are read from the standby"/);
  expect((await fetch(`${url}/api/templates`)).status).toBe(200);
  const resume = await standby.pause();
  await server.waitFor(
    /does not answer there.*Queries are read from DATABASE_URL: the standby cannot be used"/,
  );
  expect((await fetch(`${url}/api/templates?limit=7`)).status).toBe(200);
  expect(await (await fetch(`${url}/readyz`)).json()).toEqual({ status: 'degraded' });
  await resume();
  await expect.poll(async () => (await fetch(`${url}/readyz`)).json()).toEqual({ status: 'ok' });
  server.kill();
  const { code, stdout, stderr } = await server.ended;
  expect(code).toBe(0);
  expect(stdout.match(/Queries are read from the standby"/g)).toHaveLength(2);
  expect(stdout.match(/the standby cannot be used/g)).toHaveLength(1);
  expect(stdout + stderr).not.toMatch(/hunter2|node_modules/);
});

it('is refused beside a SQLite file', async () => {
  const given = { ...environment, DATABASE_URL: 'file:./hub.db' };
  const { code, stderr } = await runHubInProcess(['serve'], { folder: place.folder, environment: given });
  expect(code).not.toBe(0);
  expect(stderr).toMatch(/DATABASE_READ_URL: is for PostgreSQL/);
  expect(stderr).not.toContain('hunter2');
});
