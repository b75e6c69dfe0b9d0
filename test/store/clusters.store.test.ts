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

it('a cluster keeps its templates after it is removed from the configuration', async () => {
  await recordConfiguredClusters(store, [lab]);
  await store.prisma.template.create({
    data: { name: 'a', vmid: 100, clusterId: 'lab', clusterIp: lab.host },
  });
  await recordConfiguredClusters(store, []);
  expect(await store.prisma.cluster.findMany()).toMatchObject([{ id: 'lab', configured: false }]);
  expect(await store.prisma.template.count({ where: { clusterId: 'lab' } })).toBe(1);
});

it('imported templates are assigned to the configured cluster that has the same host', async () => {
  await store.prisma.template.create({ data: { name: 'a', vmid: 100, clusterIp: lab.host } });
  await store.prisma.template.create({ data: { name: 'b', vmid: 100, clusterIp: '127.0.0.9' } });
  await recordConfiguredClusters(store, [lab]);
  const rows = await store.prisma.template.findMany({ orderBy: { id: 'asc' } });
  expect(rows.map((row) => row.clusterId)).toEqual(['lab', null]);
});

it("imported templates can be assigned to a cluster by any of the cluster's addresses", async () => {
  const alternatives = [{ host: '127.0.0.2', port: 443 }];
  for (const clusterIp of ['127.0.0.1:8006', '127.0.0.2', '127.0.0.2:443', '127.0.0.2:8006'])
    await store.prisma.template.create({ data: { name: clusterIp, vmid: 100, clusterIp } });
  await recordConfiguredClusters(store, [{ ...lab, alternatives }]);
  const rows = await store.prisma.template.findMany({ where: { clusterId: 'lab', clusterIp: lab.host } });
  expect(rows.map(({ name }) => name).toSorted()).toEqual(['127.0.0.1:8006', '127.0.0.2', '127.0.0.2:443']);
});

it('several servers can record their configured clusters concurrently', async () => {
  const many = Array.from({ length: 50 }, (_, index) => ({ ...lab, id: `lab${index}` }));
  await Promise.all(
    [many, many.slice(20), [...many, lab]].map((some) => recordConfiguredClusters(store, some)),
  );
  await recordConfiguredClusters(store, [...many, lab]);
  expect(await store.prisma.cluster.count({ where: { configured: true } })).toBe(51);
});

it("recordConfiguredClusters stores 1,500 clusters without hitting SQLite's parameter limit", async () => {
  const many = Array.from({ length: 1_500 }, (_, index) => ({ ...lab, id: `lab${index}` }));
  await recordConfiguredClusters(store, many);
  await recordConfiguredClusters(store, many.slice(1));
  expect(await store.prisma.cluster.count({ where: { configured: true } })).toBe(1_499);
});

it('recordConfiguredClusters updates the name and port of an existing cluster', async () => {
  await recordConfiguredClusters(store, [lab]);
  await recordConfiguredClusters(store, [{ ...lab, name: 'New', port: 443 }]);
  expect(await store.prisma.cluster.findMany()).toMatchObject([{ name: 'New', port: 443, configured: true }]);
});

it('recordConfiguredClusters assigns templates to the first cluster if several clusters share a host', async () => {
  const clusters = [lab, { ...lab, id: 'other', port: 443 }];
  await recordConfiguredClusters(store, clusters);
  const before = await store.prisma.cluster.findMany();
  await store.prisma.template.create({ data: { name: 'a', vmid: 100, clusterIp: lab.host } });
  await recordConfiguredClusters(store, clusters);
  expect(await store.prisma.cluster.findMany()).toEqual(before);
  expect(await store.prisma.template.findMany()).toMatchObject([{ clusterId: 'lab' }]);
});
