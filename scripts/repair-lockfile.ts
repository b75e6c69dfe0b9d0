/**
 * `npm run lock`: repairs package-lock.json. Run it after every dependency change.
 *
 * Restores missing platform packages. oxlint and oxfmt have one optional package per platform. If the
 * registry serves only the current platform, npm drops the others and `npm ci` then rejects the lockfile as
 * incomplete.
 *
 * Removes `hasInstallScript`, so that `npm ci` runs no install scripts of dependencies. Also sets `gypfile:
 * false` for the prebuilt better-sqlite3, so that npm does not run node-gyp, which needs Python. npm honors
 * that field in the lockfile but does not write it.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';

const lockFile = join(import.meta.dirname, '..', 'package-lock.json');
const entry = z.looseObject({
  hasInstallScript: z.boolean().optional(),
  optionalDependencies: z.record(z.string(), z.string()).optional(),
});
const lockSchema = z.looseObject({ packages: z.record(z.string(), entry) });

const systems = ['android', 'darwin', 'freebsd', 'linux', 'openharmony', 'win32'];
const processors = ['arm64', 'arm', 'x64', 'ia32', 'ppc64', 'riscv64', 's390x'];

const lock = lockSchema.parse(JSON.parse(readFileSync(lockFile, 'utf8')));
let added = 0;
for (const [path, { optionalDependencies = {} }] of Object.entries(lock.packages)) {
  for (const [name, version] of Object.entries(optionalDependencies)) {
    if (isLocked(path, name)) continue;
    lock.packages[`node_modules/${name}`] = describePlatformPackage(name, version);
    added += 1;
  }
}
for (const [path, found] of Object.entries(lock.packages)) {
  delete found.hasInstallScript;
  if (path.endsWith('node_modules/better-sqlite3')) found['gypfile'] = false;
}
lock.packages = Object.fromEntries(Object.entries(lock.packages).sort(([a], [b]) => (a < b ? -1 : 1)));
writeFileSync(lockFile, `${JSON.stringify(lock, null, 2)}\n`);
process.stdout.write(`added ${added} platform packages\n`);

/** Returns whether the lockfile resolves the package from `path` or one of its ancestors. */
function isLocked(path: string, name: string): boolean {
  const parents = path.split('/node_modules/');
  return parents.some((_, index) => {
    const base = parents.slice(0, index + 1).join('/node_modules/');
    return `${base}/node_modules/${name}` in lock.packages || `node_modules/${name}` in lock.packages;
  });
}

function describePlatformPackage(name: string, version: string): z.infer<typeof entry> {
  const parts = name.split(/[/-]/);
  const os = systems.filter((system) => parts.includes(system));
  const cpu = processors.filter((processor) => parts.includes(processor));
  return { version, optional: true, dev: true, ...(os.length > 0 && { os }), ...(cpu.length > 0 && { cpu }) };
}
