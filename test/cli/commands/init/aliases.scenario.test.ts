/** The name that the setup tells people to clone, on separate hosts and beside a template that has it. */
import { appendFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createSimulatedImage } from '../../../../src/simulator/images.ts';
import { startMirror } from '../../../features/builds/support/mirror.ts';
import { openScenario } from '../../../support/environment/scenario.ts';
import { runHubInProcess } from '../../support.ts';
import { startDialogInProcess } from '../../terminal.ts';
import { readDefinition, token } from './open-cluster.ts';

const [enter, down] = ['\r', '\u001B[B'];
const sshKey = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8g alice@desk';

async function openWorld(world: string) {
  const lab = await openScenario(join(import.meta.dirname, 'worlds', world), {
    tls: true,
    // A link needs the same storage on both sides.
    change: (cluster) => ({
      ...cluster,
      storages: cluster.storages.map((item) =>
        item.type === 'zfspool' ? { ...item, id: 'local-lvm', type: 'lvmthin' } : item,
      ),
    }),
  });
  const { folder, clock } = lab;
  rmSync(join(folder, 'clusters.json'));
  const mirror = await startMirror();
  onTestFinished(() => mirror.close());
  await mirror.publish('debian-13', { image: createSimulatedImage({ name: 'debian' }), date: new Date() });
  /** Runs the unattended setup for the world's nth cluster, and returns its output. */
  const init = async (index: number, ...args: string[]) => {
    const { url, fingerprint } = lab.addresses[index] ?? {};
    const id = lab.simulator.state().clusters[index]?.id;
    const flags = [
      `--id=${id}`,
      `--address=${url}`,
      `--fingerprint=${fingerprint}`,
      `--mirror=${mirror.url}`,
    ];
    const outcome = await runHubInProcess(['init', '--yes', '--image=debian-13', ...flags, ...args], {
      folder,
      clock,
      environment: { PVE_TOKEN: token, COLUMNS: '80' },
    });
    expect(outcome).toMatchObject({ code: 0 });
    return outcome.stdout;
  };
  const listNamed = (name: string, cluster?: string) =>
    lab.guests(cluster).filter((guest) => guest.name === name);
  return { ...lab, mirror, init, listNamed, file: join(folder, 'clusters.yaml') };
}

test('two hosts get the same name, and each keeps it for its own family beside a link', async () => {
  const { init, hub, hubJson, listNamed, run, file } = await openWorld('two-hosts');
  await init(0, '--select-by=tag');
  const output = await init(1, '--select-by=tag');
  expect(output).toContain('  debian-13 (or the tags debian-13 and channel-latest)');
  expect(output).toContain('family show debian-13-office');
  for (const [cluster, family] of Object.entries({ home: 'debian-13', office: 'debian-13-office' })) {
    expect(await hub('family', 'build', family)).toMatchObject({ code: 0 });
    const named = listNamed('debian-13', cluster);
    expect(named.map(({ config }) => config['tags']?.split(';'))).toEqual([
      expect.arrayContaining(['debian-13', 'channel-latest']),
    ]);
    const found = await hubJson('template', 'resolve', 'debian-13', '--cluster', cluster);
    expect(found).toMatchObject({ family, clusterId: cluster, vmid: named[0]?.vmid });
  }
  expect(await hubJson('status')).toEqual([]);

  const listHolders = () => listNamed('debian-13', 'home').map(({ vmid }) => vmid);
  const before = listHolders();
  appendFileSync(file, `links: ${JSON.stringify([{ from: 'office', to: 'home', token }])}\n`);
  expect(await run()).toMatchObject({ code: 0 });
  expect(await hubJson('status')).toMatchObject([
    { code: 'ALIAS_TAKEN', severity: 'WARNING', clusterId: 'home', subject: 'family debian-13-office' },
  ]);
  expect(listHolders()).toEqual(before);
});

test('removing a family warns of its name only where a configured cluster loses it', async () => {
  const { init, hub, listNamed, file } = await openWorld('two-hosts');
  await init(0);
  const homeOnly = readFileSync(file);
  await init(1);
  for (const family of ['debian-13', 'debian-13-office'])
    expect(await hub('family', 'build', family)).toMatchObject({ code: 0 });
  writeFileSync(file, homeOnly);
  expect(await hub('replicate', 'run')).toMatchObject({ code: 0 });
  expect(await hub('family', 'remove', 'debian-13-office', '--yes')).toMatchObject({
    code: 0,
    stdout: expect.not.stringContaining('deletes the name'),
  });
  expect(listNamed('debian-13', 'home')).toHaveLength(1);
  expect((await hub('family', 'remove', 'debian-13', '--yes')).stdout).toContain(
    'deletes the name debian-13 in home',
  );
});

