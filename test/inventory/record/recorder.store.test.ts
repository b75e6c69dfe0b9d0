import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { formatMarker, type Marker } from '../../../src/inventory/lineage/marker.ts';
import { recordObservation } from '../../../src/inventory/record/recorder.ts';
import { createTemplateCache } from '../../../src/inventory/scan/cache.ts';
import type { Store } from '../../../src/store/store.ts';
import { FakeCluster, fakeTemplate, localStorage } from '../support/fake-cluster.ts';
import { scanCluster, type ScannedCluster } from '../support/scan.ts';
import { openTemporaryStore } from '../support/temporary-store.ts';

const host = '10.0.0.1';

let store: Store;
let remove: () => Promise<void>;
let cluster: FakeCluster;
let scanned: ScannedCluster;

beforeEach(async () => {
  ({ store, remove } = await openTemporaryStore());
  cluster = new FakeCluster();
  cluster.storages = ['pve1', 'pve2', 'pve3'].map((node) => localStorage(node));
  cluster.guests = [
    fakeTemplate(100, 'pve1', { name: 'debian' }),
    fakeTemplate(101, 'pve2', { name: 'ubuntu' }),
  ];
  scanned = { id: 'lab', name: 'Lab', host, client: cluster.client, cache: createTemplateCache() };
});

afterEach(() => remove());

/** Advances the clock by a minute and scans without cached configurations. */
async function scan() {
  await cluster.clock.advance(60_000);
  return scanCluster(scanned, { store, clock: cluster.clock, maxAgeMs: 0 });
}

/** Clears the cache, as a restart would. */
function clearCache(): void {
  scanned = { ...scanned, cache: createTemplateCache() };
}

const rows = () => store.prisma.template.findMany({ orderBy: { id: 'asc' } });
const row = async (vmid: number) => (await rows()).find((entry) => entry.vmid === vmid);

async function changes(): Promise<string[]> {
  const found = await store.prisma.templateChange.findMany({ orderBy: { id: 'asc' } });
  return found.map(({ kind, vmid }) => `${kind} ${vmid}`);
}

function replica(vmid: number, node: string, more: Partial<Marker> = {}) {
  const marker: Marker = {
    kind: 'replica',
    vmid,
    source: 100,
    generation: '0'.repeat(16),
    token: `t${vmid}`,
    ...more,
  };
  return fakeTemplate(vmid, node, { name: 'debian-replica', config: { description: formatMarker(marker) } });
}

describe('temporarily converting a template to a VM', () => {
  it('makes existing replicas outdated, but not replicas that are created afterwards', async () => {
    cluster.guests.push(replica(200, 'pve3'));
    await scan();
    const original = cluster.guests[0];
    if (original === undefined) throw new Error('no original');
    cluster.guests[0] = { ...original, template: false };
    await scan();
    expect(await row(100)).toMatchObject({ state: 'MISSING', reopenedAt: expect.any(Date) });
    cluster.guests[0] = original;
    await scan();
    expect(await row(100)).toMatchObject({ state: 'PRESENT' });
    expect(await row(200)).toMatchObject({ state: 'OUTDATED' });
    cluster.guests.push(replica(201, 'pve3'));
    await scan();
    expect(await row(201)).toMatchObject({ state: 'PRESENT' });
  });
});

