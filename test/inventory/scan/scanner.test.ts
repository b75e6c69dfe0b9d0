import { beforeEach, describe, expect, it } from 'vitest';
import { formatMarker } from '../../../src/inventory/lineage/marker.ts';
import { createTemplateCache, type TemplateCache } from '../../../src/inventory/scan/cache.ts';
import { observeCluster } from '../../../src/inventory/scan/scanner.ts';
import type { ProxmoxClient } from '../../../src/proxmox/client.ts';
import { FakeCluster, fakeTemplate, localStorage } from '../support/fake-cluster.ts';

const lists = ['/cluster/resources', '/cluster/status', '/version'];
const versions = ['/nodes/pve1/version', '/nodes/pve2/version', '/nodes/pve3/version'];

let cluster: FakeCluster;
let cache: TemplateCache;

beforeEach(() => {
  cluster = new FakeCluster();
  cache = createTemplateCache();
  cluster.storages = ['pve1', 'pve2', 'pve3'].map((node) => localStorage(node));
  cluster.guests = [
    fakeTemplate(100, 'pve1', { tags: 'gold', pool: 'base' }),
    fakeTemplate(101, 'pve2'),
    { vmid: 200, node: 'pve3', name: 'machine' },
  ];
});

const tasks = ['pve1', 'pve2', 'pve3'].map((node) => `/nodes/${node}/tasks`);

function observe(...known: number[]) {
  const { client, clock } = cluster;
  return observeCluster({
    client,
    clock,
    cache,
    clusterId: 'lab',
    known: known.map((vmid) => ({ vmid, node: cluster.guests.find((guest) => guest.vmid === vmid)?.node })),
  });
}

