import { TriangleAlert } from 'lucide-preact';
import type { ComponentChildren } from 'preact';
import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Sheet } from '../components/sheet.tsx';
import { showToast } from '../components/toasts.tsx';
import { RequestError } from '../live/client.ts';
import { useAction, UserErrors, type Action, type FieldError } from './action.tsx';
import { getButtonClass } from './button-class.ts';
import { FieldErrorsContext } from './fields.tsx';

/** The result of a mutation or its dry run. */
export interface ActionResult<Plan> {
  readonly userErrors: readonly FieldError[];
  readonly plan: Plan;
  /** Database ID of the run that the mutation started. */
  readonly runNumber?: number;
}

export interface ActionRequest {
  /** Whether to return the plan without executing it. */
  readonly dryRun: boolean;
  /** A key that is generated once per preview, so that submitting twice runs the action only once. */
  readonly idempotencyKey: string;
  /** Confirmation text entered by the user. */
  readonly confirm?: string;
}

interface ConfirmationProps {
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
  /** The values of the fields in `children`. The preview is reloaded when a value changes. */
  readonly inputs?: readonly unknown[];
  /** Returns the name the user must type to confirm, or undefined if no confirmation is required. */
  nameToConfirm?(plan: Plan): string | undefined;
  /** Returns whether the plan contains any changes. */
  hasWork?(plan: Plan): boolean;
  /** @param confirmed - The plan that the user saw. Undefined for a dry run. */
  submit(request: ActionRequest, confirmed?: Plan): Promise<ActionResult<Plan>>;
  describe(plan: Plan): ComponentChildren;
}

const debounceMs = 500;

/** Renders a dialog that shows the result of a dry run and closes when the user has started the action. */
export function ActionSheet<Plan>(props: ActionSheetProps<Plan>) {
  const { title, start, warning, success = 'Request accepted.', children, inputs = [] } = props;
  const { nameToConfirm, hasWork, submit, describe, onClose } = props;
  const key = useRef('');
  const [result, setResult] = useState<ActionResult<Plan>>();
  const [failure, setFailure] = useState<string>();
  const [phase, setPhase] = useState<'planning' | 'planned' | 'starting'>('planning');
  const [typed, setTyped] = useState('');

  const request = async (dryRun: boolean) => {
    setPhase(dryRun ? 'planning' : 'starting');
    setFailure(undefined);
    const idempotencyKey = key.current;
    try {
      const response = await submit(
        { dryRun, idempotencyKey, confirm: typed || undefined },
        dryRun ? undefined : result?.plan,
      );
      // Discard the preview of inputs that have changed since.
      if (dryRun && idempotencyKey !== key.current) return;
      if (dryRun || response.userErrors.length > 0) {
        setResult(response);
        setPhase('planned');
      } else {
        showToast(success, response.runNumber);
        onClose();
      }
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      if (dryRun) setResult(undefined);
      setFailure(error.message);
      setPhase('planned');
    }
  };
  useLayoutEffect(() => {
    const timer = setTimeout(() => void request(true), key.current ? debounceMs : 0);
    key.current = crypto.getRandomValues(new Uint32Array(4)).join('-');
    setPhase('planning');
    return () => clearTimeout(timer);
  }, inputs);

  const confirmName = result && nameToConfirm?.(result.plan);
  const hasChanges = result && hasWork?.(result.plan);
  const isReady =
    phase === 'planned' &&
    result !== undefined &&
    (hasChanges ?? result.userErrors.length === 0) &&
    (confirmName === undefined || typed === confirmName);
  const action = (
    <button
      type="button"
      class={getSubmitClass(props)}
      disabled={!isReady}
      onClick={() => void request(false)}
    >
      {start}
    </button>
  );
  return (
    <Sheet title={title} onClose={onClose} actions={action}>
      {hasChanges !== false && <DataLossWarning text={warning} />}
      {children}
      <div aria-live="polite">
        {phase === 'planning' && <p class="loading">Loading preview…</p>}
        {failure !== undefined && <p class="notice bad">{failure}</p>}
        {result && <UserErrors errors={result.userErrors} />}
        {result && describe(result.plan)}
      </div>
      {confirmName !== undefined && (
        <label class="field">
          Type “{confirmName}” to confirm
          <input value={typed} onInput={({ currentTarget }) => setTyped(currentTarget.value)} />
        </label>
      )}
    </Sheet>
  );
}

interface FormSheetProps extends ConfirmationProps {
  readonly children?: ComponentChildren;
  readonly action: Action;
  /** Disables the submit button. */
  readonly isIncomplete?: boolean;
}

/** Shows a form or confirmation dialog that closes when its action succeeds. */
export function FormSheet(props: FormSheetProps) {
  const { title, start, warning, success, children, action, onClose } = props;
  const { isBusy, errors, run } = useAction();
  const form = useId();
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    if (!(await run(action))) return;
    if (success) showToast(success);
    onClose();
  };
  const button = (
    <button form={form} class={getSubmitClass(props)} disabled={isBusy || props.isIncomplete}>
      {start}
    </button>
  );
  return (
    <Sheet title={title} onClose={onClose} actions={button}>
      <DataLossWarning text={warning} />
      <form id={form} onSubmit={(event) => void submit(event)}>
        <FieldErrorsContext.Provider value={errors}>{children}</FieldErrorsContext.Provider>
      </form>
      <UserErrors errors={errors} />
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
