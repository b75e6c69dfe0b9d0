import { afterAll, beforeAll, expect, test } from 'vitest';
import { heartbeatQuery } from '../../src/store/postgresql/listener.ts';
import { openStore, type Store } from '../../src/store/store.ts';
import { startPostgres, type PostgresServer } from '../support/postgres.ts';

let postgres: PostgresServer;
const stores: Store[] = [];
beforeAll(async () => {
  postgres = await startPostgres();
  const url = await postgres.createDatabase('signals');
  for (let count = 0; count < 2; count += 1) stores.push(await openStore({ url }));
});
afterAll(async () => {
  for (const store of stores) await store.close();
  await postgres.stop();
});

test('what one process tells the others hear at once, also after their connections were cut', async () => {
  const [one, other] = stores;
  const heard: string[] = [];
  const stop = other?.notifications.listen((word) => heard.push(word));
  // Whoever begins to listen is told that something may have been missed.
  await expect.poll(() => heard).toEqual(['']);
  await one?.notifications.send('replication/lab');
  await expect.poll(() => heard).toEqual(['', 'replication/lab']);

  await one?.prisma.$queryRawUnsafe(
    'SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE query = $1',
    heartbeatQuery,
  );
  await expect.poll(() => heard).toEqual(['', 'replication/lab', '']);
  await one?.notifications.send('servers');
  await expect.poll(() => heard.at(-1)).toBe('servers');
  stop?.();
});
