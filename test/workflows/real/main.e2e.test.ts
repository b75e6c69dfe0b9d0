/**
 * Runs `npm run test:proxmox` against the simulator, over HTTPS and in real time. Most cases use the workflow that
 * calls `replicate`, because it needs no quiet minute.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { checkout } from '../../../scripts/package/application.ts';
import { startSimulator } from '../../../src/simulator/simulator.ts';
import { readWorld } from '../../../src/simulator/world/schema.ts';

const main = fileURLToPath(new URL('main.ts', import.meta.url));
const secret = '00000000-0000-4000-8000-000000000001';
const shortWorkflow = ['--only', 'request copies with replicate (qemu, <name>-replica)'];

function start(args: readonly string[], settings: Record<string, string>) {
  // A failed run keeps its logs in the temporary folder.
  const folder = mkdtempSync(join(tmpdir(), 'template-hub-proxmox-'));
  const { PATH, NODE_COMPILE_CACHE } = process.env;
  const child = spawn(process.execPath, [main, ...args], {
    env: { PATH, NODE_COMPILE_CACHE, TMPDIR: folder, ...settings },
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (data) => (output += String(data)));
  const result = once(child, 'close').then(() => ({ code: child.exitCode, output }));
  onTestFinished(async () => {
    child.kill('SIGKILL');
    await result;
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  });
  return { child, result };
}

async function openCluster() {
  const world = await readWorld(fileURLToPath(new URL('world.yaml', import.meta.url)));
  const { simulator, addresses, close } = await startSimulator({ world, host: '127.0.0.1', port: 0 });
  onTestFinished(close);
  const settings = {
    PROXMOX_TEST_HOST: new URL(addresses[0]?.url ?? '').host,
    PROXMOX_TEST_FINGERPRINT: addresses[0]?.fingerprint ?? '',
    PROXMOX_TEST_TOKEN: `root@pam!test=${secret}`,
    PROXMOX_TEST_STORAGE: 'local-lvm',
    PROXMOX_TEST_VMIDS: '70000-70019',
    PROXMOX_TEST_SHELL: 'simulator',
  };
  return {
    simulator,
    start: (args: readonly string[], changes = {}) => start(args, { ...settings, ...changes }),
    /** Returns everything that a run must leave as it was. */
    describe: () =>
      simulator.snapshot().clusters.map(({ guests, volumes, users, tokens, roles, acl, pools }) => ({
        guests,
        volumes,
        users,
        tokens,
        roles,
        acl,
        pools,
      })),
    /** Waits until a guest of the test has a name, and returns its VMID. */
    waitForGuest: async (pattern: RegExp) => {
      const find = () => simulator.state().clusters[0]?.guests.find(({ name }) => pattern.test(name));
      await expect.poll(find).toBeDefined();
      return find()?.vmid ?? 0;
    },
  };
}

test('explains the settings and fails without them', async () => {
  const { code, output } = await start([], { PROXMOX_TEST_TOKEN: secret }).result;
  expect(code).toBe(2);
  for (const name of ['HOST', 'FINGERPRINT', 'TOKEN', 'STORAGE', 'VMIDS'])
    expect(output).toContain(`_TEST_${name}`);
  expect(output).not.toContain(secret);
});

test('passes, and leaves the cluster as it was', async () => {
  const cluster = await openCluster();
  const before = cluster.describe();
  const { code, output } = await cluster.start(shortWorkflow).result;
  expect(output).toMatch(/\nPROXMOX version=9\.3\.1 passed=1 failed=0\n$/);
  expect(output).not.toContain(secret);
  expect(code).toBe(0);
  expect(cluster.describe()).toEqual(before);
});

test('tests the program that PROXMOX_TEST_PROGRAM names', async () => {
  const cluster = await openCluster();
  const runWith = (program: string) => cluster.start(shortWorkflow, { PROXMOX_TEST_PROGRAM: program }).result;
  expect(await runWith('/bin/false')).toMatchObject({ code: 1, output: expect.stringContaining('failed=1') });
  expect(await runWith(join(checkout, 'bin', 'template-hub.js'))).toMatchObject({ code: 0 });
});

