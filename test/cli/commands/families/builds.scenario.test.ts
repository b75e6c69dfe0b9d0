import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { createTemplateHub } from '../../../../src/app/main.ts';
import { simulatedClusterConfigs } from '../../../../src/cli/commands/demo/simulated-config.ts';
import { createSimulatedImage } from '../../../../src/simulator/images.ts';
import { startSimulator } from '../../../../src/simulator/simulator.ts';
import { worldSchema } from '../../../../src/simulator/world/schema.ts';
import { createSilentLogger } from '../../../../src/telemetry/logger.ts';
import { startMirror } from '../../../features/builds/support/mirror.ts';
import { createTestConfig } from '../../../support/config.ts';
import { startIdleClock } from '../../../support/idle-clock.ts';
import { listTemplates } from '../../../support/listed-templates.ts';
import { createTempFolder, runHubInProcess } from '../../support.ts';

const temp = createTempFolder();
const user = 'hub@pve';
const world = worldSchema.parse({
  clusters: [
    {
      id: 'lab',
      name: 'lab',
      nodes: [{ name: 'pve1' }, { name: 'pve2' }],
      storages: [
        { id: 'data', type: 'lvmthin' },
        { id: 'local', type: 'dir', content: ['iso', 'backup'] },
        { id: 'staging', type: 'dir', content: ['import', 'iso'], nodes: ['pve1'] },
      ],
      users: [{ id: user }],
      tokens: [{ user, id: 'hub', secret: '00000000-0000-4000-8000-000000000001', privsep: false }],
      acl: [{ path: '/', id: user, role: 'Administrator' }],
    },
  ],
});
/** The command that lets pve2 import images. */
const fix = /^ *pvesm set local --content \S+,import$/m;
const { clock, stop: stopClock } = startIdleClock();
let mirror: Awaited<ReturnType<typeof startMirror>>;
let simulator: Awaited<ReturnType<typeof startSimulator>>;
let debian: string[];

async function findListedNodes(alias: string): Promise<string[]> {
  const templates = await listTemplates(
    simulator.simulator,
    `${user}!hub=00000000-0000-4000-8000-000000000001`,
  );
  return templates.flatMap(({ name, node }) => (name === alias ? node : [])).sort();
}

function writeClusters(folder: string, families: unknown[] = []): void {
  const clusters = simulatedClusterConfigs(world, simulator.addresses).map(({ id, host, port, token }) => ({
    id,
    host,
    port,
    token: token?.reveal(),
    fingerprint: simulator.addresses[0]?.fingerprint,
    trust: { vmidRanges: [{ first: 9000, last: 9999 }] },
  }));
  writeFileSync(join(folder, 'clusters.json'), JSON.stringify({ clusters, families }), { mode: 0o600 });
}

beforeAll(async () => {
  mirror = await startMirror();
  await mirror.publish('debian-13', {
    image: createSimulatedImage({ name: 'debian' }),
    date: new Date('2020-01-01'),
  });
  debian = ['--image', 'debian-13', '--mirror', mirror.url];
  simulator = await startSimulator({
    world,
    host: '127.0.0.1',
    port: 0,
    clock,
  });
  writeClusters(temp.folder);
});
afterAll(async () => {
  await Promise.all([simulator.close(), mirror.close()]);
  await stopClock();
  temp.remove();
});

const hub = (...args: string[]) => runHubInProcess(args, { ...temp, clock, environment: { COLUMNS: '80' } });

test('`template-hub family check` tries a preset without saving a family', async () => {
  expect(await hub('family', 'check', ...debian)).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/20200101-2537\.qcow2\n[^]*node pve1, storage data/),
  });
  expect(await hub('family', 'check', ...debian, '--node', 'pve2')).toMatchObject({
    code: 1,
    stdout: expect.stringMatching(fix),
  });
  expect(await hub('family', 'list', '--json')).toMatchObject({ stdout: '[]\n' });
  expect(await hub('family', 'check', 'debian', ...debian)).toMatchObject({ code: 2 });
});

test('`template-hub family add` builds and replicates a version, and only once', async () => {
  const keyFile = join(temp.folder, 'id.pub');
  const key = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA a@b';
  writeFileSync(keyFile, `${key}\n`);
  const settings = ['--package', 'curl', '--package', 'git', '--user', 'admin', '--ssh-key', keyFile];
  expect(await hub('family', 'add', 'debian', ...debian, ...settings)).toMatchObject({ code: 0, stderr: '' });
  expect(await findListedNodes('debian')).toEqual(['pve1', 'pve2']);
  const config = { ciuser: 'admin', sshkeys: encodeURIComponent(key) };
  expect(simulator.simulator.state().clusters[0]?.guests.at(-1)).toMatchObject({ config });
  expect(await hub('template', 'resolve', 'debian', '--node', 'pve2')).toMatchObject({ code: 0 });
  expect((await hub('family', 'show', 'debian')).stdout).toMatch(
    /\(stale\)[^]*ready .*latest[^]*sha512:[\da-f]{128}\n[^]*passed/,
  );
  expect((await hub('family', 'list')).stdout).toMatch(/debian-13 .*\(stale\)/);
  expect((await hub('replicate', 'status', '1')).stdout).not.toMatch(/SOURCE|copied/);
  expect((await hub('family', 'add', 'debian', '--image=rocky-9', '--json')).stderr).toContain(
    'FAMILY_EXISTS',
  );
  expect(await hub('family', 'build', 'debian')).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('up to date'),
  });
  expect(JSON.parse((await hub('family', 'check', '--json')).stdout)).toMatchObject([
    { family: 'debian', action: 'UP_TO_DATE' },
  ]);
});