describe('observeCluster', () => {
  it('sends three cluster-wide requests, plus one per template and storage, and two per node, and four per firewall', async () => {
    const seen = await observe();
    expect(cluster.firewallCalls).toHaveLength(2 * 4);
    expect(cluster.takeCalls()).toEqual(
      [
        ...lists,
        ...versions,
        ...tasks,
        '/nodes/pve1/qemu/100/config',
        '/nodes/pve1/storage/local/content',
        '/nodes/pve2/storage/local/content',
        '/nodes/pve2/qemu/101/config',
      ].sort(),
    );
    expect(seen).toMatchObject({
      reachable: true,
      complete: true,
      quorate: true,
      version: '8.4.21',
      pveName: 'fake',
    });
    expect(seen.nodes.map(({ name, state, listed, guests }) => [name, state, listed, guests])).toEqual([
      ['pve1', 'ONLINE', true, 1],
      ['pve2', 'ONLINE', true, 1],
      ['pve3', 'ONLINE', true, 1],
    ]);
    expect(seen.storages).toHaveLength(3);
    expect(seen.guests.map(({ vmid, template }) => [vmid, template])).toEqual([
      [100, true],
      [101, true],
      [200, false],
    ]);
    expect(seen.templates[0]).toMatchObject({
      vmid: 100,
      name: 't100',
      tags: ['gold'],
      pool: 'base',
      isRead: true,
      details: { diskBytes: 10 * 2 ** 30, linkedClones: true, marker: undefined },
    });
  });

  it('does not count the wait for a slot towards the age of the configurations', async () => {
    const { client, clock } = cluster;
    const options = { client, clock, clusterId: 'lab', known: [], cache: createTemplateCache() };
    await observeCluster({ ...options, limiter: { run: (read) => clock.advance(10 * 60_000).then(read) } });
    cluster.takeCalls();
    await observeCluster(options);
    expect(cluster.takeCalls()).toEqual(lists);
  });

  it('does not reread unchanged configurations', async () => {
    await observe();
    cluster.takeCalls();
    await observe(100, 101);
    expect(cluster.takeCalls()).toEqual(lists);
  });

  it.each(['tenant', undefined])(
    'notices a new guest whose entry differs only in its pool (%s)',
    async (pool) => {
      const [before] = (await observe()).templates;
      const other = fakeTemplate(100, 'pve1', { tags: 'gold', pool });
      cluster.guests = [{ ...other, config: { ...other.config, smbios1: 'uuid=other' } }];
      const [after] = (await observe(100)).templates;
      expect(after?.pool).toBe(pool);
      expect(after?.details?.generation).not.toBe(before?.details?.generation);
    },
  );

  it('finds an untracked copy that has become a template while the list shows it as incomplete', async () => {
    const stale = { name: 't102-incomplete-102', template: 0 };
    const copy = fakeTemplate(102, 'pve3', { name: stale.name, template: false, stale });
    cluster.guests = [copy];
    expect(await observe()).toMatchObject({ templates: [], gone: [] });
    Object.assign(copy, { name: 't102', template: true });
    expect((await observe()).templates).toMatchObject([{ vmid: 102, name: 't102', isRead: true }]);
  });

  it('is complete although an incomplete copy cannot be read, as during its migration', async () => {
    cluster.guests = [{ vmid: 102, node: 'pve3', name: 't102-incomplete-102' }];
    cluster.faults.set('/nodes/pve3/qemu/102', 'GUEST_NOT_FOUND');
    expect(await observe()).toMatchObject({ complete: true, templates: [] });
  });

  it('reads at most five configurations concurrently', async () => {
    cluster.guests = Array.from({ length: 60 }, (_, index) => fakeTemplate(100 + index, 'pve1'));
    const { clock } = cluster;
    let [open, peak] = [0, 0];
    const client: ProxmoxClient = {
      ...cluster.client,
      call: async (call) => {
        open += 1;
        peak = Math.max(peak, open);
        await Promise.resolve();
        open -= 1;
        return cluster.client.call(call);
      },
    };
    const { templates } = await observeCluster({ client, clock, cache, clusterId: 'lab', known: [] });
    expect(templates.map(({ vmid }) => vmid)).toEqual(cluster.guests.map(({ vmid }) => vmid));
    expect(peak).toBe(5);
  });

  it('rereads changed templates immediately and all templates after ten minutes', async () => {
    await observe();
    cluster.takeCalls();
    Object.assign(cluster.guests[0] ?? {}, { name: 'renamed' });
    expect((await observe(100, 101)).templates[0]?.name).toBe('renamed');
    expect(cluster.takeCalls()).toEqual(
      [
        ...lists,
        '/nodes/pve1/qemu/100/config',
        '/nodes/pve1/storage/local/content',
        '/nodes/pve1/tasks',
      ].sort(),
    );
    await cluster.clock.advance(10 * 60_000 + 1);
    await observe(100, 101);
    expect(cluster.takeCalls()).toHaveLength(9);
  });

  it('rereads the Proxmox version of a node after an outage', async () => {
    const scanVersions = async () => {
      const { nodes } = await observe(100, 101);
      const requested = cluster.takeCalls().filter((path) => versions.includes(path));
      return [requested, nodes.map(({ version }) => version)];
    };
    const [first = '', second = ''] = versions;
    const current = '8.4.21';
    cluster.faults.set(first, 'NODE_UNREACHABLE');
    expect(await scanVersions()).toEqual([versions, [undefined, current, current]]);
    cluster.faults.clear();
    expect(await scanVersions()).toEqual([[first], [current, current, current]]);
    cluster.nodes[1] = { name: 'pve2', online: false };
    expect(await scanVersions()).toEqual([[], [current, undefined, current]]);
    cluster.nodes[1] = { name: 'pve2' };
    expect(await scanVersions()).toEqual([[second], [current, current, current]]);
    await cluster.clock.advance(3_600_000);
    expect(await scanVersions()).toEqual([versions, [current, current, current]]);
  });

  it('computes a new generation hash for a template that was rebuilt', async () => {
    const before = (await observe()).templates[0]?.details?.generation;
    cluster.guests[0] = fakeTemplate(100, 'pve1', { config: { smbios1: 'uuid=new' } });
    await cluster.clock.advance(11 * 60_000);
    expect((await observe(100)).templates[0]?.details?.generation).not.toBe(before);
  });

  it('ignores a lineage marker that was written for a different VMID', async () => {
    const marker = {
      kind: 'replica',
      vmid: 101,
      source: 100,
      generation: '0123456789abcdef',
      token: 't',
    } as const;
    const description = formatMarker(marker);
    cluster.guests[1] = fakeTemplate(101, 'pve2', { config: { description } });
    cluster.guests.push(fakeTemplate(102, 'pve3', { config: { description } }));
    const seen = await observe();
    expect(seen.templates.map(({ details }) => details?.marker)).toEqual([undefined, marker, undefined]);
  });

  it("reads a guest's configuration if its data in the guest list is missing or stale", async () => {
    cluster.guests.push(
      fakeTemplate(102, 'pve3', { stale: { template: undefined, name: undefined, status: 'unknown' } }),
      fakeTemplate(103, 'pve3', { stale: { template: 0 } }),
      { vmid: 104, node: 'pve3', lock: 'clone', stale: { template: undefined, name: undefined } },
    );
    const seen = await observe(103);
    expect(seen.templates.map(({ vmid }) => vmid)).toEqual([100, 101, 102, 103]);
    expect(seen.templates[2]?.name).toBe('t102');
    expect(seen.guests.find(({ vmid }) => vmid === 104)?.template).toBe(false);
    expect(seen.complete).toBe(true);
  });

  it("reports a template's lock only if the list and the configuration both show it", async () => {
    cluster.guests = [
      fakeTemplate(100, 'pve1', { stale: { lock: 'create' } }),
      fakeTemplate(101, 'pve1', { config: { lock: 'backup' }, stale: { lock: 'backup' } }),
      fakeTemplate(102, 'pve1', { config: { lock: 'backup' }, stale: { lock: undefined } }),
    ];
    expect((await observe()).templates.map(({ lock }) => lock)).toEqual([undefined, 'backup', undefined]);
  });
});

