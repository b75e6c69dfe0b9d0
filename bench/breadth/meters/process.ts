/** Measures whole processes: Node itself, the installed command, and programs that use the installed library. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { Cost } from '../../support/cost.ts';
import { median } from '../../support/median.ts';
import type { CommandCase } from '../cases/cli.ts';
import type { LibraryCase } from '../cases/library.ts';
import { findEmptyFields, requireText } from '../responses.ts';
import { env, type Site } from '../site.ts';

/** Returns the CPU time of `node -e 0`, in milliseconds. */
export async function measureNode(folder: string): Promise<number> {
  const times: number[] = [];
  while (times.length < 15) times.push((await runNode(folder, ['-e', '0'])).cost.cpuMs);
  return median(times);
}

/** Runs a command beside the server. `application` is the folder of the installed package. */
export async function measureCommand(
  site: Site,
  application: string,
  { args, expected }: CommandCase,
): Promise<Cost> {
  const { output, cost } = await runNode(site.folder, [
    join(application, 'bin', 'template-hub.js'),
    ...args.split(' '),
  ]);
  requireText(output, expected);
  return cost;
}

/** Runs a program that imports the library and calls `use`. */
export async function measureLibrary(site: Site, application: string, use: LibraryCase): Promise<Cost> {
  const script = `import * as library from ${JSON.stringify(join(application, 'dist', 'bundle', 'index.cjs'))};
    console.log(JSON.stringify(await (${use.toString()})(library, ${JSON.stringify(site.shape.subjects)})));`;
  const { output, cost } = await runNode(site.folder, ['--input-type=module', '-e', script]);
  if (findEmptyFields(JSON.parse(output)).length > 0) throw new Error(`The result is empty: ${output}`);
  return cost;
}

/** Runs Node, and counts the user and system time of all its threads. @throws {Error} If the process fails. */
async function runNode(folder: string, args: readonly string[]): Promise<{ output: string; cost: Cost }> {
  const script = 'TIMEFORMAT="%3U %3S"; time "$@"';
  const { stdout, stderr } = await promisify(execFile)(
    '/bin/bash',
    ['--norc', '-c', script, 'bash', process.execPath, ...args],
    {
      cwd: folder,
      env,
      maxBuffer: Infinity,
    },
  );
  const [, user, system] = /([\d.]+) ([\d.]+)\n$/.exec(stderr) ?? [];
  return { output: stdout, cost: { cpuMs: (Number(user) + Number(system)) * 1000, statements: Number.NaN } };
}
