/** The storage choices of the setup, on clusters whose nodes differ. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { formatSetupCommands } from '../../../../src/cli/commands/init/goals.ts';
import { createSimulator } from '../../../../src/simulator/simulator.ts';
import { worldSchema } from '../../../../src/simulator/world/schema.ts';
import { startIdleClock } from '../../../support/idle-clock.ts';
import { createTempFolder, runHubInProcess } from '../../support.ts';
import { startDialogInProcess } from '../../terminal.ts';
import { readDefinition } from './open-cluster.ts';

const [enter, down] = ['\r', '\u001B[B'];
const secret = '00000000-0000-4000-8000-000000000001';
const setupCommands = formatSetupCommands(new Set(['images']), '9.2.11').join(' ');
const stagingContent = /--content[\s\\]+(\S+)/.exec(setupCommands)?.[1]?.split(',');

async function openCluster(storages: object[], guests: object[] = [], kvm = true) {
  const cluster = {
    id: 'lab',
    name: 'lab',
    version: '9.2.11',
    nodes: ['pve1', 'pve2', 'pve3'].map((name) => ({ name, kvm })),
    storages: [{ id: 'template-hub', type: 'dir', path: '/staging', content: stagingContent }, ...storages],
    guests,
    users: [{ id: 'root@pam', password: 'secret' }, { id: 'hub@pve' }],
    tokens: [{ user: 'hub@pve', id: 'hub', secret, privsep: false }],
    acl: [{ path: '/', id: 'hub@pve', role: 'Administrator' }],
  };
  const { clock, stop } = startIdleClock();
  const simulator = createSimulator({
    world: worldSchema.parse({ clusters: [cluster] }),
    clock,
    random: Math.random,
  });
  const { folder, remove } = createTempFolder();
  onTestFinished(() => simulator.close().then(stop).finally(remove));
  const [server] = await simulator.listen({ host: '127.0.0.1', port: 0 });
  const flags = ['init', '--id=lab', `--address=${server?.url}`, `--fingerprint=${server?.fingerprint}`];
  const options = { folder, clock, environment: { PVE_TOKEN: `hub@pve!hub=${secret}`, COLUMNS: '80' } };
  const readFile = (): unknown => parse(readFileSync(join(folder, 'clusters.yaml'), 'utf8'));
  return { flags, options, readFile, simulator };
}

test('the setup lets the user choose the storage, and exclude a node that would get nothing', async () => {
  const { flags, options, readFile } = await openCluster([
    { id: 'local-lvm', type: 'lvmthin', nodes: ['pve1', 'pve2'] },
    { id: 'bulk', type: 'dir', path: '/bulk', nodes: ['pve1'], content: ['images'] },
    { id: 'local-zfs', type: 'zfspool', nodes: ['pve3'] },
  ]);
  const image = ['--use=images', '--image=debian-13', '--select-by=name', '--user=alice'];
  const terminal = startDialogInProcess([...flags, ...image, '--vmid-range=900-999'], options);
  await terminal.respond('Public SSH key', enter);
  await terminal.respond('Storage of the templates', down + enter);
  await terminal.respond('guest agent', down + enter);
  await terminal.respond('pve3 will not get the template.', down + down + enter);
  expect(await terminal.exitCode).toBe(0);
  expect(readFile()).toMatchObject({
    clusters: [{ replication: { nodes: { exclude: ['pve3'] } } }],
  });
  expect(await readDefinition(options)).toMatchObject({ source: { storage: 'local-lvm' } });
});

test('checking again waits for a staging storage that is about to become active', async () => {
  const { flags, options, simulator } = await openCluster([{ id: 'local-lvm', type: 'lvmthin' }]);
  const offline = { kind: 'storage-offline', storage: 'template-hub' } as const;
  const { fault: id } = await simulator.control({ do: 'fault-on', fault: offline });
  const image = ['--use=images', '--image=debian-13', '--select-by=name', '--user=alice'];
  const terminal = startDialogInProcess([...flags, ...image, '--vmid-range=900-999'], options);
  await terminal.respond('Public SSH key', enter);
  await terminal.respond('guest agent', down + enter);
  await terminal.respond('Some checks failed.', enter);
  await options.clock.sleep(3000);
  await simulator.control({ do: 'fault-off', id });
  expect(await terminal.exitCode).toBe(0);
  expect(await readDefinition(options)).toMatchObject({ source: { image: 'debian-13' } });
});

test("local replicas of a template on a NAS go to the storage of each node's guests", async () => {
  const disks = (storage: string) => [{ key: 'scsi0', storage, size: '1G' }];
  const { flags, options, readFile } = await openCluster(
    [
      { id: 'local-lvm', type: 'lvmthin' },
      { id: 'fast', type: 'dir', path: '/fast', nodes: ['pve2'], content: ['images'] },
      { id: 'nas', type: 'nfs', content: ['images'] },
    ],
    [
      { vmid: 100, node: 'pve2', name: 'web', disks: disks('fast') },
      { vmid: 9000, node: 'pve1', name: 'base', template: true, disks: disks('nas') },
    ],
  );
  expect(await runHubInProcess([...flags, '--shared-storage=replicate', '--yes'], options)).toMatchObject({
    code: 0,
  });
  const storage = { pve1: 'local-lvm', pve2: 'fast', pve3: 'local-lvm' };
  expect(readFile()).toMatchObject({ clusters: [{ replication: { sharedStorage: 'replicate', storage } }] });
});

test('the setup and doctor name a local storage that is marked as shared', async () => {
  const { flags, options } = await openCluster(
    [{ id: 'data', type: 'dir', path: '/data', content: ['images'], shared: true, mislabelled: true }],
    [{ vmid: 9000, node: 'pve1', template: true, disks: [{ key: 'scsi0', storage: 'data', size: '1G' }] }],
  );
  for (const command of [[...flags, '--yes'], ['doctor']]) {
    const { code, stdout } = await runHubInProcess(command, options);
    expect(code).toBe(0);
    expect(stdout).toContain('pvesm set data --shared 0');
  }
});

test('a node without guest storage does not stop an unattended setup, which names it', async () => {
  const { flags, options } = await openCluster([
    { id: 'local-lvm', type: 'lvmthin', nodes: ['pve1', 'pve2'] },
  ]);
  const { code, stdout } = await runHubInProcess([...flags, '--image=debian-13', '--yes'], options);
  expect(code).toBe(0);
  expect(stdout).toMatch(/^pve3 +none$/m);
  expect(stdout).not.toContain('pvesm set template-hub');
});

test('the setup passes its checks on nodes without KVM by emulating the CPU', async () => {
  const { flags, options } = await openCluster([{ id: 'local-lvm', type: 'lvmthin' }], [], false);
  expect(await runHubInProcess([...flags, '--image=debian-13', '--yes'], options)).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('source.options.kvm'),
  });
});

test('the default answers serve every node of a cluster with ZFS and LVM-thin', async () => {
  const { flags, options } = await openCluster([
    { id: 'local-lvm', type: 'lvmthin', nodes: ['pve1', 'pve2'] },
    { id: 'local-zfs', type: 'zfspool', nodes: ['pve3'] },
  ]);
  const { code, stdout } = await runHubInProcess([...flags, '--image=debian-13', '--yes'], options);
  expect(code).toBe(0);
  expect(stdout).toMatch(/^pve1 +local-lvm\npve2 +local-lvm\npve3 +local-zfs$/m);
});

test('the plan adds the cloud image and its replicas to those of the existing templates', async () => {
  const { flags, options } = await openCluster(
    [{ id: 'local-lvm', type: 'lvmthin' }],
    [
      {
        vmid: 9000,
        node: 'pve1',
        template: true,
        disks: [{ key: 'scsi0', storage: 'local-lvm', size: '1G' }],
      },
    ],
  );
  const { stdout } = await runHubInProcess([...flags, '--image=debian-13', '--yes'], options);
  expect(stdout).toContain('Plan: 1 cloud image and 4 replicas, 32.0 GiB');
  expect(stdout).toMatch(/debian-13 \(cloud image\) +2 +30\.0 GiB/);
  expect(stdout).toMatch(/^pve1\/local-lvm +10\.0 GiB .*\npve2\/local-lvm +11\.0 GiB /m);
});

test.each([
  ['name', 'Plan: 1 cloud image, 10.0 GiB'],
  ['unique-name', 'Plan: 1 cloud image and 2 replicas, 30.0 GiB'],
])('on shared storage, selecting by %s leads to "%s"', async (lookup, plan) => {
  const { flags, options } = await openCluster([{ id: 'ceph', type: 'rbd' }]);
  const args = [...flags, '--image=debian-13', `--select-by=${lookup}`, '--yes'];
  expect((await runHubInProcess(args, options)).stdout).toContain(plan);
});

test.each([
  [[], true],
  [['--shared-storage=replicate'], false],
])(
  'with only shared storage and the flags %j, the setup warns that there is no undo: %s',
  async (more, warns) => {
    const disks = [{ key: 'scsi0', storage: 'nas', size: '1G' }];
    const { flags, options } = await openCluster(
      [{ id: 'nas', type: 'nfs', content: ['images'] }],
      [{ vmid: 9000, node: 'pve1', name: 'base', template: true, disks }],
    );
    const { code, stdout } = await runHubInProcess([...flags, ...more, '--yes'], options);
    expect([code, stdout.includes('Undoing')]).toEqual([0, warns]);
  },
);
