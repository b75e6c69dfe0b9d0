import { RequestError } from '../live/client.ts';
import { isSignedOut } from '../live/connection.ts';
import type { Outcome } from '../live/outcome.ts';
import { scheduleRefetchAll } from '../live/queries.ts';

/** Returns the outcome of a request, and turns a failed request into an outcome too. Never rejects. */
export async function attempt<Result extends Outcome>(
  request: () => Promise<Result>,
): Promise<Result | Outcome> {
  try {
    return await request();
  } catch (error) {
    const { code, message } = describeFailure(error);
    if (code === 'SIGNED_OUT') isSignedOut.value = true;
    // The page can show whether the action took effect.
    if (code === 'OUTCOME_UNKNOWN') scheduleRefetchAll();
    return { userErrors: [{ code, message, field: null }] };
  }
}

function describeFailure(error: unknown): Pick<RequestError, 'code' | 'message'> {
  if (error instanceof RequestError)
    return error.code === 'SIGNED_OUT'
      ? { code: error.code, message: 'You were signed out, so nothing was done. Sign in, and try again.' }
      : error;
  reportError(error);
  return { code: 'CLIENT_ERROR', message: 'The dashboard failed. Reload the page to see what was done.' };
}
