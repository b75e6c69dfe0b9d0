import { afterEach, beforeEach, expect, test } from 'vitest';
import { readPendingOriginals } from '../../../src/features/families/handlers/original-removal.ts';
import { reconcileFamilies } from '../../../src/features/families/reconciler.ts';
import { createFamilyService, type FamilyService } from '../../../src/features/families/service.ts';
import { toNewStep } from '../../../src/guests/index.ts';
import type { ControlStepInput } from '../../../src/simulator/control/schema.ts';
import { createTestEnvironment, type TestEnvironment } from '../../support/environment/environment.ts';
import { approveAllRemovals } from '../removals/support.ts';
import { cloneLinked, linkedVmid } from '../replication/support/clone-linked.ts';
import { buildWorld } from '../replication/support/small-world.ts';

const day = 24 * 60 * 60 * 1000;
const cluster = 'lab';
const family = {
  name: 'template',
  originals: { names: ['template-*'] },
  version: { pattern: 'template-(?<version>.+)' },
  keep: { versions: 1 },
  removeOriginals: true,
  graceDays: 7,
};

let environment: TestEnvironment;
let savedAt: number;
let service: FamilyService;
/** Originals template-9000, -9001 and -9002 on two nodes; the last is the newest version. */
beforeEach(async () => {
  environment = await createTestEnvironment({
    world: buildWorld({ storage: 'local-zfs', nodes: 2, local: 3, shared: 0, bytes: 2 ** 20 }),
  });
  await runOnce();
  service = createFamilyService(environment);
  savedAt = environment.clock.now();
  await service.save({ family });
  await approveAllRemovals(environment);
});
afterEach(() => environment.close());

/** Runs a server until it is idle, then stops it so that the clock can skip days. */
async function runOnce(): Promise<void> {
  const server = environment.boot();
  await environment.settle(server);
  await environment.drive(server.jobs.stop());
}

/** Scans, replicates and reconciles families. */
async function runReplication(): Promise<void> {
  await runOnce();
  await reconcileFamilies(environment);
}

function listOriginals(): number[] {
  const [lab] = environment.simulator.state().clusters;
  return (lab?.guests ?? [])
    .flatMap(({ vmid }) => (vmid >= 9000 && vmid < 9100 ? vmid : []))
    .sort((a, b) => a - b);
}

const control = (step: ControlStepInput) => environment.simulator.control(step);

async function plan() {
  const { replicator } = environment.boot();
  const [response] = (await environment.drive(replicator.plan({}))) ?? [];
  return {
    remove: response?.remove.map(({ vmid, cause }) => `${vmid} ${cause}`),
    keep: response?.keep.map(({ vmid, reasonCode, removeAfter }) => [
      vmid,
      reasonCode,
      removeAfter?.getTime(),
    ]),
  };
}

test('unused originals of a retired version are removed after the grace period', async () => {
  const removeAfter = savedAt + 7 * day;
  await runReplication();
  const { keep, remove } = await plan();
  expect(remove).toEqual([]);
  expect(keep).toEqual([
    [9000, 'IN_GRACE_PERIOD', expect.any(Number)],
    [9001, 'IN_GRACE_PERIOD', expect.any(Number)],
  ]);
  expect(keep?.[0]?.[2]).toBeGreaterThanOrEqual(removeAfter);
  await cloneLinked(environment, environment.boot(), 9000);
  await environment.clock.advance(6 * day);
  await runReplication();
  expect(listOriginals()).toEqual([9000, 9001, 9002]);

  await environment.clock.advance(day);
  expect(await plan()).toMatchObject({
    remove: ['9001 RETIRED_ORIGINAL'],
    keep: [[9000, 'HAS_LINKED_CLONES', expect.any(Number)]],
  });
  await runReplication();
  expect(listOriginals()).toEqual([9000, 9002]);
  const { prisma } = environment.store;
  expect(await prisma.auditEvent.findMany()).toMatchObject([
    {
      actor: 'retention',
      action: 'removeOriginal',
      outcome: 'DONE',
      input: expect.stringContaining('"vmid":9001'),
    },
  ]);
  const changes = await prisma.templateChange.findMany({ where: { kind: 'REMOVED', vmid: 9001 } });
  expect(changes).toMatchObject([{ detail: 'Original of retired version 9001 of family template' }]);

  await control({ do: 'remove-guest', cluster, vmid: linkedVmid });
  await control({ do: 'set-guest', cluster, vmid: 9000, config: { protection: '1' } });
  await runReplication();
  expect(listOriginals()).toEqual([9000, 9002]);
  await control({ do: 'set-guest', cluster, vmid: 9000, config: { protection: null } });
  await runReplication();
  expect(listOriginals()).toEqual([9002]);
});

