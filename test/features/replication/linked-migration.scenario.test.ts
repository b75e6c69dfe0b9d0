import { afterEach, expect, test } from 'vitest';
import type { FaultInput } from '../../../src/simulator/faults.ts';
import { createTestEnvironment, type TestEnvironment } from '../../support/environment/environment.ts';
import { buildWorld } from './support/small-world.ts';

const gib = 1024 ** 3;
let lab: TestEnvironment;

afterEach(() => lab.close());

/** Opens a Proxmox VE 9 cluster whose template on pve1 has 1 GiB of data on a disk of 2 GiB, on LVM-thin. */
async function open(nodes = 2): Promise<void> {
  const disks = [{ key: 'scsi0', storage: 'thin', size: 2 * gib, data: gib, image: 'good' }];
  const clusters = buildWorld({ nodes, local: 1, shared: 0, foreign: [] }).clusters.map((cluster) => ({
    ...cluster,
    version: '9.2.11',
    storages: [{ id: 'thin', type: 'lvmthin' as const, total: 100 * gib }],
    guests: cluster.guests?.map((guest) => ({ ...guest, disks })),
  }));
  lab = await createTestEnvironment({
    world: { clusters },
    secretKeys: ['a key that survives the database'],
  });
}

const readState = () => lab.simulator.state().clusters[0];
const readSteps = () => lab.store.prisma.replicationStep.findMany();

const byNode = ([a]: unknown[], [b]: unknown[]) => String(a).localeCompare(String(b));

function expectOneTemplatePerNode(where?: string): void {
  const { nodes = [], guests = [], volumes = [] } = readState() ?? {};
  expect(guests.map(({ node, template, lock }) => [node, template, lock]).sort(byNode), where).toEqual(
    nodes.map(({ name }) => [name, true, undefined]),
  );
  expect(
    volumes.map(({ node, data, image, parent }) => [node, data, image, parent]).sort(byNode),
    where,
  ).toEqual(nodes.map(({ name }) => [name, gib, 'good', undefined]));
}

test('originals and replicas on LVM-thin are copied without a full clone', async () => {
  await open(6);
  await lab.settle(lab.boot());
  expectOneTemplatePerNode();
  const steps = await readSteps();
  expect(new Set(steps.map(({ method }) => method))).toEqual(new Set(['LINKED_MIGRATE']));
  expect(steps.some(({ cloneSourceVmid }) => cloneSourceVmid !== 9000)).toBe(true);
  expect(readState()?.counts).toMatchObject({ linkedClones: 5, fullClones: 0 });
  const copies = steps.filter(({ cloneSourceNode }) => cloneSourceNode === 'pve1').length;
  expect(readState()?.bytesMoved['pve1']).toMatchObject({ read: copies * gib, sent: copies * 2 * gib });
  expect(readState()?.bytesMoved['pve1']?.written).toBeLessThan(gib / 100);
});

const unsupported = "Linked clone feature is not supported for drive 'scsi0'";
const dependent = "can't migrate 'thin:vm-100-disk-0' as it's a clone of 'base-9000-disk-0'";

test.each<[string, FaultInput]>([
  ['the clone request', { kind: 'refuse', status: 500, reason: unsupported, path: '/clone$', times: 1 }],
  ['the clone task', { kind: 'task-fails', type: 'qmclone', message: unsupported, times: 1 }],
  ['the migration', { kind: 'migration-breaks', when: 'early', message: dependent, times: 1 }],
])('a full clone is made if Proxmox refuses %s', async (_, fault) => {
  await open();
  await lab.simulator.control({ do: 'fault-on', fault });
  await lab.settle(lab.boot());
  expectOneTemplatePerNode();
  expect(await readSteps()).toMatchObject([{ phase: 'DONE', method: 'LOCAL_MIGRATE', errorCode: null }]);
  expect(readState()?.counts.fullClones).toBe(1);
  expect(readState()?.bytesMoved['pve1']?.written).toBeGreaterThan(2 * gib);
});

test('a crash before or after any change in Proxmox leaves nothing behind, even if the database is lost', async () => {
  await open();
  const server = lab.boot();
  await lab.settle(server);
  const points = server.lifetime.points.flatMap((name, index) =>
    / (?:POST|PUT) .*qemu/.test(name) ? index + 1 : [],
  );
  expect(points.length).toBeGreaterThanOrEqual(6);
  for (const point of points) {
    for (const isLost of [false, true]) {
      await lab.close();
      await open();
      await lab.settle(lab.boot({ killAt: { point } }));
      if (isLost) await lab.forgetDatabase();
      await lab.drive(lab.clock.sleep(20_000));
      await lab.settle(lab.boot());
      expectOneTemplatePerNode(`point ${point}, database lost: ${isLost}`);
      expect(readState()?.counts.fullClones).toBe(0);
    }
  }
});
