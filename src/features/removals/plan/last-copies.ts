/** Decides which templates a removal step may rely on while other removals are in progress. It is pure. */
import { readRemoveOptions } from '../../../guests/index.ts';
import { findImageHolder, type ImageFacts } from '../../../inventory/images.ts';
import type { TemplateRow } from '../../../inventory/template-rows.ts';
import type { StepRow } from '../../../jobs/index.ts';

interface StepFacts extends Omit<ImageFacts, 'selected'> {
  /** The cluster's unfinished removal steps, including the one that asks. */
  readonly removals: readonly Pick<StepRow, 'vmid' | 'upid' | 'parameters'>[];
}

/** Lists the templates that can preserve the image of the replica `vmid`, best first. Without any, it must stay. */
export function listStandIns(vmid: number, { templates, availability, removals }: StepFacts): TemplateRow[] {
  const replica = templates.find((row) => row.vmid === vmid);
  if (!replica) return [];
  // A template counts as gone if its deletion has started, or if its step skips the last-copy check.
  const gone = removals.filter((step) => step.upid !== null || !readRemoveOptions(step).keepsLastCopy);
  return rankHolders(replica, {
    templates: templates.filter((row) => !gone.some((step) => step.vmid === row.vmid)),
    availability,
    selected: new Set(removals.flatMap((step) => step.vmid ?? [])),
  });
}

function rankHolders(replica: TemplateRow, facts: ImageFacts): TemplateRow[] {
  const best = findImageHolder(replica, facts);
  if (best === replica) return [];
  const templates = facts.templates.filter((row) => row !== best);
  return [best, ...rankHolders(replica, { ...facts, templates })];
}
