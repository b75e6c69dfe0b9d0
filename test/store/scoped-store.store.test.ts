import { afterAll, beforeAll, expect, test } from 'vitest';
import type { PrismaClient } from '../../prisma/types.ts';
import { createScopedStore } from '../../src/store/scoped-store.ts';
import { openTemporaryStore } from '../inventory/support/temporary-store.ts';

let opened: Awaited<ReturnType<typeof openTemporaryStore>>;
let prisma: PrismaClient;
let classIds: { ours: number; theirs: number };
beforeAll(async () => {
  opened = await openTemporaryStore();
  const { store } = opened;
  for (const id of ['ours', 'theirs'])
    await store.prisma.cluster.create({ data: { id, name: id, host: `${id}.example.org` } });
  const ours = await store.prisma.class.create({ data: { name: 'our class', clusterId: 'ours' } });
  const theirs = await store.prisma.class.create({ data: { name: 'their class', clusterId: 'theirs' } });
  classIds = { ours: ours.id, theirs: theirs.id };
  // Imported rows may belong to a class of another cluster.
  const templates = [
    { name: 'a', vmid: 1, clusterId: 'ours', classId: ours.id },
    { name: 'b', vmid: 2, clusterId: 'ours', classId: theirs.id },
    { name: 'c', vmid: 3, clusterId: 'theirs', classId: ours.id },
  ];
  await store.prisma.template.createMany({ data: templates });
  prisma = createScopedStore(store, { clusters: ['ours'], hub: false }).prisma;
});
afterAll(() => opened.remove());

test('a cluster-scoped store hides the rows of other clusters in to-one relations', async () => {
  const orderBy = { vmid: 'asc' } as const;
  const selected = await prisma.template.findMany({ orderBy, select: { class: { select: { name: true } } } });
  expect(selected.map((template) => template.class?.name)).toEqual(['our class', undefined]);
  const included = await prisma.template.findMany({ orderBy, include: { class: true } });
  expect(included.map((template) => template.class?.name)).toEqual(['our class', undefined]);
  const template = await prisma.template.findFirstOrThrow({ where: { vmid: 2 }, include: { class: true } });
  expect(template).toMatchObject({ name: 'b', class: null });
});

test('a cluster-scoped store hides the rows of other clusters in to-many relations', async () => {
  const found = await prisma.class.findUniqueOrThrow({
    where: { id: classIds.ours },
    include: {
      templates: { include: { class: true, cluster: true } },
      _count: { select: { templates: true } },
    },
  });
  expect(found.templates).toMatchObject([
    { name: 'a', class: { name: 'our class' }, cluster: { id: 'ours' } },
  ]);
  expect(found._count).toEqual({ templates: 1 });
});

test('a cluster-scoped store hides the rows of other clusters in top-level queries', async () => {
  expect(await prisma.class.findUnique({ where: { id: classIds.theirs } })).toBeNull();
  const select = { name: true };
  expect(await prisma.class.findUnique({ where: { id: classIds.theirs }, select })).toBeNull();
  await expect(
    prisma.class.findUniqueOrThrow({ where: { id: classIds.theirs }, select }),
  ).rejects.toMatchObject({ code: 'P2025' });
  expect(await prisma.class.findUniqueOrThrow({ where: { id: classIds.ours }, select })).toMatchObject({
    name: 'our class',
  });
  expect(await prisma.template.count()).toBe(2);
});

test('a cluster-scoped store returns no rows from administrator-only tables', async () => {
  const data = { at: new Date(0), actor: 'ada', action: 'replicate' };
  const { id } = await opened.store.prisma.auditEvent.create({ data });
  expect(await prisma.auditEvent.findUnique({ where: { id } })).toBeNull();
  expect(await prisma.auditEvent.findFirst({ where: { OR: [{ id }] } })).toBeNull();
  expect(await prisma.auditEvent.findMany()).toEqual([]);
  expect(await prisma.auditEvent.count()).toBe(0);
});

test('a scoped store refuses writes, and gives no client without the scope', async () => {
  await expect(prisma.template.deleteMany()).rejects.toThrow(/deleteMany: .* is read-only/);
  expect(() => prisma.$transaction((database) => database.template.count())).toThrow(/is read-only/);
  expect(() => prisma.$extends({})).toThrow(/is read-only/);
});
