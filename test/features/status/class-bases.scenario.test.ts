/** Follows what the status says about a class without a base, and about the replicas of a base. */
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { roles } from '../../../src/proxmox/privileges.ts';
import { openStore } from '../../../src/store/store.ts';
import type { CliEnvironmentOptions } from '../../support/environment/cli-environment.ts';
import { openScenario } from '../../support/environment/scenario.ts';
import { adviceSchema } from '../../support/remedies.ts';
import { listAdviceDefects } from '../../workflows/support/advice.ts';

const base = 9100;
const hourMs = 3_600_000;
const registration = `class register-template 1 ${base} --source 9000`;

/** Opens two nodes with the original 9000 and class 1. The storage `local-lvm` has the given type. */
async function open(type: 'lvmthin' | 'zfspool' | 'rbd' = 'lvmthin', options: CliEnvironmentOptions = {}) {
  const lab = await openScenario('one-template', {
    ...options,
    change: (cluster) => ({
      ...cluster,
      // Renaming a container takes more than this world's role.
      roles: cluster.roles.map((role) => ({ ...role, privileges: [...roles.TemplateHub] })),
      storages: cluster.storages.map((storage) =>
        storage.type === 'lvmthin' && type !== 'lvmthin'
          ? { ...storage, type, shared: type === 'rbd', options: { pool: 'data' } }
          : storage,
      ),
    }),
  });
  const succeed = async (command: string) => {
    const result = await lab.hub(...command.replace('template-hub ', '').split(' '));
    expect(result.code, `${command}: ${result.stdout}${result.stderr}`).toBe(0);
    await lab.advance(20_000);
  };
  await lab.run();
  await succeed('class create Net --source 9000 --students 1');
  return {
    ...lab,
    succeed,
    /** Scans, lets the time pass, and lists the problems about a missing base. */
    readAfter: async (hours: number) => {
      await succeed('scan');
      await lab.advance(hours * hourMs);
      const problems = adviceSchema.array().parse(await lab.hubJson('status'));
      expect(problems.flatMap((problem) => listAdviceDefects(problem))).toEqual([]);
      return problems.filter(({ code }) => code === 'CLASS_BASE_MISSING');
    },
  };
}

async function openWithBase(options = ' --replicate', type?: 'rbd') {
  const lab = await open(type);
  await lab.add(base, 'net');
  await lab.succeed(registration + options);
  return lab;
}

test.each(['', ' --replicate'])('the warning begins after two hours (options: %j)', async (options) => {
  const lab = await openWithBase(options);
  await lab.delete(base);
  expect(await lab.readAfter(1.9)).toEqual([]);
  expect(await lab.readAfter(0.2)).toMatchObject([{ summary: expect.stringMatching(/Net.*net \(9100\)/) }]);
});

test('an unrelated template with the VMID neither ends the warning nor is offered as the base', async () => {
  const lab = await openWithBase(' --replicate', 'rbd');
  await lab.delete(base);
  expect(await lab.readAfter(3)).toHaveLength(1);
  await lab.add(base, 'windows');
  expect(await lab.readAfter(0)).toMatchObject([{ commands: [expect.not.stringContaining(`${base}`)] }]);
  expect(await lab.hubJson('status')).toContainEqual(expect.objectContaining({ templateName: 'net' }));
});

test.each([
  ['reopened', ' --replicate'],
  ['reopened', ' --replicate --write-marker'],
  ['rebuilt', ' --replicate'],
  ['unrecognized', ' --replicate --write-marker'],
])('the printed commands bring back a base that was %s (options: %j)', async (change, options) => {
  const lab = await openWithBase(options);
  if (change === 'reopened') {
    await lab.set(base, { template: null });
    await lab.succeed('scan');
    await lab.set(base, { template: '1' });
  } else if (change === 'rebuilt') {
    await lab.delete(base);
    await lab.add(base, 'net');
  } else await lab.set(base, { smbios1: 'uuid=00000000-0000-4000-8000-000000000777' });
  const [problem] = await lab.readAfter(3);
  expect(problem?.commands.at(-1)).toContain(`register-template 1 ${base}`);

  for (const command of problem?.commands ?? []) await lab.succeed(command);
  expect(await lab.readAfter(3)).toEqual([]);
  expect(await lab.resolve('net', 'pve2')).not.toBeOneOf([null, base]);
});

