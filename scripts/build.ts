/**
 * `npm run build`: writes the parts of the npm package that are in `dist/`. Skips what is up to date, unless `--force`
 * is given. npm runs this script to pack a checkout, or to install one from a git URL.
 */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { isStale } from './is-stale.ts';
import { copySqliteAddons, writeBundle } from './package/bundle.ts';
import { writeDeclarations } from './package/declarations.ts';
import { printStage } from './package/stage.ts';
import { writeAtomically } from './write-atomically.ts';

await import('./setup.ts');
await import('./compile.ts');

const root = join(import.meta.dirname, '..');
const bundle = join(root, 'dist', 'bundle');
const addons = join(root, 'dist', 'prebuilds');

// The compiler's output follows every source of the bundle.
if (process.argv.includes('--force') || isStale(bundle, [join(root, 'dist', 'package.json')])) {
  printStage('Bundling the server and its types');
  for (const folder of [bundle, addons]) rmSync(folder, { recursive: true, force: true });
  await writeAtomically(addons, (partial) => copySqliteAddons(root, partial));
  await writeAtomically(bundle, async (partial) => {
    await writeBundle(root, partial);
    await writeDeclarations(root, partial);
  });
}