test('a failed build exits with an error and can be retried', async () => {
  const image = createSimulatedImage({ name: 'appliance' });
  const { url, digest, paths } = await mirror.publish('pinned', { image, date: new Date('2020-01-01') });
  mirror.files.set(paths.image, 'tampered');
  const failed = await hub('family', 'add', 'appliance', '--url', url, '--digest', digest, '--no-boot-test');
  expect(failed.code).toBe(1);
  expect((await hub('family', 'show', 'appliance')).stdout).toMatch(/^\d{8}\.1 +failed/m);
  const [, runId = ''] = /template-hub replicate retry (\d+)/.exec(failed.stderr) ?? [];
  mirror.files.set(paths.image, image);
  expect(await hub('replicate', 'retry', runId)).toMatchObject({ code: 0 });
  expect(await hub('template', 'resolve', 'appliance', '--node', 'pve2')).toMatchObject({ code: 0 });
});

test('`template-hub family add --server` builds the version on that server', async () => {
  const config = createTestConfig({
    databaseUrl: `file:${join(temp.folder, 'data', 'template-hub.db')}`,
    clusters: simulatedClusterConfigs(world, simulator.addresses),
    replicationInterval: 30 * 60_000,
  });
  const server = await createTemplateHub({ config, clock, logger: createSilentLogger() });
  onTestFinished(() => server.stop());
  const { url } = await server.start();

  const added = await hub('family', 'add', 'remote', ...debian, '--no-boot-test', '--server', url);

  expect(added).toMatchObject({ code: 0, stderr: '' });
  expect(await findListedNodes('remote')).toEqual(['pve1', 'pve2']);
  expect(await hub('template', 'resolve', 'remote', '--node', 'pve2', '--server', url)).toMatchObject({
    code: 0,
  });
});

test('a blocked family is saved, and the commands print the fix', async () => {
  const { code, stderr } = await hub('family', 'add', 'blocked', ...debian, '--node', 'pve2');
  expect({ code, stderr }).toEqual({ code: 1, stderr: expect.stringMatching(fix) });
  expect(stderr).toContain('template-hub family build blocked');
  expect((await hub('family', 'show', 'blocked')).stdout).toContain('template-hub family check');
  expect(await hub('doctor')).toMatchObject({ code: 1, stdout: expect.stringMatching(fix) });
});

test('`template-hub doctor` checks a source in the clusters file without creating the database', async ({
  onTestFinished,
}) => {
  const fresh = createTempFolder();
  onTestFinished(() => fresh.remove());
  writeClusters(fresh.folder, [
    { name: 'rocky', source: { image: 'rocky-9', cluster: 'lab', node: 'pve2' } },
  ]);
  expect(await runHubInProcess(['doctor'], { ...fresh, clock })).toMatchObject({
    code: 1,
    stdout: expect.stringMatching(fix),
  });
  expect(existsSync(join(fresh.folder, 'data'))).toBe(false);
});

test('after a rollback without the old image, a change waits, and the family can be removed with its templates', async () => {
  const listGuests = () =>
    simulator.simulator.state().clusters[0]?.guests.filter(({ name }) => name?.startsWith('spare'));
  const publish = (date: string) =>
    mirror.publish('debian-13', { image: createSimulatedImage({ name: date }), date: new Date(date) });
  const { paths } = await publish('2021-01-01');
  await hub('family', 'add', 'spare', ...debian);
  await publish('2021-02-01');
  await hub('family', 'build', 'spare');
  expect(await hub('family', 'rollback', 'spare', 'latest', '--reason', 'broken', '--yes')).toMatchObject({
    code: 0,
  });
  mirror.files.delete(paths.image);
  expect(await hub('family', 'add', 'spare', '--user', 'anna')).toMatchObject({ code: 0, stderr: '' });

  expect(await hub('family', 'remove', 'spare')).toMatchObject({
    code: 2,
    stdout: expect.stringContaining('name spare'),
  });
  expect(listGuests()).not.toEqual([]);
  expect(await hub('family', 'remove', 'spare', '--delete-templates', '--yes')).toMatchObject({ code: 0 });
  expect(await hub('replicate', 'run')).toMatchObject({ code: 0 });
  expect(listGuests()).toEqual([]);
});
