/**
 * Builds the dashboard into `dist/dashboard`, with gzip and Brotli variants of its text files. Skips a build that
 * is up to date, unless `--force` is given.
 */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync, gzipSync } from 'node:zlib';
import manifest from '../package.json' with { type: 'json' };
import { isStale, listFiles } from './is-stale.ts';
import { writeAtomically } from './write-atomically.ts';

const root = join(import.meta.dirname, '..');
const source = join(root, 'src', 'dashboard');
const docs = join(root, 'docs');
const built = join(root, 'dist', 'dashboard');

if (
  process.argv.includes('--force') ||
  isStale(join(built, 'index.html.br'), [source, join(root, 'src', 'domain'), join(root, 'src', 'lib'), docs])
) {
  process.stderr.write('Building the dashboard...\n');
  rmSync(built, { recursive: true, force: true });
  await writeAtomically(built, buildDashboard);
}

async function buildDashboard(outDir: string): Promise<void> {
  const { build } = await import('vite');
  await build({
    configFile: join(source, 'vite.config.ts'),
    logLevel: 'warn',
    build: { outDir, license: { fileName: 'licenses.md' } },
  });
  for (const file of listFiles(outDir).filter((name) => !name.endsWith('.woff2'))) {
    const content = readFileSync(file);
    writeFileSync(`${file}.gz`, gzipSync(content, { level: 9 }));
    writeFileSync(`${file}.br`, brotliCompressSync(content));
  }
  const { renderDocs } = await import('./render-docs.ts');
  // Browsers cache assets permanently, so the path must change with each release.
  renderDocs(docs, join(outDir, 'assets', `docs-${manifest.version}`));
}
