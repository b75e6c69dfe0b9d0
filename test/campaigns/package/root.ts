/** Runs commands and servers inside a root file system, isolated from this machine's programs and variables. */
import { run } from '../../../scripts/package/programs.ts';
import { withProcess, type RunningServer } from './server.ts';

export interface Command {
  readonly root: string;
  readonly args: readonly string[];
  readonly user?: { readonly uid: number; readonly gid: number };
  readonly cwd?: string;
  readonly environment?: Readonly<Record<string, string>>;
}

const searchPath = '/usr/sbin:/usr/bin:/sbin:/bin';

/** Node finds its libraries through /proc. The private mount disappears with the process. */
function toUnshare({ root, args, user = { uid: 0, gid: 0 }, cwd = '/', environment }: Command) {
  const identity = [`--setuid=${user.uid}`, `--setgid=${user.gid}`];
  const flags = ['--mount-proc', `--root=${root}`, `--wd=${cwd}`, ...identity, ...args];
  return { flags, env: { PATH: searchPath, ...environment } };
}

/** Returns the command's standard output, and throws if it fails. */
export function runInRoot(command: Command): string {
  const { flags, env } = toUnshare(command);
  return run('unshare', flags, { env });
}

/** Runs a server inside the root file system, as `withProcess` does. */
export function withServer<T>(
  command: Command,
  check: () => unknown,
  use: (server: RunningServer) => T,
): Promise<Awaited<T>> {
  const { flags, env } = toUnshare(command);
  return withProcess({ program: 'unshare', args: flags, env }, check, use);
}
