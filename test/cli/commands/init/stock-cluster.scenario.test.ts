/** From a freshly installed cluster to a usable template, using only what `template-hub init` prints. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { createSimulatedImage } from '../../../../src/simulator/images.ts';
import { createSimulator } from '../../../../src/simulator/simulator.ts';
import { worldSchema } from '../../../../src/simulator/world/schema.ts';
import { startMirror } from '../../../features/builds/support/mirror.ts';
import { startIdleClock } from '../../../support/idle-clock.ts';
import { logIn, pasteCommands } from '../../../support/pveum.ts';
import { createTempFolder, runHubInProcess, serveInProcess } from '../../support.ts';
import { startDialogInProcess } from '../../terminal.ts';
import { readDefinition } from './open-cluster.ts';

const [enter, down] = ['\r', '\u001B[B'];
const nodes = ['pve1', 'pve2', 'pve3'];
const sshKey = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8g alice@desk';
const withValue = z.object({ value: z.string() });

/** Starts three nodes with the installer's storages, and with no guest, role, token or user other than root. */
async function openStockCluster(version: string, { cpus = 8 } = {}) {
  const cluster = {
    id: 'lab',
    name: 'lab',
    version,
    nodes: nodes.map((name) => ({ name, cpus, bridges: ['vmbr0', 'vmbr1'] })),
    storages: [
      { id: 'local', type: 'dir', path: '/var/lib/vz', content: ['iso', 'vztmpl', 'backup'] },
      { id: 'local-lvm', type: 'lvmthin', options: { vgname: 'pve', thinpool: 'data' } },
    ],
    users: [{ id: 'root@pam', password: 'secret' }],
  };
  const { clock, stop } = startIdleClock();
  const world = worldSchema.parse({ clusters: [cluster] });
  const simulator = createSimulator({ world, clock, random: Math.random });
  const mirror = await startMirror();
  await mirror.publish('debian-13', { image: createSimulatedImage({ name: 'debian' }), date: new Date() });
  const { folder, remove } = createTempFolder();
  onTestFinished(async () => {
    await Promise.all([simulator.close(), mirror.close()]);
    await stop();
    remove();
  });
  const [server] = await simulator.listen({ host: '127.0.0.1', port: 0 });
  if (!server) throw new Error('the simulator has no address');
  const listGuests = () => simulator.state().clusters[0]?.guests ?? [];

  /** Pastes the commands, expects each to succeed, and returns the output of the last one. */
  async function paste(screen: string): Promise<string> {
    const outcomes = await pasteCommands(screen, await logIn({ simulator }));
    expect(outcomes.filter(({ code }) => code !== 0)).toEqual([]);
    return outcomes.at(-1)?.output ?? '';
  }

  /** Starts the server and waits until each node has its template. Returns a CLI for that server. */
  async function serve(nameOn: (node: string) => string) {
    const hub = await serveInProcess([], { folder, clock, environment: { DASHBOARD: 'false' } });
    onTestFinished(async () => {
      await hub.stop();
    });
    const listNodes = () =>
      listGuests().flatMap(({ name, node, template }) => (template && name === nameOn(node) ? node : []));
    await expect.poll(() => listNodes().sort()).toEqual(nodes);
    return (...args: string[]) => runHubInProcess([...args, '--server', hub.url], { folder, clock });
  }

  const flags = ['init', `--address=${server.url}`, `--fingerprint=${server.fingerprint}`];
  return { simulator, folder, clock, server, mirror, flags, listGuests, paste, serve };
}

test('the dialog leads to Debian 13 on every node with one paste', async () => {
  const { folder, clock, server, mirror, listGuests, paste, serve } = await openStockCluster('8.4.21');
  const terminal = startDialogInProcess(['init', `--mirror=${mirror.url}`], { folder, clock });
  await terminal.respond('Address of', `${server.host}:${server.port}${enter}`);
  await terminal.respond('list this fingerprint?', down + enter);
  await terminal.respond('What do you want', `${down} ${enter}`);
  const screen = await terminal.waitFor('API token:');
  const block = screen.slice(screen.indexOf('Paste this'));
  expect(block.split(/\r?\n/).filter((line) => line.length > 80)).toEqual([]);
  expect(block).not.toContain('TemplateHubClasses');
  await terminal.respond('API token:', withValue.parse(JSON.parse(await paste(block))).value + enter);
  await terminal.respond('Distributions', enter);
  await terminal.respond('Login user', `alice${enter}`);
  await terminal.respond('Public SSH key', sshKey + enter);
  await terminal.respond('Network bridge', down + enter);
  await terminal.respond('guest agent', enter);
  expect(await terminal.waitFor('Start the server')).toMatch(/^ {2}debian-13\r?$/m);
  expect(await terminal.exitCode).toBe(0);
  expect(terminal.output()).not.toContain('no login');
  expect(terminal.output()).toContain('Plan: 1 cloud image and 2 replicas, 30.0 GiB');

  const hub = await serve(() => 'debian-13');
  for (const { config } of listGuests())
    expect(config).toMatchObject({
      agent: '1',
      ciuser: 'alice',
      sshkeys: expect.stringContaining('ssh-ed25519'),
      net0: expect.stringContaining('bridge=vmbr1'),
    });
  expect((await hub('replicate', 'status', '--json')).stdout).toMatch(/^(?!.*FAILED).*"BUILD"/s);
  expect(await hub('status')).toMatchObject({ code: 0 });
});

