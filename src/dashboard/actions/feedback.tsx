import { combineOutcomes, succeeded, type Outcome } from '../live/outcome.ts';
import { useFormWording, useGeneralErrors } from './form-errors.tsx';
import { Errors, Warnings } from './notices.tsx';
import { isUnreachable, type Preview } from './use-preview.ts';

/** Shows the warnings of an outcome, and the errors that no field shows. */
export function Feedback({ outcome: { userErrors, warnings = [] } }: { outcome: Outcome }) {
  return (
    <div class="feedback">
      <Errors errors={useGeneralErrors(userErrors)} />
      <Warnings warnings={useFormWording(warnings)} />
    </div>
  );
}

interface PreviewFeedbackProps {
  readonly preview: Preview<unknown>;
  /** The failure of the action that the preview is for. */
  readonly failure?: Outcome;
}

/** Shows that a preview is loading, or its errors and warnings. A preview that has failed can be repeated. */
export function PreviewFeedback({ preview, failure = succeeded }: PreviewFeedbackProps) {
  // An error at a field can have a cause outside the form too, such as a VMID that is in use.
  const hasOtherCause = preview.userErrors.some(({ code = 'INVALID_INPUT' }) => code !== 'INVALID_INPUT');
  const canRepeat = useGeneralErrors(preview.userErrors).length > 0 || hasOtherCause;
  return (
    <>
      {preview.isLoading && <p class="loading">Loading preview…</p>}
      <Feedback outcome={combineOutcomes(failure, preview)} />
      {canRepeat && (
        <p>
          <button type="button" onClick={preview.reload}>
            {isUnreachable(preview) ? 'Try again' : 'Check again'}
          </button>
        </p>
      )}
    </>
  );
}

export function RunLinks({ outcome: { runNumbers = [] }, onClick }: { outcome: Outcome; onClick(): void }) {
  if (runNumbers.length === 0) return null;
  return (
    <div class="run-links">
      {runNumbers.map((number) => (
        <a key={number} href={`/runs/${number}`} onClick={onClick}>
          {runNumbers.length === 1 ? 'View run' : `View run ${number}`}
        </a>
      ))}
    </div>
  );
}