describe('an incomplete scan', () => {
  it('reports no templates as deleted if the cluster is unreachable', async () => {
    cluster.faults.set('/', 'UNREACHABLE');
    const seen = await observe(100);
    expect(seen).toMatchObject({
      reachable: false,
      complete: false,
      gone: [],
      failure: { code: 'UNREACHABLE' },
    });
  });

  it('still finds templates if the status request is denied', async () => {
    cluster.faults.set('/cluster/status', 'FORBIDDEN');
    const seen = await observe(100);
    expect(seen).toMatchObject({ reachable: true, quorate: undefined, failure: { code: 'FORBIDDEN' } });
    expect(seen.templates).toHaveLength(2);
  });

  it('keeps the templates of an offline node', async () => {
    await observe();
    cluster.nodes[0] = { name: 'pve1', online: false };
    for (const stale of [undefined, { template: undefined, name: undefined, status: 'unknown' }]) {
      Object.assign(cluster.guests[0] ?? {}, { stale });
      cluster.takeCalls();
      const seen = await observe(100, 101);
      expect(seen.templates[0]).toMatchObject({ vmid: 100, isRead: false, name: 't100' });
      expect(seen.nodes[0]).toMatchObject({
        state: 'OFFLINE',
        listed: false,
        failure: { code: 'NODE_OFFLINE' },
      });
      expect(seen).toMatchObject({ gone: [], complete: false });
      expect(cluster.takeCalls()).not.toContain('/nodes/pve1/qemu/100/config');
    }
  });

  it('marks a node without statistics as unknown and keeps its templates', async () => {
    cluster.nodes[1] = { name: 'pve2', status: 'unknown' };
    const seen = await observe(101);
    expect(seen.nodes[1]).toMatchObject({ state: 'UNKNOWN', listed: false });
    expect(seen).toMatchObject({ gone: [], complete: false });
  });

  it('does not report templates as deleted if they are not visible to the account', async () => {
    for (const guest of cluster.guests) guest.hidden = true;
    const seen = await observe(100, 101);
    expect(seen).toMatchObject({
      templates: [],
      gone: [],
      complete: false,
      failure: { code: 'GUEST_LIST_INCOMPLETE' },
    });
    const requested = ['/access/permissions', '/cluster/nextid?vmid=100', '/cluster/nextid?vmid=101'];
    const repeated = [...requested, '/cluster/resources', '/version'];
    expect(cluster.takeCalls()).toEqual([...requested, ...repeated, ...lists, ...versions].sort());
  });

  it('checks only a few VMIDs per scan if many templates are absent from the guest list', async () => {
    const hidden = [300, 301, 302, 303, 304];
    for (const vmid of hidden) cluster.guests.push(fakeTemplate(vmid, 'pve3', { hidden: true }));
    const countProbes = (calls: string[]) => calls.filter((call) => call.includes('nextid')).length;
    // The first scan makes two passes. Each stops after three VMIDs that are in use.
    expect((await observe(...hidden, 400)).gone).toEqual([400]);
    expect(countProbes(cluster.takeCalls())).toBe(7);
    expect((await observe(...hidden, 400)).gone).toEqual([400]);
    expect(countProbes(cluster.takeCalls())).toBe(3);
  });

  it('does not report a template as deleted if the check of its VMID fails', async () => {
    cluster.guests.splice(0, 1);
    cluster.faults.set('/cluster/nextid', 'TIMEOUT');
    expect(await observe(100)).toMatchObject({ gone: [], complete: false });
  });

  it('reports an unreadable template as unverified', async () => {
    cluster.faults.set('/nodes/pve2/qemu/101/config', 'SERVER_ERROR');
    const seen = await observe(100);
    expect(seen.templates[1]).toMatchObject({ vmid: 101, isRead: false, failure: { code: 'SERVER_ERROR' } });
    expect(seen.nodes[1]).toMatchObject({ listed: false, failure: { code: 'SERVER_ERROR' } });
    expect(seen.complete).toBe(false);
    // A read failure for a tracked template does not affect the rest of its node.
    expect((await observe(100, 101)).nodes[1]?.listed).toBe(true);
  });

  it("rejects with the signal's reason if it is aborted", async () => {
    const { client, clock } = cluster;
    const signal = AbortSignal.abort(new Error('stop'));
    const work = observeCluster({ client, clock, cache, clusterId: 'lab', known: [], signal });
    await expect(work).rejects.toThrow('stop');
  });
});

