import type { SpawnSyncReturns } from 'node:child_process';

/** Says why a child process did not succeed. The result follows the command's name in a sentence. */
export function describeProcessFailure(
  { error, signal, status }: Pick<SpawnSyncReturns<string>, 'error' | 'signal' | 'status'>,
  timeoutMs: number,
): string {
  if (error && 'code' in error && error.code === 'ETIMEDOUT')
    return `timed out after ${timeoutMs / 1000} seconds.\nIf this machine is busy, try again when it has less to do.`;
  if (error) return `could not run: ${error.message}`;
  return signal ? `was ended by ${signal}.` : `failed with exit code ${status}.`;
}
