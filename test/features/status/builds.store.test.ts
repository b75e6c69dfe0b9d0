import { afterEach, beforeEach, expect, test } from 'vitest';
import type { Prisma } from '../../../prisma/types.ts';
import { isDestructive } from '../../../src/domain/remedy.ts';
import { computeHeadline } from '../../../src/features/status/headline.ts';
import { listProblems } from '../../../src/features/status/index.ts';
import { createStatusCounter } from '../../../src/server/metrics/store-statistics.ts';
import { createScopedStore } from '../../../src/store/scoped-store.ts';
import type { Store } from '../../../src/store/store.ts';
import { openTemporaryStore } from '../../inventory/support/temporary-store.ts';
import { createBuiltFamily } from './support/built-family.ts';

const clusterId = 'lab';
const staleAt = 90 * 86_400_000;
let store: Store;
let remove: () => Promise<void>;
let now: number;
const clock = { now: () => now };

beforeEach(async () => {
  ({ store, remove } = await openTemporaryStore());
  now = staleAt - 1;
  for (const id of [clusterId, 'edge'])
    await store.prisma.cluster.create({ data: { id, name: id, host: id, status: 'ONLINE' } });
  await createBuiltFamily(store, clusterId, new Date(0));
  const { id: versionId } = await store.prisma.familyVersion.findFirstOrThrow();
  await store.prisma.template.create({
    data: { clusterId, vmid: 9000, name: 'debian', node: 'pve1', versionId },
  });
});

afterEach(() => remove());

function addRun(data: Partial<Prisma.ReplicationRunUncheckedCreateInput>) {
  return store.prisma.replicationRun.create({
    data: { clusterId, kind: 'BUILD', family: 'debian', trigger: 'TIMER', status: 'FINISHED', ...data },
  });
}

async function addFailedBuild(vmid: number | null) {
  const { id: runId } = await addRun({ outcome: 'FAILED', stepsTotal: 1, errorCode: 'BOOT_TEST_FAILED' });
  const step = { kind: 'BUILD', method: 'IMPORT', name: 'debian', token: 'failed', sourceVmid: 0 } as const;
  await store.prisma.replicationStep.create({
    data: { ...step, runId, clusterId, targetNode: 'pve1', phase: 'FAILED', vmid },
  });
  return runId;
}

test('an image is reported from the moment it becomes stale', async () => {
  expect(await listProblems(store, clock)).toEqual([]);
  now = staleAt;
  expect(await listProblems(store, clock)).toMatchObject([
    { code: 'IMAGE_STALE', severity: 'WARNING', subject: 'family debian', clusterId },
  ]);
});

test('cached problem counts include an image that became stale without a database write', async () => {
  const count = createStatusCounter({ store, clock });
  expect((await count()).problems).toEqual([]);
  now += 60_000;
  expect((await count()).problems).toMatchObject([{ labels: { kind: 'DEGRADED' }, value: 1 }]);
});

test('a removed family has no problems', async () => {
  await addRun({ outcome: 'FAILED' });
  await store.prisma.family.updateMany({ data: { dormant: true } });
  now = staleAt;
  expect(await listProblems(store, clock)).toEqual([]);
});

test('a failed check is reported until a later run of the same family succeeds', async () => {
  await addRun({ outcome: 'FAILED', errorCode: 'KEY_MISMATCH', errorMessage: 'Wrong key' });
  await addRun({ outcome: 'SUCCEEDED', family: 'rocky' });
  await addRun({ outcome: 'SUCCEEDED', kind: 'REPLICATION', family: null });
  await addRun({ outcome: 'CANCELLED' });
  await addRun({ status: 'RUNNING' });
  const problems = await listProblems(store, clock);
  expect(problems).toMatchObject([
    {
      code: 'KEY_MISMATCH',
      severity: 'ERROR',
      remedies: [{ steps: [{ mutation: 'buildFamily', input: { family: 'debian', force: false } }] }],
    },
  ]);
  expect(problems[0]?.message).toMatch(/debian.*Wrong key/);
  await addRun({ outcome: 'SUCCEEDED' });
  expect(await listProblems(store, clock)).toEqual([]);
});

