import { useEffect, useState } from 'preact/hooks';
import { toFieldErrors, type FieldError } from './action.tsx';

/** The result of a dry run: the planned changes, or the validation errors that prevented planning. */
export interface PreviewResult<Plan> {
  readonly plan: Plan | null;
  readonly errors: readonly FieldError[];
}

/** The state of a dry-run preview. The previous result stays available while a new result loads. */
export interface Preview<Plan> extends PreviewResult<Plan> {
  readonly isLoading: boolean;
}

interface PreviewOptions<Input, Plan> {
  load(input: Input): Promise<PreviewResult<Plan>>;
  /** Debounce delay in milliseconds. */
  readonly delay: number;
}

/** Loads a preview whenever the input changes. An undefined input clears the preview. */
export function usePreview<Input, Plan>(
  input: Input | undefined,
  { load, delay }: PreviewOptions<Input, Plan>,
): Preview<Plan> {
  const [preview, setPreview] = useState<Preview<Plan>>({ plan: null, errors: [], isLoading: false });
  useEffect(() => {
    if (!input) {
      setPreview({ plan: null, errors: [], isLoading: false });
      return undefined;
    }
    let isCurrent = true;
    setPreview((before) => ({ ...before, isLoading: true }));
    const refresh = async () => {
      const next = await load(input).catch((error: unknown) => ({
        plan: null,
        errors: toFieldErrors(error),
      }));
      // Discard the response if the input changed in the meantime.
      if (isCurrent) setPreview({ ...next, isLoading: false });
    };
    const timer = setTimeout(() => void refresh(), delay);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [JSON.stringify(input)]);
  return preview;
}
