import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { createTemplateCache } from '../../../src/inventory/scan/cache.ts';
import { openStore } from '../../../src/store/store.ts';
import { startPostgres, type PostgresServer } from '../../support/postgres.ts';
import { watchStatements } from '../../support/watch-statements.ts';
import { FakeCluster, fakeTemplate, localStorage } from '../support/fake-cluster.ts';
import { scanCluster } from '../support/scan.ts';

let postgres: PostgresServer;
const folder = mkdtempSync(join(tmpdir(), 'hub-statements-'));
beforeAll(async () => {
  postgres = await startPostgres();
});
afterAll(async () => {
  await postgres.stop();
  rmSync(folder, { recursive: true });
});
let endWatching = (): void => undefined;
afterEach(() => endWatching());

/** Excludes the no-op write that acquires the SQLite lock (see src/store/sqlite/adapter.ts). */
const writes = /^\s*(?:INSERT|UPDATE|DELETE)(?!.*WHERE 0$)/is;

/** Starts collecting the SQL of write statements. */
function noteWrites(): string[] {
  const seen: string[] = [];
  endWatching = watchStatements((text) => {
    if (writes.test(text)) seen.push(text);
  });
  return seen;
}

describe.each(['sqlite', 'postgresql'])('a scan on %s', (provider) => {
  it.each([
    [3, 4],
    [12, 300],
  ])(
    'performs only two database writes for %i nodes and %i templates if nothing but resource usage has changed',
    async (nodes, templates) => {
      const name = `scan${templates}`;
      const url = provider === 'sqlite' ? `file:${join(folder, name)}` : await postgres.createDatabase(name);
      const cluster = new FakeCluster();
      const names = Array.from({ length: nodes }, (_, index) => `pve${index + 1}`);
      cluster.nodes = names.map((name) => ({ name, online: true }));
      cluster.guests = Array.from({ length: templates }, (_, index) =>
        fakeTemplate(100 + index, names[index % nodes] ?? 'pve1'),
      );
      cluster.storages = names.map((node) => localStorage(node));
      const store = await openStore({ url });
      const { client, clock } = cluster;
      const lab = { id: 'lab', name: 'Lab', host: '10.0.0.1', client, cache: createTemplateCache() };
      await scanCluster(lab, { store, clock });
      await clock.advance(60_000);
      cluster.storages = names.map((node) => ({ ...localStorage(node), disk: 5 * 2 ** 30 }));
      const statements = noteWrites();
      const { summary } = await scanCluster(lab, { store, clock });
      expect(summary.verifiedIds).toHaveLength(templates);
      expect(statements).toHaveLength(2);
      const seen = await store.prisma.template.count({ where: { lastVerifiedAt: new Date(clock.now()) } });
      expect(seen).toBe(templates);
      await store.close();
    },
  );
});
