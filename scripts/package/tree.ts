/** Assembles the files that the Debian package and the container image share. */
import { join } from 'node:path';
import { writeApplication } from './application.ts';
import { run } from './programs.ts';
import { addRuntime, runtimePath } from './runtime.ts';
import { printStage } from './stage.ts';

/** Where the application is installed. */
export const applicationPath = '/usr/lib/template-hub';

/** Writes the application and Node below `root`, at their installed paths. */
export async function writeTree(root: string, scratch: string): Promise<void> {
  printStage('Bundling the server');
  await writeApplication(join(root, applicationPath));
  await addRuntime(join(root, runtimePath), scratch);

  // The modes must not depend on the checkout's umask or on the archives that the files came from.
  run('chmod', ['-R', 'a-x,u=rwX,go=rX', root]);
  run('chmod', ['755', join(root, runtimePath, 'bin', 'node')]);
}