test('the first family stays as it is when the second host gets its alias', async () => {
  const { init, folder, clock } = await openWorld('two-hosts');
  await init(0, '--select-by=unique-name');
  const first = await readDefinition({ folder, clock });
  expect(await init(1, '--select-by=unique-name')).toMatch(/^ {2}debian-13-<node>$/m);
  expect(await readDefinition({ folder, clock }, 'debian-13-office')).toMatchObject({
    aliases: { latest: 'debian-13-<node>' },
  });
  expect(await readDefinition({ folder, clock })).toEqual(first);
});

test.each([true, false])(
  "a second host is offered the first one's login (accepted: %s)",
  async (isAccepted) => {
    const { init, addresses, mirror, folder, clock } = await openWorld('two-hosts');
    await init(0, '--user=alice', `--ssh-key=${sshKey}`);
    const { url, fingerprint } = addresses[1] ?? {};
    const host = ['--id=office', `--address=${url}`, `--fingerprint=${fingerprint}`];
    const image = ['--use=images', '--image=debian-13', `--mirror=${mirror.url}`];
    const environment = { PVE_TOKEN: token };
    const terminal = startDialogInProcess(['init', ...host, ...image], { folder, clock, environment });
    await terminal.respond('Use the login', isAccepted ? enter : down + enter);
    if (!isAccepted)
      for (const prompt of ['Login user', 'Public SSH key']) await terminal.respond(prompt, enter);
    await terminal.respond('guest agent', enter);
    expect(await terminal.exitCode).toBe(0);
    const saved = JSON.stringify(await readDefinition({ folder, clock }, 'debian-13-office'));
    expect([saved.includes('"alice"'), saved.includes(sshKey)]).toEqual([isAccepted, isAccepted]);
  },
);

test("options replace the first host's login, and `family add` names the second host's family", async () => {
  const { init, hub, folder, clock } = await openWorld('two-hosts');
  await init(0, '--user=alice', `--ssh-key=${sshKey}`);
  await init(1, '--user=bob');
  expect(JSON.stringify(await readDefinition({ folder, clock }, 'debian-13-office'))).not.toContain('alice');
  const add = (name: string) => hub('family', 'add', name, '--cluster=office', `--ssh-key=${sshKey}`);
  expect(await add('debian-13')).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('debian-13-office'),
  });
  expect(await add('debian-13-office')).toMatchObject({ code: 0 });
});

test('the setup takes another alias beside a hand-made template, and the check names the setting', async () => {
  const { init, hub, hubJson, listNamed, resolve, folder } = await openWorld('name-taken');
  const output = await init(0, '--select-by=name', '--use=templates');
  expect(output).toMatch(/9000\s+on\s+pve1/);
  expect(output).toMatch(/^ {2}debian-13-cloud$/m);

  const { stdout: saved } = await hub('family', 'show', 'debian-13', '--definition');
  const save = async (text: string) => {
    writeFileSync(join(folder, 'family.yaml'), text);
    expect(await hub('family', 'save', join(folder, 'family.yaml'))).toMatchObject({ code: 0 });
  };
  await save(saved.replace('debian-13-cloud', 'debian-13'));
  const message = expect.stringMatching(/9000.*aliases: \{ latest: debian-13-cloud \}/);
  expect(await hubJson('family', 'check', 'debian-13')).toMatchObject([
    { action: 'BUILD', preconditions: [{ code: 'ALIAS_TAKEN', message }] },
  ]);

  await save(saved);
  expect(await hub('family', 'build', 'debian-13')).toMatchObject({ code: 0 });
  const named = listNamed('debian-13-cloud');
  expect(named.map(({ node }) => node).sort()).toEqual(['pve1', 'pve2', 'pve3']);
  for (const { config } of named) expect(config['description']).toMatch(/regular=debian-13-\d{8}/);
  expect(await resolve('debian-13-cloud', 'pve2')).toBe(named.find(({ node }) => node === 'pve2')?.vmid);
  expect(await hubJson('family', 'check', 'debian-13')).toMatchObject([{ preconditions: [] }]);
  expect((await hub('family', 'remove', 'debian-13', '--yes')).stdout).toContain('debian-13-cloud');
});
