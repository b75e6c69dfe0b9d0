/** A class loses its base while a server with default settings is running. */
import { expect, test } from 'vitest';
import { base, noticeMs, startCourse } from './support/course.ts';
import type { Portal } from './support/portal.ts';
import { importAndStart, original, startSite } from './support/site.ts';

const sites = [
  ['lvmthin', 'qemu'],
  ['zfs', 'lxc'],
  ['shared', 'qemu'],
  ['shared', 'lxc'],
] as const;
const warning = {
  severity: 'WARNING',
  code: 'CLASS_BASE_MISSING',
  message: expect.stringMatching(/"Net".*net-base \(410\)/),
};

async function waitOneDay(portal: Portal): Promise<void> {
  await portal.wait(noticeMs);
  await portal.skipToNextRun({ days: 1 });
}

test.each(sites)(
  'a deleted base is announced until its class is deleted (%s, %s)',
  async (kind, guestKind) => {
    const { portal, prisma } = await startSite(kind, { guestKind });
    const { classId } = await startCourse(portal);
    await portal.delete(base);
    await portal.wait(noticeMs);
    await portal.skipToNextRun();
    expect(await portal.listWarnings()).toEqual([]);

    await waitOneDay(portal);
    expect(await portal.listWarnings()).toEqual([warning]);
    await portal.skipToNextRun();
    const events = await prisma.hubEvent.findMany({ where: { kind: 'PROBLEM_OPENED' } });
    expect(JSON.stringify(events)).toContain(warning.code);

    await portal.run('deleteClass', `classId: ${classId}, confirm: "Net"`);
    expect(await portal.listWarnings()).toEqual([]);
  },
);

test.each(sites)('a reopened base is reported until it is registered (%s, %s)', async (kind, guestKind) => {
  const portal = await importAndStart(kind, { guestKind });
  const course = await startCourse(portal, { classInput: 'nodes: ["pve1", "pve2"]' });
  await portal.cluster.control({ do: 'set-guest', vmid: base.vmid, config: { template: null } });
  await portal.skipToNextRun();
  await portal.install(base, 'week 2');
  // Proxmox refuses to convert a container whose volume is a base volume already.
  await portal.cluster.control({ do: 'set-guest', vmid: base.vmid, config: { template: '1' } });
  await waitOneDay(portal);
  expect(await portal.listWarnings()).toEqual([warning]);

  const input = `classId: ${course.classId}, vmid: ${base.vmid}, sourceVmid: ${original.vmid}, replicate: true`;
  await portal.run('registerClassTemplate', input);
  await waitOneDay(portal);
  expect(await portal.listWarnings()).not.toContainEqual(warning);
  const offered = await course.getOffered('pve2');
  expect(portal.cluster.describe(offered).disks).toMatchObject([
    { content: expect.stringContaining('week 2') },
  ]);
});

test.each(['zfs', 'shared'] as const)('a container with a new MAC address is reported (%s)', async (kind) => {
  const portal = await importAndStart(kind, { guestKind: 'lxc' });
  await startCourse(portal);
  await portal.cluster.edit(base.vmid, { net0: 'name=eth0,bridge=vmbr0,tag=20' });
  await waitOneDay(portal);
  expect(await portal.listWarnings()).toEqual([warning]);
});

test.each(['lvmthin', 'shared'] as const)("last week's base may be deleted (%s)", async (kind) => {
  const portal = await importAndStart(kind);
  const { classId } = await startCourse(portal);
  const next = { vmid: 411, name: 'net-week-2', node: 'pve1', material: 'week 2', replicate: true };
  await portal.makeBase({ classId, sourceVmid: original.vmid }, next);
  await portal.delete(base);
  await waitOneDay(portal);
  expect(await portal.listWarnings()).toEqual([]);

  await portal.mutate('adoptTemplate', `clusterId: "lab", vmid: ${next.vmid}, asOriginal: true`);
  await waitOneDay(portal);
  expect(await portal.listWarnings()).toEqual([]);
});
