/** Which guest counts as a registered base, and what its VMID gives. All settings are the defaults. */
import { expect, test } from 'vitest';
import { z } from 'zod';
import { base, firstDisk, noticeMs, startCourse } from './support/course.ts';
import type { Portal } from './support/portal.ts';
import { importAndStart, nodes, original, promisedMs } from './support/site.ts';

const { vmid } = base;
const onTwoNodes = 'nodes: ["pve1", "pve2"]';

async function readRole(portal: Portal): Promise<string> {
  const source = `{ result: resolveTemplate(vmid: ${vmid}, node: "${base.node}") { template { role } } }`;
  return (await portal.query(source, z.object({ template: z.object({ role: z.string() }) }))).template.role;
}

/** Returns what a student of each node finds on the disk. */
async function cloneStudents(portal: Portal, templateVmid: number): Promise<(string | undefined)[]> {
  const contents = [];
  for (const node of nodes) {
    const offered = await portal.byVmid(templateVmid)(node);
    contents.push(offered === undefined ? undefined : await portal.cloneStudent(offered, node));
  }
  return contents;
}

test.each([
  ['qemu', false],
  ['qemu', true],
  ['lxc', false],
  ['lxc', true],
] as const)('a resized base stays in its class (%s, marker: %s)', async (guestKind, writeMarker) => {
  const portal = await importAndStart('lvmthin', { guestKind });
  const course = await startCourse(portal, { classInput: onTwoNodes, writeMarker });
  course.nodes = ['pve1', 'pve2'];
  await course.change('a resize', () => portal.cluster.resize(vmid, 40), {
    disks: [{ ...firstDisk, size: '40M' }],
  });
  await portal.wait(noticeMs);
  expect(await readRole(portal)).toBe('CLASS_BASE');
  expect(course.listCopies().map(({ node }) => node)).toEqual(['pve2', 'pve2']);
  expect(await portal.resolve(vmid, 'pve3')).toMatchObject({ reasonCode: 'NOT_ON_NODE' });
  expect(await portal.listWarnings()).toEqual([]);

  await portal.run('deleteClass', `classId: ${course.classId}, confirm: "Net"`);
  await portal.skipToNextRun();
  expect(course.listCopies()).toEqual([]);
  for (const node of nodes) expect(await portal.byName(base.name)(node)).toBeUndefined();
});

test('a container that keeps its MAC address passes a new VLAN on to its copies', async () => {
  const portal = await importAndStart('lvmthin', { guestKind: 'lxc' });
  const { cluster } = portal;
  const course = await startCourse(portal, { classInput: onTwoNodes });
  course.nodes = ['pve1', 'pve2'];
  const net0 = z.string().parse(cluster.getGuest(vmid).config['net0']).replace('tag=10', 'tag=99');
  await course.change('another VLAN', () => cluster.edit(vmid, { net0 }), { vlan: 99 });
  expect(await readRole(portal)).toBe('CLASS_BASE');
});

test.each([false, true])(
  'a container with a new MAC address can be registered again (marker: %s)',
  async (writeMarker) => {
    const portal = await importAndStart('lvmthin', { guestKind: 'lxc' });
    const { cluster } = portal;
    const course = await startCourse(portal, { classInput: onTwoNodes, writeMarker });
    await cluster.edit(vmid, { net0: 'name=eth0,bridge=vmbr0,tag=99' });
    await portal.mutate('scanCluster', 'clusterId: "lab"');
    expect(await portal.byVmid(vmid)('pve2')).toBeUndefined();

    if (writeMarker) await portal.mutate('adoptTemplate', `vmid: ${vmid}, asOriginal: true`);
    const input = `classId: ${course.classId}, vmid: ${vmid}, sourceVmid: ${original.vmid}, replicate: true`;
    await portal.run('registerClassTemplate', input);
    await portal.skipToNextRun();
    const offered = await course.getOffered('pve2');
    expect(cluster.describe(offered)).toMatchObject({ vlan: 99, disks: [firstDisk] });
    expect(course.listCopies().map((copy) => copy.vmid)).toEqual([offered.vmid]);
    expect(await portal.listWarnings()).toEqual([]);
  },
);

test('a container with a new MAC address counts as a new guest', async () => {
  const portal = await importAndStart('lvmthin', { guestKind: 'lxc' });
  const course = await startCourse(portal, { classInput: onTwoNodes });
  const copy = await course.getOffered('pve2');
  await portal.cluster.edit(vmid, { net0: 'name=eth0,bridge=vmbr0,tag=99' });
  await portal.wait(noticeMs + promisedMs);
  expect(await readRole(portal)).toBe('ORIGINAL');
  for (const node of nodes) expect(portal.cluster.describe(await course.getOffered(node)).vlan).toBe(99);
  expect(portal.cluster.describe(portal.cluster.getGuest(copy.vmid)).vlan).toBe(10);
});

test('a guest that reuses the VMID and name inherits neither the role, the order nor the copies', async () => {
  const portal = await importAndStart('lvmthin');
  const course = await startCourse(portal, { classInput: onTwoNodes });
  const copy = await course.getOffered('pve2');
  await portal.rebuild({ ...base, content: 'unrelated' });
  await portal.wait(noticeMs + promisedMs);
  expect(await readRole(portal)).toBe('ORIGINAL');
  expect(await cloneStudents(portal, vmid)).toEqual(nodes.map(() => 'unrelated'));
  expect(await portal.cloneStudent(copy.vmid, 'pve2')).toBe(firstDisk.content);
});

