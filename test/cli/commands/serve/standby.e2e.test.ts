import { afterAll, beforeAll, expect, it } from 'vitest';
import { startPostgres, type PostgresServer, type PostgresStandby } from '../../../support/postgres.ts';
import { createTempFolder, runHubInProcess, startHub } from '../../support.ts';

const temp = createTempFolder();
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
  temp.remove();
});

it('the server logs each outage of the standby database once', { timeout: 60_000 }, async () => {
  const server = startHub(['serve'], { folder: temp.folder, environment });
  const [, url] = await server.waitFor(/"url":"([^"]+)"/);
  await server.waitFor(/Reading from the standby database"/);
  expect((await fetch(`${url}/api/templates`)).status).toBe(200);
  const resume = await standby.pause();
  await server.waitFor(/is unreachable.*Standby is unavailable; reading from DATABASE_URL"/);
  expect((await fetch(`${url}/api/templates?limit=7`)).status).toBe(200);
  expect(await (await fetch(`${url}/readyz`)).json()).toEqual({ status: 'degraded' });
  await resume();
  await expect.poll(async () => (await fetch(`${url}/readyz`)).json()).toEqual({ status: 'ok' });
  server.kill();
  const { code, stdout, stderr } = await server.ended;
  expect(code).toBe(0);
  expect(stdout.match(/Reading from the standby database"/g)).toHaveLength(2);
  expect(stdout.match(/Standby is unavailable/g)).toHaveLength(1);
  expect(stdout + stderr).not.toMatch(/hunter2|node_modules/);
});

it('the server rejects DATABASE_READ_URL if the database is SQLite', async () => {
  const withSqlite = { ...environment, DATABASE_URL: 'file:./hub.db' };
  const { code, stderr } = await runHubInProcess(['serve'], { folder: temp.folder, environment: withSqlite });
  expect(code).not.toBe(0);
  expect(stderr).toMatch(/DATABASE_READ_URL: requires PostgreSQL/);
  expect(stderr).not.toContain('hunter2');
});
