/** Classifies and describes the exceptions that a handler has not converted to a `StepFailure`. */
import { z } from 'zod';
import type { Reason } from '../domain/reason.ts';
import { isProxmoxError } from '../proxmox/errors.ts';
import { truncate } from '../proxmox/http/response.ts';
import { isDatabaseUnavailable, readDriverMessage } from '../store/errors.ts';
import { LeaseLostError } from './lease.ts';

/**
 * Returns whether an error only means that this server cannot work at the moment. The work is then resumed from its
 * stored state. Every other exception counts as a failed attempt.
 */
export function isInterruption(error: unknown, signal: AbortSignal): boolean {
  return signal.aborted || error instanceof LeaseLostError || isDatabaseUnavailable(error);
}

const maxSummaryLength = 300;

/** Describes an exception in one line that users may see. Only the log has the whole error. */
export function describeException(error: unknown): Reason {
  if (isProxmoxError(error)) return { code: error.code, message: error.message };
  // Any part of a URL may hold a secret.
  const summary = truncate(summarize(error).replaceAll(/:\/\/\S+/g, '://***'), maxSummaryLength);
  return { code: 'INTERNAL', message: `Unexpected error in Template Hub: ${summary}` };
}

/** Omits the data that parsers and Prisma quote in their messages, because it may be secret. */
function summarize(error: unknown): string {
  if (!(error instanceof Error)) return `a value of type ${typeof error} was thrown`;
  if (error instanceof SyntaxError) return 'SyntaxError: data could not be parsed';
  if (error instanceof z.ZodError)
    return `invalid data in ${error.issues.map(({ path }) => path.join('.') || 'a value').join(', ')}`;
  // Prisma quotes the query first, and gives the reason in the last line.
  return readDriverMessage(error) ?? `${error.name}: ${error.message.trim().split('\n').at(-1)}`;
}
