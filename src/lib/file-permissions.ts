import { chmodSync, existsSync, lchownSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { withAccessTo } from './data-owner.ts';
import { quoteShell } from './shell.ts';

export const privateFileMode = 0o600;
export const privateDirectoryMode = 0o700;

const othersRead = 0o004;
const othersExecute = 0o001;

/**
 * Gives `file` the same owner as `other` (or as the parent directory, if `other` does not exist), so that the
 * service user keeps access. Does nothing unless the process runs as root.
 */
export function copyOwnership(file: string, other: string): void {
  if (process.geteuid?.() !== 0) return;
  const { uid, gid } = statSync(existsSync(other) ? other : dirname(other));
  // The service user could replace the file with a symbolic link.
  lchownSync(file, uid, gid);
}

/** Checks whether all local users can read a file and traverse its parent directories. */
export function isWorldReadable(file: string): boolean {
  if (process.platform === 'win32' || !hasMode(file, othersRead)) return false;
  let folder = dirname(file);
  while (hasMode(folder, othersExecute)) {
    const parent = dirname(folder);
    if (parent === folder) return true;
    folder = parent;
  }
  return false;
}

export function describeWorldReadable(file: string): string {
  return `${file} contains secrets and is readable by all users. Run: chmod 600 ${quoteShell(file)}`;
}

/** Changes a world-readable file to mode 0600. Warns if that fails, for example because another user owns the file. */
export function restrictToOwner(file: string, warn?: (message: string) => void): void {
  if (process.platform === 'win32' || !hasMode(file, othersRead)) return;
  try {
    chmodSync(file, privateFileMode);
  } catch {
    warn?.(describeWorldReadable(file));
  }
}

function hasMode(path: string, bits: number): boolean {
  const mode = withAccessTo(path, () => statSync(path, { throwIfNoEntry: false }))?.mode ?? 0;
  return (mode & bits) === bits;
}
