import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { createTemplateReader } from '../../../src/features/placements/changed-templates.ts';
import { readClusterState, readEvaluation } from '../../../src/features/placements/current.ts';
import { listPlacements } from '../../../src/features/placements/placement-lists.ts';
import { readSnapshotTemplates } from '../../../src/features/placements/snapshot.ts';
import { updateRunTotals } from '../../../src/jobs/progress.ts';
import type { AccessScope } from '../../../src/store/access-scope.ts';
import { createScopedStore } from '../../../src/store/scoped-store.ts';
import { openTemporaryStore } from '../../inventory/support/temporary-store.ts';
import { propertyRuns } from '../../support/property-runs.ts';

test('the shared evaluation gives a teacher no placements, and a restricted caller only its own', async () => {
  const { store, remove } = await openTemporaryStore();
  onTestFinished(remove);
  const { prisma } = store;
  for (const [clusterId, vmid] of Object.entries({ edge: 100, lab: 200 })) {
    await prisma.cluster.create({ data: { id: clusterId, name: clusterId, host: clusterId } });
    await prisma.node.create({ data: { clusterId, name: 'pve1' } });
    await prisma.template.create({ data: { clusterId, vmid, node: 'pve1', name: 'debian' } });
  }
  const listPlacedVmids = async (scope: Omit<AccessScope, 'hub'>) => {
    const scoped = createScopedStore(store, { ...scope, hub: false });
    const { clusters } = await readEvaluation({ store: scoped, clock: { now: () => 0 } });
    return clusters
      .flatMap((cluster) => [...listPlacements(cluster).values()].flat())
      .map(({ vmid }) => vmid);
  };

  expect(await listPlacedVmids({ clusters: ['lab'] })).toEqual([200]);
  expect(await listPlacedVmids({ clusters: null })).toEqual([100, 200]);
  expect(await listPlacedVmids({ clusters: null, ownerId: 'token:1' })).toEqual([]);
  expect(await listPlacedVmids({ clusters: ['lab'], ownerId: 'token:1' })).toEqual([]);
});

async function openWithCopy() {
  const { store, remove } = await openTemporaryStore();
  onTestFinished(remove);
  const { prisma } = store;
  const clusterId = 'lab';
  await prisma.cluster.create({ data: { id: clusterId, name: 'Lab', host: 'lab' } });
  const run = await prisma.replicationRun.create({
    data: { clusterId, trigger: 'TIMER', status: 'RUNNING' },
  });
  const copy = { sourceVmid: 100, targetNode: 'pve2', method: 'LOCAL_MIGRATE', name: 'debian', token: 'a' };
  await prisma.replicationStep.create({ data: { ...copy, clusterId, runId: run.id } });
  await updateRunTotals(prisma, run.id);
  const evaluate = async () => (await readEvaluation({ store, clock: { now: () => 0 } })).clusters[0];
  return { ...store, run, evaluate };
}

test('progress keeps the evaluation, and still appears in the change feed', async () => {
  const { prisma, changes, run, evaluate } = await openWithCopy();
  const before = await evaluate();
  const after = await changes.findEnd();

  const progressAt = new Date(1000);
  await prisma.replicationStep.updateMany({ data: { bytesDone: 5n, bytesPerSecond: 5, progressAt } });
  await updateRunTotals(prisma, run.id, progressAt);
  await prisma.replicationRun.updateMany({ data: { overlapBytes: 1n } });

  expect(await evaluate()).toBe(before);
  const range = { after, until: await changes.findEnd(after) };
  const [stepEntry, runEntry] = [{ kind: 'ReplicationStep' }, { kind: 'ReplicationRun' }];
  expect(await changes.read({ ...range, limit: 2 })).toMatchObject([stepEntry, runEntry]);
  expect(await changes.read({ ...range, limit: 1, except: ['ReplicationRun'] })).toMatchObject([stepEntry]);
});

test('any other write to a step or run discards the evaluation', async () => {
  const { prisma, evaluate } = await openWithCopy();
  const writes = {
    'a phase with progress': () =>
      prisma.replicationStep.updateMany({ data: { phase: 'FAILED', bytesDone: 1n } }),
    'a deleted step': () => prisma.replicationStep.deleteMany(),
    'a finished run': () => prisma.replicationRun.updateMany({ data: { status: 'FINISHED' } }),
    'a new run': () => prisma.replicationRun.create({ data: { clusterId: 'lab', trigger: 'TIMER' } }),
  };
  for (const [name, write] of Object.entries(writes)) {
    const before = await evaluate();
    await write();
    expect(await evaluate(), name).not.toBe(before);
  }
});

async function openWithClusters() {
  const { store, remove } = await openTemporaryStore();
  onTestFinished(remove);
  for (const id of ['a', 'b']) await store.prisma.cluster.create({ data: { id, name: id, host: id } });
  return { store, clock: { now: () => 0 } };
}

/** A write to the template with a VMID. Without columns, the template is deleted. */
const templateWrite = fc.record({
  vmid: fc.integer({ min: 100, max: 104 }),
  columns: fc.option(
    fc.record({
      clusterId: fc.constantFrom('a', 'b', null),
      name: fc.constantFrom('debian', 'ubuntu'),
      state: fc.constantFrom('PRESENT', 'MISSING'),
    }),
  ),
});

test('an evaluation has the stored templates, whichever were written since the last one', async () => {
  const context = await openWithClusters();
  const { prisma } = context.store;
  const property = fc.asyncProperty(fc.array(templateWrite, { maxLength: 3 }), async (writes) => {
    for (const { vmid, columns } of writes) {
      const where = { id: vmid };
      if (!columns) await prisma.template.deleteMany({ where });
      else await prisma.template.upsert({ where, update: columns, create: { ...where, vmid, ...columns } });
    }
    for (const id of ['a', 'b']) {
      const { snapshot } = await readClusterState(context, id);
      expect(new Set(snapshot.templates)).toEqual(new Set(await readSnapshotTemplates(prisma, [id])));
    }
  });
  await fc.assert(property, { numRuns: propertyRuns(40), endOnFailure: true });
});

test('an evaluation does not read an unchanged template again', async () => {
  const context = await openWithClusters();
  const add = (vmid: number) =>
    context.store.prisma.template.create({ data: { clusterId: 'a', vmid, name: 'a' } });
  await add(100);
  const [before] = (await readClusterState(context, 'a')).snapshot.templates;
  await add(101);
  const { templates } = (await readClusterState(context, 'a')).snapshot;
  expect(templates).toHaveLength(2);
  expect(templates).toContain(before);
});

test('a template that is written during an evaluation is not overlooked', async () => {
  const context = await openWithClusters();
  const { store } = context;
  const { snapshot } = await readClusterState(context, 'a');
  const cursor = await store.changes.findEnd();
  const readTemplates = createTemplateReader(store, { earlier: [snapshot], ids: new Set(), cursor });
  await store.prisma.template.create({ data: { clusterId: 'a', vmid: 100, name: 'debian' } });
  expect(await readTemplates(['a'])).toMatchObject([{ vmid: 100 }]);
});