test('simultaneous commands with separate ranges pass, and one with an overlapping range is refused', async () => {
  const cluster = await openCluster();
  const before = cluster.describe();
  const startIn = (range: string) => cluster.start(shortWorkflow, { PROXMOX_TEST_VMIDS: range }).result;
  const results = [startIn('70000-70019'), startIn('70020-70039')];
  await Promise.all([cluster.waitForGuest(/^hubtest-70000-/), cluster.waitForGuest(/^hubtest-70020-/)]);
  // No guest has one of these VMIDs yet.
  expect(await startIn('70039-70058')).toMatchObject({
    code: 1,
    output: expect.stringContaining('70020-70039'),
  });
  expect(await Promise.all(results)).toMatchObject([{ code: 0 }, { code: 0 }]);
  expect(cluster.describe()).toEqual(before);
});

test("leaves templates outside the range alone, even if they have the workflow's names", async () => {
  const cluster = await openCluster();
  const template = { template: true, disks: [{ key: 'scsi0', storage: 'local-lvm', size: '1G' }] };
  for (const guest of [
    { vmid: 69_999, node: 'pve2', name: 'hubtest-70000-1-noble' },
    { vmid: 70_020, node: 'pve3', name: 'hubtest-70000-1-noble-replica' },
  ])
    await cluster.simulator.control({ do: 'add-guest', guest: { ...template, ...guest } });
  const before = cluster.describe();
  const run = cluster.start(shortWorkflow);
  await cluster.waitForGuest(/^incomplete-.*hubtest-70000-1-noble/);
  run.child.kill('SIGINT');
  await run.result;
  expect(cluster.describe()).toEqual(before);
});

test("fails if a replica's disk is overwritten, and still cleans up", async () => {
  const cluster = await openCluster();
  const before = cluster.describe();
  const run = cluster.start(shortWorkflow);
  const vmid = await cluster.waitForGuest(/^incomplete-.*hubtest/);
  await expect
    .poll(() => cluster.simulator.state().clusters[0]?.guests.find((guest) => guest.vmid === vmid)?.template)
    .toBe(true);
  await cluster.simulator.control({ do: 'write-data', vmid, image: 'overwritten' });
  const { code, output } = await run.result;
  expect(output).toMatch(
    /overwritten[^]*Guests:[^]*Problems:[^]*qmclone[^]*\nPROXMOX \S+ passed=0 failed=1\n$/,
  );
  expect(code).toBe(1);
  expect(cluster.describe()).toEqual(before);
});

test('counts the interrupted and the waiting workflows as not run, and exits with 1', async () => {
  const cluster = await openCluster();
  const run = cluster.start([], { PROXMOX_TEST_VMIDS: '70000-70019' });
  await cluster.waitForGuest(/^hubtest/);
  run.child.kill('SIGINT');
  const { code, output } = await run.result;
  const [, count] = /Workflows: (\d+),/.exec(output) ?? [];
  expect(Number(count)).toBeGreaterThan(1);
  expect(output).toContain(`\nPROXMOX version=9.3.1 passed=0 failed=0 not_run=${count}\n`);
  expect(code).toBe(1);
});

test('cleans up after Ctrl-C, even if nothing reads its output any more', async () => {
  const cluster = await openCluster();
  const before = cluster.describe();
  const run = cluster.start(shortWorkflow);
  await cluster.waitForGuest(/^hubtest/);
  run.child.stdout.destroy();
  run.child.kill('SIGINT');
  expect(await run.result).toMatchObject({ code: 1 });
  expect(cluster.describe()).toEqual(before);
});

test('repeats a directory listing that fails during the cleanup', async () => {
  const cluster = await openCluster();
  const disks = [{ key: 'scsi0', storage: 'files', size: '1G' }];
  await cluster.simulator.control({
    do: 'add-guest',
    guest: { vmid: 101, node: 'pve2', name: 'web', disks },
  });
  const before = cluster.describe();
  const directory = { PROXMOX_TEST_STORAGE: 'files' };
  const run = cluster.start(shortWorkflow, directory);
  await cluster.waitForGuest(/^hubtest/);
  run.child.kill('SIGKILL');
  await run.result;
  await cluster.simulator.control({
    do: 'fault-on',
    fault: { kind: 'listing-fails', storage: 'files', times: 2 },
  });

  expect(await cluster.start(['--cleanup'], directory).result).toMatchObject({ code: 0 });

  expect(cluster.simulator.state().clusters[0]?.faults).toEqual([]);
  expect(cluster.describe()).toEqual(before);
});

