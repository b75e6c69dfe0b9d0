/** Tests response cache invalidation across several servers that share a PostgreSQL database. */
import { setTimeout as delay } from 'node:timers/promises';
import { Registry } from 'prom-client';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { z } from 'zod';
import { startPostgres, type PostgresServer } from '../../support/postgres.ts';
import { startHub, type StartedHub } from '../start-hub.ts';

const oldestMs = 1_000;
let postgres: PostgresServer;
const registries = [1, 2, 3, 4].map(() => new Registry());
const hubs: StartedHub[] = [];

beforeAll(async () => {
  postgres = await startPostgres();
  const databaseUrl = await postgres.createDatabase('fresh');
  for (const registry of registries) hubs.push(await startHub({ databaseUrl, registry, empty: true }));
});
afterAll(async () => {
  for (const hub of hubs) await hub.close();
  await postgres.stop();
});

const responseSchema = z.tuple([z.object({ proxmox_vmid: z.int() })]);

async function readVmid(hub: StartedHub): Promise<number> {
  const response = await fetch(`${hub.url}/api/templates`);
  return responseSchema.parse(await response.json())[0].proxmox_vmid;
}

/** Returns the number of response cache hits. */
async function countHits(registry: Registry): Promise<number> {
  const text = await registry.metrics();
  return Number(/response_cache_lookups_total\{outcome="hit"\} (\d+)/.exec(text)?.[1] ?? 0);
}

test('a database write invalidates cached responses on all servers within a second', async () => {
  const [writer] = hubs;
  if (writer === undefined) throw new Error('no hub');
  const { template, server } = writer.store.prisma;
  const { id } = await template.create({ data: { name: 'counted', vmid: 100 } });
  /** The commit time of each VMID value. */
  const written = [performance.now()];
  const stop = new AbortController();
  const ages = hubs.map(async (hub) => {
    let oldest = 0;
    while (!stop.signal.aborted) {
      const requestedAt = performance.now();
      const replaced = written[(await readVmid(hub)) - 100 + 1];
      if (replaced !== undefined) oldest = Math.max(oldest, requestedAt - replaced);
      await delay(20);
    }
    return oldest;
  });
  for (let number = 1; number <= 25; number += 1) {
    await template.update({ where: { id }, data: { vmid: 100 + number } });
    written.push(performance.now());
    expect(await readVmid(writer)).toBe(100 + number);
    // A server heartbeat must not invalidate cached responses.
    const seen = { clusterIds: '[]', expiresAt: new Date() };
    await server.upsert({
      where: { owner: 'x' },
      create: { owner: 'x', startedAt: new Date(), ...seen },
      update: seen,
    });
    await delay(100);
  }
  stop.abort();
  expect(Math.max(...(await Promise.all(ages)))).toBeLessThan(oldestMs);
  for (const registry of registries) expect(await countHits(registry)).toBeGreaterThan(20);
});
