import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { RequestError } from '../live/client.ts';
import { graphql, type ResultOf } from '../live/graphql.ts';
import { queryTexts as texts } from '../texts/common.ts';

/** Something that the server is to do; it answers what is wrong, nothing when it was done. */
export type Action = () => Promise<readonly FieldError[]>;

/** Has things done, one at a time: whether that is under way, and what was wrong with the last. */
export function useAction() {
  const [state, setState] = useState<{ isBusy: boolean; errors: readonly FieldError[] }>({
    isBusy: false,
    errors: [],
  });
  /** Whether it was done. */
  const run = async (action: Action): Promise<boolean> => {
    setState({ isBusy: true, errors: [] });
    const errors = await action().catch(toFieldErrors);
    setState({ isBusy: false, errors });
    return errors.length === 0;
  };
  return { ...state, run };
}

/** An answer that did not come is told like one that says what is wrong. */
export function toFieldErrors(error: unknown): FieldError[] {
  if (!(error instanceof RequestError)) throw error;
  const message = error.code === 'SERVER_AWAY' ? texts.notDone : error.message;
  return [{ message, field: null }];
}

interface ActionButtonProps {
  readonly action: Action;
  readonly children: ComponentChildren;
  readonly isPrimary?: boolean;
  readonly isDisabled?: boolean;
}

/** A button that has something done at once, and tells beside it when that was not possible. */
export function ActionButton({ action, children, isPrimary, isDisabled }: ActionButtonProps) {
  const { isBusy, errors, run } = useAction();
  return (
    <>
      <button
        type="button"
        class={isPrimary ? 'primary' : undefined}
        disabled={isBusy || isDisabled}
        onClick={() => void run(action)}
      >
        {children}
      </button>
      <UserErrors errors={errors} />
    </>
  );
}

/** What the caller of a mutation can mend. */
export const userErrorFields = graphql(`
  fragment UserErrors on UserError {
    code
    field
    message
  }
`);

export type UserError = ResultOf<typeof userErrorFields>;

/** What is wrong, and with which field of the input. */
export type FieldError = Pick<UserError, 'field' | 'message'>;

/** What is wrong with what was entered, all of it; fields of forms tell their own beside them. */
export function UserErrors({ errors }: { errors: readonly FieldError[] }) {
  if (errors.length === 0) return null;
  return (
    <ul class="notice bad" role="alert">
      {errors.map(({ message, field }) => (
        <li key={`${field?.join('.')} ${message}`}>{message}</li>
      ))}
    </ul>
  );
}