describe('recordObservation', () => {
  it('stores the cluster with its nodes, storages and templates', async () => {
    const { summary } = await scan();
    expect(summary).toMatchObject({
      reachable: true,
      complete: true,
      verifiedIds: { length: 2 },
      isRecorded: true,
    });
    expect(await store.prisma.cluster.findMany()).toMatchObject([
      {
        id: 'lab',
        name: 'Lab',
        host,
        version: '8.4.21',
        pveName: 'fake',
        quorate: true,
        lastErrorCode: null,
        lastErrorAt: null,
      },
    ]);
    expect(await store.prisma.node.findMany({ orderBy: { name: 'asc' } })).toMatchObject([
      { name: 'pve1', state: 'ONLINE', cpus: 8, guests: 1 },
      { name: 'pve2', state: 'ONLINE', guests: 1, lastErrorCode: null, lastErrorMessage: null },
      { name: 'pve3', state: 'ONLINE', guests: 0 },
    ]);
    expect(await store.prisma.storage.count()).toBe(3);
    expect(await rows()).toMatchObject([
      {
        vmid: 100,
        name: 'debian',
        clusterIp: host,
        clusterId: 'lab',
        node: 'pve1',
        state: 'PRESENT',
        isReplica: false,
        diskBytes: 10n * 2n ** 30n,
        storageNames: 'local',
        onSharedStorage: false,
        linkedClones: true,
      },
      { vmid: 101 },
    ]);
    expect(await changes()).toEqual(['DISCOVERED 100', 'DISCOVERED 101']);
  });

  it('resets quorum to unknown if the status request is denied', async () => {
    await scan();
    cluster.faults.set('/cluster/status', 'FORBIDDEN');
    await scan();
    const lastErrorAt = new Date(cluster.clock.now());
    expect(await store.prisma.cluster.findMany()).toMatchObject([{ quorate: null, lastErrorAt }]);
  });

  it('keeps a storage that Proxmox no longer lists, but marks it disabled and inactive', async () => {
    await scan();
    cluster.storages = cluster.storages.slice(1);
    await scan();
    const storages = await store.prisma.storage.findMany({ orderBy: { node: 'asc' } });
    expect(storages.map(({ active, enabled }) => [active, enabled])).toEqual([
      [false, false],
      [true, true],
      [true, true],
    ]);
  });

  it('updates only the verification time of an unchanged template', async () => {
    await scan();
    const [before] = await rows();
    await scan();
    const [after] = await rows();
    expect(after).toEqual({
      ...before,
      lastVerifiedAt: new Date(cluster.clock.now()),
      updatedAt: after?.updatedAt,
    });
    expect(await changes()).toHaveLength(2);
  });

  it('keeps the row of a template that was moved, renamed or rebuilt', async () => {
    await scan();
    const before = await row(100);
    cluster.guests[0] = fakeTemplate(100, 'pve3', { name: 'debian-12' });
    await scan();
    cluster.guests[0] = fakeTemplate(100, 'pve3', { name: 'debian-12', config: { smbios1: 'uuid=new' } });
    await scan();
    expect(await row(100)).toMatchObject({ id: before?.id, node: 'pve3', name: 'debian-12' });
    expect((await changes()).slice(2)).toEqual(['MOVED 100', 'RENAMED 100', 'REBUILT 100']);
  });

  it('drops the pending removal of a template whose VMID was reused', async () => {
    await scan();
    const removal = { clusterId: 'lab', name: 'old', node: 'pve1', cause: 'RETIRED_ORIGINAL', basis: '' };
    await store.prisma.pendingRemoval.createMany({
      data: [100, 101].map((vmid) => ({ ...removal, vmid, passedGate: true, needsApproval: false })),
    });
    cluster.guests[0] = fakeTemplate(100, 'pve1', { name: 'tools', config: { smbios1: 'uuid=new' } });
    await scan();
    expect(await store.prisma.pendingRemoval.findMany()).toMatchObject([{ vmid: 101 }]);
    expect((await changes()).slice(2)).toEqual(['MISSING 100', 'DISCOVERED 100']);
  });

  it('reuses the existing row if a missing template reappears', async () => {
    await scan();
    const before = await row(100);
    const [first] = cluster.guests.splice(0, 1);
    await scan();
    await scan();
    expect(await row(100)).toMatchObject({ state: 'MISSING', lastVerifiedAt: before?.lastVerifiedAt });
    expect((await row(100))?.missingSince).not.toBeNull();
    if (first) cluster.guests.push(first);
    await scan();
    expect(await row(100)).toMatchObject({ id: before?.id, state: 'PRESENT', missingSince: null });
    expect((await changes()).slice(2)).toEqual(['MISSING 100', 'REAPPEARED 100']);
  });

  it('restores lineage from markers if the database is empty', async () => {
    await store.prisma.class.create({ data: { id: 5, name: 'course', markerKey: 'k5' } });
    cluster.guests.push(
      replica(201, 'pve2'),
      replica(202, 'pve1', { kind: 'class-base', classId: 5, classKey: 'k5' }),
      replica(203, 'pve3', { source: 202, classId: 5, classKey: 'k5' }),
      replica(204, 'pve3', { kind: 'class-base', classId: 99 }),
    );
    await scan();
    expect(await row(201)).toMatchObject({
      isReplica: true,
      sourceVmid: 100,
      sourceNode: 'pve1',
      classId: null,
    });
    expect(await row(202)).toMatchObject({
      isReplica: true,
      isClassTemplate: true,
      sourceVmid: 100,
      classId: 5,
    });
    expect(await row(203)).toMatchObject({
      isReplica: true,
      isClassTemplate: false,
      sourceVmid: 202,
      classId: 5,
    });
    // A class that is not in the database is not recreated.
    expect(await row(204)).toMatchObject({ isClassTemplate: true, classId: null });
  });

  it('does not attach a template to a class by the ID in its marker, which a new database reuses', async () => {
    await store.prisma.class.create({
      data: { id: 5, name: 'course', state: 'READY', sourceVmid: 100, markerKey: 'k5' },
    });
    cluster.guests.push(replica(202, 'pve1', { kind: 'class-base', classId: 5 }));
    await scan();
    expect(await row(202)).toMatchObject({ isClassTemplate: true, classId: null });
  });

  it('keeps registered and cloned bases with their deleted class', async () => {
    await store.prisma.class.create({
      data: { id: 6, name: 'last term', state: 'DELETED', markerKey: 'k6' },
    });
    const base = { kind: 'class-base', classId: 6, classKey: 'k6' } as const;
    cluster.guests.push(replica(201, 'pve2', { ...base, token: 'registered' }), replica(202, 'pve2', base));
    await scan();
    expect(await row(201)).toMatchObject({ isClassTemplate: true, classId: 6 });
    expect(await row(202)).toMatchObject({ isClassTemplate: true, classId: 6 });
  });

  it('does not treat a clone with an inherited marker as a replica', async () => {
    const inherited = replica(201, 'pve2').config ?? {};
    cluster.guests.push(fakeTemplate(300, 'pve3', { config: { description: inherited['description'] } }));
    await scan();
    expect(await row(300)).toMatchObject({ isReplica: false, sourceVmid: null });
  });

  it('updates the state of a replica when its source changes', async () => {
    const generation = (await scan()).observation.templates[0]?.details?.generation ?? '';
    cluster.guests.push(replica(201, 'pve2', { generation }));
    await scan();
    expect(await row(201)).toMatchObject({ state: 'PRESENT', sourceGeneration: generation });
    cluster.guests[0] = fakeTemplate(100, 'pve1', { name: 'debian', config: { smbios1: 'uuid=new' } });
    await scan();
    expect((await row(201))?.state).toBe('OUTDATED');
    cluster.guests.splice(0, 1);
    await scan();
    expect((await row(201))?.state).toBe('ORPHANED');
    await scan();
    const late = (await changes()).filter((change) => change.endsWith('201'));
    expect(late).toEqual(['DISCOVERED 201', 'OUTDATED 201', 'ORPHANED 201']);
  });

  it("clears a replica's lineage if another template reuses its VMID", async () => {
    cluster.guests.push(replica(201, 'pve2'));
    await scan();
    cluster.guests[2] = fakeTemplate(201, 'pve2', { name: 'new', config: { smbios1: 'uuid=new' } });
    await scan();
    expect(await row(201)).toMatchObject({ isReplica: false, sourceVmid: null, state: 'PRESENT' });
  });

  it("keeps a replica's lineage if its description is deleted", async () => {
    cluster.guests.push(replica(201, 'pve2'));
    await scan();
    delete cluster.guests[2]?.config?.['description'];
    await scan();
    expect(await row(201)).toMatchObject({ isReplica: true, sourceVmid: 100 });
  });
});

