/** Checks `src/` and `test/` against the import rules. Part of `npm run lint`. */
import { globSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { findImportViolations, findTierViolations } from './import-rules.ts';

function readSources(folder: string): Map<string, string> {
  const cwd = join(import.meta.dirname, '..', folder);
  const files = globSync('**/*.{ts,tsx}', { cwd });
  return new Map(files.map((file) => [file.replaceAll(sep, '/'), readFileSync(join(cwd, file), 'utf8')]));
}

const violations = [...findImportViolations(readSources('src')), ...findTierViolations(readSources('test'))];
for (const { code, message } of violations) process.stderr.write(`${code} ${message}\n`);
if (violations.length > 0) {
  process.stderr.write('The import rules are defined in scripts/import-rules.ts.\n');
  process.exitCode = 1;
}
