import { useEffect, useState } from 'preact/hooks';
import { toFieldErrors, type FieldError } from './action.tsx';

/** What a plan is, or what is wrong with the input that it was asked for. */
export interface PreviewResult<Plan> {
  readonly plan: Plan | null;
  readonly errors: readonly FieldError[];
}

/** What an input would lead to. While it is asked what was known before stays. */
export interface Preview<Plan> extends PreviewResult<Plan> {
  readonly isLoading: boolean;
}

/** How a preview is asked for. */
interface PreviewOptions<Input, Plan> {
  load(input: Input): Promise<PreviewResult<Plan>>;
  /** Milliseconds that the input has to stay the same before. */
  readonly delay: number;
}

/** Asks what an input would lead to, again with each change; nothing without an input. */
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
    let isWanted = true;
    setPreview((before) => ({ ...before, isLoading: true }));
    const foresee = async () => {
      const next = await load(input).catch((error: unknown) => ({
        plan: null,
        errors: toFieldErrors(error),
      }));
      // Something else may have been typed meanwhile.
      if (isWanted) setPreview({ ...next, isLoading: false });
    };
    const timer = setTimeout(() => void foresee(), delay);
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [JSON.stringify(input)]);
  return preview;
}
