/** Recorded `test/data/releases/students-0.14.0`. To repeat that, copy this folder into a checkout of 0.14.0, and run it there. */
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { worldSchema } from '../../src/simulator/world/schema.ts';
import { buildCluster, configureCluster } from '../campaigns/fault/sweep/world.ts';
import { createTempFolder } from '../cli/support.ts';
import { startPostgres } from '../support/postgres.ts';
import { dumpDatabase } from './support/dump.ts';
import { openSite, type Site } from './support/site.ts';
import { bases, buildTemplate, classIds, original } from './support/students.ts';

const clustersFile = { clusters: [configureCluster('lab')] };

function buildWorld() {
  const cluster = buildCluster('lab', 'lvmthin');
  const nodes = [...cluster.nodes, { name: 'pve3' }];
  return worldSchema.parse({
    clusters: [{ ...cluster, nodes, guests: [buildTemplate(original, 'ubuntu')] }],
  });
}

async function register(site: Site, classId: number, name: keyof typeof bases, replicate = true) {
  const vmid = bases[name];
  const guest = buildTemplate(vmid, name, { serial: name === 'second' ? 1 : 0 });
  await site.simulator.control({ do: 'add-guest', guest });
  await site.apply('registerClassTemplate', { classId, vmid, sourceVmid: original, replicate });
}

async function remove(site: Site, vmid: number): Promise<void> {
  await site.simulator.control({ do: 'remove-guest', vmid, task: true });
  await site.drive(site.clock.sleep(60_000));
}

async function teach(site: Site): Promise<void> {
  const common = { clusterId: 'lab', sourceVmid: original, students: 2, nodes: ['pve1', 'pve2'] };
  for (const name of Object.keys(classIds))
    await site.send('createClass', { ...common, name, teacherMachine: name === 'published' });
  await register(site, classIds.registered, 'course');
  await register(site, classIds.mixed, 'single', false);
  await register(site, classIds.uncertain, 'first');
  for (const classId of Object.values(classIds))
    await site.apply('deployClass', { classId, teacherOnly: classId === classIds.published });

  const { vmid } = await site.prisma.classMachine.findFirstOrThrow({ where: { role: 'TEACHER' } });
  assert(vmid);
  await site.simulator.control({ do: 'write-data', vmid, image: 'published' });
  await site.apply('publishClass', { classId: classIds.published, confirm: 'published' });

  await register(site, classIds.plain, 'late');
  await register(site, classIds.registered, 'exam');
  await remove(site, bases.first);
  await register(site, classIds.uncertain, 'second');
  await remove(site, original);
  const guest = buildTemplate(original, 'ubuntu', { image: 'rebuilt', serial: 1 });
  await site.simulator.control({ do: 'add-guest', guest });
  await site.drive(site.clock.sleep(120_000));
  await site.apply('replicate', {});
}

async function record(provider: string, databaseUrl: string, folder: string): Promise<void> {
  const site = await openSite({ folder, databaseUrl, world: buildWorld(), clustersFile, now: Date.now() });
  await site.drive(site.hub.start());
  await site.settle();
  await teach(site);
  assert.deepEqual(site.errors, []);
  await site.drive(site.hub.stop());

  const target = join(import.meta.dirname, '..', 'data', 'releases', 'students-0.14.0');
  const state = { now: site.clock.now(), clustersFile, world: site.simulator.snapshot() };
  mkdirSync(target, { recursive: true });
  writeFileSync(join(target, `${provider}.sql`), dumpDatabase(databaseUrl));
  writeFileSync(join(target, `${provider}.json`), `${JSON.stringify(state)}\n`);
}

const temporary = createTempFolder();
const postgres = await startPostgres();
try {
  await record('sqlite', `file:${join(temporary.folder, 'hub.db')}`, temporary.folder);
  await record('postgresql', await postgres.createDatabase('hub'), temporary.folder);
} finally {
  await postgres.stop();
  temporary.remove();
}
