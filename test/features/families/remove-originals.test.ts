import { afterEach, beforeEach, expect, test } from 'vitest';
import { readPendingOriginals } from '../../../src/features/families/handlers/original-removal.ts';
import { reconcileFamilies } from '../../../src/features/families/reconciler.ts';
import { createFamilyService, type FamilyService } from '../../../src/features/families/service.ts';
import type { ControlStepInput } from '../../../src/simulator/control/schema.ts';
import { cloneLinked, linkedVmid } from '../replication/support/clone-linked.ts';
import { createLaboratory, type Laboratory } from '../replication/support/laboratory.ts';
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

let laboratory: Laboratory;
let service: FamilyService;
/** Originals template-9000, -9001 and -9002 on two nodes; the last is the newest version. */
beforeEach(async () => {
  laboratory = await createLaboratory({
    world: buildWorld({ nodes: 2, local: 3, shared: 0, bytes: 2 ** 20 }),
  });
  await runOnce();
  service = createFamilyService(laboratory);
  await service.save({ family });
});
afterEach(() => laboratory.close());

/** A server that ends when it has come to rest: days pass without one. */
async function runOnce(): Promise<void> {
  const server = laboratory.boot();
  await laboratory.settle(server);
  await laboratory.drive(server.replicator.stop());
}

/** A scan and a run, and what families make of it. */
async function runReplication(): Promise<void> {
  await runOnce();
  await reconcileFamilies(laboratory);
}

function listOriginals(): number[] {
  const [lab] = laboratory.simulator.state().clusters;
  return (lab?.guests ?? [])
    .flatMap(({ vmid }) => (vmid >= 9000 && vmid < 9100 ? vmid : []))
    .sort((a, b) => a - b);
}

const control = (step: ControlStepInput) => laboratory.simulator.control(step);

async function plan() {
  const { replicator } = laboratory.boot();
  const [answer] = (await laboratory.drive(replicator.plan({}))) ?? [];
  return {
    remove: answer?.remove.map(({ vmid, why }) => `${vmid} ${why}`),
    keep: answer?.keep.map(({ vmid, reasonCode, goesAt }) => [vmid, reasonCode, goesAt?.getTime()]),
  };
}

test('originals of retired versions go after the days of grace, but for what is protected or in use', async () => {
  const goesAt = laboratory.clock.now() + 7 * day;
  await runReplication();
  const { keep, remove } = await plan();
  expect(remove).toEqual([]);
  expect(keep).toEqual([
    [9000, 'IN_GRACE', expect.any(Number)],
    [9001, 'IN_GRACE', expect.any(Number)],
  ]);
  expect(keep?.[0]?.[2]).toBeGreaterThanOrEqual(goesAt);
  await cloneLinked(laboratory, laboratory.boot(), 9000);
  await laboratory.clock.advance(6 * day);
  await runReplication();
  expect(listOriginals()).toEqual([9000, 9001, 9002]);

  await laboratory.clock.advance(day);
  expect(await plan()).toMatchObject({
    remove: ['9001 RETIRED_ORIGINAL'],
    keep: [[9000, 'HAS_LINKED_CLONES', expect.any(Number)]],
  });
  await runReplication();
  expect(listOriginals()).toEqual([9000, 9002]);
  const { prisma } = laboratory.store;
  expect(await prisma.auditEvent.findMany()).toMatchObject([
    {
      who: 'retention',
      what: 'removeOriginal',
      outcome: 'DONE',
      input: expect.stringContaining('"vmid":9001'),
    },
  ]);
  const changes = await prisma.templateChange.findMany({ where: { kind: 'REMOVED', vmid: 9001 } });
  expect(changes).toMatchObject([{ detail: 'The original of 9001, which template has given up' }]);

  await control({ do: 'remove-guest', cluster, vmid: linkedVmid });
  await control({ do: 'set-guest', cluster, vmid: 9000, config: { protection: '1' } });
  await runReplication();
  expect(listOriginals()).toEqual([9000, 9002]);
  await control({ do: 'set-guest', cluster, vmid: 9000, config: { protection: null } });
  await runReplication();
  expect(listOriginals()).toEqual([9002]);
});

/** What is another than planned when the removal is about to begin. */
const surprises: Record<string, () => Promise<unknown>> = {
  STILL_WANTED: () =>
    service.promote({ family: 'template', version: '9001', channel: 'stable', force: true, who: 'anna' }),
  'STILL_WANTED by other rules': () =>
    service.save({ family: { ...family, originals: { names: ['template-9002'] } } }),
  'STILL_WANTED without removeOriginals': () =>
    service.save({ family: { ...family, removeOriginals: false } }),
  'STILL_WANTED for longer': () => service.save({ family: { ...family, graceDays: 30 } }),
  'STILL_WANTED by a tag': () => control({ do: 'set-guest', cluster, vmid: 9001, config: { tags: 'keep' } }),
  NOT_OURS: () => control({ do: 'set-guest', cluster, vmid: 9001, config: { name: 'mine' } }),
  'NOT_OURS but built anew': () =>
    control({
      do: 'set-guest',
      cluster,
      vmid: 9001,
      config: { smbios1: 'uuid=11111111-0000-4000-8000-000000000000' },
    }),
  PROTECTED: () => control({ do: 'set-guest', cluster, vmid: 9001, config: { protection: '1' } }),
  HAS_LINKED_CLONES: () => cloneLinked(laboratory, laboratory.boot(), 9001),
  HAS_REPLICAS: () =>
    laboratory.store.prisma.template.create({
      data: { name: 'copy', vmid: 9950, node: 'pve1', clusterId: cluster, isReplica: true, sourceVmid: 9001 },
    }),
  USED_BY_CLASS: () =>
    laboratory.store.prisma.class.create({ data: { name: 'Linux', clusterId: cluster, sourceVmid: 9001 } }),
};

test.each(Object.entries(surprises))('at the last moment: %s', async (name, surprise) => {
  await runReplication();
  await laboratory.clock.advance(8 * day);
  const [leaving] = (await readPendingOriginals(laboratory.store.prisma, cluster)).filter(
    ({ vmid }) => vmid === 9001,
  );
  if (!leaving) throw new TypeError('9001 is to go');
  await surprise();
  const { replicator } = laboratory.boot();
  const { vmid, goesAt: _goesAt, tags: _tags, ...original } = leaving;
  const step = { vmid, node: 'pve2', name: original.name, sourceVmid: vmid, recipe: { original } };
  const run = await replicator.submit({
    kind: 'REMOVAL',
    clusterId: cluster,
    trigger: 'COMMAND',
    steps: [{ kind: 'REMOVE', token: 'late', ...step }],
  });
  await laboratory.drive(replicator.start().then(() => replicator.finished(run.id)));
  expect(await replicator.steps(run.id)).toMatchObject([{ phase: 'FAILED', errorCode: name.split(' ')[0] }]);
  expect(listOriginals()).toContain(9001);
  await laboratory.drive(replicator.stop());
});