describe('recordObservation, given an incomplete or stale scan', () => {
  it('leaves the template rows of an unreachable cluster unchanged', async () => {
    await scan();
    const before = await rows();
    cluster.faults.set('/', 'UNREACHABLE');
    expect((await scan()).summary).toMatchObject({ reachable: false, verifiedIds: [] });
    expect(await rows()).toEqual(before);
    expect(await store.prisma.cluster.findFirst()).toMatchObject({
      lastErrorCode: 'UNREACHABLE',
      version: '8.4.21',
    });
    cluster.faults.clear();
    await scan();
    const none = { lastErrorCode: null, lastErrorMessage: null };
    expect(await store.prisma.cluster.findFirst()).toMatchObject(none);
  });

  it('records when a cluster became unreachable and marks its nodes as unknown', async () => {
    const read = () =>
      store.prisma.cluster.findFirstOrThrow({
        select: { status: true, statusSince: true, measures: true, nodes: true },
      });
    const states = async () => new Set((await read()).nodes.map(({ state }) => state));
    await scan();
    const online = await read();
    expect(online).toMatchObject({ status: 'ONLINE', statusSince: new Date(cluster.clock.now()) });
    await cluster.clock.advance(60_000);
    await scan();
    const before = await read();
    expect(before).toMatchObject({ status: 'ONLINE', statusSince: online.statusSince });
    cluster.faults.set('/', 'UNREACHABLE');
    await scan();
    const lost = await read();
    expect(lost).toMatchObject({ status: 'UNREACHABLE', statusSince: new Date(cluster.clock.now()) });
    expect(await states()).toEqual(new Set(['UNKNOWN']));
    expect(lost.measures).toEqual(before.measures);
    await cluster.clock.advance(60_000);
    await scan();
    expect(await read()).toMatchObject({ status: 'UNREACHABLE', statusSince: lost.statusSince });
    cluster.faults.clear();
    await scan();
    expect(await read()).toMatchObject({ status: 'ONLINE', statusSince: new Date(cluster.clock.now()) });
    expect(await states()).toEqual(new Set(['ONLINE']));
  });

  it('marks templates as verified only if their node is online', async () => {
    await scan();
    const before = await row(100);
    cluster.nodes[0] = { name: 'pve1', online: false };
    clearCache();
    await scan();
    expect(await row(100)).toEqual(before);
    expect((await row(101))?.lastVerifiedAt).toEqual(new Date(cluster.clock.now()));
    expect(await store.prisma.node.findFirst({ where: { name: 'pve1' } })).toMatchObject({
      state: 'OFFLINE',
      lastErrorCode: 'NODE_OFFLINE',
      lastErrorMessage: expect.stringContaining('pve1'),
    });
  });

  it('leaves all templates unchanged if no guests are visible to the account', async () => {
    await scan();
    const before = await rows();
    for (const guest of cluster.guests) guest.hidden = true;
    await scan();
    expect(await rows()).toEqual(before);
    expect(await store.prisma.cluster.findFirst()).toMatchObject({
      lastErrorCode: 'GUEST_LIST_INCOMPLETE',
      status: 'DEGRADED',
    });
  });

  it('discards a scan that is older than the last recorded scan', async () => {
    const { observation } = await scan();
    cluster.nodes[0] = { name: 'pve1', online: false };
    await scan();
    const late = { name: 'Lab', host, now: cluster.clock.now() };
    expect(await recordObservation(store, observation, late)).toMatchObject({
      verifiedIds: [],
      changes: [],
      isRecorded: false,
    });
    expect(await store.prisma.node.findFirst({ where: { name: 'pve1' } })).toMatchObject({
      state: 'OFFLINE',
    });
    // The server may have read its clock before it stalled.
    const asleep = { ...late, now: observation.at };
    expect(await recordObservation(store, observation, asleep)).toMatchObject({ verifiedIds: [] });
    // A recorded scan far in the future indicates a clock error and is overwritten.
    const early = { ...late, now: observation.at - 600_000 };
    await recordObservation(store, observation, early);
    expect(await store.prisma.node.findFirst({ where: { name: 'pve1' } })).toMatchObject({ state: 'ONLINE' });
  });

  it('does not overwrite a row that was verified after the scan started', async () => {
    await scan();
    // The next scan starts in a minute.
    const later = new Date(cluster.clock.now() + 90_000);
    await store.prisma.template.updateMany({
      where: { vmid: 100 },
      data: { lastVerifiedAt: later, node: 'pve3' },
    });
    await scan();
    expect(await row(100)).toMatchObject({ node: 'pve3', lastVerifiedAt: later });
  });
});

