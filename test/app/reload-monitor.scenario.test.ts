/** Tests that an embedded server with default settings reports an edit of its clusters file. */
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Writable } from 'node:stream';
import { expect, onTestFinished, test } from 'vitest';
import { createTemplateHub } from '../../src/app/main.ts';
import { ConfigError } from '../../src/config/errors.ts';
import { loadConfig } from '../../src/config/loader.ts';
import { listProblems } from '../../src/features/status/index.ts';
import { createLogger } from '../../src/telemetry/logger.ts';
import { labToEdge, openScenario } from '../support/environment/scenario.ts';
import { reusePrisma } from '../support/reused-prisma.ts';

const warning = [{ code: 'RELOAD_REJECTED', severity: 'WARNING' }];

async function startServer(world: string, environment: Record<string, string> = {}) {
  const lab = await openScenario(world, {
    change: (cluster) => ({
      ...cluster,
      storages: cluster.storages.map((storage) =>
        storage.id === 'local' ? { ...storage, content: ['images', 'rootdir'] } : storage,
      ),
    }),
  });
  const { folder, clock, createClient } = lab;
  const load = () => loadConfig({ environment: { PORT: '0', ...environment }, folder });
  const log: string[] = [];
  const output = new Writable({
    write: (line, _encoding, done) => {
      log.push(String(line));
      done();
    },
  });
  const logger = createLogger({ level: 'debug', format: 'json', output });
  const options = { logger, folder, clock, createClient, createPrisma: reusePrisma };
  const hub = await createTemplateHub({ ...options, config: load() });
  onTestFinished(() => lab.drive(hub.stop()));
  await lab.drive(hub.start());
  return {
    ...lab,
    log,
    file: join(folder, 'clusters.json'),
    reload: () => lab.drive(hub.reload(load)),
    /** Waits, and returns the warnings and errors. */
    wait: async (minutes: number) => {
      await lab.drive(clock.sleep(minutes * 60_000));
      return (await listProblems(hub.store, clock)).filter(({ severity }) => severity !== 'INFO');
    },
  };
}

const guests = [
  ['a VM on LVM-thin', { type: 'qemu' }, { key: 'scsi0', storage: 'local-lvm', size: '1G' }],
  [
    'a container on a directory',
    { type: 'lxc', config: { unprivileged: '1' } },
    { key: 'rootfs', storage: 'local', size: '1G' },
  ],
] as const;

test.each(guests)(
  'a previewed exclusion is reported, and has no effect on %s',
  async (_name, guest, disk) => {
    const lab = await startServer('one-template');
    await lab.wait(1);
    lab.configure({ replication: { nodes: { exclude: ['pve2'] } } });
    expect(await lab.hub('replicate', 'plan')).toMatchObject({ code: 0 });
    await lab.add(300, 'web', { ...guest, disks: [disk] });
    expect(await lab.wait(4.5)).toEqual([]);
    expect(await lab.wait(2)).toMatchObject(warning);
    expect(
      lab
        .guests()
        .filter(({ name }) => name?.startsWith('web'))
        .map(({ node }) => node),
    ).toContain('pve2');
    await lab.reload();
    expect(await lab.wait(0)).toEqual([]);
    expect(await lab.wait(7)).toEqual([]);
  },
);

test.each(guests)(
  'a link that only commands know is reported after it has sent %s',
  async (_name, guest, disk) => {
    const lab = await startServer('link');
    await lab.add(300, 'web', { ...guest, disks: [disk] });
    lab.configure({}, { links: [labToEdge] });
    expect(await lab.run('--cluster', 'lab')).toMatchObject({ code: 0 });
    expect(lab.guests('edge').map(({ name }) => name)).toContain('web');
    await lab.delete(300);
    await lab.add(300, 'web', { ...guest, disks: [disk] });
    expect(await lab.wait(7)).toMatchObject([...warning, { code: 'REPLICA_OUTDATED', clusterId: 'edge' }]);
    expect((await lab.hub('status')).stdout).toContain('Configuration not reloaded');
    await lab.reload();
    expect(await lab.wait(7)).toEqual([]);
  },
);

test.each<[string, (lab: Awaited<ReturnType<typeof startServer>>) => void]>([
  ['has a new token', (lab) => lab.configure({ token: 'hub@pve!hub=5ecret00-0000-4000-8000-000000000001' })],
  ['is invalid', (lab) => lab.configure({ fingerprint: undefined, ca_file: 'misplaced-5ecret' })],
  ['is half written', (lab) => writeFileSync(lab.file, '[{"password": "5ecret')],
  ['is missing', (lab) => rmSync(lab.file)],
])('a file that %s is reported without secrets, until the edit is undone', async (_name, edit) => {
  const lab = await startServer('one-template');
  edit(lab);
  const problems = await lab.wait(6.5);
  expect(problems).toMatchObject(warning);
  expect(JSON.stringify([problems, lab.log])).not.toContain('5ecret');
  lab.configure({});
  expect(await lab.wait(1)).toEqual([]);
  edit(lab);
  expect(await lab.wait(4)).toEqual([]);
});

test('a rejected reload is reported at once, and until the edit is undone', async () => {
  const lab = await startServer('one-template');
  writeFileSync(lab.file, '[{');
  await expect(lab.reload()).rejects.toBeInstanceOf(ConfigError);
  expect(await lab.wait(2)).toMatchObject(warning);
  lab.configure({});
  expect(await lab.wait(1.5)).toEqual([]);
});

test('the time that the clock skips after an edit counts', async () => {
  const lab = await startServer('one-template');
  lab.configure({ name: 'Renamed' });
  lab.clock.skip(3_600_000);
  expect(await lab.wait(1.5)).toMatchObject(warning);
});

test('an edit just after a reload has its own five minutes, and is reported by the new services', async () => {
  const lab = await startServer('one-template');
  lab.configure({ name: 'First' });
  expect(await lab.wait(6.5)).toMatchObject(warning);
  await lab.reload();
  lab.configure({ name: 'Second' });
  expect(await lab.wait(4.5)).toEqual([]);
  expect(await lab.wait(1.5)).toMatchObject(warning);
});

test('an offline server does not check its file', async () => {
  const lab = await startServer('one-template', { OFFLINE: 'true' });
  lab.configure({ name: 'Renamed' });
  expect(await lab.wait(7)).toMatchObject([{ code: 'NEVER_SCANNED' }]);
  expect(lab.log.join('')).not.toContain('not reloaded');
});
