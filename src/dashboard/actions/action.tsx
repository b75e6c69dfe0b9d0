import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { findCliHint } from '../../domain/host-commands.ts';
import { Advice, Commands } from '../components/snippet.tsx';
import { showToast } from '../components/toasts.tsx';
import { RequestError, type FieldError } from '../live/client.ts';

export type { FieldError };

/** A function that calls the server and resolves to a list of errors, which is empty on success. */
export type Action = () => Promise<readonly FieldError[]>;

/** Returns a function that runs an action, along with the busy state and the latest errors. */
export function useAction() {
  const [state, setState] = useState<{ isBusy: boolean; errors: readonly FieldError[] }>({
    isBusy: false,
    errors: [],
  });
  /** Runs an action and returns whether it succeeded. */
  const run = async (action: Action): Promise<boolean> => {
    setState({ isBusy: true, errors: [] });
    const errors = await action().catch(toFieldErrors);
    setState({ isBusy: false, errors });
    return errors.length === 0;
  };
  const clear = () => setState((before) => (before.errors.length > 0 ? { ...before, errors: [] } : before));
  return { ...state, run, clear };
}

/** Converts a `RequestError` to form errors. Other errors are rethrown. */
export function toFieldErrors(error: unknown): FieldError[] {
  if (!(error instanceof RequestError)) throw error;
  const message =
    error.code === 'SERVER_UNAVAILABLE'
      ? 'The server did not respond. Check whether the action took effect before you retry.'
      : error.message;
  return [{ message, field: null }];
}

interface ActionButtonProps {
  readonly action: Action;
  readonly children: ComponentChildren;
  readonly isPrimary?: boolean;
  readonly isDisabled?: boolean;
  /** Toast message to show on success. */
  readonly success?: string;
}

/** Renders a button that runs an action immediately. Errors are displayed beside the button. */
export function ActionButton({ action, children, isPrimary, isDisabled, success }: ActionButtonProps) {
  const { isBusy, errors, run } = useAction();
  const start = async () => {
    if ((await run(action)) && success) showToast(success);
  };
  return (
    <>
      <button
        type="button"
        class={isPrimary ? 'primary' : undefined}
        disabled={isBusy || isDisabled}
        onClick={() => void start()}
      >
        {children}
      </button>
      <UserErrors errors={errors} />
    </>
  );
}

/** Scrolls to the errors in a long dialog, whose submit button is visible at any scroll position. */
function revealInDialog(element: HTMLElement | null): void {
  if (element?.closest('dialog')) element.scrollIntoView({ block: 'nearest' });
}

export function UserErrors({ errors }: { errors: readonly FieldError[] }) {
  if (errors.length === 0) return null;
  return (
    <div class="notice bad" role="alert" ref={revealInDialog}>
      {errors.map(({ message, field, commands = [] }) => (
        <div key={`${field?.join('.')} ${message}`}>
          {message.includes('\n') ? <Advice message={message} /> : message}
          <ErrorCommands commands={commands} />
        </div>
      ))}
    </div>
  );
}

function ErrorCommands({ commands }: { commands: readonly string[] }) {
  if (commands.length === 0 || findCliHint(commands)) return null;
  return (
    <details open>
      <summary>An administrator can fix this.</summary>
      <Commands commands={commands} label="commands for a Proxmox node" />
    </details>
  );
}
