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

test('database notifications reach other processes, even after a reconnect', async () => {
  const [sender, listener] = stores;
  const received: string[] = [];
  const stop = listener?.notifications.listen((payload) => received.push(payload));
  // An empty payload on connect signals that notifications may have been missed.
  await expect.poll(() => received).toEqual(['']);
  await sender?.notifications.send('replication/lab');
  await expect.poll(() => received).toEqual(['', 'replication/lab']);

  await sender?.prisma.$queryRawUnsafe(
    'SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE query = $1',
    heartbeatQuery,
  );
  await expect.poll(() => received).toEqual(['', 'replication/lab', '']);
  await sender?.notifications.send('servers');
  await expect.poll(() => received.at(-1)).toBe('servers');
  stop?.();
});
