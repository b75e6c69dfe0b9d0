/** Assembles the application as it is installed, without Node. */
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import manifest from '../../package.json' with { type: 'json' };
import { separatePackages, writeBundle } from './bundle.ts';
import { renderNotices } from './notices.ts';

/** The root of the checkout. */
export const checkout = join(import.meta.dirname, '..', '..');

/** Files that keep the path that they have in the checkout. */
const dataFiles = [
  'bin',
  'clusters.schema.json',
  'schema.graphql',
  'LICENSE',
  'dist/dashboard',
  'prisma/sqlite/migrations',
  'prisma/postgresql/migrations',
  'src/simulator/data',
  'src/simulator/worlds',
  ...Object.entries(separatePackages).flatMap(([name, files]) =>
    files.map((file) => join('node_modules', name, file)),
  ),
];

/** Writes the application to `target`. `scripts/setup.ts` must have run. */
export async function writeApplication(target: string): Promise<void> {
  for (const path of dataFiles) cpSync(join(checkout, path), join(target, path), { recursive: true });
  const bundle = join(target, 'dist', 'bundle');
  writeFileSync(join(bundle, 'licenses.md'), renderNotices(await writeBundle(checkout, bundle)));
  const { name, version, license, type, config } = manifest;
  writeFileSync(join(target, 'package.json'), JSON.stringify({ name, version, license, type, config }));
}
