/** What can be done with the family that the setup creates. */
import { globSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runQuickStart } from '../../quick-start.ts';
import { runHubInProcess } from '../../support.ts';

const key = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8g alice@desk';

async function openLab() {
  const { session, simulator, mirror, close } = await runQuickStart(undefined, ['--user=alice']);
  onTestFinished(close);
  const hub = (...args: string[]) => runHubInProcess(args, session);
  const json = async (...args: string[]): Promise<unknown> => {
    const { stdout, stderr } = await hub(...args, '--json');
    return JSON.parse(stdout || stderr);
  };
  const listHolders = () =>
    (simulator.state().clusters[0]?.guests ?? []).filter(({ name }) => name === 'debian-13');
  const listVmids = () => listHolders().map(({ vmid }) => vmid);
  return { session, mirror, hub, json, listHolders, listVmids };
}

test('a key is added in one step, and rolling back revokes the new version', async () => {
  const { hub, json, listHolders, listVmids } = await openLab();
  const first = listVmids();
  const rollback = ['family', 'rollback', 'debian-13', 'latest'];
  expect(await json(...rollback, '--yes')).toMatchObject({ error: { code: 'NOTHING_TO_ROLL_BACK' } });

  expect(await hub('family', 'add', 'debian-13', '--ssh-key', key)).toMatchObject({ code: 0 });
  const { stdout } = await hub(...rollback, '--dry-run');
  const [newer = '', older = ''] = stdout.match(/\d{8}\.\d+/g) ?? [];
  expect((await hub('family', 'revoke', 'debian-13', newer, '--reason=bad', '--dry-run')).stdout).toContain(
    older,
  );
  expect(await hub(...rollback)).toMatchObject({ code: 2 });
  const config = { ciuser: 'alice', sshkeys: encodeURIComponent(key) };
  expect(listHolders()).toMatchObject([{ config }, { config }, { config }]);

  expect(await json(...rollback, '--yes')).toMatchObject({ fromVersion: newer, toVersion: older });
  expect(listVmids()).toEqual(first);
  expect(await json('family', 'check')).toMatchObject([{ action: 'REVOKED', version: newer }]);
  for (const command of ['build', 'check', 'show'])
    expect(await hub('family', command, 'debian-13')).toMatchObject({
      code: 0,
      stdout: expect.not.stringMatching(/up to date|--force/),
    });
});

test('a family moves out of the clusters file, and is then changed beside a server that is building it', async () => {
  const { session, hub, json, listHolders, listVmids } = await openLab();
  const before = listVmids();
  const file = join(session.folder, 'clusters.yaml');
  const clusters = readFileSync(file, 'utf8');
  const section = `families:\n  - ${JSON.stringify(await json('family', 'show', 'debian-13', '--definition'))}\n`;
  writeFileSync(file, clusters + section);
  const server = await session.serve([], { DASHBOARD: 'false' });
  const add = ['family', 'add', 'debian-13', '--user=bob'];
  expect(await json(...add)).toMatchObject({ error: { code: 'FAMILY_READ_ONLY' } });

  await server.stop();
  writeFileSync(file, `${clusters}families:\n`);
  writeFileSync(join(session.folder, 'family.yaml'), section);
  expect(await hub('family', 'save', 'family.yaml')).toMatchObject({ code: 0 });
  expect(listVmids()).toEqual(before);

  await session.serve([], { DASHBOARD: 'false' });
  await hub('family', 'build', 'debian-13', '--force', '--timeout=15s');
  expect(await hub(...add)).toMatchObject({ code: 0 });
  expect(await json('family', 'check')).toMatchObject([{ action: 'UP_TO_DATE' }]);
  await expect.poll(() => listHolders().map(({ config }) => config['ciuser'])).toEqual(['bob', 'bob', 'bob']);
});

test.each([
  ['database', 'data/*.db{,-wal,-shm}'],
  ['data directory', 'data'],
])('after the loss of the %s, the name stays and the family is reported', async (_name, pattern) => {
  const { session, mirror, hub, json, listHolders, listVmids } = await openLab();
  const before = listVmids();
  for (const path of globSync(join(session.folder, pattern))) rmSync(path, { recursive: true });
  await hub('replicate', 'run');
  expect(listVmids()).toEqual(before);
  const problem = expect.objectContaining({ code: 'FAMILY_MISSING', severity: 'WARNING' });
  expect(await json('status')).toContainEqual(problem);

  const source = ['--image=debian-13', `--mirror=${mirror.url}`, '--user=alice'];
  expect(await hub('family', 'add', 'debian-13', ...source)).toMatchObject({ code: 0 });
  expect(await json('status')).not.toContainEqual(problem);
  expect(new Set(listHolders().map(({ node }) => node)).size).toBe(3);
});
