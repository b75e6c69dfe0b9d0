import { usePreview, type Preview, type PreviewResult } from '../../actions/use-preview.ts';
import { mutate } from '../../live/client.ts';
import { hasFailed } from '../../live/outcome.ts';
import { promoteDocument } from './documents.ts';

interface Promotion {
  readonly family: string;
  readonly version: string;
  readonly channel: string;
  readonly force: boolean;
  /** Not sent. It repeats the preview when the missing copies arrive. */
  readonly isReady: boolean;
}

/** Delay before the preview, so that typing a channel does not send a request for each key. */
const debounceMs = 300;

/** Loads the errors and warnings of a promotion. The plan is `true` if the server would accept it. */
export function usePromotionPreview(promotion: Promotion | undefined): Preview<true> {
  return usePreview(promotion?.channel ? promotion : undefined, { load: fetchPreview, delay: debounceMs });
}

async function fetchPreview({ family, version, channel, force }: Promotion): Promise<PreviewResult<true>> {
  const outcome = await mutate(promoteDocument, { family, version, channel, force, dryRun: true });
  return { ...outcome, plan: hasFailed(outcome) ? null : true };
}
