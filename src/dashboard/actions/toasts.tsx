import { signal } from '@preact/signals';
import { CircleCheck, CircleX, TriangleAlert, X } from 'lucide-preact';
import { useEffect, useRef } from 'preact/hooks';
import { hasFailed, type Outcome } from '../live/outcome.ts';
import { Feedback, RunLinks } from './feedback.tsx';

const toast = signal<Outcome>();
const dismiss = () => (toast.value = undefined);
const durationMs = 10_000;

/**
 * Reports the outcome of an action in place of the previous one.
 *
 * @param success - The message if the action has succeeded, and the outcome has none of its own.
 */
export function showOutcome(outcome: Outcome, success?: string): void {
  const message = hasFailed(outcome) ? undefined : (outcome.message ?? success);
  toast.value = message || needsAttention(outcome) ? { ...outcome, message } : undefined;
}

function needsAttention(outcome: Outcome): boolean {
  return hasFailed(outcome) || Boolean(outcome.warnings?.length);
}

/** Renders the live region for toasts. Errors and warnings stay, and a success does while it is hovered or focused. */
export function Toasts() {
  const region = useRef<HTMLDivElement>(null);
  const current = toast.value;
  useEffect(() => {
    if (!current || needsAttention(current)) return undefined;
    const timer = setInterval(() => {
      if (!region.current?.matches(':hover, :focus-within')) dismiss();
    }, durationMs);
    return () => clearInterval(timer);
  }, [current]);
  return (
    <div ref={region} class="toasts" aria-live="polite">
      {current && (
        <div class="toast">
          <OutcomeIcon outcome={current} />
          <div>
            {current.message && <p>{current.message}</p>}
            <Feedback outcome={current} />
          </div>
          <RunLinks outcome={current} onClick={dismiss} />
          <button type="button" class="plain" aria-label="Dismiss" onClick={dismiss}>
            <X />
          </button>
        </div>
      )}
    </div>
  );
}

function OutcomeIcon({ outcome }: { outcome: Outcome }) {
  if (hasFailed(outcome)) return <CircleX class="bad" />;
  return needsAttention(outcome) ? <TriangleAlert class="warn" /> : <CircleCheck class="good" />;
}
