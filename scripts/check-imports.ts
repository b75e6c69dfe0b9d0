/** Checks `src/` against the import rules. Part of `npm run lint`. */
import { globSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { findImportViolations } from './import-rules.ts';

const cwd = join(import.meta.dirname, '..', 'src');
const files = globSync('**/*.{ts,tsx}', { cwd });
const violations = findImportViolations(
  new Map(files.map((file) => [file.replaceAll(sep, '/'), readFileSync(join(cwd, file), 'utf8')])),
);
for (const { code, message } of violations) process.stderr.write(`${code} ${message}\n`);
if (violations.length > 0) {
  process.stderr.write('The import rules are defined in scripts/import-rules.ts.\n');
  process.exitCode = 1;
}
