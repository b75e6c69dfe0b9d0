/** Lets a command that waits outlast a restart of the server or of its database. */
import { sleepUnlessAborted } from '../../lib/clock.ts';
import { retry } from '../../lib/retry.ts';
import type { CliContext } from '../context.ts';
import { CommandFailed } from '../errors.ts';
import type { ApiClient } from './client.ts';

/** The errors of a restart. A server reports the loss of its database as an internal error. */
const outageCodes: ReadonlySet<string> = new Set([
  'DATABASE_UNAVAILABLE',
  'INTERNAL_SERVER_ERROR',
  'NOT_AVAILABLE',
  'REQUEST_TIMEOUT',
  'SERVER_UNREACHABLE',
  'TOO_MANY_REQUESTS',
]);

const maxOutageMs = 5 * 60_000;
const retryDelayMs = 2000;

export interface OutageOptions {
  readonly context: Pick<CliContext, 'clock' | 'signal'>;
  /** The end of `--timeout` in epoch milliseconds, or Infinity. */
  readonly deadline: number;
  /** Prints a line. It is called once for each outage. */
  readonly log: (line: string) => void;
}

/**
 * Returns a client that repeats a request during an outage. Use it only for queries. After five minutes, at the
 * deadline or on an interrupt, a request fails with its last error.
 */
export function retryDuringOutages(api: ApiClient, { context, deadline, log }: OutageOptions): ApiClient {
  const { signal } = context;
  const clock = { sleep: (ms: number) => sleepUnlessAborted(context.clock, ms, signal) };
  let outageEnd: number | undefined;
  const delayAfter = (error: unknown): number | undefined => {
    if (signal.aborted || !(error instanceof CommandFailed) || !outageCodes.has(error.code)) return undefined;
    const now = context.clock.now();
    if (outageEnd === undefined) log('The server or its database is unavailable. Trying again.');
    outageEnd ??= now + maxOutageMs;
    const left = Math.min(deadline, outageEnd) - now;
    return left > 0 ? Math.min(left, retryDelayMs) : undefined;
  };
  return {
    ...api,
    request: async (document, variables) => {
      const data = await retry({ clock, delayAfter }, () => api.request(document, variables));
      outageEnd = undefined;
      return data;
    },
  };
}
