/** Tests lookups by address for clusters that share a host, change their host or change their ID. */
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { recordConfigured } from '../../../../src/app/config-sync.ts';
import { formatMarker } from '../../../../src/inventory/lineage/marker.ts';
import { createTemplateCache } from '../../../../src/inventory/scan/cache.ts';
import { systemClock } from '../../../../src/lib/clock.ts';
import { recordConfiguredClusters } from '../../../../src/store/clusters.ts';
import { FakeCluster, fakeTemplate } from '../../../inventory/support/fake-cluster.ts';
import { scanCluster } from '../../../inventory/support/scan.ts';
import { startHub, type StartedHub } from '../../../server/start-hub.ts';

const host = '10.0.0.1';
const lab = { id: 'lab', name: 'Lab', host, port: 8006 };
const edge = { id: 'edge', name: 'Edge', host, port: 8007 };

let hub: StartedHub;
beforeEach(async () => {
  hub = await startHub({ empty: true });
});
afterEach(() => hub.close());

/** Creates a cluster with original 100 on pve1 and its replica 101 on pve2. */
function createTestCluster(id: string): FakeCluster {
  const cluster = new FakeCluster(id);
  const marker = { kind: 'replica', vmid: 101, source: 100, generation: '0'.repeat(16), token: 't' } as const;
  cluster.guests = [
    fakeTemplate(100, 'pve1', { name: 'debian' }),
    fakeTemplate(101, 'pve2', { name: 'debian-replica', config: { description: formatMarker(marker) } }),
  ];
  return cluster;
}

/** Records the clusters as configured and scans them. */
async function scan(...clusters: readonly (readonly [typeof lab, FakeCluster])[]): Promise<void> {
  await recordConfiguredClusters(
    hub.store,
    clusters.map(([configured]) => configured),
  );
  for (const [configured, cluster] of clusters) {
    await cluster.clock.advance(60_000);
    const scanned = { ...configured, client: cluster.client, cache: createTemplateCache() };
    await scanCluster(scanned, { store: hub.store, clock: cluster.clock });
  }
}

const rowList = z.array(z.looseObject({ proxmox_vmid: z.int(), cluster_ip: z.string().nullable() }));

async function get(path: string) {
  const response = await fetch(`${hub.url}/api/templates${path}`);
  const body: unknown = await response.json();
  return { body, warning: response.headers.get('warning') };
}

/** Returns the VMID and cluster address of each row in a REST response. */
async function list(path: string): Promise<string[]> {
  return rowList.parse((await get(path)).body).map((row) => `${row.proxmox_vmid} ${row.cluster_ip}`);
}

const both = [`100 ${host}`, `101 ${host}`];

describe('when two clusters share a host, the API', () => {
  beforeEach(async () => {
    await scan([lab, createTestCluster('lab')], [edge, createTestCluster('edge')]);
    await scan([lab, createTestCluster('lab')], [edge, createTestCluster('edge')]);
  });

  it('reports the shared host as the address of both clusters', async () => {
    expect(await list('')).toEqual([...both, ...both]);
    const { data } = await hub.query('{ stats { templatesByCluster { clusterId clusterIp count } } }');
    expect(data).toEqual({
      stats: {
        templatesByCluster: [
          { clusterId: 'edge', clusterIp: host, count: 2 },
          { clusterId: 'lab', clusterIp: host, count: 2 },
        ],
      },
    });
  });

  it.each([
    [host, 4],
    ['10.0.0.2', 0],
  ])(
    'applies the filter cluster_ip=%s on every REST route (matching templates: %i)',
    async (address, rows) => {
      const query = `cluster_ip=${address}`;
      expect(await list(`?${query}`)).toHaveLength(rows);
      expect(await list(`/by-name/debian?${query}`)).toHaveLength(rows);
      expect((await get(`/stats?${query}`)).body).toMatchObject({ total_templates: rows });
      const nodes = await get(`/nodes?vmid=100&${query}`);
      expect(nodes.body).toMatchObject(
        rows === 0
          ? { error: 'Original template not found' }
          : { cluster_ip: host, nodes: { pve1: { vmid: 100 }, pve2: { vmid: 101 } } },
      );
      expect(nodes.warning).toEqual(rows === 4 ? expect.stringMatching(/clusters: edge\./) : null);
    },
  );
});

