import type { ComponentChildren } from 'preact';
import { useEffect, useId, useRef, useState } from 'preact/hooks';
import { Sheet } from '../components/sheet.tsx';
import { RequestError } from '../live/client.ts';
import { sheetTexts as texts } from '../texts/common.ts';
import { useAction, UserErrors, type Action, type UserError } from './action.tsx';
import { FieldErrorsContext } from './fields.tsx';

/** What a mutation answered: what it did or would do, or what to mend first. */
export interface ActionResult<Plan> {
  readonly userErrors: readonly UserError[];
  readonly plan: Plan;
  /** Number of the run that does it. */
  readonly runNumber?: number;
}

/** How an action is asked for. */
export interface ActionRequest {
  /** Only answer what would be done. */
  readonly dryRun: boolean;
  /** One for a sheet: pressed twice, or sent again, it is done once. */
  readonly idempotencyKey: string;
  /** What was typed as a confirmation. */
  readonly confirm?: string;
}

interface ActionSheetProps<Plan> {
  readonly title: string;
  /** What the button says; what destroys says so. */
  readonly start?: string;
  readonly isDestructive?: boolean;
  /** What is to be typed before it can begin; undefined where nothing is. */
  nameToConfirm?(plan: Plan): string | undefined;
  /** Whether anything is left to be done by this plan. */
  hasWork?(plan: Plan): boolean;
  submit(asking: ActionRequest): Promise<ActionResult<Plan>>;
  describe(plan: Plan): ComponentChildren;
  onClose(): void;
}

/** What an action would do, told by the server before it is done, and the button that does it. */
export function ActionSheet<Plan>(props: ActionSheetProps<Plan>) {
  const {
    title,
    start = texts.start,
    isDestructive,
    nameToConfirm,
    hasWork,
    submit,
    describe,
    onClose,
  } = props;
  const key = useRef(crypto.getRandomValues(new Uint32Array(4)).join('-'));
  const [outcome, setOutcome] = useState<ActionResult<Plan>>();
  const [fault, setFault] = useState<string>();
  const [phase, setPhase] = useState<'planning' | 'planned' | 'starting' | 'begun'>('planning');
  const [typed, setTyped] = useState('');

  const request = async (dryRun: boolean) => {
    setPhase(dryRun ? 'planning' : 'starting');
    setFault(undefined);
    try {
      const answered = await submit({ dryRun, idempotencyKey: key.current, confirm: typed || undefined });
      setOutcome(answered);
      setPhase(dryRun || answered.userErrors.length > 0 ? 'planned' : 'begun');
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      setFault(error.message);
      setPhase('planned');
    }
  };
  useEffect(() => void request(true), []);

  const confirmName = outcome && nameToConfirm?.(outcome.plan);
  const isReady =
    phase === 'planned' &&
    outcome !== undefined &&
    (hasWork?.(outcome.plan) ?? outcome.userErrors.length === 0) &&
    (confirmName === undefined || typed === confirmName);
  const action = phase !== 'begun' && (
    <button
      type="button"
      class={isDestructive ? 'danger' : 'primary'}
      disabled={!isReady}
      onClick={() => void request(false)}
    >
      {start}
    </button>
  );
  return (
    <Sheet title={title} onClose={onClose} actions={action}>
      <div aria-live="polite">
        {phase === 'planning' && <p class="loading">{texts.planning}</p>}
        {fault !== undefined && <p class="notice bad">{fault}</p>}
        {outcome && <UserErrors errors={outcome.userErrors} />}
        {outcome && phase !== 'begun' && describe(outcome.plan)}
        {phase === 'begun' && (
          <p class="notice good">
            {texts.started}{' '}
            {outcome?.runNumber !== undefined && <a href={`/runs/${outcome.runNumber}`}>{texts.seeRun}</a>}
          </p>
        )}
      </div>
      {confirmName !== undefined && phase !== 'begun' && (
        <label class="field">
          {texts.confirm(confirmName)}
          <input value={typed} onInput={({ currentTarget }) => setTyped(currentTarget.value)} />
        </label>
      )}
    </Sheet>
  );
}

interface FormSheetProps {
  readonly title: string;
  /** What the button says. */
  readonly start: string;
  readonly isDestructive?: boolean;
  readonly children: ComponentChildren;
  readonly action: Action;
  onClose(): void;
}

/** A small form, or a question, over the page; it closes when what it is for was done. */
export function FormSheet({ title, start, isDestructive, children, action, onClose }: FormSheetProps) {
  const { isBusy, errors, run } = useAction();
  const form = useId();
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    if (await run(action)) onClose();
  };
  const button = (
    <button form={form} class={isDestructive ? 'danger' : 'primary'} disabled={isBusy}>
      {start}
    </button>
  );
  return (
    <Sheet title={title} onClose={onClose} actions={button}>
      <form id={form} onSubmit={(event) => void submit(event)}>
        <FieldErrorsContext.Provider value={errors}>{children}</FieldErrorsContext.Provider>
      </form>
      <UserErrors errors={errors} />
    </Sheet>
  );
}
