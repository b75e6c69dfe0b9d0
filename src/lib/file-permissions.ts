import { chmodSync, chownSync, existsSync, statSync } from 'node:fs';
import { dirname } from 'node:path';

/** Mode of the files that are made: for their owner only. */
export const privateFileMode = 0o600;
/** Mode of the folders that are made. */
export const privateDirectoryMode = 0o700;

const othersRead = 0o004;
const othersExecute = 0o001;

/** Root works for the user that the server runs as: a file that it made goes to the owner of another, or of that one's folder. */
export function copyOwnership(file: string, other: string): void {
  if (process.getuid?.() !== 0) return;
  const { uid, gid } = statSync(existsSync(other) ? other : dirname(other));
  chownSync(file, uid, gid);
}

/** Whether every user of this machine can read a file: it is readable, and each folder above it can be entered. */
export function isWorldReadable(file: string): boolean {
  if (process.platform === 'win32' || !hasMode(file, othersRead)) return false;
  let folder = dirname(file);
  while (hasMode(folder, othersExecute)) {
    const above = dirname(folder);
    if (above === folder) return true;
    folder = above;
  }
  return false;
}

/** What is said of such a file. */
export function describeWorldReadable(file: string): string {
  return `${file} holds secrets, and every user of this machine can read it: chmod 600 ${file}`;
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
  const mode = statSync(path, { throwIfNoEntry: false })?.mode ?? 0;
  return (mode & bits) === bits;
}
