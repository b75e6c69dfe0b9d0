import { createHash } from 'node:crypto';
import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, afterEach, expect, it, vi } from 'vitest';
import { requirePrograms, run } from '../../scripts/package/programs.ts';
import {
  addOfficialBuild,
  addRuntime,
  condaPins,
  listLibraries,
  officialBuild,
} from '../../scripts/package/runtime.ts';

const folder = mkdtempSync(join(tmpdir(), 'hub-runtime-'));
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => vi.unstubAllEnvs());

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

/** Puts a shell script with the program's name first on the PATH. */
function stubProgram(name: string, script: string): void {
  const tools = mkdtempSync(join(folder, 'tools-'));
  writeFileSync(join(tools, name), `#!/bin/sh\n${script}`, { mode: 0o755 });
  vi.stubEnv('PATH', `${tools}:${process.env['PATH']}`);
}

it('pins the same Node version for conda-forge and nodejs.org', () => {
  const version = condaPins.find(({ name }) => name === 'nodejs')?.version;
  expect(officialBuild.url).toContain(`/v${version}/${officialBuild.folder}.`);
  expect(officialBuild.folder).toBe(`node-v${version}-linux-x64`);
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

it('takes nothing from conda-forge if one package has another checksum', async () => {
  const scratch = join(folder, 'scratch');
  const records = join(scratch, 'conda', 'conda-meta');
  const altered = '0'.repeat(64);
  mkdirSync(records, { recursive: true });
  for (const pin of condaPins) {
    const id = `${pin.name}-${pin.version}-${pin.build}`;
    const sha256 = pin.name === 'openssl' ? altered : pin.sha256;
    const record = { ...pin, sha256, fn: `${id}.conda`, license: 'MIT', link: { source: '' }, files: [] };
    writeFileSync(join(records, `${id}.json`), JSON.stringify(record));
  }
  stubProgram('micromamba', '');
  stubProgram('strip', '');
  await expect(addRuntime(join(folder, 'altered-conda'), scratch)).rejects.toThrow(altered);
  expect(globSync('altered-conda', { cwd: folder })).toEqual([]);
});

it('fails if ldd cannot find a library', () => {
  stubProgram(
    'ldd',
    String.raw`printf '\tlibatomic.so.1 => not found\n\tlibc.so.6 => /lib/libc.so.6 (0x7f)\n'`,
  );
  expect(() => listLibraries('node')).toThrow('libatomic.so.1');
});

it('names the Debian packages of the missing programs only', () => {
  expect(() => requirePrograms({ sh: 'dash', 'no-such-program': 'tools' })).toThrow(/apt-get install tools$/);
});
