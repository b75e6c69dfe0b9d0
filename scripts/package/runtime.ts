/** Provides the pinned Node runtime that the packages include, with its licenses. */
import { createHash } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { z } from 'zod';
import { hasProgram, requirePrograms, run } from './programs.ts';
import { printStage } from './stage.ts';

/** Where the runtime is installed. */
export const runtimePath = '/usr/lib/template-hub/node';

/** The official build of the version in node.lock. Update both together. */
export const officialBuild = {
  folder: 'node-v26.10.0-linux-x64',
  url: 'https://nodejs.org/dist/v26.10.0/node-v26.10.0-linux-x64.tar.gz',
  sha256: 'cb5c9ce9c80d7b8821e3a258543c71b939138cf17c74d5cc44bbe85d6dbc5ad8',
};

const pinSchema = z
  .tuple([z.string(), z.string(), z.string(), z.hash('sha256')])
  .transform(([name, version, build, sha256]) => ({ name, version, build, sha256 }));

/** The conda-forge packages in node.lock. */
export const condaPins = readFileSync(join(import.meta.dirname, 'node.lock'), 'utf8')
  .split('\n')
  .filter((line) => line !== '' && !line.startsWith('#'))
  .map((line) => pinSchema.parse(line.split(' ')));

const condaPackageSchema = z.object({
  name: z.string(),
  version: z.string(),
  license: z.string(),
  fn: z.string(),
  sha256: z.string(),
  link: z.object({ source: z.string() }),
  files: z.array(z.string()),
});

/**
 * Writes `bin/node`, its libraries and `licenses/` to `target`: from conda-forge if micromamba is installed, and
 * otherwise from nodejs.org. `scratch` is a directory for temporary files.
 */
export async function addRuntime(target: string, scratch: string): Promise<void> {
  if (hasProgram('micromamba')) {
    printStage('Fetching Node.js from conda-forge');
    addCondaBuild(target, join(scratch, 'conda'));
  } else {
    printStage('Downloading Node.js from nodejs.org');
    await addOfficialBuild(target, officialBuild);
  }
}

/** Lists the paths of the shared libraries that `binary` loads, including the dynamic loader. Throws if one is missing. */
export function listLibraries(binary: string): string[] {
  // ldd succeeds even if it cannot find a library.
  const output = run('ldd', [binary], { env: { PATH: process.env['PATH'] } });
  const missing = new Set(output.match(/\S+(?= => not found)/g));
  if (missing.size > 0)
    throw new Error(
      `Cannot find ${[...missing].join(', ')}, which Node.js needs.\nInstall the prerequisites in docs/installation.md, "Build the package".`,
    );
  return [...new Set(output.match(/\/\S+(?= \(0x)/g))];
}

function addCondaBuild(target: string, prefix: string): void {
  requirePrograms({ strip: 'binutils' });
  const packages = installCondaPins(prefix);
  const node = join(prefix, 'bin', 'node');
  cpSync(node, join(target, 'bin', 'node'));
  for (const library of listLibraries(node).filter((path) => path.startsWith(prefix)))
    cpSync(realpathSync(library), join(target, 'lib', basename(library)));
  run('strip', ['--strip-debug', 'libstdc++.so.6', 'libgcc_s.so.1'], { cwd: join(target, 'lib') });

  for (const { name, version, license, fn: archive, link, files } of packages) {
    const folder = join(target, 'licenses', name);
    const texts = join(link.source, 'info', 'licenses');
    mkdirSync(folder, { recursive: true });
    if (existsSync(texts)) cpSync(texts, folder, { recursive: true, dereference: true });
    // GCC's libraries install their license exception as an ordinary file.
    for (const path of files.filter((path) => path.startsWith('share/licenses/')))
      cpSync(join(prefix, path), join(folder, basename(path)));
    if (license.startsWith('GPL-3')) cpSync('/usr/share/common-licenses/GPL-3', join(folder, 'GPL-3'));
    const origin = `${name} ${version}\nLicense: ${license}\nBinary: ${archive} from conda-forge\nSource: see info/recipe in that archive\n`;
    writeFileSync(join(folder, 'ORIGIN'), origin);
  }
}

/** Installs exactly the pinned packages in `prefix`, and returns their records. Throws if a checksum differs. */
function installCondaPins(prefix: string): z.infer<typeof condaPackageSchema>[] {
  const specs = condaPins.map(
    ({ name, version, build, sha256 }) => `${name}==${version}=${build}[sha256=${sha256}]`,
  );
  const source = ['--override-channels', '--channel', 'conda-forge', '--no-deps'];
  // Without relocation, OpenSSL would read its configuration from the temporary prefix, which any user could create.
  const location = ['--prefix', prefix, '--relocate-prefix', runtimePath];
  run('micromamba', ['create', '--yes', ...source, ...location, ...specs]);
  return condaPins.map(({ name, version, build, sha256 }) => {
    const file = join(prefix, 'conda-meta', `${name}-${version}-${build}.json`);
    const record = condaPackageSchema.parse(JSON.parse(readFileSync(file, 'utf8')));
    // micromamba verifies each archive against the checksum that it records, but may ignore the one in a spec.
    if (record.sha256 !== sha256)
      throw new Error(`The SHA-256 of ${record.fn} is ${record.sha256}, but ${sha256} is pinned.`);
    return record;
  });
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
