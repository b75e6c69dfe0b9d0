import { signal } from '@preact/signals';
import { CircleCheck, X } from 'lucide-preact';
import { useEffect, useRef } from 'preact/hooks';

const toast = signal<{ readonly message: string; readonly runNumber?: number }>();
const dismiss = () => (toast.value = undefined);
const durationMs = 10_000;

/** Confirms a successful action, with a link to the run that it started. Replaces the previous toast. */
export function showToast(message: string, runNumber?: number): void {
  toast.value = { message, runNumber };
}

/** Renders the live region for toasts. A toast stays visible while it is hovered or focused. */
export function Toasts() {
  const region = useRef<HTMLDivElement>(null);
  const current = toast.value;
  useEffect(() => {
    if (!current) return undefined;
    const timer = setInterval(() => {
      if (!region.current?.matches(':hover, :focus-within')) dismiss();
    }, durationMs);
    return () => clearInterval(timer);
  }, [current]);
  return (
    <div ref={region} class="toasts" aria-live="polite">
      {current && (
        <div class="toast">
          <CircleCheck />
          <span>{current.message}</span>
          {current.runNumber !== undefined && (
            <a href={`/runs/${current.runNumber}`} onClick={dismiss}>
              View run
            </a>
          )}
          <button type="button" class="plain" aria-label="Dismiss" onClick={dismiss}>
            <X />
          </button>
        </div>
      )}
    </div>
  );
}