test('a base that was missing gets no copies until it is registered again', async () => {
  const portal = await importAndStart('lvmthin');
  const { cluster } = portal;
  const course = await startCourse(portal, { classInput: onTwoNodes, writeMarker: true });
  course.nodes = ['pve1', 'pve2'];
  const { scsi0: _disk, ...config } = cluster.getGuest(vmid).config;
  await portal.delete(await course.getOffered('pve2'));
  await portal.delete(base);
  await portal.wait(noticeMs);
  const disks = [{ key: 'scsi0', storage: portal.storage, size: firstDisk.size, image: firstDisk.content }];
  await cluster.control({ do: 'add-guest', guest: { ...base, template: true, config, disks } });
  await portal.skipToNextRun();
  expect(course.listCopies()).toEqual([]);

  const input = `classId: ${course.classId}, vmid: ${vmid}, sourceVmid: ${original.vmid}, replicate: true`;
  await portal.run('registerClassTemplate', input);
  await course.expectStudents('after the new registration');
});

test('two bases with one name each give their own content, also during a gap', async () => {
  const portal = await importAndStart('zfs');
  const course = await startCourse(portal);
  const next = { ...base, vmid: 411, node: 'pve2', material: 'week 2', replicate: true };
  await portal.makeBase({ classId: course.classId, sourceVmid: original.vmid }, next);
  await portal.delete(await course.getOffered('pve2'));
  await portal.mutate('scanCluster', 'clusterId: "lab"');
  expect(await portal.resolve(vmid, 'pve2')).toMatchObject({ vmid: null, reasonCode: 'NOT_CLONEABLE' });

  await portal.wait(promisedMs);
  expect(await cloneStudents(portal, vmid)).toEqual(nodes.map(() => firstDisk.content));
  expect(await cloneStudents(portal, next.vmid)).toEqual(nodes.map(() => `${original.content} + week 2`));
});

test('one copy stays if a base is restored from a backup and registered again', async () => {
  const portal = await importAndStart('lvmthin');
  const course = await startCourse(portal, { classInput: onTwoNodes });
  const old = await course.getOffered('pve2');
  const vmgenid = '00000000-0000-4000-8000-000000000009';
  await portal.cluster.control({ do: 'set-guest', vmid, config: { vmgenid } });
  await portal.cluster.control({ do: 'restore-guest', vmid });
  const input = `classId: ${course.classId}, vmid: ${vmid}, sourceVmid: ${original.vmid}, replicate: true`;
  await portal.run('registerClassTemplate', input);
  await portal.skipToNextRun();
  const offered = await course.getOffered('pve2');
  expect(course.listCopies().map((copy) => copy.vmid)).toEqual([old.vmid, offered.vmid]);
});

test("a base with an original's name neither changes that original nor takes its place", async () => {
  const portal = await importAndStart('lvmthin');
  const { cluster } = portal;
  const lookups = [
    portal.byName(original.name),
    portal.byVmid(original.vmid),
    portal.byNodesRoute(original.vmid),
    portal.byListRoute(`/api/templates/by-name/${original.name}`),
  ];
  const readAnswers = () => Promise.all(lookups.flatMap((lookUp) => nodes.map((node) => lookUp(node))));
  const readStats = () =>
    portal.query(
      '{ result: stats { originalTemplates replicaTemplates replicaBytes previousImageBytes } }',
      z.unknown(),
    );
  await portal.wait(promisedMs);
  const guests = cluster.listGuests();
  const before = { answers: await readAnswers(), stats: await readStats() };
  expect(before.answers).not.toContain(undefined);

  const sourceVmid = original.vmid;
  const { databaseId: classId } = await portal.createClass(`name: "Net", sourceVmid: ${sourceVmid}`);
  const namesake = { ...base, name: original.name, material: 'week 1', replicate: true };
  await portal.makeBase({ classId, sourceVmid }, namesake);
  await cluster.resize(vmid, 40);
  await portal.wait(noticeMs + promisedMs);
  expect({ answers: await readAnswers(), stats: await readStats() }).toEqual(before);
  expect(guests.map((guest) => cluster.getGuest(guest.vmid))).toEqual(guests);
  const names = guests.map(({ name }) => name);
  const others = cluster.listGuests().filter(({ name }) => names.includes(name));
  expect(others.map((guest) => guest.vmid).filter((other) => other !== vmid)).toEqual(
    guests.map((guest) => guest.vmid),
  );

  await portal.delete(original);
  await portal.skipToNextRun();
  const remaining = [undefined, ...guests.map((guest) => guest.vmid)];
  for (const answer of await Promise.all(nodes.map(portal.byName(original.name))))
    expect(remaining).toContain(answer);
  expect(await cloneStudents(portal, vmid)).toEqual(nodes.map(() => firstDisk.content));
});

test('one copy stays if a node that is off hides that a base was restored', async () => {
  const portal = await importAndStart('lvmthin');
  const { cluster } = portal;
  const course = await startCourse(portal, { classInput: onTwoNodes });
  const old = await course.getOffered('pve2');
  await cluster.control({ do: 'fault-on', fault: { kind: 'node-off', node: 'pve3' } });
  await portal.wait(noticeMs);
  const vmgenid = '00000000-0000-4000-8000-000000000009';
  await cluster.control({ do: 'set-guest', vmid, config: { vmgenid } });
  await cluster.control({ do: 'restore-guest', vmid });
  await cluster.control({ do: 'move-guest', vmid, node: 'pve2' });
  await cluster.control({ do: 'broadcast' });
  const input = `classId: ${course.classId}, vmid: ${vmid}, sourceVmid: ${original.vmid}, replicate: true`;
  await portal.run('registerClassTemplate', input);
  await portal.skipToNextRun();
  const offered = await course.getOffered('pve1');
  expect(course.listCopies().map((copy) => copy.vmid)).toEqual([old.vmid, offered.vmid]);
});
