/** Runs the CLI as root on a data directory that belongs to another user, as in the Debian package. */
import { spawnSync } from 'node:child_process';
import {
  chmodSync,
  chownSync,
  existsSync,
  mkdirSync,
  readdirSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { openStore } from '../../src/store/store.ts';
import { createTempFolder } from './support.ts';

const main = join(import.meta.dirname, '../../src/cli/main.ts');
const owner = 65_534;

async function install() {
  const temporary = createTempFolder();
  onTestFinished(() => temporary.remove());
  const [data, home] = [join(temporary.folder, 'data'), join(temporary.folder, 'root')];
  chmodSync(temporary.folder, 0o755);
  for (const folder of [data, home]) mkdirSync(folder, { mode: 0o700 });
  chownSync(data, owner, owner);
  const database = join(data, 'hub.db');
  await (await openStore({ url: `file:${database}` })).close();
  writeFileSync(join(home, 'url'), `file:${database}`, { mode: 0o600 });
  writeFileSync(join(home, 'clusters.yaml'), 'clusters: []', { mode: 0o600 });
  const options = { cwd: home, env: { DATABASE_URL_FILE: 'url' }, encoding: 'utf8' } as const;
  const hub = (...args: string[]) => spawnSync(process.execPath, [main, ...args], options);
  return { data, home, database, hub };
}

// Only root can change its user. That user must be able to read this checkout.
describe.runIf(process.getuid?.() === 0)('a command that is started as root', () => {
  test('does not follow links in the data directory to the files of root', async () => {
    const { data, home, database, hub } = await install();
    writeFileSync(join(home, 'shadow'), 'hash', { mode: 0o600 });
    symlinkSync(join(home, 'shadow'), `${database}.key`);
    expect(hub('secret', 'rotate')).toMatchObject({
      status: 1,
      stderr: expect.stringMatching(/EACCES.*hub\.db\.key/s),
    });

    await (await openStore({ url: `file:${join(home, 'private.db')}` })).close();
    symlinkSync(join(home, 'private.db'), join(data, 'backup.db'));
    expect(hub('restore', join(data, 'backup.db')).status).toBe(1);

    rmSync(database);
    symlinkSync(join(home, 'nologin'), database);
    expect(hub('migrate').status).toBe(1);
    expect(existsSync(join(home, 'nologin'))).toBe(false);
  });

  test('reads its settings and keeps backups where only root has access', async () => {
    const { data, home, hub } = await install();
    for (const args of [
      ['backup', 'backup.db'],
      ['restore', 'backup.db'],
      ['secret', 'rotate'],
    ])
      expect(hub(...args)).toMatchObject({ status: 0, stderr: '' });
    expect(statSync(join(home, 'backup.db'))).toMatchObject({ uid: 0, gid: 0 });
    expect(new Set(readdirSync(data).map((name) => statSync(join(data, name)).uid))).toEqual(
      new Set([owner]),
    );
  });
});