test.each([
  ['exists', '9000'],
  ['is gone too', "'<original>'"],
])('the printed command registers another base if the original %s', async (_, source) => {
  const lab = await openWithBase();
  await lab.delete(base);
  if (source !== '9000') await lab.delete(9000);
  const [problem] = await lab.readAfter(3);
  const [command = ''] = problem?.commands ?? [];
  expect(command).toContain(`register-template 1 '<vmid>' --cluster lab --source ${source}`);
  const unchanged = await lab.hub(...command.replaceAll("'", '').split(' ').slice(1));
  expect(unchanged.code).toBe(2);

  await lab.add(9050, 'rocky');
  await lab.add(9101, 'net-2');
  await lab.succeed(command.replace("'<vmid>'", '9101').replace("'<original>'", '9050'));
  expect(await lab.readAfter(3)).toEqual([]);
  expect(await lab.resolve('net-2', 'pve2')).not.toBeOneOf([null, 9101]);
});

test('the warning lasts if a base with a marker is reopened again', async () => {
  const lab = await openWithBase(' --replicate --write-marker');
  for (const hours of [3, 0]) {
    await lab.set(base, { template: null });
    await lab.succeed('scan');
    await lab.set(base, { template: '1' });
    expect(await lab.readAfter(hours)).toHaveLength(1);
  }
});

test('the warning outlasts changes to the class', async () => {
  const lab = await openWithBase();
  await lab.delete(base);
  await lab.succeed('scan');
  await lab.add(base, 'windows');
  await lab.succeed('class edit 1 --start');
  await lab.succeed('class deploy 1 --base 9000');
  await lab.succeed('class remove-students 1 1 --yes');
  expect(await lab.readAfter(3)).toHaveLength(1);
});

test('a base that a deployment made neither replaces a registered one nor is missed', async () => {
  const lab = await open();
  await lab.succeed('class deploy 1');
  const made = await (await openDatabase(lab)).template.findMany({ where: { isClassTemplate: true } });
  expect(made).not.toEqual([]);
  await lab.add(base, 'week-1');
  await lab.succeed(registration);
  await lab.delete(base);
  expect(await lab.readAfter(3)).toHaveLength(1);

  await lab.add(base, 'week-1');
  await lab.succeed(registration);
  await lab.succeed(`template adopt ${base} --as-original`);
  for (const { vmid } of made) await lab.delete(vmid);
  expect(await lab.readAfter(3)).toEqual([]);
});

test('a class with a publication needs no registered base', async () => {
  const lab = await open();
  await lab.succeed('class deploy 1');
  await lab.add(base, 'net');
  await lab.succeed(registration);
  await lab.succeed('class publish 1 --yes');
  await lab.delete(base);
  expect(await lab.readAfter(3)).toEqual([]);
});

test('a base whose registration was undone may be deleted', async () => {
  const lab = await openWithBase();
  await lab.succeed(`template adopt ${base} --as-original`);
  expect(await lab.readAfter(3)).toEqual([]);
  await lab.delete(base);
  expect(await lab.readAfter(3)).toEqual([]);
});

async function openDatabase({ folder }: { folder: string }) {
  const store = await openStore({ url: `file:${join(folder, 'data', 'template-hub.db')}` });
  onTestFinished(() => store.close());
  return store.prisma;
}

