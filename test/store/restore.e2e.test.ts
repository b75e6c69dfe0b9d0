import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createTokenService } from '../../src/access/token-service.ts';
import { readEvaluation } from '../../src/features/placements/index.ts';
import { systemClock as clock } from '../../src/lib/clock.ts';
import { startHub } from '../server/start-hub.ts';
import { runPostgresTool, startPostgres } from '../support/postgres.ts';

test('a running server drops its tokens and answers after pg_restore', async () => {
  const postgres = await startPostgres();
  const databaseUrl = await postgres.createDatabase('restored');
  const hub = await startHub({ databaseUrl, empty: true });
  const folder = mkdtempDisposableSync(join(tmpdir(), 'restore-'));
  onTestFinished(async () => {
    await hub.close();
    await postgres.stop();
    folder.remove();
  });
  const { store } = hub;
  const createToken = async (name: string) => {
    const expiresAt = new Date(clock.now() + 3_600_000);
    const { text } = await createTokenService({ store, clock }).create({ name, role: 'ADMIN', expiresAt });
    return { authorization: `Bearer ${text}` };
  };
  const kept = await createToken('kept');
  await store.prisma.cluster.create({ data: { id: 'lab', name: 'Before', host: 'lab.test' } });
  const dump = join(folder.path, 'dump');
  await runPostgresTool('pg_dump', '--format=custom', '--file', dump, databaseUrl);

  await store.prisma.cluster.delete({ where: { id: 'lab' } });
  const lost = await createToken('lost');
  const readNames = async () => (await hub.query('{ clusters { name } }', {}, kept)).data;
  const readStatus = async () => (await fetch(`${hub.url}/api/templates/stats`, { headers: lost })).status;
  const countEvaluated = async () => (await readEvaluation({ store, clock })).clusters.length;
  // The first use of each token is a write, after which the caches fill again.
  for (let round = 0; round < 3; round += 1) {
    expect([await readNames(), await readStatus(), await countEvaluated()]).toEqual([
      { clusters: [] },
      200,
      0,
    ]);
    await clock.sleep(300);
  }

  await runPostgresTool('pg_restore', '--clean', '--single-transaction', '--dbname', databaseUrl, dump);
  await expect.poll(readStatus).toBe(401);
  expect(await readNames()).toEqual({ clusters: [{ name: 'Before' }] });
  expect(await countEvaluated()).toBe(1);
});