describe('when the host of a cluster changes, the API', () => {
  it('reports the new host for every template, even those on offline nodes', async () => {
    const cluster = createTestCluster('lab');
    await scan([lab, cluster]);
    cluster.nodes = [{ name: 'pve1', online: false }, { name: 'pve2' }];
    await scan([{ ...lab, host: '10.0.0.2' }, cluster]);
    expect(await list('?cluster_ip=10.0.0.2')).toEqual(['100 10.0.0.2', '101 10.0.0.2']);
    expect(await list(`?cluster_ip=${host}`)).toEqual([]);
    expect((await get('/nodes?vmid=100')).body).toMatchObject({
      cluster_ip: '10.0.0.2',
      nodes: { pve1: { vmid: 100 }, pve2: { vmid: 101 } },
    });
    const { data } = await hub.query(
      '{ templates { nodes { vmid source { vmid } replicas { vmid } } } nearestTemplate(vmid: 100, node: "pve2") { vmid } }',
    );
    expect(data).toEqual({
      templates: {
        nodes: [
          { vmid: 100, source: null, replicas: [{ vmid: 101 }] },
          { vmid: 101, source: { vmid: 100 }, replicas: [] },
        ],
      },
      nearestTemplate: { vmid: 101 },
    });
  });

  it("keeps that cluster's templates separate from those of a new cluster at the old address", async () => {
    const cluster = createTestCluster('lab');
    await scan([lab, cluster]);
    cluster.nodes = [{ name: 'pve1', online: false }, { name: 'pve2' }];
    const moved = { ...lab, host: '10.0.0.2' };
    await scan([{ ...edge, port: 8006 }, createTestCluster('edge')], [moved, cluster]);
    expect(await list(`?cluster_ip=${host}`)).toEqual(both);
    expect(await list('?cluster_ip=10.0.0.2')).toEqual(['100 10.0.0.2', '101 10.0.0.2']);
  });
});

describe('when the ID of a cluster changes, the API', () => {
  it('associates the cluster address with the new cluster ID rather than a previous ID', async () => {
    for (const id of ['lab', 'second', 'third']) await scan([{ ...lab, id }, createTestCluster(id)]);
    expect(await list('?cluster_id=third')).toEqual(both);
    expect(await list(`?cluster_ip=${host}`)).toEqual([...both, ...both, ...both]);
    const { data } = await hub.query(
      `{ nodeDistribution(vmid: 100, clusterIp: "${host}") { clusterId otherClusters }
         nearestTemplate(vmid: 100, node: "pve2") { clusterId vmid } }`,
    );
    expect(data).toEqual({
      nodeDistribution: { clusterId: 'third', otherClusters: ['lab', 'second'] },
      nearestTemplate: { clusterId: 'third', vmid: 101 },
    });
  });
});

describe('imported templates', () => {
  it('are matched to a cluster by its address if they have no cluster ID', async () => {
    const imported = { clusterIp: host, imported: true };
    await hub.store.prisma.template.createMany({
      data: [
        { ...imported, name: 'debian', vmid: 100, node: 'pve1' },
        { ...imported, name: 'copy', vmid: 101, node: 'pve2', isReplica: true, sourceVmid: 100 },
        {
          ...imported,
          name: 'other',
          vmid: 101,
          node: 'pve2',
          isReplica: true,
          sourceVmid: 100,
          clusterIp: 'x',
        },
      ],
    });
    expect((await get(`/nodes?vmid=100`)).body).toMatchObject({
      cluster_ip: host,
      nodes: { pve2: { name: 'copy' } },
    });
    expect(await list(`/by-name/debian?cluster_ip=${host}`)).toEqual(both);
  });
});

describe('when the entry of a cluster is removed, the API', () => {
  const configure = (entries: (typeof lab)[], offline = false) => {
    const clusters = entries.map((entry) => ({
      ...entry,
      user: 'hub@pve',
      tls: { mode: 'system' } as const,
    }));
    return recordConfigured({ store: hub.store, clock: systemClock }, { clusters, offline });
  };
  const readAnswers = () =>
    Promise.all([
      ...['', '/by-name/debian', '/stats', '/nodes?vmid=100'].map(get),
      hub
        .query('{ templates { totalCount } placementCounts { clusterId } template(vmid: 100) { clusterId } }')
        .then(({ data }) => data),
    ]);

  it('answers as if it had never existed, until the entry is back', async () => {
    await scan([lab, createTestCluster('lab')]);
    const alone = await readAnswers();
    await scan([edge, createTestCluster('edge')]);
    await configure([lab, edge]);
    const together = await readAnswers();
    expect(together).not.toEqual(alone);
    await configure([lab]);
    expect(await readAnswers()).toEqual(alone);
    await configure([lab, edge]);
    expect(await readAnswers()).toEqual(together);
  });

  it('keeps its answers in offline mode and without a clusters file', async () => {
    await scan([edge, createTestCluster('edge')]);
    await configure([lab], true);
    await configure([]);
    expect(await list('')).toEqual(both);
  });

  it('keeps an inventory that was only imported', async () => {
    const templates = { create: { name: 'debian', vmid: 100, clusterIp: host, imported: true } };
    await hub.store.prisma.cluster.create({ data: { ...edge, templates } });
    await configure([lab]);
    expect(await list('/by-name/debian')).toEqual([`100 ${host}`]);
  });
});
