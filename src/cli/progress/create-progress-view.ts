import type { Clock } from '../../lib/clock.ts';
import type { TextOutput } from '../surroundings.ts';
import { createBarView } from './bar-view.ts';
import { createPlainView } from './plain-view.ts';
import type { ProgressView } from './progress-view.ts';

/** Bars on a terminal, plain lines elsewhere. */
export function createProgressView(output: TextOutput, clock: Clock): ProgressView {
  // A pseudo-terminal may report a size of zero, in which log-update draws nothing.
  const hasSize = output.columns !== 0 && output.rows !== 0;
  return output.isTTY && hasSize ? createBarView(output, clock) : createPlainView(output);
}