test('an unattended setup for classes deploys and starts a class, even on nodes with one CPU', async () => {
  const { folder, clock, mirror, flags, listGuests, paste, serve } = await openStockCluster('9.2.11', {
    cpus: 1,
  });
  const args = [...flags, '--use=classes', '--image=debian-13', `--mirror=${mirror.url}`];
  const { stdout } = await runHubInProcess([...args, '--print-commands'], { folder, clock });
  expect(stdout).toMatch(/^((pve| {2}).*\n)+$/);
  const environment = { PVE_TOKEN: withValue.parse(JSON.parse(await paste(stdout))).value };
  const outcome = await runHubInProcess([...args, '--select-by=unique-name', '--yes'], {
    folder,
    clock,
    environment,
  });
  expect(outcome).toMatchObject({ code: 0, stderr: '' });
  expect(outcome.stdout).toMatch(/no login[^]*source\.options\.cores/);
  expect(await readDefinition({ folder, clock })).toMatchObject({ source: { packages: [] } });

  const hub = await serve((node) => `debian-13-${node}`);
  for (const command of [
    'create Go --cluster=lab --source=debian-13@latest --students=2',
    'deploy Go',
    'start Go',
  ])
    expect(await hub('class', ...command.split(' '))).toMatchObject({ code: 0 });
  expect(
    listGuests()
      .flatMap(({ name, running }) => (running ? name : []))
      .sort(),
  ).toEqual(['Go-1', 'Go-2', 'Go-teacher']);
});

test('a second paste keeps the token and applies the rest of the block', async () => {
  const { folder, clock, mirror, flags, paste, simulator } = await openStockCluster('9.2.11');
  const print = async (args: string[]) =>
    (await runHubInProcess([...args, '--print-commands'], { folder, clock })).stdout;
  const environment = { PVE_TOKEN: withValue.parse(JSON.parse(await paste(await print(flags)))).value };

  const args = [...flags, '--use=classes', '--image=debian-13', `--mirror=${mirror.url}`];
  const send = await logIn({ simulator });
  const countErrors = async () =>
    (await pasteCommands(await print(args), send)).filter(({ code }) => code !== 0).length;
  // The user and the token exist, and then also the storage.
  expect([await countErrors(), await countErrors()]).toEqual([2, 3]);
  expect(await runHubInProcess([...args, '--yes'], { folder, clock, environment })).toMatchObject({
    code: 0,
  });
});

test('a second run adds cloud images and classes to an existing token with one paste', async () => {
  const { folder, clock, mirror, flags, paste } = await openStockCluster('9.2.11');
  const { stdout } = await runHubInProcess([...flags, '--print-commands'], { folder, clock });
  expect(stdout).not.toMatch(/pvesm|TemplateHubBuilds/);
  const environment = { PVE_TOKEN: withValue.parse(JSON.parse(await paste(stdout))).value };
  expect(await runHubInProcess([...flags, '--yes'], { folder, clock, environment })).toMatchObject({
    code: 0,
  });

  const more = ['--use=classes', '--image=debian-13', `--mirror=${mirror.url}`, '--select-by=tag', '--yes'];
  more.push('--package=qemu-guest-agent');
  const init = () => runHubInProcess([...flags, ...more], { folder, clock, environment: { COLUMNS: '80' } });
  const refused = await init();
  expect(refused.code).toBe(1);
  await paste(refused.stdout);
  expect(await init()).toMatchObject({ code: 0, stdout: expect.stringContaining('Plan: 1 cloud image') });
  const saved = readFileSync(join(folder, 'clusters.yaml'), 'utf8');
  const family = await readDefinition({ folder, clock });
  expect(family).toMatchObject({
    source: { image: 'debian-13', packages: ['qemu-guest-agent'] },
    channels: 'tags',
  });
  more.push('--user=ignored');
  expect(await init()).toMatchObject({ code: 0 });
  expect(await readDefinition({ folder, clock })).toEqual(family);
  expect(readFileSync(join(folder, 'clusters.yaml'), 'utf8')).toBe(saved);
});
