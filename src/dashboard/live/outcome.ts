/** The one form in which every request reports what happened. The components in `actions/` display it. */

/** An error that the user can correct, and the path of the input field it refers to. */
export interface FieldError {
  readonly field: readonly string[] | null;
  readonly message: string;
  /** A `UserErrorCode`, or the code of a `RequestError`. */
  readonly code?: string;
  readonly commands?: readonly string[];
}

export interface Outcome {
  /** Why the action was refused or has failed. Empty on success. */
  readonly userErrors: readonly FieldError[];
  readonly warnings?: readonly string[];
  /** The database IDs of the runs that the action has started. */
  readonly runNumbers?: readonly number[];
  /** Announces a success, if only the response can tell what was done. */
  readonly message?: string;
}

export const succeeded: Outcome = { userErrors: [] };

/** Returns the outcome of an action that has failed, or that is refused without a request. */
export function fail(message: string, field?: string): Outcome {
  return { userErrors: [{ message, field: field === undefined ? null : [field] }] };
}

export function hasFailed({ userErrors }: Outcome): boolean {
  return userErrors.length > 0;
}

/** Returns whether the server has refused because what the user confirmed has changed. */
export function isStale({ userErrors }: Outcome): boolean {
  return userErrors.some(({ code }) => code === 'STATE_CHANGED');
}

/** Returns whether a request has failed in a way that does not tell whether it took effect. */
export function isUnknown({ userErrors }: Outcome): boolean {
  return userErrors.some(({ code }) => code === 'OUTCOME_UNKNOWN');
}

const repetitionMessage =
  'Your earlier request may have taken effect: what you confirmed has changed since, so the request was not repeated. Check the new state, and confirm again only if you want a further change.';

/** Rewords the refusal of a request that repeats one with an unknown outcome, which may itself have made the change. */
export function toRepetitionOutcome(outcome: Outcome): Outcome {
  const userErrors = outcome.userErrors.map((error) =>
    error.code === 'STATE_CHANGED' ? { ...error, message: repetitionMessage } : error,
  );
  return { ...outcome, userErrors };
}

/** Joins the outcomes of the requests of one action, without repeating a message. */
export function combineOutcomes(...outcomes: readonly Partial<Outcome>[]): Outcome {
  const errors = outcomes.flatMap(({ userErrors = [] }) => userErrors);
  return {
    userErrors: [
      ...new Map(errors.map((error) => [`${error.field?.join()} ${error.message}`, error])).values(),
    ],
    warnings: [...new Set(outcomes.flatMap(({ warnings = [] }) => warnings))],
    runNumbers: [...new Set(outcomes.flatMap(({ runNumbers = [] }) => runNumbers))],
    message: outcomes.findLast(({ message }) => message !== undefined)?.message,
  };
}

/** Turns the errors of a secondary request into warnings that begin with `introduction`. */
export function toWarnings({ userErrors, warnings = [], ...rest }: Outcome, introduction: string): Outcome {
  const messages = userErrors.map(({ message }) => `${introduction} ${message}`);
  return { ...rest, userErrors: [], warnings: [...warnings, ...messages] };
}
