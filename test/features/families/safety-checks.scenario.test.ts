/** Tests each check that comes before a family deletes an original, or overwrites a template's name or tags. */
import { assert, expect, onTestFinished, test } from 'vitest';
import {
  authorizeOriginalRemoval,
  listOriginalRemovals,
  readPendingOriginals,
} from '../../../src/features/families/handlers/original-removal.ts';
import { createNamingInputs } from '../../../src/features/families/index.ts';
import { countLocks } from '../../../src/features/families/repository.ts';
import { createFamilyService } from '../../../src/features/families/service.ts';
import { createNameReconciler } from '../../../src/features/names/index.ts';
import type { StepContext, StepRow } from '../../../src/jobs/index.ts';
import { createTestEnvironment, silentLogger } from '../../support/environment/environment.ts';
import { createRequestWatch, otherIdentity } from '../../support/environment/request-watch.ts';
import { approveAllRemovals } from '../removals/support.ts';
import { buildWorld, clusterId } from '../replication/support/small-world.ts';

const [older, newer] = [9000, 9001];
const retention = { keep: { versions: 1 }, removeOriginals: true, graceDays: 1 };

async function openFamily(settings: object) {
  const watch = createRequestWatch();
  const world = buildWorld({ storage: 'local-zfs', nodes: 1, local: 2, shared: 0, bytes: 2 ** 20 });
  const environment = await createTestEnvironment({ ...watch, world });
  onTestFinished(() => environment.close());
  const server = environment.boot();
  await environment.drive(server.replicator.scan());
  const family = {
    name: 'template',
    originals: { names: ['template-*'] },
    version: { pattern: 'template-(?<version>.+)' },
    ...settings,
  };
  await createFamilyService(environment).save({ family });
  const { prisma } = environment.store;
  return {
    ...environment,
    ...watch,
    server,
    prisma,
    family,
    set: (vmid: number, config: Record<string, string | null>) =>
      environment.simulator.control({ do: 'set-guest', vmid, config }),
    edit: (vmid: number, data: object) => prisma.template.updateMany({ where: { vmid }, data }),
    syncTags: async (policy?: object) => {
      const reconciler = createNameReconciler({
        ...environment.boot({ policy }),
        inputs: createNamingInputs(environment),
        random: () => 1,
        logger: silentLogger,
      });
      reconciler.trigger();
      await environment.drive(reconciler.settled());
    },
  };
}

type Lab = Awaited<ReturnType<typeof openFamily>>;
type Change = (lab: Lab) => Promise<unknown>;

/** Opens a family whose older original is due for removal. */
async function openRetired() {
  const lab = await openFamily(retention);
  await approveAllRemovals(lab);
  await lab.clock.advance(25 * 3_600_000);
  await lab.drive(lab.server.replicator.scan());
  const [original] = await readPendingOriginals(lab.prisma, clusterId);
  assert(original);
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- Only these members are read.
  const context = {
    ...lab.server,
    client: lab.server.clients.get(clusterId),
    journal: lab.store,
    logger: silentLogger,
  } as unknown as StepContext;
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- Only these members are read.
  const step = { clusterId, vmid: older } as StepRow;
  const authorize = (planned = {}) =>
    lab.drive(authorizeOriginalRemoval(context, step, { ...original, ...planned }));
  expect(await authorize()).toMatchObject({ vmid: older });
  return { ...lab, authorize };
}

test.each<[string, string, Change]>([
  ['has other tags', 'STILL_WANTED', ({ set }) => set(older, { tags: 'keep' })],
  ['was replaced', 'NOT_MANAGED', ({ set }) => set(older, otherIdentity)],
  [
    'has a new grace period',
    'STILL_WANTED',
    ({ prisma, clock }) =>
      prisma.pendingOriginalRemoval.updateMany({ data: { since: new Date(clock.now()) } }),
  ],
  ['has lost its successor', 'STILL_WANTED', ({ edit }) => edit(newer, { state: 'MISSING' })],
  [
    'is the source of a class',
    'USED_BY_CLASS',
    ({ prisma }) => prisma.class.create({ data: { name: 'Linux', clusterId, sourceVmid: older } }),
  ],
])('the deletion of an original that %s is not authorized', async (_, code, change) => {
  const lab = await openRetired();
  await change(lab);

  await expect(lab.authorize()).rejects.toMatchObject({ code });
});

test('a deletion that was planned for another family or version is not authorized', async () => {
  const { authorize } = await openRetired();

  await expect(authorize({ family: 'other' })).rejects.toMatchObject({ code: 'STILL_WANTED' });
  await expect(authorize({ version: 'other' })).rejects.toMatchObject({ code: 'STILL_WANTED' });
});

