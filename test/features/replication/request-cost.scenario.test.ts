/** A request about one image must not cost more because the cluster has other replicas. */
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { createClassService } from '../../../src/features/classes/service.ts';
import { createFamilyService } from '../../../src/features/families/service.ts';
import {
  createTestEnvironment,
  silentLogger,
  type TestEnvironment,
  type TestServer,
} from '../../support/environment/environment.ts';
import { buildWorld, clusterId, machine } from './support/small-world.ts';

const [subject, other, neighbor] = [9000, 9001, 200];

let lab: TestEnvironment;
let server: TestServer;
/** The VMID of each configuration that was read. */
let reads: number[] = [];

beforeAll(async () => {
  // 9000 and 9003 are on pve1, so each has a replica beside the neighbor.
  lab = await createTestEnvironment({
    world: buildWorld({
      nodes: 3,
      local: 4,
      shared: 0,
      bytes: 2 ** 20,
      foreign: [machine(neighbor, 'pve2')],
    }),
    onRequest: ({ method, path }) => {
      const vmid = /\/qemu\/(\d+)\/config/.exec(path)?.[1];
      if (method === 'GET' && vmid) reads.push(Number(vmid));
    },
  });
  server = lab.boot();
  await lab.settle(server);
  // A scan reads a new replica anyway until the resource list shows it as a template.
  await lab.drive(lab.clock.sleep(30_000));
});
afterAll(() => lab.close());

beforeEach(async () => {
  await lab.drive(server.replicator.scan());
  reads = [];
});

/** Returns the originals of the replicas that were read. */
async function listReadSources(): Promise<(number | null)[]> {
  const replicas = await lab.store.prisma.template.findMany({
    where: { isReplica: true, vmid: { in: reads } },
  });
  return [...new Set(replicas.map(({ sourceVmid }) => sourceVmid))];
}

test('a requested scan reads every replica', async () => {
  await lab.drive(server.replicator.scan());
  expect(await listReadSources()).toHaveLength(4);
});

test('the plan of a class reads every original, but only the replicas of its own', async () => {
  const classes = createClassService({ ...server, random: lab.random, logger: silentLogger });
  const created = await lab.drive(
    classes.createClass({ name: 'Linux', clusterId, sourceVmid: subject, students: 1 }),
  );
  await lab.drive(classes.deployClass({ classId: created?.id ?? 0, trigger: 'COMMAND', dryRun: true }));
  expect(reads).toContain(other);
  expect(await listReadSources()).toEqual([subject]);
});

test('the scan for a promotion reads only the replicas of the family', async () => {
  const name = 'template';
  const version = { pattern: 'template-(?<version>.+)', order: 'NUMBER' };
  const families = createFamilyService(lab, undefined, async (family) => {
    await server.replicator.scan(undefined, [], { family });
  });
  await families.save({ family: { name, originals: { vmids: [subject] }, version } });
  await lab.drive(server.replicator.scan());
  reads = [];
  await lab.drive(
    families.promote({
      family: name,
      version: String(subject),
      channel: 'stable',
      actor: 'test',
      force: true,
      dryRun: true,
    }),
  );
  expect(await listReadSources()).toEqual([subject]);
});

test('the preview of a removal searches each guest for linked clones only once', async () => {
  const request = { clusterId, sourceVmids: [subject, 9003], trigger: 'COMMAND', dryRun: true } as const;
  const preview = await lab.drive(server.replicator.removeReplicas(request));
  expect(preview?.remove).toHaveLength(4);
  expect(reads.filter((vmid) => vmid === neighbor)).toHaveLength(1);
});
