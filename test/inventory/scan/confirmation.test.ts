import { beforeEach, describe, expect, it } from 'vitest';
import { formatMarker } from '../../../src/inventory/lineage/marker.ts';
import { createTemplateCache, type TemplateCache } from '../../../src/inventory/scan/cache.ts';
import { confirmObservation } from '../../../src/inventory/scan/confirmation.ts';
import { observeCluster } from '../../../src/inventory/scan/scanner.ts';
import { FakeCluster, fakeTemplate, localStorage } from '../support/fake-cluster.ts';

let cluster: FakeCluster;
let cache: TemplateCache;

beforeEach(() => {
  cluster = new FakeCluster();
  cache = createTemplateCache();
  cluster.storages = ['pve1', 'pve2', 'pve3'].map((node) => localStorage(node));
  cluster.guests = [fakeTemplate(100, 'pve1')];
});

async function confirm(nodes: string[], { sources = [100], before = () => {} } = {}) {
  const { client, clock } = cluster;
  const observation = await observeCluster({ client, clock, cache, clusterId: 'lab', known: [] });
  before();
  cluster.takeCalls();
  return confirmObservation({ client, observation, cache, nodes, sources });
}

describe('confirmObservation', () => {
  it('finds a replica that is not yet listed as a template', async () => {
    const marker = {
      kind: 'replica',
      vmid: 201,
      source: 100,
      generation: '0'.repeat(16),
      token: 't',
    } as const;
    const config = { description: formatMarker(marker) };
    cluster.guests.push(fakeTemplate(201, 'pve2', { config, pool: 'base', stale: { template: 0 } }));
    const seen = await confirm(['pve2']);
    expect(seen.templates).toMatchObject([
      { vmid: 100 },
      { vmid: 201, node: 'pve2', pool: 'base', details: { marker } },
    ]);
    expect(seen.guests.map(({ vmid, template }) => [vmid, template])).toEqual([
      [100, true],
      [201, true],
    ]);
  });

  it('lists guests only on the requested nodes', async () => {
    await confirm(['pve2', 'pve3']);
    expect(cluster.takeCalls()).toEqual([
      '/nodes/pve1/qemu/100/config',
      '/nodes/pve1/storage/local/content',
      '/nodes/pve1/tasks',
      '/nodes/pve2/lxc',
      '/nodes/pve2/qemu',
      '/nodes/pve3/lxc',
      '/nodes/pve3/qemu',
    ]);
  });

  it.each(['pve1', 'pve2'])(
    'takes the readings for the stamp of an edited source again, with a target on %s',
    async (node) => {
      const edit = () => Object.assign(cluster.guests[0]?.config ?? {}, { memory: '768' });
      const { templates } = await confirm([node], { before: edit });
      expect(templates[0]?.details).toMatchObject({ taskTrail: {}, diskUsage: {} });
    },
  );

  it('detects a source that was rebuilt or converted to a VM', async () => {
    const [source] = cluster.guests;
    const rebuild = () => Object.assign(source?.config ?? {}, { smbios1: 'uuid=another' });
    const before = (await confirm(['pve2'])).templates[0];
    const after = (await confirm(['pve2'], { before: rebuild })).templates[0];
    expect(after).toMatchObject({ isRead: true });
    expect(after?.details?.generation).not.toBe(before?.details?.generation);
    const turnBack = () => Object.assign(source ?? {}, { template: false });
    expect((await confirm(['pve2'], { before: turnBack })).templates[0]).toMatchObject({ isRead: false });
  });

  it("rereads a template's configuration only if the template is a replication source or has changed", async () => {
    const configuration = '/nodes/pve1/qemu/100/config';
    await confirm(['pve1'], { sources: [] });
    expect(cluster.takeCalls()).not.toContain(configuration);
    await confirm(['pve1']);
    expect(cluster.takeCalls()).toContain(configuration);
    const before = () => Object.assign(cluster.guests[0] ?? {}, { name: 'renamed' });
    const seen = await confirm(['pve1'], { sources: [], before });
    expect(cluster.takeCalls()).toContain(configuration);
    expect(seen.templates).toMatchObject([{ name: 'renamed', isRead: true }]);
  });

  it('includes templates that have reappeared since the scan', async () => {
    const { client, clock } = cluster;
    cluster.guests = [];
    const known = [{ vmid: 200 }, { vmid: 201 }, { vmid: 202 }];
    const observation = await observeCluster({ client, clock, cache, clusterId: 'lab', known });
    expect(observation.gone).toEqual([200, 201, 202]);
    cluster.guests = [fakeTemplate(201, 'pve2'), fakeTemplate(202, 'pve2', { name: undefined })];
    cluster.faults.set('/nodes/pve2/qemu/202', 'FORBIDDEN');
    const seen = await confirmObservation({ client, observation, cache, nodes: ['pve2'], sources: [] });
    expect(seen.gone).toEqual([200]);
    expect(seen.templates).toMatchObject([
      { vmid: 201, name: 't201', isRead: true },
      { vmid: 202, name: 'VM 202', isRead: false, failure: { code: 'FORBIDDEN' } },
    ]);
    expect(seen.nodes[1]).toMatchObject({ listed: false, guests: 2 });
  });

  it('detects a rebuilt source even if the guest lists are unchanged', async () => {
    const first = (await confirm([])).templates[0]?.details?.generation;
    const before = () => {
      cluster.guests[0] = fakeTemplate(100, 'pve1', { config: { smbios1: 'uuid=new' } });
    };
    expect((await confirm([], { before })).templates[0]?.details?.generation).not.toBe(first);
  });

  it('keeps the templates of an unreachable node', async () => {
    cluster.guests.push(fakeTemplate(201, 'pve2'));
    const before = () => void cluster.faults.set('/nodes/pve2', 'NODE_UNREACHABLE');
    const seen = await confirm(['pve2'], { before });
    expect(seen.templates.map(({ vmid }) => vmid)).toEqual([100, 201]);
    expect(seen.nodes[1]).toMatchObject({ listed: false, failure: { code: 'NODE_UNREACHABLE' } });
    expect(seen.complete).toBe(false);
  });

  it('updates the node of a migrated template', async () => {
    cluster.guests.push(fakeTemplate(201, 'pve2'));
    const before = () => Object.assign(cluster.guests[1] ?? {}, { node: 'pve3' });
    const seen = await confirm(['pve3', 'pve2'], { before });
    expect(seen.templates.map(({ vmid, node }) => [vmid, node])).toEqual([
      [100, 'pve1'],
      [201, 'pve3'],
    ]);
  });

  it('does not query an offline node', async () => {
    cluster.nodes[2] = { name: 'pve3', online: false };
    await confirm(['pve3'], { sources: [] });
    expect(cluster.takeCalls()).toEqual([]);
  });

  it('marks an unreadable source as unverified', async () => {
    const before = () => void cluster.faults.set('/nodes/pve1/qemu/100', 'GUEST_NOT_FOUND');
    const seen = await confirm(['pve2'], { before });
    expect(seen.templates[0]).toMatchObject({
      vmid: 100,
      isRead: false,
      failure: { code: 'GUEST_NOT_FOUND' },
    });
  });
});