test.each<[string, Change]>([
  ['was renamed', ({ edit }) => edit(older, { name: 'other' })],
  ['was rebuilt', ({ edit }) => edit(older, { generation: 'other' })],
  ['is missing', ({ edit }) => edit(older, { state: 'MISSING' })],
  ['is a replica', ({ edit }) => edit(older, { isReplica: true })],
  ['is a class base', ({ edit }) => edit(older, { isClassTemplate: true })],
  ['is not retired', ({ prisma }) => prisma.familyVersion.updateMany({ data: { retiredAt: null } })],
  [
    'has a channel',
    async ({ prisma }) => {
      const { id: versionId } = await prisma.familyVersion.findFirstOrThrow({
        where: { name: String(older) },
      });
      await prisma.familyChannel.updateMany({ data: { versionId } });
    },
  ],
  [
    'is kept by its family',
    ({ prisma, family }) =>
      prisma.family.updateMany({ data: { spec: JSON.stringify({ ...family, removeOriginals: false }) } }),
  ],
])('an original that %s is no longer pending removal', async (_, change) => {
  const lab = await openFamily(retention);
  expect(await readPendingOriginals(lab.prisma, clusterId)).toHaveLength(1);

  await change(lab);

  expect(await readPendingOriginals(lab.prisma, clusterId)).toEqual([]);
});

test.each<[string, Change]>([
  ['the template was replaced', ({ set }) => set(newer, otherIdentity)],
  ['the template is a regular guest again', ({ set }) => set(newer, { template: null })],
  [
    'the template is unverified',
    async ({ edit, set }) => {
      await set(older, { tags: 'channel-latest' });
      await edit(older, { integrity: 'UNVERIFIED', tags: 'channel-latest' });
      await edit(newer, { tags: 'channel-latest' });
    },
  ],
  ['the node is offline', ({ prisma }) => prisma.node.updateMany({ data: { state: 'OFFLINE' } })],
  ['the cluster is paused', ({ prisma }) => prisma.cluster.updateMany({ data: { paused: true } })],
  [
    'the database was restored',
    ({ prisma }) => prisma.recoveryState.updateMany({ data: { databaseId: 'other' } }),
  ],
  [
    'a step is using the template',
    async ({ prisma, server }) => {
      await server.replicator.request({ trigger: 'COMMAND' });
      const { id: runId } = await prisma.replicationRun.findFirstOrThrow();
      await prisma.replicationStep.create({
        data: {
          runId,
          clusterId,
          kind: 'REPLICA',
          phase: 'CLONING',
          token: 'busy',
          method: 'FULL_CLONE',
          name: 'copy',
          sourceVmid: newer,
          targetNode: 'pve1',
        },
      });
    },
  ],
])('no tag is written if %s', async (_, change) => {
  const lab = await openFamily({ channels: 'tags' });
  await change(lab);

  await lab.syncTags();

  expect(lab.listWrites()).toEqual([]);
});

test('tags are written once the policy is no longer paused, and keep a concurrent edit', async () => {
  const lab = await openFamily({ channels: 'tags' });
  await lab.syncTags({ paused: true });
  expect(lab.listWrites()).toEqual([]);

  lab.before(/^PUT/, () => lab.set(newer, { tags: 'mine', name: 'renamed' }));
  await lab.syncTags();

  const guest = lab.simulator.state().clusters[0]?.guests.find(({ vmid }) => vmid === newer);
  expect(guest?.name).toBe('renamed');
  expect(guest?.config['tags']?.split(';').toSorted()).toEqual(['channel-latest', 'mine']);
});

test('a plan defers an original during its grace period, and while a class uses it', async () => {
  const lab = await openFamily(retention);
  expect(await listOriginalRemovals(lab, clusterId)).toMatchObject([
    { blocker: { code: 'IN_GRACE_PERIOD' } },
  ]);

  await lab.clock.advance(25 * 3_600_000);
  await lab.prisma.class.create({ data: { name: 'Linux', clusterId, sourceVmid: older } });
  expect(await listOriginalRemovals(lab, clusterId)).toMatchObject([{ blocker: { code: 'USED_BY_CLASS' } }]);
});

test('the authorization of a deletion takes the lock that a channel move holds', async () => {
  const { prisma, authorize } = await openRetired();
  const before = await countLocks(prisma);

  await authorize();

  expect(await countLocks(prisma)).toBeGreaterThan(before);
});