/** Changes made between planning and removal. Each key starts with the expected error code. */
const lateChanges: Record<string, () => Promise<unknown>> = {
  STILL_WANTED: () =>
    service.promote({ family: 'template', version: '9001', channel: 'stable', force: true, actor: 'anna' }),
  'STILL_WANTED after a selector change': () =>
    service.save({ family: { ...family, originals: { names: ['template-9002'] } } }),
  'STILL_WANTED with a longer grace period': () => service.save({ family: { ...family, graceDays: 30 } }),
  'STILL_WANTED with a keep tag': () =>
    control({ do: 'set-guest', cluster, vmid: 9001, config: { tags: 'keep' } }),
  NOT_MANAGED: () => control({ do: 'set-guest', cluster, vmid: 9001, config: { name: 'mine' } }),
  'NOT_MANAGED after a rebuild': () =>
    control({
      do: 'set-guest',
      cluster,
      vmid: 9001,
      config: { smbios1: 'uuid=11111111-0000-4000-8000-000000000000' },
    }),
  PROTECTED: () => control({ do: 'set-guest', cluster, vmid: 9001, config: { protection: '1' } }),
  HAS_LINKED_CLONES: () => cloneLinked(environment, environment.boot(), 9001),
  HAS_REPLICAS: () =>
    environment.store.prisma.template.create({
      data: { name: 'copy', vmid: 9950, node: 'pve1', clusterId: cluster, isReplica: true, sourceVmid: 9001 },
    }),
  USED_BY_CLASS: () =>
    environment.store.prisma.class.create({ data: { name: 'Linux', clusterId: cluster, sourceVmid: 9001 } }),
};

test.each(Object.entries(lateChanges))(
  'an original is kept if conditions change after its removal was planned: %s',
  async (name, applyChange) => {
    await runReplication();
    await environment.clock.advance(8 * day);
    const [pending] = (await readPendingOriginals(environment.store.prisma, cluster)).filter(
      ({ vmid }) => vmid === 9001,
    );
    if (!pending) throw new TypeError('expected 9001 to be pending removal');
    await applyChange();
    const { jobs } = environment.boot();
    const { vmid, removeAfter: _removeAfter, tags: _tags, ...original } = pending;
    const step = { vmid, node: 'pve2', name: original.name, sourceVmid: vmid, recipe: { original } };
    const run = await jobs.submit({
      kind: 'REMOVAL',
      clusterId: cluster,
      trigger: 'COMMAND',
      steps: [toNewStep({ kind: 'REMOVE', token: 'late', ...step })],
    });
    await environment.drive(jobs.start().then(() => jobs.finished(run.id)));
    expect(await jobs.steps(run.id)).toMatchObject([{ phase: 'FAILED', errorCode: name.split(' ')[0] }]);
    expect(listOriginals()).toContain(9001);
    await environment.drive(jobs.stop());
  },
);

test("no original template is scheduled for removal after the cluster's trust rule is removed", async () => {
  const { prisma } = environment.store;
  expect(await prisma.pendingOriginalRemoval.count()).toBe(2);
  await prisma.cluster.updateMany({ data: { trust: null } });
  await reconcileFamilies(environment);
  expect(await prisma.pendingOriginalRemoval.count()).toBe(0);
});
