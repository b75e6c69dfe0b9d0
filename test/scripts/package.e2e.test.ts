import { createHash } from 'node:crypto';
import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { requirePrograms, run } from '../../scripts/package/programs.ts';
import { addOfficialBuild, officialBuild } from '../../scripts/package/runtime.ts';

const folder = mkdtempSync(join(tmpdir(), 'hub-runtime-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** An archive with the layout of those on nodejs.org. Each file contains its path. */
function createArchive() {
  for (const path of ['bin/node', 'bin/npm', 'LICENSE', 'lib/node_modules/npm/LICENSE']) {
    mkdirSync(dirname(join(folder, 'node-v1', path)), { recursive: true });
    writeFileSync(join(folder, 'node-v1', path), path);
  }
  run('tar', ['-czf', 'node.tar.gz', 'node-v1'], { cwd: folder });
  const content = readFileSync(join(folder, 'node.tar.gz'));
  const sha256 = createHash('sha256').update(content).digest('hex');
  return { folder: 'node-v1', url: `data:;base64,${content.toString('base64')}`, sha256 };
}

it('pins the same Node version for conda-forge and nodejs.org', () => {
  const lock = readFileSync(new URL('../../scripts/package/node.lock', import.meta.url), 'utf8');
  expect(officialBuild.url).toContain(`/${officialBuild.folder}.`);
  expect(officialBuild.folder).toBe(`node-v${/\/nodejs-([\d.]+)-/.exec(lock)?.[1]}-linux-x64`);
});

it('takes only the binary and its license from an official build', async () => {
  const cwd = join(folder, 'verified');
  await addOfficialBuild(cwd, createArchive());
  expect(globSync(['bin/*', 'lib', 'licenses/*/*'], { cwd }).toSorted()).toEqual([
    'bin/node',
    'licenses/nodejs/LICENSE',
  ]);
  expect(readFileSync(join(cwd, 'licenses/nodejs/LICENSE'), 'utf8')).toBe('LICENSE');
});

it('unpacks nothing from a download with another checksum', async () => {
  const cwd = join(folder, 'altered');
  const { sha256 } = officialBuild;
  await expect(addOfficialBuild(cwd, { ...createArchive(), sha256 })).rejects.toThrow(sha256);
  expect(globSync('altered', { cwd: folder })).toEqual([]);
});

it('names the Debian packages of the missing programs only', () => {
  expect(() => requirePrograms({ sh: 'dash', 'no-such-program': 'tools' })).toThrow(/apt-get install tools$/);
});