test('a loss that an earlier release did not record is reported, unless the row was only imported', async () => {
  const lab = await openWithBase();
  await lab.delete(base);
  await lab.succeed('scan');
  const prisma = await openDatabase(lab);
  await prisma.class.updateMany({ data: { settings: '{}' } });
  expect(await lab.readAfter(3)).toHaveLength(1);

  await prisma.template.updateMany({ where: { vmid: base }, data: { imported: true } });
  expect(await lab.readAfter(0)).toEqual([]);
});

test('a revoked base counts as lost', async () => {
  const families = [
    { name: 'debian', originals: { names: ['debian-*'] }, version: { pattern: 'debian-(?<version>.+)' } },
  ];
  const lab = await open('lvmthin', { families });
  await lab.add(base, 'net');
  await lab.succeed(`${registration} --replicate`);
  await lab.succeed('family revoke debian 1.0.0 --reason unsafe');
  expect(await lab.readAfter(1)).toEqual([]);
  expect(await lab.readAfter(2)).toHaveLength(1);
});

test.each([
  { type: 'zfspool', kind: 'lxc', policy: {} },
  { type: 'zfspool', kind: 'lxc', policy: { namePattern: '<name>' } },
  { type: 'lvmthin', kind: 'qemu', policy: { namePattern: '<name>' } },
  { type: 'lvmthin', kind: 'qemu', policy: { sameName: 'separate' } },
  { type: 'rbd', kind: 'qemu', policy: {} },
] as const)(
  'a late registration gives the name back: $kind, $type, $policy',
  async ({ type, kind, policy }) => {
    const lab = await open(type, { policy });
    const add = async (vmid: number, image: string) => {
      const disks = [{ key: kind === 'lxc' ? 'rootfs' : 'scsi0', storage: 'local-lvm', size: '2G', image }];
      const guest = { vmid, name: 'alpine', node: 'pve1', type: kind, template: true, disks };
      await (kind === 'lxc' ? lab.apply({ do: 'add-guest', guest }) : lab.add(vmid, 'alpine', { disks }));
      await lab.run();
    };
    await add(300, 'plain');
    const plain = await lab.resolve('alpine', 'pve2');
    const nameOf = (vmid: number | null) => lab.guests().find((guest) => guest.vmid === vmid)?.name;
    const regular = nameOf(plain);
    await lab.advance(24 * hourMs);
    await add(base, 'exam');
    const before = lab.guests().map(({ vmid }) => vmid);
    await lab.succeed(`class register-template 1 ${base} --source 300 --replicate`);
    await lab.succeed('replicate run');

    expect(await lab.resolve('alpine', 'pve1')).toBe(300);
    expect(await lab.resolve('alpine', 'pve2')).toBe(plain);
    const listHolders = () =>
      lab
        .guests()
        .flatMap(({ name, vmid }) => (name === regular && vmid !== base && vmid !== 300 ? vmid : []));
    expect(listHolders()).toEqual([plain]);
    expect(lab.guests().map(({ vmid }) => vmid)).toEqual(expect.arrayContaining(before));

    // The replicas become orphans when the course ends and its base is deleted.
    await lab.succeed('class delete 1 --yes');
    await lab.delete(base);
    for (const hours of [0, 3]) {
      await lab.advance(hours * hourMs);
      await lab.succeed('replicate run');
      expect(await lab.resolve('alpine', 'pve2')).toBe(plain);
      expect(listHolders()).toEqual([plain]);
    }
  },
);

test("a base's replica yields a name that nobody else has, until the registration is undone", async () => {
  const lab = await open();
  await lab.add(base, 'net');
  await lab.run();
  const replica = await lab.resolve('net', 'pve2');
  const readName = () => lab.guests().find(({ vmid }) => vmid === replica)?.name;
  await lab.succeed(registration);
  await lab.succeed('replicate run');
  expect(readName()).toBe(`namesake-${replica}-net-replica`);

  await lab.succeed(`template adopt ${base} --as-original`);
  await lab.succeed('replicate run');
  expect(readName()).toBe('net-replica');
});
