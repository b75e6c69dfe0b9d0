/** What replication must not do to the copies of a registered base. All settings are the defaults. */
import { expect, test } from 'vitest';
import { moveDisks, removeStorage } from '../support/storage-maintenance.ts';
import { base, firstDisk, noticeMs, startCourse, type Course } from './support/course.ts';
import { importAndStart, promisedMs, spareStorage, startSite } from './support/site.ts';

const { vmid } = base;
const copyName = `${base.name}-replica`;
const larger = { ...firstDisk, size: '40M' };

/** Lists the disks of the copies that have given up their name. */
function listOldDisks(course: Course) {
  const renamed = course.listCopies().filter(({ name }) => name !== copyName);
  return renamed.flatMap((copy) => course.portal.cluster.describe(copy).disks);
}

test('one old copy stays after each change of the disks, and keeps its name until its successor has it', async () => {
  const portal = await importAndStart('lvmthin');
  const { cluster } = portal;
  const course = await startCourse(portal);
  const listNamedNodes = () =>
    course.listCopies().flatMap(({ name, node, template }) => (template && name === copyName ? node : []));
  const unnamed = new Set<string>();
  cluster.beforeRequest = () => {
    const named = listNamedNodes();
    for (const node of ['pve2', 'pve3']) if (!named.includes(node)) unnamed.add(node);
  };
  await course.change('a resize', () => cluster.resize(vmid, 40), { disks: [larger] });
  await portal.wait(noticeMs);
  expect(listOldDisks(course)).toEqual([firstDisk]);

  const replaceDisk = async () => {
    await cluster.edit(vmid, {}, ['scsi0']);
    await cluster.edit(vmid, {}, ['unused0']);
    await cluster.edit(vmid, { scsi0: `${portal.storage}:${40 / 1024}` });
    await cluster.control({ do: 'write-data', vmid, image: 'week 2' });
  };
  await course.change('a new disk of the same size', replaceDisk, {
    disks: [{ ...larger, content: 'week 2' }],
  });
  await portal.wait(noticeMs);
  await portal.skipToNextRun({ days: 30 });
  expect(listOldDisks(course)).toEqual([firstDisk, larger]);
  expect(listNamedNodes().toSorted()).toEqual(['pve2', 'pve3']);
  expect([...unnamed]).toEqual([]);
  expect(await portal.listWarnings()).toEqual([]);
});

test('the old copy stays while its storage is removed for a time', async () => {
  const portal = await importAndStart('lvmthin');
  const { cluster } = portal;
  const course = await startCourse(portal, { classInput: 'nodes: ["pve1", "pve2"]' });
  course.nodes = ['pve1', 'pve2'];
  const old = await course.getOffered('pve2');
  await course.change('a resize', () => cluster.resize(vmid, 40), { disks: [larger] });
  await portal.wait(noticeMs);
  await moveDisks(cluster, { vmid: old.vmid, storage: spareStorage, deleteSource: true });
  await portal.skipToNextRun();
  const addStorage = await removeStorage(cluster, { storage: spareStorage });
  await portal.skipToNextRun();
  await addStorage();
  await portal.skipToNextRun();
  expect(listOldDisks(course)).toEqual([firstDisk]);
  expect(await portal.listWarnings()).toEqual([]);
});

test('a planned removal spares an old copy if the kept one is deleted meanwhile', async () => {
  const { portal, prisma } = await startSite('lvmthin');
  const { cluster } = portal;
  const course = await startCourse(portal);
  const old = course.listCopies().map((copy) => copy.vmid);
  let planned: number | null | undefined;
  cluster.beforeRequest = async () => {
    const step = await prisma.replicationStep.findFirst({ where: { kind: 'REMOVE', vmid: { in: old } } });
    if (!step || planned) return;
    planned = step.vmid;
    cluster.beforeRequest = undefined;
    for (const kept of old.filter((other) => other !== planned))
      await cluster.simulator.control({ do: 'remove-guest', vmid: kept });
  };
  await course.change('a resize', () => cluster.resize(vmid, 40), { disks: [larger] });
  await portal.wait(noticeMs);
  await portal.skipToNextRun();
  expect(listOldDisks(course)).toEqual([firstDisk]);
  expect(course.listCopies().map((copy) => copy.vmid)).toContain(planned);
});

test('a planned copy does not start once its class is deleted', async () => {
  const { portal, prisma } = await startSite('lvmthin');
  const { cluster } = portal;
  const course = await startCourse(portal);
  const { classId } = course;
  const earlierSteps = await prisma.replicationStep.count({ where: { classId } });
  let isPlanned = false;
  const clones: string[] = [];
  cluster.beforeRequest = async ({ path }) => {
    if (path.endsWith('/clone')) clones.push(path);
    if (isPlanned || (await prisma.replicationStep.count({ where: { classId } })) === earlierSteps) return;
    isPlanned = true;
    await portal.deleteClass(classId, 'Net');
  };
  await portal.delete(await course.getOffered('pve3'));
  await portal.wait(promisedMs);
  expect({ isPlanned, clones, copies: course.listCopies() }).toEqual({
    isPlanned: true,
    clones: [],
    copies: [],
  });
  expect(await portal.listWarnings()).toEqual([]);
});
