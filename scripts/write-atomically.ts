import { renameSync, rmSync } from 'node:fs';

/**
 * Lets `write` create a file or directory under a temporary name, and renames it to `path` once it is complete. The
 * next call removes what a killed process has left. An existing file is replaced, but not a directory that has entries.
 */
export async function writeAtomically(path: string, write: (partial: string) => unknown): Promise<void> {
  const partial = `${path}.partial`;
  const discard = () => rmSync(partial, { recursive: true, force: true });
  discard();
  try {
    await write(partial);
    renameSync(partial, path);
  } finally {
    discard();
  }
}
