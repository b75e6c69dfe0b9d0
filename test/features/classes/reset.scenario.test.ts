import { describe, expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { formatCloneState, readCloneState } from '../../../src/guests/step-state.ts';
import { addLeftoverVolumes } from '../../../src/guests/volumes.ts';
import { listClusterResources } from '../../../src/proxmox/endpoints/cluster-resources.ts';
import { roles } from '../../../src/proxmox/privileges.ts';
import { logIn, runShell } from '../../support/pveum.ts';
import { openClassEnvironment } from './support/class-environment.ts';
import { clusterId, user } from './support/class-world.ts';

const vm = {
  type: 'qemu',
  key: 'scsi0',
  storage: 'thin',
  config: { net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0' },
} as const;
const container = {
  type: 'lxc',
  key: 'rootfs',
  storage: 'thin',
  config: { net0: 'name=eth0,bridge=vmbr0,hwaddr=BC:24:11:00:00:01' },
} as const;
const sources = [vm, container, { ...vm, storage: 'thick' }] as const;

/** Deploys two students and grants anna@pve access to the first guest by hand. */
async function openClass({ type, key, storage, config }: (typeof sources)[number] = vm) {
  const room = await openClassEnvironment({ nodes: 2 });
  onTestFinished(() => room.close());
  const { classes, simulator, store } = room;
  const disks = [{ key, storage, size: '1G', data: '1M' }];
  await simulator.control({
    do: 'add-guest',
    guest: { vmid: 9001, node: 'pve1', name: 'lab', template: true, type, config, disks },
  });
  await simulator.control({ do: 'broadcast' });
  await room.drive(room.replicator.scan(clusterId));
  const { id: classId } = await room.drive(
    classes.createClass({ name: 'Linux', clusterId, sourceVmid: 9001, students: 2, teacherMachine: false }),
  );
  const request = { classId, trigger: 'MUTATION' } as const;
  const deploy = () => room.finish(classes.deployClass({ ...request, allowFullClones: true }));
  await deploy();
  const find = (number: number) => room.guests().find(({ name }) => name === `Linux-${number}`);
  const vmid = find(1)?.vmid ?? 0;
  await simulator.control({ do: 'set-user', user: { id: 'anna@pve' } });
  await simulator.control({
    do: 'set-acl',
    acl: { path: `/vms/${vmid}`, id: 'anna@pve', role: 'PVEVMUser' },
  });
  return {
    ...room,
    vmid,
    find,
    deploy,
    reset: (...numbers: number[]) => room.finish(classes.resetStudents({ ...request, numbers })),
    add: (count: number) => room.finish(classes.addStudents({ ...request, count })),
    listWarnings: (runId: number) =>
      store.prisma.replicationStep.findMany({ where: { runId, errorCode: { not: null } } }),
    identify: (number: number) => ({
      vmid: find(number)?.vmid,
      net0: find(number)?.config['net0'],
      acl: simulator.state().clusters[0]?.acl.filter(({ path }) => path === `/vms/${find(number)?.vmid}`),
    }),
    /** Limits the account to the standard role and the given privileges. */
    restrict: async (...more: string[]) => {
      await simulator.control({
        do: 'set-role',
        role: { id: 'Hub', privileges: [...roles.TemplateHub, ...more] },
      });
      await simulator.control({ do: 'set-acl', acl: { path: '/vms', id: user, role: 'Hub' } });
    },
  };
}

describe('a reset', () => {
  it.each(sources)('preserves the identity of a $type guest on $storage', async (source) => {
    const { simulator, vmid, identify, find, reset } = await openClass(source);
    const before = [1, 2].map(identify);
    for (const description of ['first attempt', 'second attempt']) {
      await simulator.control({ do: 'set-guest', vmid, running: true, config: { description } });
      expect((await reset(1, 2)).outcome).toBe('SUCCEEDED');
      expect([1, 2].map(identify)).toEqual(before);
      expect(find(1)?.config['description']).not.toContain(description);
    }
  });

  it('keeps a pool membership that was added by hand', async () => {
    const { simulator, vmid, reset, drive, client } = await openClass();
    await simulator.control({ do: 'set-pool', pool: { id: 'lab-pool', guests: [vmid] } });
    await reset(1);
    expect((await drive(listClusterResources(client))).guests).toContainEqual(
      expect.objectContaining({ vmid, pool: 'lab-pool' }),
    );
  });

  it.each([
    { kind: 'task-fails', type: 'qmclone', message: 'clone failed: out of luck' },
    { kind: 'refuse', method: 'PUT', path: '/access/acl', status: 403, reason: 'Permission check failed' },
  ] as const)('is completed by the next deployment after a $kind fault', async (fault) => {
    const { simulator, store, identify, reset, deploy } = await openClass();
    const before = identify(1);
    await simulator.control({ do: 'fault-on', fault });
    await reset(1);
    expect(await store.prisma.class.findMany()).toMatchObject([{ state: 'DEGRADED' }]);
    await simulator.control({ do: 'fault-off' });
    await deploy();
    expect(identify(1)).toEqual(before);
  });

  it('replaces a base template whose disk is missing', async () => {
    const { simulator, store, guests, vmid, identify, reset } = await openClass();
    const before = identify(1);
    const { baseVmid, node } = await store.prisma.classMachine.findFirstOrThrow({ where: { vmid } });
    const name = `base-${baseVmid}-disk-0`;
    await simulator.control({ do: 'remove-volume', storage: 'thin', name, node: node ?? '' });
    expect((await reset(1)).outcome).toBe('SUCCEEDED');
    expect(identify(1)).toEqual(before);
    expect(guests().map((guest) => guest.vmid)).not.toContain(baseVmid);
  });

  it('withdraws the cleanup commands that would delete a disk of the new guest', async () => {
    const { store, vmid, find, reset } = await openClass();
    const stale = { clusterId, vmid, node: find(1)?.node ?? '', volume: `thin:vm-${vmid}-disk-0` };
    const others = [
      { ...stale, node: `${stale.node}0` },
      { ...stale, vmid: vmid * 10, node: 'elsewhere', volume: `thin:vm-${vmid}0-disk-0` },
    ];
    const step = await store.prisma.replicationStep.findFirstOrThrow();
    const where = { id: step.id };
    const state = addLeftoverVolumes(readCloneState(step), [stale, ...others]);
    const data = { errorMessage: state.advice?.['leftVolumes'], parameters: formatCloneState(state) };
    await store.prisma.replicationStep.update({ where, data });
    await reset(1);
    const updated = await store.prisma.replicationStep.findUniqueOrThrow({ where });
    expect(readCloneState(updated).leftVolumes).toEqual(others);
  });

  it('is completed by the next deployment if the VMID was taken before the deletion was recorded', async () => {
    const { simulator, vmid, identify, reset, deploy, guests } = await openClass();
    const { net0 } = identify(1);
    const fault = { kind: 'task-fails', type: 'qmdestroy', message: 'out of luck' } as const;
    await simulator.control({ do: 'fault-on', fault });
    await reset(1);
    await simulator.control({ do: 'remove-guest', vmid });
    await simulator.control({ do: 'add-guest', guest: { vmid, node: 'pve1', name: 'unrelated' } });
    await deploy();
    expect(identify(1)).toMatchObject({ net0, acl: [{ id: 'anna@pve' }] });
    expect(guests()).toContainEqual(expect.objectContaining({ vmid, name: 'unrelated' }));
  });

  it('can be repeated after it failed to delete a guest whose notes were edited', async () => {
    const { simulator, vmid, identify, reset } = await openClass();
    const before = identify(1);
    await simulator.control({ do: 'set-guest', vmid, config: { description: 'my notes' } });
    const fault = { kind: 'task-fails', type: 'qmdestroy', message: 'out of luck' } as const;
    await simulator.control({ do: 'fault-on', fault });
    await reset(1);
    await simulator.control({ do: 'fault-off' });
    expect((await reset(1)).outcome).toBe('SUCCEEDED');
    expect(identify(1)).toEqual(before);
  });

  it('uses a new VMID if another guest has taken the old VMID', async () => {
    const { simulator, identify, reset, listWarnings, vmid } = await openClass();
    const { net0 } = identify(1);
    await simulator.control({ do: 'fault-on', fault: { kind: 'vmid-taken', times: 1 } });
    expect(await listWarnings((await reset(1)).id)).toMatchObject([{ errorCode: 'VMID_CHANGED' }]);
    expect(identify(1)).toMatchObject({ vmid: vmid + 2, net0, acl: [{ id: 'anna@pve' }] });
  });

  it('is rejected until the privileges in the suggested command are granted', async () => {
    const { restrict, reset, identify, simulator, vmid, drive } = await openClass();
    const before = identify(1);
    await simulator.control({ do: 'set-guest', vmid, running: true });
    await restrict();
    const error: unknown = await reset(1).catch((cause: unknown) => cause);
    const { commands } = z
      .object({ code: z.literal('PRIVILEGE_MISSING'), commands: z.array(z.string()) })
      .parse(error);
    await simulator.control({ do: 'set-user', user: { id: 'root@pam', password: 'secret' } });
    const asRoot = await drive(logIn({ simulator }));
    for (const command of commands) expect(await drive(runShell(command, asRoot))).toMatchObject({ code: 0 });
    expect((await reset(1)).outcome).toBe('SUCCEEDED');
    // The commands create the student role, which replaces `PVEVMUser` on Proxmox VE 9.
    const acl = before.acl?.map((entry) => ({ ...entry, role: 'TemplateHubStudent' }));
    expect(identify(1)).toEqual({ ...before, acl });
  });

  it('changes nothing if one of the guests cannot be deleted', async () => {
    const { simulator, vmid, reset, guests } = await openClass();
    await simulator.control({ do: 'set-guest', vmid, running: true, ha: 'started' });
    const before = guests();
    await expect(reset(1, 2)).rejects.toMatchObject({ code: 'RESET_BLOCKED' });
    expect(guests()).toEqual(before);
  });

  it('does not delete another guest that has the same VMID and name', async () => {
    const { simulator, vmid, reset } = await openClass();
    await simulator.control({ do: 'remove-guest', vmid });
    await simulator.control({ do: 'add-guest', guest: { vmid, node: 'pve1', name: 'Linux-1' } });
    await expect(reset(1)).rejects.toMatchObject({ code: 'NOT_MANAGED' });
  });
});

describe('a deployment', () => {
  it('assigns ascending VMIDs and skips the VMID of a removed student', async () => {
    const { simulator, store, vmid, add, find } = await openClass();
    await simulator.control({ do: 'remove-guest', vmid: vmid + 1 });
    await store.prisma.classMachine.deleteMany({ where: { number: 2 } });
    await add(3);
    expect([2, 3, 4].map((number) => find(number)?.vmid)).toEqual([vmid + 2, vmid + 3, vmid + 4]);
  });

  it('grants access to the Proxmox users in the roster', async () => {
    const { simulator, store, vmid, deploy, identify, listWarnings, restrict } = await openClass();
    for (const [index, proxmoxUser] of ['nobody@pve', 'anna@pve'].entries()) {
      await simulator.control({ do: 'remove-guest', vmid: vmid + index });
      await store.prisma.classMachine.updateMany({ where: { number: index + 1 }, data: { proxmoxUser } });
    }
    await restrict();
    await expect(deploy()).rejects.toMatchObject({ code: 'PRIVILEGE_MISSING' });
    await restrict('Permissions.Modify');
    expect(await listWarnings((await deploy()).id)).toMatchObject([
      { vmid, phase: 'DONE', errorCode: 'ACCESS_NOT_GRANTED' },
    ]);
    expect(identify(2)).toMatchObject({ vmid: vmid + 1, acl: [{ id: 'anna@pve', role: 'PVEVMUser' }] });
  });
});
