/** A template that boots from an ISO on local storage, like Talos with a blank disk. */
import { expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { buildWorld } from '../features/replication/support/small-world.ts';
import { createTestEnvironment } from '../support/environment/environment.ts';
import { labToEdge, openScenario } from '../support/environment/scenario.ts';

const volume = 'local:iso/talos.iso';
const problemsSchema = z.array(
  z.object({ code: z.string(), severity: z.string(), commands: z.array(z.string()) }),
);

/** @param sizes - The size of the ISO on each node that has it. */
async function open(world: string, sizes: Record<string, string>, boot = 'order=ide0;scsi0') {
  const lab = await openScenario(world, world === 'link' ? { links: [labToEdge] } : {});
  const upload = (node: string, size: string) =>
    lab.apply({
      do: 'add-volume',
      cluster: node.startsWith('edge') ? 'edge' : 'lab',
      volume: { storage: 'local', node, name: 'iso/talos.iso', size, format: 'iso', content: 'iso' },
    });
  for (const [node, size] of Object.entries({ pve1: '90M', ...sizes })) await upload(node, size);
  const config = { boot, ide0: `${volume},media=cdrom` };
  await lab.set(9000, config);
  return {
    ...lab,
    upload,
    /** Lists what the drive of each copy holds, sorted by node. */
    listMedia: (cluster = 'lab') =>
      lab
        .guests(cluster)
        .filter(({ vmid }) => cluster !== 'lab' || vmid !== 9000)
        .toSorted((left, right) => left.node.localeCompare(right.node))
        .map((guest) => guest.config['ide0']?.split(',')[0]),
    listWarnings: async () => {
      await lab.hub('scan');
      const problems = problemsSchema.parse(JSON.parse((await lab.hub('status', '--json')).stdout));
      return problems.filter(({ severity }) => severity !== 'INFO');
    },
    moveToSharedStorage: async () => {
      await lab.apply({ do: 'set-storage', storage: { id: 'nas', type: 'nfs', content: ['images'] } });
      await lab.delete(9000);
      await lab.add(9000, 'talos', { config, disks: [{ key: 'scsi0', storage: 'nas', size: '1G' }] });
    },
    deployClass: async () => {
      await lab.hub('scan');
      await lab.hub('class', 'create', 'Talos', '--cluster', 'lab', '--source', '9000', '--students', '4');
      return lab.hub('class', 'deploy', '1');
    },
  };
}

test.each([
  ['order=ide0;scsi0', { pve2: '90M' }, volume, []],
  ['order=scsi0;ide0', { pve2: '90M' }, volume, []],
  ['order=scsi0', { pve2: '90M' }, 'none', []],
  ['order=scsi0;ide0', {}, 'none', []],
  ['order=ide0;scsi0', {}, 'none', ['ISO_EJECTED']],
  ['order=ide0;scsi0', { pve2: '91M' }, 'none', ['ISO_EJECTED']],
])('with %s and the ISOs %o, a replica holds %s', async (boot, sizes, medium, codes) => {
  const lab = await open('class-privileges', sizes, boot);
  const plan = await lab.hub('replicate', 'plan', '--json');
  expect(plan.stdout.includes('ISO_EJECTED')).toBe(codes.length > 0);
  expect(await lab.run()).toMatchObject({ code: 0 });
  expect(lab.listMedia()).toEqual([medium]);
  expect(lab.guests().map(({ config }) => config['boot'])).toEqual([boot, boot]);
  expect((await lab.listWarnings()).map(({ code }) => code)).toEqual(codes);
  expect(await lab.resolve('debian-12', 'pve2')).not.toBeNull();
});

test('a link copy and its replica get the ISO', async () => {
  const lab = await open('link', { edge1: '90M', edge2: '90M' });
  await lab.run();
  await lab.run();
  expect(lab.listMedia('edge')).toEqual([volume, volume]);
  expect(await lab.listWarnings()).toEqual([]);
});

test('existing copies are not made again, and the printed commands end their warning', async () => {
  const lab = await open('link', {});
  await lab.run();
  await lab.run();
  const listIdentities = () => lab.guests('edge').map(({ config }) => config['smbios1']);
  const before = listIdentities();
  for (const node of ['edge1', 'edge2']) await lab.upload(node, '90M');
  await lab.run();
  const warnings = await lab.listWarnings();
  expect(warnings).toMatchObject([{ code: 'ISO_EJECTED' }]);
  for (const command of warnings.flatMap(({ commands }) => commands)) {
    const [, vmid, drive = '', value = '', node] =
      /^qm set (\d+) --(\w+) '(\S+)' # as root on (\S+)$/.exec(command) ?? [];
    await lab.admin('PUT', `/nodes/${node}/qemu/${vmid}/config`, { [drive]: value }, 'edge');
  }
  await lab.run();
  expect(lab.listMedia('edge')).toEqual([volume, volume]);
  expect(await lab.listWarnings()).toEqual([]);
  expect(listIdentities()).toEqual(before);
});

test('ejecting a forgotten ISO from the original ends the warning', async () => {
  const lab = await open('class-privileges', {});
  await lab.run();
  expect(await lab.listWarnings()).toHaveLength(1);
  await lab.set(9000, { ide0: 'none,media=cdrom' });
  expect(await lab.listWarnings()).toEqual([]);
});

test('a replica is finished without the ISO if the ISOs cannot be listed', async () => {
  const lab = await open('class-privileges', { pve2: '90M' });
  await lab.set(9000, { ide0: `${volume},media=cdrom,size=90M` });
  await lab.apply({
    do: 'fault-on',
    fault: {
      kind: 'refuse',
      path: '/nodes/pve2/storage/local/content',
      status: 500,
      reason: 'I/O error',
      times: 99,
    },
  });
  await lab.run();
  expect(lab.listMedia()).toEqual(['none']);
  expect(await lab.listWarnings()).toMatchObject([{ code: 'ISO_EJECTED' }]);
});

test('the guests of a class get the ISO, even if they are cloned from a replica without it', async () => {
  const lab = await open('class-privileges', {});
  await lab.run();
  await lab.upload('pve2', '90M');
  expect(await lab.deployClass()).toMatchObject({ code: 0 });
  const empty = lab.guests().filter(({ config }) => !config['ide0']?.startsWith(volume));
  expect(empty.map(({ name }) => name)).toEqual(['debian-12-replica']);
});

test('students on each node get the ISO although they share one base', async () => {
  const lab = await open('class-privileges', { pve2: '90M' });
  await lab.moveToSharedStorage();
  expect(await lab.deployClass()).toMatchObject({ code: 0 });
  const machines = lab.guests().filter(({ template }) => !template);
  expect(new Set(machines.map(({ node }) => node)).size).toBe(2);
  for (const { config } of machines) expect(config['ide0']).toContain(volume);
  expect((await lab.listWarnings()).map(({ code }) => code)).not.toContain('ISO_EJECTED');
});

test('the plan of a class names the ISO that a node lacks', async () => {
  const lab = await open('class-privileges', {});
  const { code, stdout, stderr } = await lab.deployClass();
  expect(code).toBe(0);
  expect(stdout + stderr).toContain(volume);
});

test('a copy of a replica gets the ISO that the replica lacks', async () => {
  const world = buildWorld({ storage: 'data', nodes: 3, local: 1, shared: 0, foreign: [], bytes: 2 ** 28 });
  const lab = await createTestEnvironment({ world });
  onTestFinished(() => lab.close());
  const { control, state } = lab.simulator;
  const findGuest = (node: string) => state().clusters[0]?.guests.find((guest) => guest.node === node);
  const vmid = findGuest('pve1')?.vmid ?? 0;
  await control({ do: 'set-storage', storage: { id: 'isos', type: 'dir', content: ['iso'] } });
  for (const node of ['pve1', 'pve3'])
    await control({
      do: 'add-volume',
      volume: { storage: 'isos', node, name: 'iso/talos.iso', size: '90M', format: 'iso', content: 'iso' },
    });
  await control({
    do: 'set-guest',
    vmid,
    config: { boot: 'order=ide0', ide0: 'isos:iso/talos.iso,media=cdrom' },
  });
  await control({ do: 'broadcast' });
  const server = lab.boot();
  await lab.settle(server);
  await control({ do: 'remove-guest', vmid: findGuest('pve3')?.vmid ?? 0 });
  await control({ do: 'broadcast' });
  await control({
    do: 'fault-on',
    fault: {
      kind: 'task-fails',
      type: 'qmclone',
      vmid,
      message: "can't lock file '/var/lock/qemu-server/lock.conf' - got timeout",
    },
  });

  await lab.drive(server.replicator.request({ trigger: 'COMMAND' }));
  await lab.drive(server.jobs.settled());

  expect(findGuest('pve2')?.config['ide0']).toBe('none,media=cdrom');
  expect(findGuest('pve3')?.config['ide0']).toContain('talos.iso');
});
