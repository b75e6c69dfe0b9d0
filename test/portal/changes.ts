/** What happens to a registered base during the term. The portal knows nothing of it, and never repeats its call. */
import { expect } from 'vitest';
import { moveDisks } from '../support/storage-maintenance.ts';
import { newNode } from './support/cluster.ts';
import { base, firstDisk, noticeMs, startCourse, type Course } from './support/course.ts';
import type { Portal } from './support/portal.ts';
import { nodes, original, spareStorage } from './support/site.ts';

/** Deletes the class before its students, and expects that none of its copies or volumes outlasts them. */
async function endCourse(course: Course): Promise<void> {
  const { portal } = course;
  expect(await portal.listWarnings()).toEqual([]);
  const students = await portal.readOwnStudents();
  await portal.deleteClass(course.classId, 'Net');
  await portal.wait(noticeMs);
  expect(await portal.readOwnStudents()).toEqual(students);
  await portal.deleteStudents();
  await portal.skipToNextRun();
  expect(course.listCopies()).toEqual([]);
  for (const node of course.nodes) expect(await portal.listStrayVolumes(node), node).toEqual([]);
}

/** The base itself is changed. Each student of a copy stays to the end, so linked clones hold all the old copies. */
export async function changeBase(portal: Portal): Promise<void> {
  const { cluster } = portal;
  const { vmid } = base;
  const course = await startCourse(portal);
  await course.expectStudents('at the start');
  await course.change('another VLAN', () => cluster.edit(vmid, { net0: 'virtio,bridge=vmbr0,tag=99' }), {
    vlan: 99,
  });
  await course.change('more memory', () => cluster.edit(vmid, { memory: 8192 }), { memory: 8192 });

  // Linked clones tie a template to its node. On a directory, Proxmox can resize only a template that was migrated.
  await portal.deleteStudents(vmid);
  await course.change('a migration', () => cluster.migrate(vmid, 'pve2'));
  const larger = { ...firstDisk, size: '40M' };
  // On ZFS, a resize does not reach linked clones on the base's own node. The documents advise a new disk or a rebuild.
  if (cluster.isZfs(portal.storage)) {
    await portal.deleteStudents(vmid);
    const replace = () =>
      cluster.replaceDisk(vmid, { storage: portal.storage, mib: 40, image: larger.content });
    await course.change('a larger disk', replace, { disks: [larger] });
  } else await course.change('a resize', () => cluster.resize(vmid, 40), { disks: [larger] });
  const addDisk = async () => {
    await cluster.edit(vmid, { scsi1: `${portal.storage}:${8 / 1024}` });
    await cluster.control({ do: 'write-data', vmid, disk: 'scsi1', image: 'exercises' });
  };
  await course.change('an added disk', addDisk, { disks: [larger, { content: 'exercises', size: '8M' }] });
  await endCourse(course);
}

/** The base's original, copies, storage and nodes are changed. */
export async function changeSurroundings(portal: Portal): Promise<void> {
  const { cluster } = portal;
  const { vmid } = base;
  const course = await startCourse(portal);
  const deleteCopy = async (node: string) => {
    const copy = await course.getOffered(node);
    await portal.deleteStudents(copy.vmid);
    await course.change(`the deletion of the copy on ${node}`, () => portal.delete(copy));
  };
  // A base that leaves shared storage needs copies from now on.
  await course.change('a move', () =>
    moveDisks(cluster, { vmid, storage: spareStorage, deleteSource: true }),
  );
  await course.change('a new original', () => portal.rebuild({ ...original, content: 'second build' }));
  await deleteCopy('pve2');

  await cluster.control({ do: 'fault-on', fault: { kind: 'node-off', node: 'pve3' } });
  await portal.wait(noticeMs);
  course.nodes = ['pve1', 'pve2'];
  await course.change('an edit without pve3', () => cluster.edit(vmid, { memory: 1024 }), { memory: 1024 });
  expect(await portal.resolve(vmid, 'pve3')).toMatchObject({ vmid: null, reasonCode: 'NOT_CLONEABLE' });
  course.nodes = nodes;
  await course.change('the return of pve3', () => cluster.control({ do: 'fault-off' }));

  await course.change('the deletion of the original', () => portal.delete(original));
  course.nodes = [...nodes, newNode];
  await course.change('a new node', () => cluster.addNode());
  await endCourse(course);
}
