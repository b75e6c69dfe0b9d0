/** Tests the evaluation of a database against its other readers, and against the evaluation of the same state in memory. */
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { familyChannels } from '../../../src/features/families/channel-source.ts';
import { familySchema, formatFamily } from '../../../src/features/families/spec.ts';
import { lookUpTemplate } from '../../../src/features/lookups/lookup.ts';
import { evaluateCluster } from '../../../src/features/placements/evaluate.ts';
import { readEvaluation } from '../../../src/features/placements/index.ts';
import { readCatalog, readClusterSnapshots } from '../../../src/features/placements/snapshot.ts';
import { listProblems } from '../../../src/features/status/index.ts';
import { readDatabaseId } from '../../../src/store/database-id.ts';
import type { Store } from '../../../src/store/store.ts';
import { openTemporaryStore } from '../../inventory/support/temporary-store.ts';
import { propertyRuns } from '../../support/property-runs.ts';
import { shuffles, worlds } from './arbitraries.ts';
import {
  buildSnapshot,
  clusterId,
  evaluate,
  original,
  replica,
  settleNames,
  versionIds,
  type World,
} from './world.ts';

const epoch = new Date(0);
/** A row without `discoveredAt` would count as imported. */
const dates = { createdAt: epoch, discoveredAt: epoch };
const clock = { now: () => 1000 };
let store: Store;
let databaseId: string;
let remove: () => Promise<void>;

function formatSpec(aliases: World['aliases']): string {
  const rules = { originals: { names: ['deb-*'] }, version: { pattern: 'deb-(?<version>.+)' } };
  return formatFamily(familySchema.parse({ name: 'deb', ...rules, aliases }));
}

/** Creates the rows that every world has. */
beforeEach(async () => {
  ({ store, remove } = await openTemporaryStore());
  databaseId = await readDatabaseId(store);
  const { prisma } = store;
  const { nodes, storages, templates } = buildSnapshot({
    templates: versionIds.map((id) => original(id)),
  }).cluster;
  await prisma.cluster.create({ data: { id: clusterId, name: 'Lab', host: 'lab', status: 'ONLINE' } });
  await prisma.node.createMany({ data: nodes.map((node) => ({ ...node, clusterId })) });
  await prisma.storage.createMany({
    data: storages.map((storage) => ({
      ...storage,
      clusterId,
      type: 'dir',
      content: 'images',
      enabled: true,
    })),
  });
  await prisma.recoveryState.create({ data: { clusterId, databaseId } });
  await prisma.replicationRun.create({ data: { id: 1, clusterId, trigger: 'TIMER' } });
  await prisma.family.create({
    data: {
      id: 1,
      name: 'deb',
      spec: formatSpec({}),
      versions: { create: versionIds.map((id) => ({ id, name: String(id), firstSeenAt: epoch })) },
      channels: { create: ['latest', 'stable'].map((name) => ({ name, movedAt: epoch })) },
    },
  });
  await prisma.template.createMany({ data: templates.map((row) => ({ ...row, ...dates })) });
  await prisma.revokedBuild.createMany({ data: versionIds.map((id) => ({ buildId: `build-${id}` })) });
  const image = {
    family: 'deb',
    clusterId,
    origin: '',
    url: '',
    digest: '',
    recipeHash: '',
    startedAt: epoch,
  };
  await prisma.imageBuild.createMany({
    data: versionIds.map((id) => ({
      ...image,
      id,
      token: String(id),
      version: String(id),
      verification: 'CHECKSUM' as const,
    })),
  });
});

afterEach(() => remove());

/** Lists the events that turn any world in the database into this one. They may happen in any order. */
function listEvents(world: World): (() => Promise<unknown>)[] {
  const { prisma } = store;
  const { cluster } = buildSnapshot(world);
  const updateCluster = (data: Parameters<typeof prisma.cluster.updateMany>[0]['data']) => () =>
    prisma.cluster.updateMany({ data });
  const each =
    <Item>(items: readonly Item[], write: (item: Item) => Promise<unknown>) =>
    async () => {
      for (const item of items) await write(item);
    };
  const since = (ids: readonly number[] | undefined, id: number) => (ids?.includes(id) ? epoch : null);
  const vmids = cluster.templates.map(({ vmid }) => vmid);
  return [
    updateCluster({ filePolicy: JSON.stringify(cluster.policy) }),
    updateCluster({ namesakes: JSON.stringify(cluster.conflictingGuests) }),
    updateCluster({ usedAliases: JSON.stringify(cluster.usedAliases) }),
    each(cluster.nodes, ({ name, state }) => prisma.node.updateMany({ where: { name }, data: { state } })),
    each(cluster.templates, (row) =>
      prisma.template.upsert({ where: { id: row.id }, create: { ...row, ...dates }, update: row }),
    ),
    () => prisma.template.updateMany({ where: { vmid: { notIn: vmids } }, data: { state: 'MISSING' } }),
    () => prisma.family.updateMany({ data: { spec: formatSpec(world.aliases) } }),
    each(Object.entries(world.channels ?? {}), ([name, versionId]) =>
      prisma.familyChannel.updateMany({ where: { name }, data: { versionId } }),
    ),
    each(versionIds, async (id) => {
      const revokedFrom = since(world.revoked, id);
      await prisma.familyVersion.updateMany({
        where: { id },
        data: { revokedFrom, retiredAt: since(world.retired, id) },
      });
      await prisma.revokedBuild.updateMany({ where: { buildId: `build-${id}` }, data: { revokedFrom } });
    }),
    each(versionIds, (id) =>
      prisma.imageBuild.updateMany({
        where: { id },
        data: { buildId: world.isBuilt ? `build-${id}` : null },
      }),
    ),
    () =>
      prisma.replicationRun.updateMany({ data: { status: cluster.isReplicating ? 'RUNNING' : 'FINISHED' } }),
    async () => {
      await prisma.planBlocker.deleteMany();
      await prisma.planBlocker.createMany({
        data: cluster.blockers.map((row) => ({ ...row, clusterId: cluster.id })),
      });
    },
    async () => {
      await prisma.replicationStep.deleteMany();
      const data = cluster.steps.map((step) => ({
        ...step,
        runId: 1,
        method: 'CLONE_MIGRATE',
        name: '',
        token: '',
      }));
      await prisma.replicationStep.createMany({ data });
    },
    async () => {
      await prisma.appliedTags.deleteMany();
      await prisma.appliedTags.createMany({
        data: vmids.map((vmid) => ({ clusterId, vmid, generation: `guest-${vmid}` })),
      });
    },
  ];
}

