import { TriangleAlert } from 'lucide-preact';
import type { ComponentChildren } from 'preact';
import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Sheet } from '../components/sheet.tsx';
import { combineOutcomes, hasFailed, isStale, isUnknown, type Outcome } from '../live/outcome.ts';
import { useAction } from './action.tsx';
import { getButtonClass } from './button-class.ts';
import { Feedback, PreviewFeedback } from './feedback.tsx';
import { FormErrors } from './form-errors.tsx';
import { usePreview, type PreviewResult } from './use-preview.ts';

export interface ActionRequest {
  /** Whether to return the plan without executing it. */
  readonly dryRun: boolean;
  /** A key with which submitting twice runs the action only once. Null for a dry run. */
  readonly idempotencyKey: string | null;
  /** Confirmation text entered by the user. */
  readonly confirm?: string;
  /** The `digest` of the dry run that the user has confirmed. */
  readonly expectedDigest?: string | null;
}

export interface ConfirmationProps {
  readonly title: string;
  /** Label of the submit button, which must name the action. */
  readonly start: string;
  readonly isDestructive?: boolean;
  /** Describes the data that the action destroys. Shown as a warning; implies `isDestructive`. */
  readonly warning?: string;
  /** Toast message to show on success. */
  readonly success?: string;
  onClose(): void;
}

interface ActionSheetProps<Plan> extends ConfirmationProps {
  /** Fields to show above the preview. */
  readonly children?: ComponentChildren;
  /** The values of the fields in `children`, as JSON. The preview is reloaded when a value changes. */
  readonly inputs?: readonly unknown[];
  /** Returns the texts that depend on the plan. Names must come from it, because the page may be older than its digest. */
  word?(plan: Plan): Partial<Omit<ConfirmationProps, 'onClose'>>;
  /** Returns the name the user must type to confirm, or undefined if no confirmation is required. */
  nameToConfirm?(plan: Plan): string | undefined;
  /** Returns whether the plan contains any changes. Without this function, every plan without errors does. */
  hasWork?(plan: Plan): boolean;
  /** @param confirmed - The plan that the user saw. Undefined for a dry run. */
  submit(request: ActionRequest, confirmed?: Plan): Promise<PreviewResult<Plan>>;
  describe(plan: Plan): ComponentChildren;
}

/** Maximum number of guests that a user can remove without typing a name to confirm. */
const confirmationThreshold = 5;

/** Returns the name that the user must type to remove `count` guests, if any. */
export function findNameToConfirm(count: number, name: string): string | undefined {
  return count > confirmationThreshold ? name : undefined;
}

const debounceMs = 500;

/** Renders a dialog that shows the result of a dry run and closes when the user has started the action. */
export function ActionSheet<Plan>(props: ActionSheetProps<Plan>) {
  const { children, inputs = [], word, nameToConfirm, hasWork, submit, describe, onClose } = props;
  const [typed, setTyped] = useState('');
  const { unsaved, markEdited } = useEdited();
  const { isBusy, failure, fields, run, clear } = useAction({ showsFailure: true });
  const isOpening = useRef(true);
  const preview = usePreview(inputs, {
    load: () => submit({ dryRun: true, idempotencyKey: null }),
    delay: isOpening.current ? 0 : debounceMs,
  });
  useLayoutEffect(() => void (isOpening.current = false), []);
  const { plan } = preview;
  const texts = { ...props, ...(plan !== null && word?.(plan)) };
  const { title, start, warning, success = 'Request accepted.' } = texts;

  const confirm = async () => {
    const outcome = await run(
      ({ idempotencyKey }) =>
        submit(
          { dryRun: false, idempotencyKey, confirm: typed || undefined, expectedDigest: preview.digest },
          plan ?? undefined,
        ),
      success,
    );
    if (!hasFailed(outcome)) onClose();
    // After a lost response, the plan must stay, so that the same request can be repeated.
    else if (!isUnknown(outcome)) preview.reload();
  };
  const confirmName = plan === null ? undefined : nameToConfirm?.(plan);
  const hasChanges = plan !== null && (hasWork?.(plan) ?? !hasFailed(preview));
  const isConfirmed = confirmName === undefined || typed === confirmName;
  const action = (
    <button
      type="button"
      class={getSubmitClass(texts)}
      disabled={isBusy || preview.isLoading || !hasChanges || !isConfirmed}
      onClick={() => void confirm()}
    >
      {start}
    </button>
  );
  const edit = () => {
    markEdited();
    clear();
  };
  return (
    <Sheet title={title} unsaved={unsaved} onClose={onClose} actions={action}>
      {(hasChanges || (plan === null && !hasFailed(preview))) && <DataLossWarning text={warning} />}
      <FormErrors outcome={combineOutcomes(failure, preview)} fields={fields}>
        <div onInput={edit}>{children}</div>
        <div aria-live="polite">
          <PreviewFeedback preview={preview} failure={failure} />
          {plan !== null && describe(plan)}
        </div>
      </FormErrors>
      {confirmName !== undefined && (
        <label class="field">
          Type “{confirmName}” to confirm
          <input value={typed} onInput={({ currentTarget }) => setTyped(currentTarget.value)} />
        </label>
      )}
    </Sheet>
  );
}

/** Tracks whether the user has changed a field of a dialog. */
function useEdited() {
  const [unsaved, setUnsaved] = useState<string>();
  return { unsaved, markEdited: () => setUnsaved('your changes') };
}

export interface FormSheetProps extends ConfirmationProps {
  readonly children?: ComponentChildren;
  /** The current digest of the object to change. `action` gets the one with which the dialog opened, or which followed a refusal. */
  readonly digest?: string;
  action(request: { readonly idempotencyKey: string; readonly expectedDigest?: string }): Promise<Outcome>;
  /** Disables the submit button. */
  readonly isIncomplete?: boolean;
}

/** Shows a form or confirmation dialog that closes when its action succeeds. */
export function FormSheet(props: FormSheetProps) {
  const { title, start, warning, success, children, digest, action, onClose } = props;
  const { isBusy, failure, fields, run } = useAction({ showsFailure: true });
  const { unsaved, markEdited } = useEdited();
  const form = useId();
  const [pinned, setPinned] = useState<{ digest?: string }>({});
  pinned.digest ??= digest;
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    const outcome = await run((request) => action({ ...request, expectedDigest: pinned.digest }), success);
    // The page has been refetched, so the next render pins the state that the user is told to review.
    if (isStale(outcome)) setPinned({});
    if (!hasFailed(outcome)) onClose();
  };
  const button = (
    <button form={form} class={getSubmitClass(props)} disabled={isBusy || props.isIncomplete}>
      {start}
    </button>
  );
  return (
    <Sheet title={title} unsaved={unsaved} onClose={onClose} actions={button}>
      <DataLossWarning text={warning} />
      <FormErrors outcome={failure} fields={fields}>
        <form id={form} onInput={markEdited} onSubmit={(event) => void submit(event)}>
          {children}
        </form>
        <Feedback outcome={failure} />
      </FormErrors>
    </Sheet>
  );
}

function getSubmitClass({ isDestructive, warning }: ConfirmationProps): string | undefined {
  return getButtonClass({ isDestructive: isDestructive || Boolean(warning), isPreferred: true });
}

function DataLossWarning({ text }: { text: string | undefined }) {
  if (!text) return null;
  return (
    <p class="notice bad">
      <TriangleAlert /> {text}
    </p>
  );
}
