/** No student ends without a VM, whatever the datacenter option `next-id` forbids. */
import { expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { roles } from '../../../src/proxmox/privileges.ts';
import { listRange, openNextIdLab } from '../../support/next-id.ts';
import { openClassEnvironment } from './support/class-environment.ts';
import { clusterId, original } from './support/class-world.ts';

const ok = { code: 0 };
const students = /^Net-\d$/;
const teacher = /^Net-teacher$/;
const unique = 'enforce=1,unique=1';

/** Deploys a class of three students, the first of whom has access to their VM. */
async function openClass(options: Parameters<typeof openNextIdLab>[0] = {}, ...flags: string[]) {
  const lab = await openNextIdLab(options);
  await lab.set(9000, { net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0' });
  await lab.control({ do: 'set-pool', pool: { id: 'school' } });
  await lab.control({ do: 'set-user', user: { id: 'anna@pve' } });
  await lab.hub('scan');
  const create = ['create', 'Net', '--source=9000', '--students=3', '--pool=school', ...flags];
  expect(await lab.hub('class', ...create)).toMatchObject(ok);
  expect(await lab.hub('class', 'deploy', 'Net')).toMatchObject(ok);
  const path = `/vms/${lab.findVmids(students)[0]}`;
  await lab.control({ do: 'set-acl', acl: { path, id: 'anna@pve', role: 'PVEVMUser' } });
  const listMachines = () => lab.guests().filter(({ name }) => students.test(name) || teacher.test(name));
  return {
    ...lab,
    reset: (...args: string[]) => lab.hub('class', 'reset', 'Net', '--all', '--teacher', '--yes', ...args),
    listMachines,
    /** Returns what a reset keeps under any rule, by the VM's name. */
    identify: async () => {
      const listed = z.array(z.object({ vmid: z.int(), pool: z.string().optional() }));
      const resources = listed.parse(await lab.admin('GET', '/cluster/resources', { type: 'vm' }));
      const entries = listMachines().map(({ name, vmid, config }) => {
        const pool = resources.find((guest) => guest.vmid === vmid)?.pool;
        const users = lab.state().acl.flatMap((entry) => (entry.path === `/vms/${vmid}` ? entry.id : []));
        return [name, { net0: config['net0'], pool, users }] as const;
      });
      return Object.fromEntries(entries);
    },
  };
}

test.each([
  [undefined, 10_000, true],
  ['enforce=1,upper=10000', 8900, true],
  [unique, 10_000, false],
  [`${unique},upper=10000`, 8900, false],
])('with next-id %s, a class from %i is deployed, published and reset', async (nextId, first, keepsVmids) => {
  const lab = await openClass({ nextId });
  const vmids = lab.findVmids(students);
  const identities = await lab.identify();
  expect(Object.keys(identities)).toHaveLength(4);
  expect(lab.findVmids(/^Net-/)[0]).toBe(first);
  expect(await lab.hub('class', 'publish', 'Net', '--yes')).toMatchObject(ok);
  expect(await lab.reset()).toMatchObject(ok);
  expect(await lab.identify()).toEqual(identities);
  expect(lab.findVmids(students).filter((vmid) => vmids.includes(vmid))).toEqual(keepsVmids ? vmids : []);
  await lab.run();
  expect(await lab.readWarnings()).toEqual([]);
});

test.each([unique, 'enforce=1,upper=10000', 'enforce=1,lower=20000'])(
  'a reset under the later option %s gives new VMIDs, as its dry run says',
  async (nextId) => {
    const lab = await openClass();
    const identities = await lab.identify();
    const before = lab.listMachines();
    await lab.setNextId(nextId);
    const { stdout, stderr } = await lab.reset('--dry-run');
    expect(lab.listMachines()).toEqual(before);
    expect(await lab.reset()).toMatchObject(ok);
    expect(await lab.identify()).toEqual(identities);
    for (const { name, vmid } of before) {
      const now = lab.listMachines().find((guest) => guest.name === name);
      expect((stdout + stderr).replaceAll(/\s+/g, ' ')).toContain(`${name} (${vmid} to ${now?.vmid})`);
    }
  },
);

test('a class that runs out of unique VMIDs reserves another block, past those that others have used', async () => {
  const usedVmids = listRange(10_000, 450);
  const lab = await openClass({ nextId: unique, usedVmids }, '--vmids=20000-20009');
  const identities = await lab.identify();
  expect(await lab.countProbes(() => lab.reset())).toBeLessThan(100);
  expect(await lab.identify()).toEqual(identities);
  expect(lab.findVmids(students).map((vmid) => Math.floor(vmid / 100))).toEqual([105, 105, 105]);
  expect(await lab.hub('class', 'delete', 'Net', '--yes')).toMatchObject(ok);
  expect(lab.findVmids(/^Net-/)).toEqual([]);
});

test.each([
  ['they are in use', 'enforce=1,lower=300,upper=316', []],
  ['only Proxmox knows that they were used', `${unique},lower=500,upper=700`, listRange(500, 200)],
])('a reset is refused if no VMIDs can be had, because %s', async (_why, nextId, usedVmids) => {
  const lab = await openClass({ usedVmids });
  const before = lab.listMachines();
  await lab.setNextId(nextId);
  expect(await lab.reset()).toMatchObject({ code: 1, stderr: expect.stringContaining('next-id') });
  expect(lab.listMachines()).toEqual(before);
});

test('a reset is refused with the grant if the account may not see next-id', async () => {
  const lab = await openClass();
  const before = lab.listMachines();
  const privileges = Object.values(roles)
    .flat()
    .filter((privilege) => privilege !== 'Sys.Audit');
  await lab.control({ do: 'set-role', role: { id: 'Blind', privileges: [...new Set(privileges)] } });
  await lab.control({ do: 'set-acl', acl: { path: '/', id: 'hub@pve', role: 'Blind' } });
  await lab.control({ do: 'remove-acl', acl: { path: '/', id: 'hub@pve', role: 'Administrator' } });
  await lab.setNextId(unique);
  const { code, stderr } = await lab.reset('--dry-run');
  expect(code).toBe(1);
  expect(stderr).toMatch(/needs\s+Sys\.Audit\s+on\s+\/.*pveum /s);
  expect(lab.listMachines()).toEqual(before);
});

test('a rule that appears after the plan stops the reset before it deletes', async () => {
  const room = await openClassEnvironment({ nodes: 1, version: '9.3.1' });
  onTestFinished(() => room.close());
  const input = { name: 'Net', clusterId, sourceVmid: original, students: 2 };
  const { id: classId } = await room.drive(room.classes.createClass(input));
  const request = { classId, trigger: 'MUTATION' } as const;
  await room.finish(room.classes.deployClass(request));
  const before = room.guests();
  const { simulator, store } = room;
  const handle = simulator.handle.bind(simulator);
  // The rule appears with the first request after the run has been queued.
  simulator.handle = async (call) => {
    if ((await store.prisma.replicationRun.count({ where: { kind: 'CLASS_RESET' } })) > 0)
      await simulator.control({ do: 'set-options', options: { 'next-id': unique } });
    return handle(call);
  };
  await room.finish(room.classes.resetStudents({ ...request, all: true }));
  expect(room.guests()).toEqual(before);
  const removals = await store.prisma.replicationStep.findMany({ where: { kind: 'REMOVE' } });
  expect(removals.map(({ errorCode }) => errorCode)).toEqual(['VMID_FORBIDDEN', 'VMID_FORBIDDEN']);
});

test('a reset on an upgraded node is refused while the node that answers cannot show next-id', async () => {
  const room = await openClassEnvironment({ nodes: 2, version: '9.2.11' });
  onTestFinished(() => room.close());
  const input = { name: 'Net', clusterId, sourceVmid: original, students: 2 };
  const { id: classId } = await room.drive(room.classes.createClass(input));
  const request = { classId, trigger: 'MUTATION' } as const;
  await room.finish(room.classes.deployClass(request));
  await room.simulator.control({ do: 'upgrade', version: '9.3.1', nodes: ['pve2'] });
  const reset = () => room.finish(room.classes.resetStudents({ ...request, all: true }));
  await expect(reset()).rejects.toMatchObject({ code: 'RESET_BLOCKED' });
  await room.simulator.control({ do: 'upgrade', version: '9.3.1' });
  expect(await reset()).toMatchObject({ outcome: 'SUCCEEDED' });
});

test('a deployment replaces a VM that someone deleted, although its VMID is used up', async () => {
  const lab = await openClass({ nextId: unique });
  await lab.delete(lab.findVmids(students)[0] ?? 0);
  expect(await lab.hub('class', 'deploy', 'Net')).toMatchObject(ok);
  expect(lab.listMachines()).toHaveLength(4);
});

test('a new class is refused a range that next-id excludes', async () => {
  const lab = await openNextIdLab({ nextId: 'enforce=1,upper=10000' });
  await lab.hub('scan');
  const outcome = await lab.hub('class', 'create', 'Net', '--source=9000', '--vmids=20000-20099');
  expect(outcome).toMatchObject({ code: 1, stderr: expect.stringContaining('next-id') });
});
