/** Where the copies of a registered base go, and how they are repaired. All settings are the defaults. */
import { expect, onTestFinished, test } from 'vitest';
import { createTempFolder, runHubInProcess } from '../cli/support.ts';
import { base, firstDisk, noticeMs, startCourse } from './support/course.ts';
import { importAndStart, nodes, promisedMs, startSite } from './support/site.ts';

const { vmid } = base;

test('an edited copy is withdrawn and reported until its edits are discarded', async () => {
  const portal = await importAndStart('lvmthin');
  const course = await startCourse(portal);
  const copy = await course.getOffered('pve2');
  await portal.cluster.edit(copy.vmid, { ipconfig0: 'ip=127.0.9.9/24' });
  await portal.skipToNextRun();
  expect(await portal.byVmid(vmid)('pve2')).toBeUndefined();
  expect(portal.cluster.getGuest(copy.vmid).config).toHaveProperty('ipconfig0');
  expect((await portal.listWarnings()).map(({ message }) => message).join()).toContain(`${copy.vmid}`);

  await course.change('discard-edits', async () => {
    await portal.mutate('discardTemplateEdits', `vmid: ${copy.vmid}`);
  });
  await portal.wait(noticeMs);
  expect(course.listCopies()).toHaveLength(2);
  expect(await portal.listWarnings()).toEqual([]);
});

test('the copies of a deleted base stay, are named in a note, and can be removed by VMID', async () => {
  const portal = await importAndStart('lvmthin');
  const course = await startCourse(portal);
  const copies = course.listCopies().map((copy) => copy.vmid);
  await portal.delete(base);
  await portal.wait(noticeMs);
  await portal.skipToNextRun({ days: 30 });
  for (const node of nodes) expect(await portal.byVmid(vmid)(node)).toBeUndefined();
  expect(course.listCopies().map((copy) => portal.cluster.describe(copy).disks)).toEqual([
    [firstDisk],
    [firstDisk],
  ]);
  const notes = (await portal.listProblems()).map(({ message }) => message).join();
  for (const copy of copies) expect(notes).toContain(`${copy}`);

  await portal.run('removeReplicas', `clusterId: "lab", vmids: [${copies.join()}]`);
  expect(course.listCopies()).toEqual([]);
});

test.each([
  { title: "the class's pool", classInput: 'pool: "net"', isBaseHidden: false, pool: 'net' },
  { title: "the base's pool", classInput: '', isBaseHidden: false, pool: 'courses' },
  { title: 'no pool that would expose them', classInput: '', isBaseHidden: true, pool: undefined },
])('first and later copies join $title', async ({ classInput, isBaseHidden, pool }) => {
  const portal = await importAndStart('lvmthin');
  const { cluster } = portal;
  const user = { id: 'student@pve' };
  await cluster.control({ do: 'set-user', user });
  for (const id of ['courses', 'net']) {
    await cluster.control({ do: 'set-pool', pool: { id } });
    await cluster.control({ do: 'set-acl', acl: { ...user, path: `/pool/${id}`, role: 'PVETemplateUser' } });
  }
  // The class's pool is its owner's choice, whoever can use it.
  const teacher = { id: 'teacher@pve' };
  await cluster.control({ do: 'set-user', user: teacher });
  await cluster.control({ do: 'set-acl', acl: { ...teacher, path: '/pool/net', role: 'PVETemplateUser' } });
  if (isBaseHidden)
    await cluster.control({ do: 'set-acl', acl: { ...user, path: `/vms/${vmid}`, role: 'NoAccess' } });
  const course = await startCourse(portal, { classInput, pool: 'courses' });
  await course.change('a deleted copy', async () => portal.delete(await course.getOffered('pve3')));
  expect(course.listCopies().map((copy) => cluster.findPool(copy.vmid))).toEqual([pool, pool]);
});

test("one copy on the class's shared storage follows a local base", async () => {
  const portal = await importAndStart('shared', { storage: 'data' });
  const { cluster } = portal;
  const course = await startCourse(portal, { classInput: 'storage: "nas"' });
  await course.expectStudents('at the start');
  await course.change('an edit', () => cluster.edit(vmid, { memory: 8192 }), { memory: 8192 });
  await course.change('a resize', () => cluster.resize(vmid, 40), { disks: [{ ...firstDisk, size: '40M' }] });
  await portal.deleteStudents();
  await portal.skipToNextRun();
  expect(course.listCopies().map(({ config }) => config['scsi0'])).toEqual([
    expect.stringMatching(/^nas:.*size=32M/),
    expect.stringMatching(/^nas:.*size=40M/),
  ]);
  await course.expectStudents('in the end');
  expect(await portal.listWarnings()).toEqual([]);
});

test.each([
  { title: 'a backup locks the base', step: { do: 'set-guest', vmid, config: { lock: 'backup' } } },
  { title: "the base's node is off", step: { do: 'fault-on', fault: { kind: 'node-off', node: base.node } } },
] as const)('a node without a copy is told to ask again while $title', async ({ step }) => {
  const portal = await importAndStart('lvmthin');
  const course = await startCourse(portal);
  for (const copy of course.listCopies()) await portal.delete(copy);
  await portal.cluster.control(step);
  await portal.wait(noticeMs + promisedMs);
  expect(await portal.resolve(vmid, 'pve3')).toMatchObject({ vmid: null, reasonCode: 'NOT_CLONEABLE' });
});

test('a copy is never offered if its base was edited while it was on its way', async () => {
  const portal = await importAndStart('lvmthin');
  const { cluster } = portal;
  const course = await startCourse(portal, { classInput: 'nodes: ["pve1", "pve2"]' });
  cluster.beforeRequest = async ({ method, path }) => {
    if (method !== 'POST' || !path.endsWith('/migrate')) return;
    const config = { net0: 'virtio=BC:24:11:00:00:99,bridge=vmbr0,tag=99' };
    await cluster.simulator.control({ do: 'set-guest', vmid, config });
  };
  // Only a new copy gets `args`.
  await cluster.control({ do: 'set-guest', vmid, config: { memory: '1024', args: '-no-reboot' } });
  await portal.mutate('scanCluster', 'clusterId: "lab"');
  for (let elapsedMs = 0; elapsedMs < 2 * promisedMs; elapsedMs += 1000) {
    if ((await portal.resolve(vmid, 'pve2')).reasonCode !== 'NOT_CLONEABLE') break;
    await portal.wait(1000);
  }
  expect(cluster.describe(await course.getOffered('pve2'))).toMatchObject({ memory: 1024, vlan: 99 });
});

test('`class show` lists each copy once while linked clones keep it after the class was deleted', async () => {
  const { portal, url } = await startSite('zfs');
  const course = await startCourse(portal);
  await course.expectStudents('at the start');
  const copies = course.listCopies();
  await portal.deleteClass(course.classId, 'Net');
  await portal.wait(noticeMs);
  const temp = createTempFolder();
  onTestFinished(() => temp.remove());

  const { stdout } = await runHubInProcess(['class', 'show', `${course.classId}`, '--server', url], {
    ...temp,
    environment: { COLUMNS: '80' },
  });
  const rows = stdout.split('\n').filter((line) => line.startsWith('base '));
  expect(copies).toHaveLength(2);
  for (const copy of copies)
    expect(rows.filter((row) => row.includes(` ${copy.vmid} `))).toEqual([
      expect.stringContaining('pending removal'),
    ]);
});
