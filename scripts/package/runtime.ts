/** Provides the pinned Node runtime that the packages include, with its licenses. */
import { createHash } from 'node:crypto';
import { cpSync, existsSync, globSync, mkdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { z } from 'zod';
import { hasProgram, requirePrograms, run } from './programs.ts';

/** Where the runtime is installed. */
export const runtimePath = '/usr/lib/template-hub/node';

/** The official build of the version in node.lock. Update both together. */
export const officialBuild = {
  folder: 'node-v24.16.0-linux-x64',
  url: 'https://nodejs.org/dist/v24.16.0/node-v24.16.0-linux-x64.tar.gz',
  sha256: '2faf6a387e9b62b888e21c54f01249fb27537ffecf1842f29f4c919d0a59a0ff',
};

const condaPackageSchema = z.object({
  name: z.string(),
  version: z.string(),
  license: z.string(),
  url: z.string(),
  link: z.object({ source: z.string() }),
  files: z.array(z.string()),
});

/**
 * Writes `bin/node`, its libraries and `licenses/` to `target`: from conda-forge if micromamba is installed, and
 * otherwise from nodejs.org. `scratch` is a directory for temporary files.
 */
export async function addRuntime(target: string, scratch: string): Promise<void> {
  if (hasProgram('micromamba')) addCondaBuild(target, join(scratch, 'conda'));
  else await addOfficialBuild(target, officialBuild);
}

/** Lists the paths of the shared libraries that the binaries load, including the dynamic loader. */
export function listLibraries(...binaries: string[]): string[] {
  const output = run('ldd', binaries, { env: { PATH: process.env['PATH'] } });
  return [...new Set(output.match(/\/\S+(?= \(0x)/g))];
}

function addCondaBuild(target: string, prefix: string): void {
  requirePrograms({ strip: 'binutils' });
  const lock = join(import.meta.dirname, 'node.lock');
  // Without relocation, OpenSSL would read its configuration from the temporary prefix, which any user could create.
  const location = ['--prefix', prefix, '--relocate-prefix', runtimePath];
  run('micromamba', ['create', '--yes', '--quiet', '--file', lock, ...location]);
  const node = join(prefix, 'bin', 'node');
  cpSync(node, join(target, 'bin', 'node'));
  for (const library of listLibraries(node).filter((path) => path.startsWith(prefix)))
    cpSync(realpathSync(library), join(target, 'lib', basename(library)));
  run('strip', ['--strip-debug', 'libstdc++.so.6', 'libgcc_s.so.1'], { cwd: join(target, 'lib') });

  for (const file of globSync(join(prefix, 'conda-meta', '*.json'))) {
    const { name, version, license, url, link, files } = condaPackageSchema.parse(
      JSON.parse(readFileSync(file, 'utf8')),
    );
    const folder = join(target, 'licenses', name);
    const texts = join(link.source, 'info', 'licenses');
    mkdirSync(folder, { recursive: true });
    if (existsSync(texts)) cpSync(texts, folder, { recursive: true, dereference: true });
    // GCC's libraries install their license exception as an ordinary file.
    for (const path of files.filter((path) => path.startsWith('share/licenses/')))
      cpSync(join(prefix, path), join(folder, basename(path)));
    if (license.startsWith('GPL-3')) cpSync('/usr/share/common-licenses/GPL-3', join(folder, 'GPL-3'));
    const origin = `${name} ${version}\nLicense: ${license}\nBinary: ${url}\nSource: see info/recipe in that archive\n`;
    writeFileSync(join(folder, 'ORIGIN'), origin);
  }
}

/** Downloads and verifies a build from nodejs.org. It is one binary, and its license file covers its libraries. */
export async function addOfficialBuild(target: string, build: typeof officialBuild): Promise<void> {
  const { url, sha256, folder } = build;
  const response = await fetch(url, { signal: AbortSignal.timeout(600_000) }).catch(() => undefined);
  if (!response?.ok)
    throw new Error(
      `Cannot download ${url}. Check the connection, or install micromamba to use conda-forge.`,
    );
  const input = Buffer.from(await response.arrayBuffer());
  const actual = createHash('sha256').update(input).digest('hex');
  if (actual !== sha256) throw new Error(`The SHA-256 of ${url} is ${actual}, but ${sha256} is pinned.`);
  const extract = ['--extract', '--gzip', '--no-same-owner', '--strip-components=1'];
  for (const [member, cwd] of [
    ['bin/node', target],
    ['LICENSE', join(target, 'licenses', 'nodejs')],
  ] as const) {
    mkdirSync(cwd, { recursive: true });
    run('tar', [...extract, '--file=-', `${folder}/${member}`], { cwd, input });
  }
}