describe('the first scan after a legacy import', () => {
  const legacy = { clusterIp: host, imported: true, lastVerifiedAt: new Date('2030-01-01') };

  it('matches imported rows to the cluster by host address', async () => {
    await store.prisma.template.createMany({
      data: [
        { ...legacy, vmid: 100, name: 'debian', node: 'pve3' },
        { ...legacy, vmid: 100, name: 'debian', node: 'pve1' },
        { ...legacy, vmid: 101, name: 'ubuntu', node: 'pve1' },
        { ...legacy, vmid: 102, name: 'gone', node: 'pve1' },
        { ...legacy, vmid: 100, name: 'other cluster', node: 'pve1', clusterIp: '10.9.9.9' },
      ],
    });
    await scan();
    expect(
      (await rows()).map(({ id, node, state, clusterId, imported }) => [
        id,
        node,
        state,
        clusterId,
        imported,
      ]),
    ).toEqual([
      [1, 'pve3', 'MISSING', 'lab', true],
      [2, 'pve1', 'PRESENT', 'lab', false],
      [3, 'pve2', 'PRESENT', 'lab', false],
      [4, 'pve1', 'MISSING', 'lab', true],
      [5, 'pve1', 'PRESENT', null, true],
    ]);
    expect(await changes()).toEqual(['MISSING 100', 'MOVED 101', 'MISSING 102']);
  });

  it('keeps the imported lineage and recognizes other legacy replicas by name', async () => {
    cluster.guests.push(
      fakeTemplate(201, 'pve2', { name: 'anything' }),
      fakeTemplate(202, 'pve3', { name: 'debian-replica-pve3' }),
      fakeTemplate(203, 'pve1', { name: 'debian-replica-pve3-replica-pve1' }),
    );
    await store.prisma.template.create({
      data: {
        ...legacy,
        vmid: 201,
        name: 'anything',
        node: 'pve2',
        isReplica: true,
        sourceVmid: 100,
        sourceNode: 'pve1',
      },
    });
    await scan();
    expect(await row(201)).toMatchObject({ isReplica: true, sourceVmid: 100, sourceNode: 'pve1' });
    expect(await row(202)).toMatchObject({ isReplica: true, sourceVmid: 100 });
    expect(await row(203)).toMatchObject({ isReplica: true, sourceVmid: 100 });
  });
});

it('concurrent scans of a cluster do not create duplicate template rows', async () => {
  const again = { ...scanned, cache: createTemplateCache() };
  await Promise.all([scanned, again].map((entry) => scanCluster(entry, { store, clock: cluster.clock })));
  expect(await rows()).toHaveLength(2);
});