async function save(world: World): Promise<void> {
  for (const apply of listEvents(world)) await apply();
}

const read = () => readEvaluation({ store, clock });

/** Reads what each view says about `stable` on each online node. */
async function readViews(world: World) {
  const [cluster] = (await read()).clusters;
  const problems = await listProblems(store, clock);
  const source = cluster?.originals.find(
    ({ versionId }) => versionId !== null && versionId === world.channels?.['stable'],
  );
  const views = [];
  for (const { name: node } of cluster?.nodes.filter(({ state }) => state === 'ONLINE') ?? []) {
    const { instance } = await lookUpTemplate(
      { store, channels: familyChannels, now: clock.now() },
      { name: 'deb', channel: 'stable', node },
    );
    views.push({
      found: world.templates.find(({ id }) => id === instance?.id),
      placement: source?.placements.find((item) => item.node === node),
      holder: world.templates.find((row) => row.node === node && row.assignedName?.match(/^os(-pve\d)?$/)),
      codes: problems.flatMap(({ code, nodes }) => (nodes.includes(node) ? code : [])),
    });
  }
  return {
    views,
    problems,
    originals: cluster?.originals ?? [],
    isWithheld: cluster?.aliases[0]?.isWithheld,
  };
}

test('the lookup, the names, the matrix and status agree', async () => {
  await fc.assert(
    fc.property(worlds.map(settleNames), async (world) => {
      await save(world);
      const { views, problems, originals, isWithheld } = await readViews(world);
      for (const { found, placement, holder, codes } of views) {
        expect(placement?.cloneable ?? false).toBe(found !== undefined);
        const isServed = holder?.buildId === found?.buildId && holder?.integrity === 'VERIFIED';
        expect(codes.includes('ALIAS_BEHIND')).toBe(Boolean(placement && holder && !isServed));
        const isMissing = found && !holder && !placement?.exclusion && !isWithheld;
        expect(codes).toEqual(expect.arrayContaining(isMissing ? ['ALIAS_MISSING'] : []));
      }
      const explained = new Set(
        problems.flatMap(({ subject, nodes }) => (subject === 'family deb' ? [] : nodes)),
      );
      const silent = originals.flatMap((row) =>
        row.placements
          .filter(({ required, cloneable }) => required && !cloneable)
          // A template on shared storage is cloned through its own node.
          .filter(({ node, status }) => !explained.has(status === 'SHARED' ? (row.node ?? '') : node))
          .map((placement) => ({ ...placement, vmid: row.vmid })),
      );
      expect(silent).toEqual([]);
    }),
    { numRuns: propertyRuns(200), endOnFailure: true },
  );
});

test('the evaluation is current after each event, and does not depend on their order', async () => {
  await fc.assert(
    fc.property(worlds, shuffles, async (world, shuffle) => {
      for (const apply of shuffle(listEvents(world))) {
        await apply();
        const { catalog } = await readCatalog(store.prisma, clock.now(), databaseId);
        const snapshots = await readClusterSnapshots(store.prisma, [clusterId], {
          databaseId,
          now: clock.now(),
        });
        const clusters = snapshots.map((snapshot) => evaluateCluster(snapshot, catalog));
        expect(await read()).toEqual({ ...catalog, clusters });
      }
      expect(await read()).toEqual(evaluate(world).evaluation);
    }),
    { numRuns: propertyRuns(8), endOnFailure: true },
  );
});

test('a cluster that loses its quorum is evaluated again', async () => {
  await store.prisma.cluster.updateMany({ data: { status: 'DEGRADED', quorate: true } });
  const before = await read();
  await store.prisma.cluster.updateMany({ data: { quorate: false } });
  expect([before, await read()].map(({ clusters }) => clusters[0]?.isAvailable)).toEqual([true, false]);
});

test('a scan that changes nothing evaluates nothing, until a scheduled revocation takes effect', async () => {
  const { prisma } = store;
  await save({ templates: [original(1), replica(1, 2)], channels: { stable: 1 } });
  await prisma.revokedBuild.update({
    where: { buildId: 'build-1' },
    data: { revokedFrom: new Date(5000), revokesLater: true },
  });
  const before = await read();
  await prisma.cluster.updateMany({ data: { status: 'ONLINE', lastScanAt: new Date(2000) } });
  await prisma.node.updateMany({ data: { state: 'ONLINE', guests: 7 } });
  await prisma.storage.updateMany({ data: { active: true } });
  await prisma.template.updateMany({ data: { integrity: 'VERIFIED', lastVerifiedAt: new Date(2000) } });
  expect(await readEvaluation({ store, clock: { now: () => 4999 } })).toBe(before);
  const after = await readEvaluation({ store, clock: { now: () => 5000 } });
  expect([before, after].map(({ clusters }) => clusters[0]?.originals[0]?.isRevoked)).toEqual([false, true]);
});
