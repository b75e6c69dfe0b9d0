import { describe, expect, it, onTestFinished } from 'vitest';
import type { CreateClassInput, ResetStudentsInput } from '../../../src/features/classes/input.ts';
import { openClassEnvironment } from './support/class-environment.ts';
import { clusterId, unmanagedVmid, user } from './support/class-world.ts';

const address = 'ip=127.0.5.10/24,gw=127.0.5.1';
const sources = {
  qemu: { key: 'scsi0', config: { net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0', ipconfig0: address } },
  lxc: { key: 'rootfs', config: { net0: `name=eth0,bridge=vmbr0,hwaddr=BC:24:11:00:00:01,${address}` } },
};

/** Deploys a teacher and two students from a template with a static address. */
async function openClass(input: Partial<CreateClassInput>, type: keyof typeof sources = 'qemu') {
  const room = await openClassEnvironment({ nodes: 1 });
  onTestFinished(() => room.close());
  const { classes, simulator, drive, finish } = room;
  const { key, config } = sources[type];
  const disks = [{ key, storage: 'thin', size: '1G', data: '1M' }];
  const guest = { vmid: 9001, node: 'pve1', name: 'lab', template: true, type, config, disks };
  await simulator.control({ do: 'add-guest', guest });
  await simulator.control({ do: 'set-user', user: { id: 'ada@pve', groups: ['staff'] } });
  await simulator.control({ do: 'broadcast' });
  await drive(room.replicator.scan(clusterId));
  const spec = { name: 'Linux', clusterId, sourceVmid: 9001, students: 2, ...input };
  const { id: classId } = await drive(classes.createClass(spec));
  const request = { classId, trigger: 'MUTATION' } as const;
  const { plan } = await drive(classes.deployClass({ ...request, dryRun: true }));
  await finish(classes.deployClass(request));
  return {
    ...room,
    request,
    plan,
    machines: () =>
      room
        .guests()
        .filter(({ name, template }) => name?.startsWith('Linux') && !template)
        .toSorted((left, right) => left.vmid - right.vmid),
    acl: () =>
      (simulator.state().clusters[0]?.acl ?? [])
        .filter(({ path }) => path !== '/')
        .map(({ path, id }) => `${path} ${id}`)
        .sort(),
    reset: (more: Partial<ResetStudentsInput>) => finish(classes.resetStudents({ ...request, ...more })),
    setAccess: (teacherAccess: string) => drive(classes.updateClass({ classId, teacherAccess })),
  };
}

describe("the teacher's access", () => {
  it('covers the managed VMs until the class is deleted, and can be moved', async () => {
    const room = await openClass({ teacherAccess: 'ada@pve' });
    const { classes, simulator, request, acl, machines, finish } = room;
    const expectAccess = (id: string) =>
      expect(acl()).toEqual(machines().map(({ vmid }) => `/vms/${vmid} ${id}`));
    expect(machines()).toHaveLength(3);
    expectAccess('ada@pve');

    const vmid = machines().at(-1)?.vmid ?? 0;
    await simulator.control({ do: 'remove-guest', vmid });
    await simulator.control({ do: 'add-guest', guest: { vmid, node: 'pve1', name: 'unrelated' } });
    await room.drive(classes.attachMachine({ classId: request.classId, vmid: unmanagedVmid }));
    await room.setAccess('staff');
    expectAccess('staff');

    await finish(classes.addStudents({ ...request, count: 1 }));
    await room.reset({ numbers: [1], teacher: true });
    expectAccess('staff');
    await finish(classes.deleteClass(request));
    expect(acl()).toEqual([]);
  });

  it("is independent of the same user's access as a student", async () => {
    const { classes, request, drive, acl, machines, setAccess } = await openClass({
      teacherAccess: 'ada@pve',
    });
    const setUser = (number: number, proxmoxUser: string) =>
      drive(classes.updateStudent({ classId: request.classId, number, proxmoxUser }));
    await setUser(1, 'ada@pve');
    await setUser(1, '');
    expect(acl()).toHaveLength(3);
    await setUser(2, 'ada@pve');
    await setAccess('');
    expect(acl()).toEqual([`/vms/${machines()[2]?.vmid} ada@pve`]);
  });

  it('is refused for unknown names, and never restricts the account of Template Hub', async () => {
    const { simulator, acl, setAccess } = await openClass({ teacherAccess: user });
    await simulator.control({
      do: 'set-user',
      user: { id: user, password: 'correct horse', groups: ['staff'] },
    });
    for (const id of [
      'nobody@pve',
      'nobody',
      'staff',
      'ada@pve,root@pam',
      `ada@pve;${user}`,
      `${user}!token`,
    ])
      await expect(setAccess(id)).rejects.toMatchObject({ code: 'INVALID_INPUT', field: ['teacherAccess'] });
    await setAccess(user);
    expect(acl()).toEqual([]);
  });

  it('never restricts an administrator, who can also be a student or in the group', async () => {
    const { classes, simulator, request, acl, setAccess, drive, finish } = await openClass({});
    await simulator.control({ do: 'set-acl', acl: { path: '/', id: 'ada@pve', role: 'Administrator' } });
    await expect(setAccess('staff')).rejects.toMatchObject({ code: 'INVALID_INPUT' });
    await setAccess('ada@pve');
    await drive(classes.updateStudent({ classId: request.classId, number: 1, proxmoxUser: 'ada@pve' }));
    const run = await finish(classes.addStudents({ ...request, roster: `Hub,${user}` }));
    expect(run.outcome).toBe('SUCCEEDED');
    expect(acl()).toEqual([]);
  });
});

describe('a reset of the whole class', () => {
  it.each(['qemu', 'lxc'] as const)('keeps the identity and power state of each %s guest', async (type) => {
    const room = await openClass({ start: true, dhcp: true }, type);
    const { simulator, machines, reset } = room;
    const describeAll = () =>
      machines().map(({ vmid, name, running, config }) => [vmid, name, running, config['net0']]);
    for (const [index, { vmid }] of machines().entries())
      await simulator.control({ do: 'set-guest', vmid, running: index !== 1, config: { cores: '3' } });
    const before = describeAll();
    const input = { all: true, teacher: true, mustConfirm: true };
    await expect(reset(input)).rejects.toMatchObject({
      code: 'CONFIRMATION_NEEDED',
      message: expect.stringMatching(/teacher.*Linux-1.*Linux-2/) as unknown,
    });
    expect((await reset({ ...input, confirm: 'Linux' })).outcome).toBe('SUCCEEDED');
    expect(describeAll()).toEqual(before);
    expect(room.plan.warnings).toEqual([]);
    for (const { config } of machines()) {
      expect(config['cores']).not.toBe('3');
      expect(config['ipconfig0'] ?? config['net0']).toContain('ip=dhcp');
    }
    await room.drive(room.replicator.scan(clusterId));
    const bases = await room.store.prisma.template.findMany({ where: { isClassTemplate: true } });
    expect(bases).toMatchObject([{ state: 'PRESENT' }]);
  });

  it('gives every VM the latest publication, with DHCP in place of its static address', async () => {
    const room = await openClass({ teacherAccess: 'staff' });
    const { simulator, classes, request, machines, finish, drive } = room;
    const vmid = machines()[0]?.vmid ?? 0;
    await simulator.control({ do: 'set-guest', vmid, config: { cores: '3', ipconfig1: 'ip6=::1/64' } });
    const { plan } = await drive(classes.publishClass({ ...request, dryRun: true }));
    expect(plan.warnings).toContainEqual(expect.stringContaining('::1/64'));
    await finish(classes.publishClass({ ...request, confirm: 'Linux' }));
    await simulator.control({ do: 'set-guest', vmid, config: { cores: '4' } });
    await drive(classes.updateClass({ classId: request.classId, dhcp: true }));
    const before = room.acl();
    expect((await room.reset({ all: true, teacher: true })).outcome).toBe('SUCCEEDED');
    const config = { cores: '3', ipconfig0: 'ip=dhcp', ipconfig1: 'ip6=dhcp' };
    expect(machines()).toMatchObject([{ vmid, config }, { config }, { config }]);
    expect(room.acl()).toEqual(before);
    expect((await finish(classes.publishClass({ ...request, confirm: 'Linux' }))).outcome).toBe('SUCCEEDED');
  });

  it('starts a running teacher VM again when a deployment completes the reset', async () => {
    const { simulator, classes, request, machines, reset, finish, plan } = await openClass({});
    expect(plan.warnings).toEqual([expect.stringContaining('127.0.5.10/24')]);
    const vmid = machines()[0]?.vmid ?? 0;
    await simulator.control({ do: 'set-guest', vmid, running: true });
    await simulator.control({
      do: 'fault-on',
      fault: { kind: 'task-fails', type: 'qmclone', message: 'out of luck' },
    });
    expect((await reset({ teacher: true })).outcome).not.toBe('SUCCEEDED');
    await simulator.control({ do: 'fault-off' });
    await finish(classes.deployClass(request));
    expect(machines()).toMatchObject([{ vmid, running: true }, { running: false }, { running: false }]);
  });
});
