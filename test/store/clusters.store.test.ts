import { afterEach, beforeEach, expect, it } from 'vitest';
import { recordConfiguredClusters } from '../../src/store/clusters.ts';
import type { Store } from '../../src/store/store.ts';
import { openTemporaryStore } from '../inventory/support/temporary-store.ts';

let store: Store;
let remove: () => Promise<void>;
beforeEach(async () => {
  ({ store, remove } = await openTemporaryStore());
});
afterEach(() => remove());

const lab = { id: 'lab', name: 'Lab', host: '127.0.0.1', port: 8006 };

it('keeps the rows of a cluster that is no longer configured, and marks it', async () => {
  await recordConfiguredClusters(store, [lab]);
  await store.prisma.template.create({
    data: { name: 'a', vmid: 100, clusterId: 'lab', clusterIp: lab.host },
  });
  await recordConfiguredClusters(store, []);
  expect(await store.prisma.cluster.findMany()).toMatchObject([{ id: 'lab', configured: false }]);
  expect(await store.prisma.template.count({ where: { clusterId: 'lab' } })).toBe(1);
});

it('gives imported rows the cluster that has their host', async () => {
  await store.prisma.template.create({ data: { name: 'a', vmid: 100, clusterIp: lab.host } });
  await store.prisma.template.create({ data: { name: 'b', vmid: 100, clusterIp: '127.0.0.9' } });
  await recordConfiguredClusters(store, [lab]);
  const rows = await store.prisma.template.findMany({ orderBy: { id: 'asc' } });
  expect(rows.map((row) => row.clusterId)).toEqual(['lab', null]);
});

it('gives them to the cluster that they name by another of its hosts, or with its port', async () => {
  const alternatives = [{ host: '127.0.0.2', port: 443 }];
  for (const clusterIp of ['127.0.0.1:8006', '127.0.0.2', '127.0.0.2:443', '127.0.0.2:8006'])
    await store.prisma.template.create({ data: { name: clusterIp, vmid: 100, clusterIp } });
  await recordConfiguredClusters(store, [{ ...lab, alternatives }]);
  const rows = await store.prisma.template.findMany({ where: { clusterId: 'lab', clusterIp: lab.host } });
  expect(rows.map(({ name }) => name).toSorted()).toEqual(['127.0.0.1:8006', '127.0.0.2', '127.0.0.2:443']);
});

it('takes what several servers write at the same moment', async () => {
  const many = Array.from({ length: 50 }, (_, index) => ({ ...lab, id: `lab${index}` }));
  await Promise.all(
    [many, many.slice(20), [...many, lab]].map((some) => recordConfiguredClusters(store, some)),
  );
  await recordConfiguredClusters(store, [...many, lab]);
  expect(await store.prisma.cluster.count({ where: { configured: true } })).toBe(51);
});

it('takes more clusters than an old SQLite could be told of at once', async () => {
  const many = Array.from({ length: 1_500 }, (_, index) => ({ ...lab, id: `lab${index}` }));
  await recordConfiguredClusters(store, many);
  await recordConfiguredClusters(store, many.slice(1));
  expect(await store.prisma.cluster.count({ where: { configured: true } })).toBe(1_499);
});

it('takes over a changed name, host and port', async () => {
  await recordConfiguredClusters(store, [lab]);
  await recordConfiguredClusters(store, [{ ...lab, name: 'New', port: 443 }]);
  expect(await store.prisma.cluster.findMany()).toMatchObject([{ name: 'New', port: 443, configured: true }]);
});

it('writes nothing where nothing has changed, and gives rows of a shared host to the first cluster there', async () => {
  const clusters = [lab, { ...lab, id: 'other', port: 443 }];
  await recordConfiguredClusters(store, clusters);
  const before = await store.prisma.cluster.findMany();
  await store.prisma.template.create({ data: { name: 'a', vmid: 100, clusterIp: lab.host } });
  await recordConfiguredClusters(store, clusters);
  expect(await store.prisma.cluster.findMany()).toEqual(before);
  expect(await store.prisma.template.findMany()).toMatchObject([{ clusterId: 'lab' }]);
});