test('the headline of a failed build names the family', async () => {
  await addFailedBuild(null);
  const problems = await listProblems(store, clock);
  expect(computeHeadline({ problems, clusters: [], runs: [], now }).text).toBe('Build failed (debian)');
});

test('a failed build says whether a version stays in use', async () => {
  await addFailedBuild(null);
  const readSummary = async () =>
    (await listProblems(store, clock)).find(({ title }) => title === 'Build failed')?.summary;
  expect(await readSummary()).toContain('20260101.1 stays in use');
  // A version that was made by hand has no build.
  await store.prisma.imageBuild.deleteMany();
  expect(await readSummary()).toContain('20260101.1 stays in use');
  await store.prisma.familyChannel.deleteMany();
  expect(await readSummary()).toContain('no current version');
});

test('a failed build keeps its key when the next check declines to repeat it', async () => {
  await addFailedBuild(null);
  const [before] = await listProblems(store, clock);
  await addRun({ outcome: 'FAILED', errorCode: 'PREVIOUSLY_FAILED' });
  expect(await listProblems(store, clock)).toMatchObject([{ key: before?.key, code: 'PREVIOUSLY_FAILED' }]);
});

test('a successful check does not clear a failed replication run', async () => {
  await addRun({ outcome: 'FAILED', kind: 'REPLICATION', family: null });
  await addRun({ outcome: 'SUCCEEDED' });
  expect(await listProblems(store, clock)).toMatchObject([{ code: 'RUN_FAILED', subject: 'runs' }]);
});

test('a failed build that was rolled back leaves no guest to report', async () => {
  await addFailedBuild(null);
  expect(await listProblems(store, clock)).toMatchObject([
    {
      code: 'BOOT_TEST_FAILED',
      remedies: [{ steps: [{ mutation: 'buildFamily', input: { family: 'debian', force: true } }] }],
    },
  ]);
});

test('a guest that a rollback left behind is reported even after a later success', async () => {
  const runId = await addFailedBuild(100);
  await addRun({ outcome: 'SUCCEEDED' });
  expect(await listProblems(store, clock)).toMatchObject([
    {
      code: 'LEFTOVER_GUEST',
      nodes: ['pve1'],
      vmid: 100,
      remedies: [
        { steps: [{ mutation: 'retryReplicationRun', input: { id: String(runId) }, isDestructive: true }] },
      ],
    },
  ]);
});

test('build problems appear only for the cluster that builds the family', async () => {
  await addFailedBuild(100);
  now = staleAt;
  const listFor = (id: string) =>
    listProblems(createScopedStore(store, { clusters: [id], hub: false }), clock);
  expect(await listFor(clusterId)).toHaveLength(3);
  expect(await listFor('edge')).toEqual([]);
  expect(await listProblems(store, clock, 'edge')).toEqual([]);
});

test('a build that would fail in the same way is not suggested', async () => {
  await addRun({ outcome: 'FAILED', errorCode: 'KVM_UNAVAILABLE' });
  expect(await listProblems(store, clock)).toMatchObject([
    { code: 'KVM_UNAVAILABLE', remedies: [{ steps: [] }] },
  ]);
});

test.each([
  ['REMOVE', true],
  ['RECOVER', false],
] as const)('the retry of a run with a failed %s step is destructive: %s', async (kind, expected) => {
  const { id: runId } = await addRun({ kind: 'REPLICATION', family: null, outcome: 'FAILED', stepsTotal: 1 });
  const step = { kind, method: 'IMPORT', name: 'debian', token: 'failed', sourceVmid: 0 } as const;
  await store.prisma.replicationStep.create({
    data: { ...step, runId, clusterId, targetNode: 'pve1', phase: 'FAILED', errorMessage: 'Stored reason' },
  });
  const [problem] = await listProblems(store, clock);
  expect(problem?.remedies[0]?.steps.map(isDestructive)).toEqual([expected]);
  expect(problem?.message).toContain('Stored reason');
  expect(problem?.summary).not.toContain('Stored reason');
});
