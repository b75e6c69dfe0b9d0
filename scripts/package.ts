/**
 * `npm run package [-- <folder>]`: writes the installable tarball from a staging copy of the build.
 *
 * Dependencies are bundled because npm ignores the `overrides` of an installed package. Only the staged manifest has
 * `bundleDependencies`: `npm install` never finishes in a project that both bundles and overrides a dependency.
 */
import { execFileSync } from 'node:child_process';
import { cpSync, globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { z } from 'zod';
import manifest from '../package.json' with { type: 'json' };
import { developmentPeer, readBundledPackages } from './bundled-packages.ts';

const root = join(import.meta.dirname, '..');
const ranges = z.record(z.string(), z.string()).optional();
const dependencySchema = z.looseObject({
  dependencies: ranges,
  optionalDependencies: ranges,
  peerDependencies: ranges,
});
/** C sources, source maps, and Prisma's compilers for other databases. */
const unused = [
  'node_modules/better-sqlite3/{binding.gyp,deps,src}',
  'node_modules/@prisma/client/runtime/*{.map,cockroachdb,mysql,sqlserver,compiler_fast,edge}*',
];

const staging = mkdtempSync(join(tmpdir(), 'template-hub-package-'));
try {
  const packages = [...readBundledPackages(root).keys()];
  for (const path of [...manifest.files, 'README.md', 'LICENSE', ...packages])
    cpSync(join(root, path), join(staging, path), { recursive: true, verbatimSymlinks: true, force: false });
  for (const path of globSync(unused, { cwd: staging })) rmSync(join(staging, path), { recursive: true });
  for (const path of packages) applyOverrides(join(staging, path, 'package.json'));
  const { scripts: _scripts, devDependencies: _tools, overrides: _overrides, ...published } = manifest;
  writeJson(join(staging, 'package.json'), { ...published, bundleDependencies: true });
  execFileSync('npm', ['pack', '--loglevel=error', '--pack-destination', resolve(process.argv[2] ?? root)], {
    cwd: staging,
    stdio: 'inherit',
    timeout: 600_000,
    killSignal: 'SIGKILL',
  });
} finally {
  rmSync(staging, { recursive: true });
}

/** Makes a staged dependency accept the bundled versions, so that a later `npm install` adds no second copy. */
function applyOverrides(file: string): void {
  const dependency = dependencySchema.parse(JSON.parse(readFileSync(file, 'utf8')));
  for (const group of [dependency.dependencies, dependency.optionalDependencies, dependency.peerDependencies])
    for (const [name, version] of Object.entries(manifest.overrides))
      if (group?.[name]) group[name] = version;
  delete dependency.peerDependencies?.[developmentPeer];
  writeJson(file, dependency);
}

function writeJson(file: string, content: object): void {
  writeFileSync(file, `${JSON.stringify(content, null, 2)}\n`);
}
