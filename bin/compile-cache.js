import { chmodSync, readdirSync } from 'node:fs';
import { constants, enableCompileCache, flushCompileCache, getCompileCacheDir } from 'node:module';
import { join } from 'node:path';

/**
 * Keeps V8's compiled code in `folder`, which must be inside the installation. A cache is executable code, and only
 * those who can replace the program itself can write there. Everyone else runs without a cache.
 */
export function useCompileCache(folder) {
  const umask = process.umask(0o022);
  const { status } = enableCompileCache(folder);
  process.umask(umask);
  if (status === constants.compileCacheStatus.ENABLED && process.geteuid() === 0)
    process.on('exit', saveAsRoot);
}

/** Root switches to the owner of the data directory, who must be able to read the cache but never to write it. */
function saveAsRoot() {
  const user = process.geteuid();
  process.seteuid(0);
  try {
    flushCompileCache();
    const folder = getCompileCacheDir();
    for (const file of readdirSync(folder)) chmodSync(join(folder, file), 0o644);
  } catch {
    // Another command or an upgrade has just moved a file. That costs only time.
  } finally {
    process.seteuid(user);
  }
}
