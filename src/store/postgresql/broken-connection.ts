import { describeError } from '../../lib/hub-error.ts';

const broken = /57P01|connection terminated|closed the connection|ECONNRESET/i;

/** Whether a statement failed because its connection broke. */
export function isBrokenConnection(error: unknown): boolean {
  return broken.test(describeError(error));
}
