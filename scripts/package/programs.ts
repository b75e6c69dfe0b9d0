/** Runs the external programs that build and check the packages. */
import { spawnSync, type SpawnSyncOptions } from 'node:child_process';

/** Whether `program` is on the PATH. */
export function hasProgram(program: string): boolean {
  return spawnSync('sh', ['-c', 'command -v "$0"', program]).status === 0;
}

/** Throws if a program is missing. `packages` maps each program to the Debian package that provides it. */
export function requirePrograms(packages: Readonly<Record<string, string>>): void {
  const missing = Object.keys(packages).filter((program) => !hasProgram(program));
  if (missing.length === 0) return;
  const names = new Set(missing.map((program) => packages[program]));
  throw new Error(`Cannot find ${missing.join(', ')}. Run: apt-get install ${[...names].join(' ')}`);
}

/** Runs a program and returns its standard output. Throws an error with all of its output if it fails. */
export function run(program: string, args: readonly string[], options: SpawnSyncOptions = {}): string {
  const { status, stdout, stderr, error } = spawnSync(program, args, {
    timeout: 900_000,
    killSignal: 'SIGKILL',
    maxBuffer: 2 ** 26,
    ...options,
    encoding: 'utf8',
  });
  if (status === 0) return stdout;
  const output = [stdout, stderr].join('');
  throw new Error(`${program} ${args.join(' ')} failed: ${error?.message ?? status}\n${output}`, {
    cause: error,
  });
}
