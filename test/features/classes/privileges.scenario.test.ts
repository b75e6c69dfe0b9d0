import { expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { checkStudentRole } from '../../../src/features/doctor/checks/student-role.ts';
import { readClassFailures } from '../../../src/features/status/class-failures.ts';
import { existsIn, roles } from '../../../src/proxmox/privileges.ts';
import { logIn, runShell } from '../../support/pveum.ts';
import { openClassEnvironment } from './support/class-environment.ts';
import { clusterId, original, user } from './support/class-world.ts';

test('a deployment reports all obstacles, and its commands grant everything that a class needs', async () => {
  const room = await openClassEnvironment({ nodes: 1, version: '9.2.11', storage: 'thin' });
  onTestFinished(() => room.close());
  const { classes, simulator, drive, finish } = room;
  await simulator.control({ do: 'set-user', user: { id: 'root@pam', password: 'secret' } });
  await simulator.control({ do: 'set-user', user: { id: 'anna@pve' } });
  await simulator.control({ do: 'set-role', role: { id: 'TemplateHub', privileges: roles.TemplateHub } });
  const asRoot = await drive(logIn(room));
  await drive(asRoot('PUT', '/access/acl', { path: '/', users: user, roles: 'TemplateHub' }));
  await drive(asRoot('PUT', '/access/acl', { path: '/', users: user, roles: 'Administrator', delete: '1' }));
  const settings = { roster: 'Anna,anna@pve', snapshot: 'clean', start: true, teacherMachine: false };
  const { id: classId } = await drive(
    classes.createClass({ name: 'Linux', clusterId, sourceVmid: original, pool: 'lab-pool', ...settings }),
  );
  const request = { classId, trigger: 'MUTATION' } as const;
  await drive(asRoot('DELETE', '/pools/lab-pool', {}));
  await drive(asRoot('POST', '/pools', { poolid: 'other' }));

  const error: unknown = await drive(classes.deployClass(request)).catch((cause: unknown) => cause);
  expect(error).toMatchObject({ code: 'POOL_NOT_FOUND', message: expect.stringContaining('VM.Snapshot') });
  for (const command of z.object({ commands: z.array(z.string()) }).parse(error).commands)
    expect(await drive(runShell(command, asRoot))).toMatchObject({ code: 0 });
  await drive(asRoot('POST', '/pools', { poolid: 'lab-pool' }));

  expect((await finish(classes.deployClass(request))).outcome).toBe('SUCCEEDED');
  expect((await finish(classes.resetStudents({ ...request, numbers: [1] }))).outcome).toBe('SUCCEEDED');
  expect(simulator.state().clusters[0]?.acl).toContainEqual(
    expect.objectContaining({ id: 'anna@pve', role: 'TemplateHubStudent' }),
  );
  expect(JSON.stringify(error, ['message', 'commands'])).not.toMatch(/GuestAgent\.File|PVEVMUser/);
  for (const action of ['START', 'SHUTDOWN'] as const) await drive(classes.setPower({ classId, action }));
  expect(room.guests().filter(({ running }) => running)).toEqual([]);
});

test('an account with PVEVMUser keeps working, and works without file access after the suggested commands', async () => {
  const room = await openClassEnvironment({ nodes: 1, version: '9.2.11', storage: 'thin' });
  onTestFinished(() => room.close());
  const { classes, simulator, drive, finish } = room;
  await simulator.control({ do: 'set-user', user: { id: 'root@pam', password: 'secret' } });
  for (const id of ['anna@pve', 'ben@pve']) await simulator.control({ do: 'set-user', user: { id } });
  for (const id of ['TemplateHub', 'TemplateHubClasses'] as const)
    await simulator.control({ do: 'set-role', role: { id, privileges: roles[id] } });
  for (const role of ['TemplateHub', 'TemplateHubClasses', 'PVEVMUser'])
    await simulator.control({ do: 'set-acl', acl: { path: '/', id: user, role } });
  await simulator.control({ do: 'remove-acl', acl: { path: '/', id: user, role: 'Administrator' } });
  const settings = { roster: 'Anna,anna@pve', teacherMachine: false };
  const { id: classId } = await drive(
    classes.createClass({ name: 'Linux', clusterId, sourceVmid: original, ...settings }),
  );
  const request = { classId, trigger: 'MUTATION' } as const;
  expect((await finish(classes.deployClass(request))).outcome).toBe('SUCCEEDED');
  const listHolders = (name: string) =>
    simulator
      .state()
      .clusters[0]?.acl?.flatMap(({ id, role }) => (role === name ? id : []))
      .toSorted();
  expect(listHolders('PVEVMUser')).toEqual(['anna@pve', user]);

  const { vmid } = await room.store.prisma.classMachine.findFirstOrThrow();
  const check = () => drive(checkStudentRole(room.client, [vmid ?? 0], '9.2.11'));
  const asRoot = await drive(logIn(room));
  for (const command of (await check())[0]?.commands ?? [])
    expect(await drive(runShell(command, asRoot))).toMatchObject({ code: 0 });
  expect([await check(), listHolders('PVEVMUser')]).toEqual([[], []]);

  await simulator.control({ do: 'set-acl', acl: { path: `/vms/${vmid}`, id: 'ben@pve', role: 'PVEVMUser' } });
  expect((await finish(classes.resetStudents({ ...request, numbers: [1] }))).outcome).toBe('SUCCEEDED');
  expect(listHolders('TemplateHubStudent')).toEqual(['anna@pve', 'ben@pve', user]);
});

test.each(['8.4.1', '9.2.11'])(
  'the documented roles allow publishing, group access and DHCP on %s',
  async (version) => {
    const room = await openClassEnvironment({ nodes: 2, version, storage: 'thin' });
    onTestFinished(() => room.close());
    const { classes, simulator, drive, finish } = room;
    const config = { net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0', ipconfig0: 'ip=127.0.5.10/24' };
    await simulator.control({ do: 'set-guest', vmid: original, config });
    for (const id of ['TemplateHub', 'TemplateHubClasses', 'TemplateHubStudent'] as const) {
      const privileges = roles[id].filter((name) => existsIn(version, name));
      await simulator.control({ do: 'set-role', role: { id, privileges } });
      await simulator.control({ do: 'set-acl', acl: { path: '/', id: user, role: id } });
    }
    await simulator.control({ do: 'remove-acl', acl: { path: '/', id: user, role: 'Administrator' } });
    const settings = { students: 2, teacherAccess: 'staff', dhcp: true, pool: 'lab-pool' };
    const { id: classId } = await drive(
      classes.createClass({ name: 'Linux', clusterId, sourceVmid: original, ...settings }),
    );
    const request = { classId, trigger: 'MUTATION' } as const;
    const machines = () => room.guests().filter(({ vmid, template }) => vmid >= 10_000 && !template);

    expect((await finish(classes.deployClass({ ...request, teacherOnly: true }))).outcome).toBe('SUCCEEDED');
    const vmid = machines()[0]?.vmid ?? 0;
    await simulator.control({
      do: 'set-guest',
      vmid,
      running: true,
      config: { ipconfig0: config.ipconfig0 },
    });
    expect((await finish(classes.publishClass({ ...request, confirm: 'Linux' }))).outcome).toBe('SUCCEEDED');
    expect((await finish(classes.resetStudents({ ...request, all: true, teacher: true }))).outcome).toBe(
      'SUCCEEDED',
    );
    expect(machines().map((guest) => guest.config['ipconfig0'])).toEqual(['ip=dhcp', 'ip=dhcp', 'ip=dhcp']);
    expect(machines().filter(({ running }) => running)).toMatchObject([{ vmid }]);
    expect(simulator.state().clusters[0]?.acl.filter(({ id }) => id === 'staff')).toHaveLength(3);
    expect((await finish(classes.deleteClass(request))).outcome).toBe('SUCCEEDED');
  },
);

const withoutAudit = roles.TemplateHub.filter((name) => name !== 'Pool.Audit');

/** Opens a cluster without pools, in which the account has the given privileges on the given paths. */
async function openWithoutPools(privileges: readonly string[], paths: readonly string[]) {
  const room = await openClassEnvironment({ nodes: 1, version: '9.2.11', storage: 'thin' });
  onTestFinished(() => room.close());
  const { classes, simulator, drive } = room;
  await simulator.control({ do: 'set-user', user: { id: 'root@pam', password: 'secret' } });
  const asRoot = await drive(logIn(room));
  await drive(asRoot('DELETE', '/pools/lab-pool', {}));
  await simulator.control({ do: 'set-role', role: { id: 'Hub', privileges: [...privileges] } });
  await simulator.control({ do: 'set-role', role: { id: 'Read', privileges: ['Sys.Audit', 'VM.Audit'] } });
  for (const acl of [{ path: '/', role: 'Read' }, ...paths.map((path) => ({ path, role: 'Hub' }))])
    await simulator.control({ do: 'set-acl', acl: { ...acl, id: user } });
  await simulator.control({ do: 'remove-acl', acl: { path: '/', id: user, role: 'Administrator' } });
  const input = { name: 'Linux', clusterId, sourceVmid: original, students: 1, pool: 'lab-pol' };
  const { id: classId } = await drive(classes.createClass(input));
  return { room, input, request: { classId, trigger: 'MUTATION' } as const };
}

test.for([
  ['can see every pool', roles.TemplateHub, ['/']],
  ['is restricted to another pool', withoutAudit, [`/vms/${original}`, '/pool/lab', '/storage', '/sdn']],
] as const)('a mistyped pool is refused if no pool is listed and the account %s', async ([, held, paths]) => {
  const { room, input, request } = await openWithoutPools(held, paths);
  const refusal = { code: 'POOL_NOT_FOUND', field: ['pool'] };
  await expect(room.drive(room.classes.previewClass({ ...input, name: 'Unix' }))).rejects.toMatchObject(
    refusal,
  );
  await expect(room.drive(room.classes.deployClass(request))).rejects.toMatchObject(refusal);
  expect(await room.store.prisma.replicationRun.count({ where: { classId: request.classId } })).toBe(0);
});

test('a pool that the account cannot see is tried, and the failure has a remedy', async () => {
  const { room, request } = await openWithoutPools(withoutAudit, ['/']);
  const before = room.guests().length;
  expect((await room.finish(room.classes.deployClass(request))).outcome).toBe('FAILED');
  expect(room.guests()).toHaveLength(before);
  const failures = await readClassFailures(room.store.prisma, [request.classId]);
  expect(failures.get(request.classId)?.[0]).toMatchObject({
    code: 'POOL_NOT_FOUND',
    remedy: expect.stringContaining('pool'),
  });
});
