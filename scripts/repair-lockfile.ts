/**
 * `npm run lock`: repairs package-lock.json. Run it after every dependency change.
 *
 * Removes `hasInstallScript`, so that `npm ci` runs no install scripts of dependencies. Also sets `gypfile:
 * false` for the prebuilt better-sqlite3, so that npm does not run node-gyp, which needs Python. npm honors
 * that field in the lockfile but does not write it.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';

const lockFile = join(import.meta.dirname, '..', 'package-lock.json');
const entry = z.looseObject({ hasInstallScript: z.boolean().optional() });
const lockSchema = z.looseObject({ packages: z.record(z.string(), entry) });

const lock = lockSchema.parse(JSON.parse(readFileSync(lockFile, 'utf8')));
for (const [path, found] of Object.entries(lock.packages)) {
  delete found.hasInstallScript;
  if (path.endsWith('node_modules/better-sqlite3')) found['gypfile'] = false;
}
writeFileSync(lockFile, `${JSON.stringify(lock, null, 2)}\n`);
