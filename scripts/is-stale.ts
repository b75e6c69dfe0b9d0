import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Returns whether a build output is missing or older than any of its sources, which may be files or
 * directories.
 */
export function isStale(built: string, sources: readonly string[]): boolean {
  const builtAt = statSync(built, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  return sources.flatMap(listFiles).some((file) => statSync(file).mtimeMs > builtAt);
}

/** Lists the files in a directory recursively, or the path itself if it is a file. */
export function listFiles(path: string): string[] {
  if (!statSync(path).isDirectory()) return [path];
  const entries = readdirSync(path, { recursive: true, withFileTypes: true });
  return entries.filter((entry) => entry.isFile()).map(({ parentPath, name }) => join(parentPath, name));
}
