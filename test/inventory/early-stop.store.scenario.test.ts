import { afterEach, beforeEach, expect, test } from 'vitest';
import { createEarlyStop, type EarlyStop } from '../../src/inventory/early-stop.ts';
import { formatMarker, unknownGeneration } from '../../src/inventory/lineage/marker.ts';
import { proveObservation } from '../../src/inventory/proof/verification.ts';
import { recordObservation } from '../../src/inventory/record/recorder.ts';
import { createTemplateCache } from '../../src/inventory/scan/cache.ts';
import { observeCluster } from '../../src/inventory/scan/scanner.ts';
import { readTrackedTemplates } from '../../src/inventory/template-rows.ts';
import { createVault } from '../../src/lib/vault.ts';
import { feedTriggers } from '../../src/store/change-feed.ts';
import type { Store } from '../../src/store/store.ts';
import { watchStore } from '../support/environment/watched-store.ts';
import { FakeCluster, fakeTemplate, localStorage } from './support/fake-cluster.ts';
import { openTemporaryStore } from './support/temporary-store.ts';

const lab = { id: 'lab', name: 'Lab', host: 'lab.test' };
const logger = { warn: () => undefined };

let store: Store;
let remove: () => Promise<void>;
let cluster: FakeCluster;
let withEarlyStop: EarlyStop;

beforeEach(async () => {
  ({ store, remove } = await openTemporaryStore());
  await store.prisma.cluster.createMany({ data: [lab, { id: 'other', name: 'Other', host: 'other.test' }] });
  cluster = new FakeCluster();
  cluster.guests = [{ vmid: 500, node: 'pve1' }, fakeTemplate(100, 'pve1'), fakeTemplate(101, 'pve2')];
  cluster.storages = [localStorage('pve3')];
  withEarlyStop = createEarlyStop();
  await settle();
});

afterEach(() => remove());

/** Scans a minute later, and reads every configuration again. */
async function scan(beforeRecording?: () => Promise<unknown>) {
  const { client, clock } = cluster;
  await clock.advance(60_000);
  const known = await readTrackedTemplates(store.prisma, lab);
  const cache = createTemplateCache();
  const scanned = await observeCluster({ client, clusterId: lab.id, known, cache, clock });
  let isEarly = false;
  const observation = await withEarlyStop({ store, client, logger }, scanned, async (proven) => {
    const { unchangedIds } = proven;
    isEarly = unchangedIds !== undefined;
    await beforeRecording?.();
    return recordObservation(store, proven.observation, { ...lab, now: clock.now(), unchangedIds });
  });
  return { isEarly, scanned, observation };
}

/** One scan records a change, and the next finds nothing to write. */
async function settle() {
  await scan();
  await scan();
}

const fromNow = (ms: number) => new Date(cluster.clock.now() + ms);
const readRow = (vmid: number) => store.prisma.template.findFirstOrThrow({ where: { vmid } });
const updateRows = (data: object) => store.prisma.template.updateMany({ data });
const addRow = (data: object) => store.prisma.template.create({ data: { name: 'added', vmid: 7, ...data } });

test.each<[string, () => unknown]>([
  ['a VM starts', () => (cluster.guests[0] = { vmid: 500, node: 'pve1', stale: { status: 'running' } })],
  ['a storage fills', () => (cluster.storages = [{ ...localStorage('pve3'), disk: 2 ** 38 }])],
  ['an unrelated cluster changes', () => addRow({ clusterId: 'other' })],
])('a scan stops early after %s', async (_, change) => {
  await change();
  expect((await scan()).isEarly).toBe(true);
});

