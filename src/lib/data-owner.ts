/**
 * A command that is started as root works as the owner of the data directory. That user can put symbolic links in the
 * directory, and root would follow them. Only the effective user changes, so that `withAccessTo` can still reach the
 * files that the administrator names, such as the configuration or a backup.
 */
import { existsSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { describeError, HubError } from './hub-error.ts';

const root = { uid: 0, gid: 0 };

/** The user that the process works as. Like the effective user, it applies to the whole process. */
let owner: typeof root | undefined;

/**
 * Makes a root process work as the owner of a file's directory or, if that does not exist yet, of its nearest parent.
 * Does nothing for other users, or if root owns the directory.
 *
 * @throws {HubError} `DATA_OWNER_UNUSABLE` if the user cannot be changed or cannot read the program.
 */
export function workAsOwnerOf(file: string): void {
  if (process.geteuid?.() !== 0) return;
  const [directory] = listDirectories(file);
  if (directory === undefined || directory.uid === 0) return;
  const { uid, gid, path } = directory;
  try {
    process.setgroups?.([]);
    owner = { uid, gid };
    switchUser(owner);
    // Modules are loaded on demand, and would otherwise be reported as missing.
    statSync(import.meta.filename);
  } catch (error) {
    const message = `Cannot work as the owner of ${path} (UID ${uid}): ${describeError(error)}\nRun the command as that user, who must be able to read Template Hub's files.`;
    throw new HubError('DATA_OWNER_UNUSABLE', message, { cause: error });
  }
}

/**
 * Runs `work` on a file as root, unless the path leads through a directory of the data directory's owner. Has no
 * effect unless `workAsOwnerOf` has changed the user. If `work` is asynchronous, nothing else may run meanwhile.
 */
export function withAccessTo<Result>(file: string, work: () => Result): Result {
  if (owner === undefined) return work();
  const previous = process.geteuid?.() === 0 ? root : owner;
  const restore = () => switchUser(previous);
  let result: Result | undefined;
  try {
    switchUser(root);
    if (listDirectories(file).some(({ uid }) => uid === owner?.uid)) switchUser(owner);
    result = work();
    return result;
  } finally {
    if (result instanceof Promise) void result.then(restore, restore);
    else restore();
  }
}

/** Explains a "permission denied" that root would not expect. Undefined if the user has not been changed. */
export function describeDataOwner(): string | undefined {
  return owner === undefined
    ? undefined
    : `As root, commands work as the owner of the data directory (UID ${owner.uid}).`;
}

function switchUser({ uid, gid }: typeof root): void {
  // Only root may change the group.
  process.seteuid?.(0);
  process.setegid?.(gid);
  process.seteuid?.(uid);
}

/** Lists the existing directories on the path to a file, deepest first. */
function listDirectories(file: string): { path: string; uid: number; gid: number }[] {
  const path = dirname(resolve(file));
  const stats = existsSync(path) ? statSync(path) : undefined;
  const parents = dirname(path) === path ? [] : listDirectories(path);
  return stats ? [{ path, uid: stats.uid, gid: stats.gid }, ...parents] : parents;
}
