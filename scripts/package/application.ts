/** Packs the npm package, and installs it for the Debian package and the image. */
import { cpSync, mkdirSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import manifest from '../../package.json' with { type: 'json' };
import { separatePackages } from './bundle.ts';
import { run } from './programs.ts';

/** The root of the checkout. */
export const checkout = join(import.meta.dirname, '..', '..');

export const tarballName = `${manifest.name}-${manifest.version}.tgz`;

/** Builds the checkout, packs it into `folder`, and returns the path of the tarball. */
export function packTarball(folder: string): string {
  run('npm', ['pack', '--ignore-scripts=false', '--pack-destination', folder], { cwd: checkout });
  return join(folder, tarballName);
}

/** Unpacks the tarball to `target`, with what it needs to run on Linux for x86-64, except Node. */
export function writeApplication(tarball: string, target: string): void {
  mkdirSync(target, { recursive: true });
  run('tar', ['--extract', '--no-same-owner', '--strip-components=1', '--file', tarball], { cwd: target });
  // The Debian package has the manual in /usr/share/doc.
  for (const folder of ['docs', 'examples']) rmSync(join(target, folder), { recursive: true });
  const addons = join(target, 'dist', 'prebuilds');
  for (const addon of readdirSync(addons)) if (addon !== 'linux-x64.node') rmSync(join(addons, addon));
  for (const [name, files] of Object.entries(separatePackages))
    for (const path of files.map((file) => join('node_modules', name, file)))
      cpSync(join(checkout, path), join(target, path));
}