test.each<[string, () => unknown]>([
  [
    'a configuration changes',
    () => (cluster.guests[1] = fakeTemplate(100, 'pve1', { config: { digest: 'e' } })),
  ],
  ['a row changes', () => updateRows({ cores: 9 })],
  ['a row leaves the cluster', () => updateRows({ clusterId: 'other' })],
  ['a row gets a future time', () => updateRows({ lastVerifiedAt: fromNow(3_600_000) })],
  ['a legacy row is imported', () => addRow({ clusterIp: lab.host })],
  ['another cluster gets a link copy', () => addRow({ clusterId: 'other', sourceClusterId: lab.id })],
  ['a link to it is added', () => store.prisma.linkState.create({ data: { fromId: 'other', toId: lab.id } })],
  ['a class is added', () => store.prisma.class.create({ data: { name: 'networks' } })],
  ['the keys change', () => (store = { ...store, vault: createVault({ read: () => ['another key'] }) })],
  ['a day', () => cluster.clock.advance(24 * 3_600_000)],
])('a scan is full after %s', async (_, change) => {
  await change();
  expect((await scan()).isEarly).toBe(false);
});

test('an early stop verifies only the templates that the scan could read', async () => {
  const lastSeen = fromNow(0);
  cluster.nodes[1] = { name: 'pve2', online: false };
  await settle();
  expect((await scan()).isEarly).toBe(true);
  expect(await readRow(100)).toMatchObject({ lastVerifiedAt: fromNow(0) });
  expect(await readRow(101)).toMatchObject({ lastVerifiedAt: lastSeen });
});

test('an early stop keeps the time of a step that finishes meanwhile', async () => {
  expect((await scan(() => updateRows({ lastVerifiedAt: fromNow(5) }))).isEarly).toBe(true);
  expect(await readRow(100)).toMatchObject({ lastVerifiedAt: fromNow(5) });
});

test('a change is recorded later if a full scan skipped its newer row', async () => {
  cluster.guests[1] = fakeTemplate(100, 'pve1', { name: 'renamed' });
  await scan(() => updateRows({ lastVerifiedAt: fromNow(5) }));
  expect(await readRow(100)).toMatchObject({ name: 't100' });
  await scan();
  expect(await readRow(100)).toMatchObject({ name: 'renamed' });
});

test('an early stop yields the proven observation, without a forged marker', async () => {
  const description = formatMarker({
    kind: 'replica',
    vmid: 102,
    source: 100,
    generation: unknownGeneration,
    token: 'forged',
  });
  cluster.guests.push(fakeTemplate(102, 'pve2', { config: { description } }));
  await settle();
  const { isEarly, scanned, observation } = await scan();
  expect(isEarly).toBe(true);
  expect(scanned.templates[2]?.details?.marker).toBeDefined();
  expect(observation.templates[2]?.details?.marker).toBeUndefined();
  expect(observation).toEqual(await proveObservation({ store, client: cluster.client, logger }, scanned));
});

test('scans are full while the proof has to ask Proxmox', async () => {
  await store.prisma.cluster.updateMany({ data: { firstUse: '{"500":"unread"}' } });
  cluster.faults.set('/nodes/pve1/qemu/500', 'UNREACHABLE');
  await settle();
  expect((await scan()).isEarly).toBe(false);
});

test('a scan is full once the permissions fail in another way', async () => {
  expect(await readRow(100)).toMatchObject({ trustVerdict: 'PROVISIONAL' });
  cluster.faults.set('/access/permissions', 'UNREACHABLE');
  expect((await scan()).isEarly).toBe(false);
});

test('a full scan reads no table that the comparison misses', async () => {
  const models = new Set<string | undefined>();
  store = watchStore(store, {
    run: (name, operation) => {
      models.add(name.split('.')[0]?.toLowerCase());
      return operation();
    },
  });
  const listTables = () =>
    [...store.tables.values()].flatMap(({ model, name }) => (models.has(model.toLowerCase()) ? name : []));
  expect((await scan()).isEarly).toBe(true);
  const compared = [...listTables(), ...feedTriggers.map(({ table }) => table)];
  withEarlyStop = createEarlyStop();
  await scan();
  expect(listTables()).toContain('image_builds');
  expect(compared).toEqual(expect.arrayContaining(listTables()));
});
