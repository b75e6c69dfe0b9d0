/**
 * `npm run package [-- <folder>]`: writes the Debian package, the OCI image and `SHA256SUMS` to the folder, by
 * default `release/`. With `--image-root`, writes only the image's root file system, which the Dockerfile copies.
 */
import { cpSync, mkdirSync, mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import manifest from '../package.json' with { type: 'json' };
import { checkout } from './package/application.ts';
import { buildDebianPackage } from './package/debian.ts';
import { buildImage, completeImageRoot } from './package/image.ts';
import { requirePrograms, run } from './package/programs.ts';
import { printStage } from './package/stage.ts';
import { writeTree } from './package/tree.ts';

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
    throw new Error(
      'The packages can be built only on Debian or Ubuntu for x86-64. Run from the checkout instead.',
    );
  requirePrograms({ 'dpkg-deb': 'dpkg', ...(!isRootOnly && { umoci: 'umoci' }) });
  printStage('Generating the database clients and building the dashboard');
  run(process.execPath, ['scripts/setup.ts', '--force'], { cwd: checkout });

  const debianRoot = join(scratch, 'debian');
  const imageRoot = isRootOnly ? folder : join(scratch, 'image');
  await writeTree(debianRoot, scratch);
  printStage("Adding this machine's libraries to the image");
  cpSync(debianRoot, imageRoot, { recursive: true, verbatimSymlinks: true });
  completeImageRoot(imageRoot);
  if (isRootOnly) return;

  const debian = `template-hub_${manifest.version}_amd64.deb`;
  const image = `template-hub_${manifest.version}_amd64.oci.tar`;
  mkdirSync(folder, { recursive: true });
  printStage('Compressing the Debian package, which takes longest');
  buildDebianPackage(debianRoot, join(folder, debian));
  printStage('Writing the container image and the checksums');
  buildImage(imageRoot, join(folder, image), scratch);
  writeFileSync(join(folder, 'SHA256SUMS'), run('sha256sum', [debian, image], { cwd: folder }));
  for (const path of [join(folder, debian), join(folder, image)])
    process.stdout.write(`${path} (${(statSync(path).size / 1e6).toFixed(1)} MB)\n`);
}
