import type { ComponentChildren } from 'preact';
import { combineOutcomes, hasFailed } from '../live/outcome.ts';
import { useAction, type Action } from './action.tsx';
import { PreviewFeedback } from './feedback.tsx';
import { FormErrors, InvalidFields } from './form-errors.tsx';
import type { Draft } from './use-draft.ts';
import type { Preview } from './use-preview.ts';

type DraftState = Pick<Draft<unknown>, 'isRestored' | 'hasConflict' | 'keepEdits' | 'discard'>;

interface PageFormProps {
  readonly fields: ComponentChildren;
  /** The content of the preview. */
  readonly children: ComponentChildren;
  readonly draft: DraftState;
  readonly preview: Preview<unknown>;
  /** Label of the submit button. */
  readonly start: string;
  /** Disables the submit button. */
  readonly isIncomplete?: boolean;
  /** Toast message to show on success. */
  readonly success?: string;
  readonly action: Action;
}

/** Renders a form that fills a page, with its preview beside it. The draft is discarded when the action succeeds. */
export function PageForm(props: PageFormProps) {
  const { fields, children, draft, preview, start, isIncomplete, success, action } = props;
  const { isBusy, failure, fields: labels, run, clear } = useAction({ showsFailure: true });
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    if (!hasFailed(await run(action, success))) draft.discard();
  };
  return (
    <form class="beside" onInput={clear} onSubmit={(event) => void submit(event)}>
      <FormErrors outcome={combineOutcomes(failure, preview)} fields={labels}>
        {fields}
        <aside class="card">
          <section aria-live="polite">
            <h2>Preview</h2>
            <PreviewFeedback preview={preview} failure={failure} />
            <InvalidFields />
            {children}
          </section>
          <DraftNotices draft={draft} />
          <div class="actions">
            <button class="primary" disabled={isBusy || isIncomplete || draft.hasConflict}>
              {start}
            </button>
            {(draft.isRestored || draft.hasConflict) && (
              <button type="button" onClick={draft.discard}>
                Discard changes
              </button>
            )}
          </div>
        </aside>
      </FormErrors>
    </form>
  );
}

export function DraftNotices({ draft }: { draft: DraftState }) {
  return (
    <>
      {draft.isRestored && <p class="notice">Your unsaved changes were restored.</p>}
      {draft.hasConflict && (
        <div class="notice warn">
          <p>A setting changed while you were editing it. Discard your changes to see its new value.</p>
          <button type="button" onClick={draft.keepEdits}>
            Use my value
          </button>
        </div>
      )}
    </>
  );
}
