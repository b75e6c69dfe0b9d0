import { expect, onTestFinished, test } from 'vitest';
import { formatStep } from '../../../src/domain/remedy-commands.ts';
import { listProblems } from '../../../src/features/status/index.ts';
import { recordConfiguredClusters } from '../../../src/store/clusters.ts';
import type { Store } from '../../../src/store/store.ts';
import { ManualClock } from '../../support/manual-clock.ts';
import { createImportFixture, findSample, runImport } from '../legacy-import/support.ts';

test.each([
  ['DUPLICATE_REPLICA', { vmid: 205 }, {}],
  ['CLASS_BASE_REPLICATED', { vmid: 111 }, { isClassTemplate: true }],
  ['ORIGINAL_MISSING', { sourceVmid: 111, isReplica: true }, { state: 'ORPHANED' }],
] as const)('%s advises deleting an imported guest only after a scan', async (code, where, data) => {
  const store = await importPortal();
  await store.prisma.template.updateMany({ where, data });
  expect(await listDeletions(store)).toEqual([]);
  const problem = (await listProblems(store, new ManualClock())).find((item) => item.code === code);
  expect(problem?.remedies.at(-1)?.steps).toMatchObject([{ mutation: 'scanCluster' }]);

  await store.prisma.template.updateMany({ data: { imported: false, configDigest: 'abc' } });
  expect(await listDeletions(store)).toContainEqual(expect.objectContaining({ code }));
});

test('a guest that a scan has seen can be deleted while others are unseen', async () => {
  const store = await importPortal();
  await store.prisma.template.updateMany({
    where: { vmid: 205 },
    data: { imported: false, configDigest: 'abc' },
  });
  expect(await listDeletions(store)).toEqual([{ code: 'DUPLICATE_REPLICA', vmid: 205 }]);
});

async function importPortal(): Promise<Store> {
  const fixture = await createImportFixture();
  onTestFinished(() => fixture.close());
  const { store } = fixture;
  await runImport(store, findSample('lab_portal'));
  const select = { id: true, name: true, host: true, port: true } as const;
  await recordConfiguredClusters(store, await store.prisma.cluster.findMany({ select }));
  return store;
}

async function listDeletions(store: Store) {
  const problems = await listProblems(store, new ManualClock());
  return problems.flatMap(({ code, remedies }) => {
    const commands = remedies.flatMap(({ steps }) => steps.map(formatStep)).join('\n');
    const matches = [...commands.matchAll(/(?:destroy|replicate remove) (\d+)/g)];
    return matches.map(([, vmid]) => ({ code, vmid: Number(vmid) }));
  });
}
