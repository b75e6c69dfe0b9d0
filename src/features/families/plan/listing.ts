/** Decides whether a tool that searches `/cluster/resources` for a channel finds the right templates. */
import type { GuestResource } from '../../../proxmox/endpoints/cluster-resources.ts';
import { normalizeTag } from '../../placements/index.ts';

/** A name and tags: those that a template should have, or those by which tools select a channel. */
export interface Labels {
  readonly name: string | undefined;
  readonly tags: readonly string[];
}

/**
 * Explains why a search for one of the channel's labels misses a new holder or finds a former one. Returns
 * undefined if it does neither. Labels of other channels do not matter.
 *
 * @param listed - The template's entry in the list, if any. Tools ignore it until it has the template flag.
 */
export function explainListingDelay(
  channel: Labels,
  desired: Labels & { readonly vmid: number },
  listed: Pick<GuestResource, 'name' | 'tags' | 'template'> | undefined,
): string | undefined {
  const wanted = describeLabels(desired);
  const shown = listed?.template ? describeLabels({ name: listed.name, tags: listed.tags }) : [];
  const label = describeLabels(channel).find((item) => wanted.includes(item) !== shown.includes(item));
  if (label === undefined) return undefined;
  const verb = wanted.includes(label) ? 'does not yet list' : 'still lists';
  return `Proxmox ${verb} template ${desired.vmid} with the ${label}`;
}

function describeLabels({ name, tags }: Labels): string[] {
  return [...(name === undefined ? [] : [`name ${name}`]), ...tags.map((tag) => `tag ${normalizeTag(tag)}`)];
}
