import { afterEach, beforeEach, expect, test } from 'vitest';
import { reconcileFamilies } from '../../../src/features/families/reconciler.ts';
import { createFamilyService, type FamilyService } from '../../../src/features/families/service.ts';
import { listPendingRemovals } from '../../../src/features/removals/index.ts';
import { toNewStep } from '../../../src/guests/index.ts';
import { createTestEnvironment, type TestEnvironment } from '../../support/environment/environment.ts';
import { buildWorld } from '../replication/support/small-world.ts';
import { approveAllRemovals } from './support.ts';

const weekMs = 7 * 24 * 60 * 60_000;
const family = {
  name: 'template',
  originals: { names: ['template-*'] },
  version: { pattern: 'template-(?<version>.+)' },
  keep: { versions: 3 },
};
const request = { family: 'template', version: '9000', actor: 'anna', reason: 'broken' };

let environment: TestEnvironment;
let service: FamilyService;
/** Originals template-9000, -9001 and -9002, each with one replica. */
beforeEach(async () => {
  environment = await createTestEnvironment({
    world: buildWorld({ nodes: 2, local: 3, shared: 0, bytes: 2 ** 20 }),
  });
  await run();
  service = createFamilyService(environment);
  await service.save({ family });
});
afterEach(() => environment.close());

/** Runs replication and returns the number of replicas and the reasons why removals are pending. */
async function run() {
  const server = environment.boot();
  await environment.settle(server);
  await environment.drive(server.jobs.stop());
  const { prisma } = environment.store;
  return {
    replicas: await prisma.template.count({ where: { isReplica: true } }),
    reasons: (await listPendingRemovals(prisma)).map(({ reasonCode }) => reasonCode),
  };
}

test('if an operator revokes a version, its replicas are removed only after approval', async () => {
  await service.revoke(request);
  expect(await run()).toEqual({ replicas: 3, reasons: ['REVOKED_BY_OPERATOR'] });
  await approveAllRemovals(environment);
  expect(await run()).toEqual({ replicas: 2, reasons: [] });
});

test('if an administrator revokes a version, its replicas are removed without approval', async () => {
  await service.revoke({ ...request, isAdmin: true });
  expect(await run()).toEqual({ replicas: 2, reasons: [] });
});

const channelChanges = {
  removes: (isAdmin: boolean) => service.removeChannel({ ...request, channel: 'stable', isAdmin }),
  moves: (isAdmin: boolean) => service.promote({ ...request, version: '9002', channel: 'stable', isAdmin }),
};

test.each([
  ['an operator', 'removes', { replicas: 3, reasons: ['RETIRED_BY_OPERATOR'] }],
  ['an operator', 'moves', { replicas: 3, reasons: ['RETIRED_BY_OPERATOR'] }],
  ['an administrator', 'removes', { replicas: 2, reasons: [] }],
  ['an administrator', 'moves', { replicas: 2, reasons: [] }],
] as const)('%s %s the channel that retained an old version', async (caller, change, expected) => {
  await service.promote({ ...request, channel: 'stable' });
  await service.save({ family: { ...family, keep: { versions: 2 } } });
  await channelChanges[change](caller === 'an administrator');
  await reconcileFamilies(environment);
  if (change === 'moves') {
    expect(await run()).toEqual({ replicas: 3, reasons: [] });
    await environment.clock.advance(weekMs);
    await reconcileFamilies(environment);
  }
  expect(await run()).toEqual(expected);
});

test('a change of rules in the week after a promotion needs approval when that week ends', async () => {
  await service.promote({ ...request, channel: 'stable' });
  await service.save({ family: { ...family, keep: { versions: 2 } } });
  await channelChanges.moves(true);
  await service.save({ family: { ...family, keep: { versions: 2 }, graceDays: 5 } });
  expect(await run()).toEqual({ replicas: 3, reasons: [] });
  await environment.clock.advance(weekMs);
  await reconcileFamilies(environment);
  expect(await run()).toEqual({ replicas: 3, reasons: ['RULES_CHANGED'] });
});

test.each([
  [
    'a promotion',
    3,
    () => service.promote({ ...request, version: '9001', channel: 'stable', isAdmin: true }),
  ],
  ['a rollback', 2, () => service.rollback({ ...request, channel: 'stable', isAdmin: true })],
])('%s that returns a channel from an old version leaves %i replicas', async (_name, replicas, move) => {
  for (const version of ['9001', '9000']) await service.promote({ ...request, version, channel: 'stable' });
  await service.save({ family: { ...family, keep: { versions: 2 } } });
  await move();
  await reconcileFamilies(environment);
  expect(await run()).toEqual({ replicas, reasons: [] });
});

test('a bulk removal cannot bypass approval by selecting only some templates', async () => {
  for (const version of ['9000', '9001', '9002'])
    await service.revoke({ ...request, version, isAdmin: true });
  const { replicator } = environment.boot();
  const [plan] = (await environment.drive(replicator.plan({ vmids: [9000] }))) ?? [];
  expect(plan).toMatchObject({ remove: [], keep: [{ reasonCode: 'MANY_BUILDS' }] });
  await replicator.approveRemovals({ clusterId: 'lab', vmids: plan?.keep.map(({ vmid }) => vmid) });
  expect(await run()).toEqual({ replicas: 2, reasons: ['MANY_BUILDS', 'MANY_BUILDS'] });
});

test('the approval of a removal expires if the rules change afterwards', async () => {
  await service.save({ family: { ...family, keep: { versions: 2 } } });
  await approveAllRemovals(environment);
  await service.save({ family: { ...family, keep: { versions: 1 } } });
  expect(await run()).toEqual({ replicas: 3, reasons: ['RULES_CHANGED', 'RULES_CHANGED'] });
});

const lateChanges: Record<string, (vmid: number) => Promise<unknown>> = {
  'a promotion': () => service.promote({ ...request, channel: 'stable', force: true }),
  'an unknown channel tag': (vmid) =>
    environment.simulator.control({ do: 'set-guest', cluster: 'lab', vmid, config: { tags: 'channel-qa' } }),
};

test.each(Object.entries(lateChanges))(
  'the final safety check blocks an approved removal after a last-minute change: %s',
  async (_name, change) => {
    await service.save({ family: { ...family, keep: { versions: 2 } } });
    await approveAllRemovals(environment);
    const { vmid, node, name } = await environment.store.prisma.pendingRemoval.findFirstOrThrow();
    const { jobs } = environment.boot();
    const { id } = await jobs.submit({
      kind: 'REMOVAL',
      clusterId: 'lab',
      trigger: 'COMMAND',
      steps: [
        toNewStep({
          kind: 'REMOVE',
          token: 'late',
          vmid,
          node,
          name,
          sourceVmid: 9000,
          recipe: { cause: 'RETIRED' },
        }),
      ],
    });
    await change(vmid);
    expect(await run()).toMatchObject({ replicas: 3 });
    expect(await jobs.steps(id)).toMatchObject([{ phase: 'FAILED', errorCode: 'STILL_WANTED' }]);
  },
);