test.each(['local-lvm', 'files'])('refuses %s as the second storage', async (storage) => {
  const cluster = await openCluster();
  expect(await cluster.start([], { PROXMOX_TEST_SECOND_STORAGE: storage }).result).toMatchObject({
    code: 1,
    output: expect.stringContaining('PROXMOX_TEST_SECOND_STORAGE'),
  });
});

test('cleans up the second storage, but does not start if it already has a disk in the range', async () => {
  const cluster = await openCluster();
  const second = { PROXMOX_TEST_SECOND_STORAGE: 'spare' };
  const name = '70005/vm-70005-disk-0.raw';
  const addDisk = () =>
    cluster.simulator.control({
      do: 'add-volume',
      volume: {
        storage: 'spare',
        node: 'pve2',
        name,
        vmid: 70005,
        format: 'raw',
        content: 'images',
        size: 1,
      },
    });
  const before = cluster.describe();
  const run = cluster.start(['--only', 'retire a storage'], second);
  await cluster.waitForGuest(/^hubtest/);
  await addDisk();
  run.child.kill('SIGINT');
  await run.result;
  expect(cluster.describe()).toEqual(before);

  await addDisk();
  expect(await cluster.start([], second).result).toMatchObject({
    code: 1,
    output: expect.stringContaining(name),
  });
});

test('neither starts nor cleans up in a range that holds other guests', async () => {
  const cluster = await openCluster();
  const before = cluster.describe();
  const range = { PROXMOX_TEST_VMIDS: '9000-9019' };
  expect(await cluster.start([], range).result).toMatchObject({
    code: 1,
    output: expect.stringContaining('9001'),
  });
  expect(await cluster.start(['--cleanup'], range).result).toMatchObject({ code: 0 });
  expect(cluster.describe()).toEqual(before);
});

test("cleans up after a run that was killed, and keeps someone else's guest in the range", async () => {
  const cluster = await openCluster();
  const before = cluster.describe();
  const run = cluster.start(shortWorkflow);
  await cluster.waitForGuest(/^hubtest/);
  run.child.kill('SIGKILL');
  await run.result;
  const guest = {
    vmid: 70005,
    node: 'pve2',
    name: 'mine',
    disks: [{ key: 'scsi0', storage: 'local-lvm', size: '1G' }],
  };
  await cluster.simulator.control({ do: 'add-guest', guest });

  expect(await cluster.start([]).result).toMatchObject({
    code: 1,
    output: expect.stringContaining('--cleanup'),
  });
  expect(await cluster.start(['--cleanup']).result).toMatchObject({ code: 0 });

  expect(cluster.simulator.state().clusters[0]?.volumes).toContainEqual(
    expect.objectContaining({ vmid: guest.vmid }),
  );
  await cluster.simulator.control({ do: 'remove-guest', vmid: guest.vmid });
  expect(cluster.describe()).toEqual(before);
});

test('removes stale locks, pools and backups, and names all locks if it has no shell', async () => {
  const cluster = await openCluster();
  const { simulator } = cluster;
  const addBackup = (notes: string) =>
    simulator.control({
      do: 'add-volume',
      volume: {
        storage: 'local',
        node: 'pve1',
        name: `backup/${notes}.tar`,
        vmid: 70000,
        format: 'tar',
        content: 'backup',
        size: 1,
        backup: { config: {}, rootSize: 1, notes },
      },
    });
  await addBackup('someone-else');
  const before = cluster.describe();
  const run = cluster.start(['--only', 'while ours is rebuilt, with a new VMID (lxc']);
  await expect
    .poll(() => simulator.state().clusters[0]?.guests.find(({ vmid }) => vmid === 70000)?.template)
    .toBe(true);
  run.child.kill('SIGKILL');
  await run.result;
  expect(cluster.describe()[0]?.pools).toHaveLength(1);
  await addBackup('hubtest-1-noble');
  await simulator.control({ do: 'set-guest', vmid: 70000, config: { lock: 'disk' } });
  await simulator.control({
    do: 'add-guest',
    guest: { vmid: 70001, node: 'pve1', type: 'lxc', config: { lock: 'create' } },
  });

  expect(await cluster.start(['--cleanup'], { PROXMOX_TEST_SHELL: 'none' }).result).toMatchObject({
    code: 1,
    output: expect.stringMatching(/pct unlock 70001[^]*pct unlock 70000/),
  });
  expect(await cluster.start(['--cleanup']).result).toMatchObject({ code: 0 });
  expect(cluster.describe()).toEqual(before);
});
