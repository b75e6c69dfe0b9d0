/** Assembles the files that the Debian package and the container image share. */
import { join } from 'node:path';
import { writeApplication } from './application.ts';
import { run } from './programs.ts';
import { addRuntime, runtimePath } from './runtime.ts';

/** Where the application is installed. */
export const applicationPath = '/usr/lib/template-hub';

/** Writes the npm package in `tarball` and Node below `root`, at their installed paths. */
export async function writeTree(tarball: string, root: string, scratch: string): Promise<void> {
  writeApplication(tarball, join(root, applicationPath));
  await addRuntime(join(root, runtimePath), scratch);

  // The modes must not depend on the checkout's umask or on the archives that the files came from.
  run('chmod', ['-R', 'a-x,u=rwX,go=rX', root]);
  run('chmod', ['755', join(root, runtimePath, 'bin', 'node')]);
}
