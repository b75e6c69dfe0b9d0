import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { readEvaluation } from '../../src/features/placements/index.ts';
import { recordDependencies, type Dependencies } from '../../src/store/dependencies.ts';
import { createScopedStore } from '../../src/store/scoped-store.ts';
import type { Store } from '../../src/store/store.ts';
import { createTestDatabase, openTestStore } from '../support/database.ts';

let folder: string;
let store: Store;
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'hub-dependencies-'));
  store = await openTestStore({ url: await createTestDatabase(join(folder, 'hub.db')) });
  const templates = { create: { name: 'debian', vmid: 9000 } };
  await store.prisma.cluster.create({ data: { id: 'lab', name: 'Lab', host: 'lab.test', templates } });
});
afterAll(async () => {
  await store.close();
  rmSync(folder, { recursive: true });
});

async function record(work: () => PromiseLike<unknown>): Promise<{ tables: string[]; expiresAt: number }> {
  const dependencies: Dependencies = { tables: new Set(), expiresAt: Infinity };
  await recordDependencies(dependencies, async () => await work());
  return { ...dependencies, tables: [...dependencies.tables].sort() };
}

const scopeToLab = () => createScopedStore(store, { clusters: ['lab'], hub: false });

test('concurrent queries each depend on the tables of their own relations, filters, scope and raw SQL', async () => {
  const { prisma } = store;
  const recorded = await Promise.all([
    record(() => prisma.template.findMany({ include: { cluster: true } })),
    record(() => prisma.template.count({ where: { class: { name: 'Linux' } } })),
    record(() => scopeToLab().prisma.familyVersion.findMany()),
    record(() => prisma.$queryRaw`SELECT 1 FROM nodes, storages`),
  ]);
  expect(recorded.map(({ tables }) => tables)).toEqual([
    ['clusters', 'templates'],
    ['classes', 'templates'],
    ['family_versions', 'templates'],
    ['nodes', 'storages'],
  ]);
});

test.each<[string, () => PromiseLike<unknown>]>([
  ['a batched read', () => store.prisma.cluster.findUnique({ where: { id: 'lab' } })],
  [
    'a batched read within a scope',
    () => scopeToLab().prisma.cluster.findUniqueOrThrow({ where: { id: 'lab' } }),
  ],
  ['a transaction', () => store.transaction((database) => database.cluster.count())],
  ['a query of no known table', () => store.prisma.$queryRaw`SELECT kind FROM changed_rows`],
])('%s depends on every table', async (_name, work) => {
  for (const { tables } of await Promise.all([record(work), record(work)]))
    expect(tables).toHaveLength(store.tables.size);
});

test('a new and a cached evaluation have the same dependencies, and expire with a scheduled revocation', async () => {
  await store.prisma.revokedBuild.create({ data: { buildId: 'later', revokedFrom: new Date(5000) } });
  const evaluate = () => record(() => readEvaluation({ store, clock: { now: () => 1000 } }));
  const first = await evaluate();
  expect(first).toEqual({ tables: expect.arrayContaining(['templates', 'plan_blockers']), expiresAt: 5000 });
  expect(first.tables).not.toContain('leases');
  expect(await evaluate()).toEqual(first);
});