describe('the scanner', () => {
  it('reports a tracked template as deleted if its VMID is free', async () => {
    await observe();
    cluster.guests.splice(0, 1);
    cluster.takeCalls();
    expect(await observe(100, 101)).toMatchObject({ gone: [100], complete: true });
    expect(cluster.takeCalls()).toContain('/cluster/nextid?vmid=100');
    expect(await observe(100, 101)).toMatchObject({ gone: [100] });
    expect(cluster.takeCalls()).toEqual(lists);
  });

  it('reports a tracked template with an out-of-range VMID as deleted without querying Proxmox', async () => {
    expect(await observe(7, 100)).toMatchObject({ gone: [7], complete: true });
    // Both boundaries of the VMID range are valid.
    const last = 999_999_999;
    cluster.guests.push({ vmid: last, node: 'pve2', hidden: true });
    expect((await observe(99, 100, last, last + 1)).gone).toEqual([99, last + 1]);
    expect(cluster.takeCalls()).not.toContain('/cluster/nextid?vmid=7');
  });

  it('reports a tracked template as deleted if its VMID now belongs to a regular guest', async () => {
    cluster.guests[0] = { vmid: 100, node: 'pve3', name: 'other' };
    expect(await observe(100, 101)).toMatchObject({ gone: [100], complete: true });
  });

  it("reports a replica's source template as deleted if the source VMID is free", async () => {
    const marker = {
      kind: 'replica',
      vmid: 101,
      source: 77_777,
      generation: '0123456789abcdef',
      token: 't',
    } as const;
    cluster.guests[1] = fakeTemplate(101, 'pve2', { config: { description: formatMarker(marker) } });
    expect((await observe(101)).gone).toEqual([77_777]);
  });

  it('stops reporting a template as deleted once it reappears', async () => {
    const [first] = cluster.guests;
    cluster.guests.splice(0, 1);
    await observe(100);
    if (first) cluster.guests.push(first);
    expect(await observe(100)).toMatchObject({ gone: [] });
  });
});
