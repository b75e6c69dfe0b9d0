import { useEffect, useState } from 'preact/hooks';
import { succeeded, type Outcome } from '../live/outcome.ts';
import { attempt } from './attempt.ts';

/** The result of a dry run: the planned changes, or the errors that prevented planning. */
export interface PreviewResult<Plan> extends Outcome {
  readonly plan: Plan | null;
  /** Identifies the plan, so that the server can refuse to carry out another. */
  readonly digest?: string | null;
}

/** The state of a dry-run preview. The previous result stays available while a new result loads. */
export interface Preview<Plan> extends PreviewResult<Plan> {
  readonly isLoading: boolean;
  reload(): void;
}

interface PreviewOptions<Input, Plan> {
  load(input: Input): Promise<PreviewResult<Plan>>;
  /** Debounce delay in milliseconds. */
  readonly delay: number;
}

/** How long a preview waits before it tries again to reach the server. */
const retryDelayMs = 5000;

/** Loads a preview whenever the input changes. An undefined input clears the preview. */
export function usePreview<Input, Plan>(
  input: Input | undefined,
  { load, delay }: PreviewOptions<Input, Plan>,
): Preview<Plan> {
  const [reloads, setReloads] = useState(0);
  const [loaded, setLoaded] = useState<{ key: string; result: PreviewResult<Plan> }>();
  const key = JSON.stringify([input, reloads]);
  useEffect(() => {
    if (!input) {
      setLoaded(undefined);
      return undefined;
    }
    let isCurrent = true;
    const refresh = async () => {
      const result = { plan: null, ...(await attempt(() => load(input))) };
      // Discard the response if the input changed in the meantime.
      if (!isCurrent) return;
      setLoaded({ key, result });
      if (isUnreachable(result)) timer = setTimeout(() => void refresh(), retryDelayMs);
    };
    let timer = setTimeout(() => void refresh(), delay);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [key]);
  return {
    ...(input && loaded ? loaded.result : { ...succeeded, plan: null }),
    isLoading: Boolean(input) && loaded?.key !== key,
    reload: () => setReloads((count) => count + 1),
  };
}

export function isUnreachable({ userErrors }: Outcome): boolean {
  return userErrors.some(({ code }) => code === 'SERVER_UNAVAILABLE');
}

/** Returns whether the server has refused a preview's input, as opposed to a failed request. */
export function isInvalid({ userErrors }: Outcome): boolean {
  return userErrors.some(({ field }) => field !== null);
}
