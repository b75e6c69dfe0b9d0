import { describeError } from '../../lib/hub-error.ts';
import type { TextOutput } from '../context.ts';

/** Waits until all buffered output has been written. */
export function flush(output: TextOutput): Promise<void> {
  return new Promise((resolve) => output.write('', () => resolve()));
}

export interface OutputGuard {
  /** Returns whether a write error caused output to be lost. A broken pipe does not count. */
  isLost(): boolean;
}

/**
 * Prevents write errors from crashing the process. A broken pipe (`template-hub doctor | head`) is ignored. Other
 * errors, such as a full disk, are reported once on stderr.
 */
export function guardOutputs({ stdout, stderr }: { stdout: TextOutput; stderr: TextOutput }): OutputGuard {
  let lost = false;
  stdout.on('error', (error) => {
    if (isBrokenPipe(error) || lost) return;
    lost = true;
    stderr.write(`Cannot write output: ${describeError(error)}. Continuing without it.\n`);
  });
  stderr.on('error', () => {
    // A stderr failure cannot be reported anywhere.
  });
  return { isLost: () => lost };
}

function isBrokenPipe(error: Error): boolean {
  return 'code' in error && error.code === 'EPIPE';
}

/** The width, in columns, of an output that does not report one. */
export const defaultWidth = 80;
