import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { createTokenCache, type TokenCache } from '../../src/access/token-cache.ts';
import { createTokenService } from '../../src/access/token-service.ts';
import { systemClock } from '../../src/lib/clock.ts';
import { openStore, type Store } from '../../src/store/store.ts';
import { createTestDatabase } from '../support/database.ts';

let folder: string;
let store: Store;
let other: Store;
let cache: TokenCache;
const warnings: object[] = [];
beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'hub-book-'));
  const url = await createTestDatabase(join(folder, 'hub.db'));
  store = await openStore({ url });
  other = await openStore({ url });
  const logger = { warn: (fields: object) => void warnings.push(fields) };
  cache = createTokenCache({ store, clock: systemClock, logger });
});
afterEach(async () => {
  await store.close();
  await other.close();
  rmSync(folder, { recursive: true });
});

const createToken = () =>
  createTokenService({ store: other, clock: systemClock }).create({
    name: 'x',
    role: 'ADMIN',
    expiresAt: new Date(Date.now() + 60_000),
  });

it('the token cache is invalidated when another process writes a token', async () => {
  expect(cache.getIfFresh()).toBeUndefined();
  expect((await cache.read()).size).toBe(0);
  expect(cache.getIfFresh()?.size).toBe(0);
  await other.prisma.cluster.create({ data: { id: 'lab', name: 'Lab', host: '10.0.0.1' } });
  expect(cache.getIfFresh()?.size).toBe(0);
  await createToken();
  expect(cache.getIfFresh()).toBeUndefined();
  expect((await cache.read()).size).toBe(1);
});

it('the token cache detects a token that is revoked while a database read is in progress', async () => {
  const { row } = await createToken();
  const pending = cache.read();
  await createTokenService({ store: other, clock: systemClock }).revoke(row.id);
  const [, later] = await Promise.all([pending, cache.read(), cache.read()]);
  expect(later.get(row.id)?.revokedAt).toBeInstanceOf(Date);
});

it("the token cache saves a token's last-used time at most once a minute", async () => {
  const { row } = await createToken();
  const logger = { warn: () => undefined };
  let now = 0;
  const clock = { now: () => now, sleep: () => Promise.resolve() };
  const uses = createTokenCache({ store, clock, logger });
  const useAt = async (at: number) => {
    now = at;
    uses.recordUse(row.id);
    await uses.flush();
    const found = await store.prisma.apiToken.findUniqueOrThrow({ where: { id: row.id } });
    return found.lastUsedAt?.getTime();
  };
  const first = 1_000_000_000;
  expect(await useAt(first)).toBe(first);
  expect(await useAt(first + 59_999)).toBe(first);
  expect(await useAt(first + 60_000)).toBe(first + 60_000);
  expect(await useAt(0)).toBe(0);
});

it('the token cache logs a warning if saving the last-used time fails', async () => {
  await store.prisma.$executeRawUnsafe('DROP TABLE api_tokens');
  cache.recordUse(1);
  await cache.flush();
  expect(warnings).toEqual([expect.objectContaining({ token: 1 })]);
});
