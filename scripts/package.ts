/**
 * `npm run package [-- <folder>]`: writes the npm tarball, the Debian package, the OCI image and `SHA256SUMS` to the
 * folder, by default `release/`. With `--image-root`, writes only the image's root file system, which the Dockerfile copies.
 */
import { cpSync, mkdirSync, mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import manifest from '../package.json' with { type: 'json' };
import { checkout, packTarball, tarballName } from './package/application.ts';
import { buildDebianPackage } from './package/debian.ts';
import { buildImage, completeImageRoot } from './package/image.ts';
import { requirePrograms, run } from './package/programs.ts';
import { printStage } from './package/stage.ts';
import { writeTree } from './package/tree.ts';
import { writeAtomically } from './write-atomically.ts';

process.umask(0o022);
const scratch = mkdtempSync(join(tmpdir(), 'template-hub-package-'));
try {
  const { values, positionals } = parseArgs({
    options: { 'image-root': { type: 'boolean' } },
    allowPositionals: true,
  });
  await writePackages(resolve(positionals[0] ?? join(checkout, 'release')), values['image-root'] === true);
} catch (error) {
  process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
  process.exitCode = 1;
} finally {
  rmSync(scratch, { recursive: true });
}

async function writePackages(folder: string, isRootOnly: boolean): Promise<void> {
  if (process.platform !== 'linux' || process.arch !== 'x64')
    throw new Error('The packages can be built only on Debian or Ubuntu for x86-64. Use "npm pack" instead.');
  requirePrograms({ 'dpkg-deb': 'dpkg', ...(!isRootOnly && { umoci: 'umoci' }) });
  printStage('Building the npm package');
  const tarball = packTarball(scratch);

  const debianRoot = join(scratch, 'debian');
  await writeTree(tarball, debianRoot, scratch);
  printStage("Adding this machine's libraries to the image");
  const imageRoot = isRootOnly ? folder : join(scratch, 'image');
  await writeAtomically(imageRoot, (partial) => {
    cpSync(debianRoot, partial, { recursive: true, verbatimSymlinks: true });
    completeImageRoot(partial);
  });
  if (isRootOnly) return;

  const debian = `template-hub_${manifest.version}_amd64.deb`;
  const image = `template-hub_${manifest.version}_amd64.oci.tar`;
  const packages = [tarballName, debian, image];
  const checksums = join(folder, 'SHA256SUMS');
  mkdirSync(folder, { recursive: true });
  // An interrupted build must not leave a mix of its packages and earlier ones.
  for (const path of [checksums, ...packages.map((name) => join(folder, name))])
    rmSync(path, { force: true });
  await writeAtomically(join(folder, tarballName), (partial) => cpSync(tarball, partial));
  printStage('Compressing the Debian package, which takes longest');
  await writeAtomically(join(folder, debian), (partial) => buildDebianPackage(debianRoot, partial));
  printStage('Writing the container image and the checksums');
  await writeAtomically(join(folder, image), (partial) => buildImage(imageRoot, partial, scratch));
  await writeAtomically(checksums, (partial) =>
    writeFileSync(partial, run('sha256sum', packages, { cwd: folder })),
  );
  for (const path of packages.map((name) => join(folder, name)))
    process.stdout.write(`${path} (${(statSync(path).size / 1e6).toFixed(1)} MB)\n`);
}
