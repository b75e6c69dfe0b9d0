import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { systemClock } from '../../../src/lib/clock.ts';
import { toCopySource } from '../../../src/store/copy-source.ts';
import { copyStore } from '../../../src/store/copy.ts';
import { apiToken } from '../access/callers.ts';
import { startHub, type StartedHub, type StartOptions } from '../start-hub.ts';

async function start(options: StartOptions = {}): Promise<StartedHub> {
  const hub = await startHub({ settings: { apiToken }, empty: true, ...options });
  onTestFinished(() => hub.close());
  return hub;
}

async function login({ url }: StartedHub): Promise<string> {
  const headers = { authorization: `Bearer ${apiToken}` };
  const response = await fetch(`${url}/auth/session`, { method: 'POST', headers });
  return response.headers.getSetCookie()[0]?.split(';')[0] ?? '';
}

async function logout({ url }: StartedHub, cookie: string): Promise<void> {
  const headers = { cookie, origin: url, accept: 'application/json' };
  expect((await fetch(`${url}/auth/logout`, { method: 'POST', headers })).status).toBe(200);
}

async function readStatus({ url }: StartedHub, cookie: string): Promise<number> {
  return (await fetch(`${url}/api/templates`, { headers: { cookie } })).status;
}

it('logging out invalidates the session on every server, including servers that start later', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'template-hub-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const databaseUrl = `file:${join(folder, 'hub.db')}`;
  const first = await start({ databaseUrl });
  const [revoked, valid] = [await login(first), await login(first)];
  const second = await start({ databaseUrl });
  expect(await readStatus(second, revoked)).toBe(200);
  await logout(first, revoked);
  for (const hub of [first, second, await start({ databaseUrl })])
    expect([await readStatus(hub, revoked), await readStatus(hub, valid)]).toEqual([401, 200]);
});

it('concurrent logouts of a session create a single revocation record', async () => {
  const [source, target] = [await start(), await start()];
  const cookie = await login(source);
  await Promise.all([logout(source, cookie), logout(source, cookie)]);
  await copyStore({
    from: toCopySource(source.store),
    to: target.store,
    force: true,
    confirm: async () => undefined,
  });
  expect(await target.store.prisma.revokedSession.count()).toBe(1);
});

it('the server keeps the record of a revoked session until the session would have expired', async () => {
  let now = Date.now();
  const hub = await start({ clock: { now: () => now, sleep: systemClock.sleep } });
  const counts: number[] = [];
  for (const hours of [0, 11, 3]) {
    now += hours * 3_600_000;
    await logout(hub, await login(hub));
    counts.push(await hub.store.prisma.revokedSession.count());
  }
  expect(counts).toEqual([1, 2, 2]);
});

it('the server rejects a session if the list of revoked sessions cannot be read', async () => {
  const hub = await start();
  const cookie = await login(hub);
  await hub.store.prisma.$executeRaw`ALTER TABLE revoked_sessions RENAME COLUMN id TO broken`;
  expect(await readStatus(hub, cookie)).toBe(503);
});
