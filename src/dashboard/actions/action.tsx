import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import {
  fail,
  hasFailed,
  isStale,
  isUnknown,
  succeeded,
  toRepetitionOutcome,
  type Outcome,
} from '../live/outcome.ts';
import { refetchAllAfterChange } from '../live/queries.ts';
import { attempt } from './attempt.ts';
import { wordOutcome } from './field-errors.ts';
import { useFormFields } from './form-errors.tsx';
import { showOutcome } from './toasts.tsx';

/**
 * A function that calls the server. The key stays the same until the server has accepted the action, so that repeating it
 * after a lost response does not do the work twice.
 */
export type Action = (request: { readonly idempotencyKey: string }) => Promise<Outcome>;

interface ActionOptions {
  /** Whether the caller renders `failure`, as a form does. Otherwise a toast shows it. */
  readonly showsFailure?: boolean;
}

const createKey = () => crypto.getRandomValues(new Uint32Array(4)).join('-');

const conflictMessage =
  'Your earlier request took effect, but without your latest changes. Submit again only if you want both.';

/**
 * Returns a function that runs an action and reports its outcome, along with the busy state and the latest failure.
 * A toast uses the labels of `fields`, which a caller that renders a form passes to `FormErrors`.
 */
export function useAction({ showsFailure = false }: ActionOptions = {}) {
  const [state, setState] = useState({ isBusy: false, failure: succeeded });
  const fields = useFormFields();
  const key = useRef(createKey());
  const mayHaveTakenEffect = useRef(false);
  const isMounted = useRef(true);
  useLayoutEffect(() => () => void (isMounted.current = false), []);
  /**
   * Runs an action. If the server refuses it because something has changed, resolves once the page shows the change.
   *
   * @param success - The toast's message. Without it, only warnings are announced.
   */
  const run = async (action: Action, success?: string): Promise<Outcome> => {
    setState({ isBusy: true, failure: succeeded });
    // The action may remove the form.
    const labels = fields.peek();
    const response = await attempt(() => action({ idempotencyKey: key.current }));
    const isConflict = response.userErrors.some(({ code }) => code === 'IDEMPOTENCY_CONFLICT');
    const reworded = mayHaveTakenEffect.current ? toRepetitionOutcome(response) : response;
    const outcome = isConflict ? fail(conflictMessage) : reworded;
    const isKeyUsed = isConflict || !hasFailed(outcome);
    if (isKeyUsed) key.current = createKey();
    if (isUnknown(outcome)) mayHaveTakenEffect.current = true;
    else if (isKeyUsed || isStale(outcome)) mayHaveTakenEffect.current = false;
    // The user may have closed the form in the meantime.
    const isShownInForm = showsFailure && isMounted.current && hasFailed(outcome);
    if (!isShownInForm) showOutcome(wordOutcome(outcome, labels), success);
    else if (outcome.runNumbers?.length)
      showOutcome({ ...succeeded, runNumbers: outcome.runNumbers }, 'Only a part of the work has started.');
    setState({ isBusy: isStale(outcome), failure: isShownInForm ? outcome : succeeded });
    if (isStale(outcome)) {
      await refetchAllAfterChange();
      setState((before) => ({ ...before, isBusy: false }));
    }
    return outcome;
  };
  const clear = () =>
    setState((before) => (hasFailed(before.failure) ? { ...before, failure: succeeded } : before));
  return { ...state, fields, run, clear };
}

interface ActionButtonProps {
  readonly action: Action;
  readonly children: ComponentChildren;
  readonly isPrimary?: boolean;
  readonly isDisabled?: boolean;
  /** Toast message to show on success. */
  readonly success?: string;
}

/** Renders a button that runs an action immediately. A toast shows the outcome. */
export function ActionButton({ action, children, isPrimary, isDisabled, success }: ActionButtonProps) {
  const { isBusy, run } = useAction();
  return (
    <button
      type="button"
      class={isPrimary ? 'primary' : undefined}
      disabled={isBusy || isDisabled}
      onClick={() => void run(action, success)}
    >
      {children}
    </button>
  );
}
