/**
 * Compiles `src/` and the Prisma clients into `dist/`, for the benchmarks and as the source of the library's types.
 * Skips a build that is up to date, unless `--force` is given.
 */
import { spawnSync } from 'node:child_process';
import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { isStale } from './is-stale.ts';

const root = join(import.meta.dirname, '..');
/** Build inputs. The dashboard is built separately. */
const sources = ['bin', 'src', 'prisma', 'package.json'];
/** Imported files that the compiler does not copy. The last one marks the build as complete. */
const assets = ['bin/check-node.js', 'package.json'];

const isForced = process.argv.includes('--force');
if (
  isForced ||
  isStale(
    join(root, 'dist', 'package.json'),
    sources.map((source) => join(root, source)),
  )
)
  build();

function build(): void {
  process.stderr.write('Compiling the server...\n');
  for (const source of sources) rmSync(join(root, 'dist', source), { recursive: true, force: true });
  const compiler = join(root, 'node_modules', 'typescript', 'bin', 'tsc');
  // `npm run types` checks the types.
  const result = spawnSync(process.execPath, [compiler, '-p', 'tsconfig.build.json', '--noCheck'], {
    cwd: root,
    stdio: 'inherit',
  });
  if (result.status !== 0) process.exit(result.status ?? 1);
  for (const asset of assets) cpSync(join(root, asset), join(root, 'dist', asset), { recursive: true });
}
