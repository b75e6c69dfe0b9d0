import { fingerprintGeneration } from '../../../inventory/lineage/generation.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import { getGuestConfig, updateGuestConfig } from '../../../proxmox/endpoints/guest-config.ts';
import { isProxmoxError } from '../../../proxmox/failures/proxmox-error.ts';
import type { GuestAddress } from '../../../proxmox/guests/guest.ts';
import { isSameTags, mergeTags, type TagFacts } from '../rules/merge-tags.ts';

/** A guest whose tags are to be put right. */
export interface TagChange {
  readonly guest: GuestAddress;
  /** Fingerprint of the template that is meant. */
  readonly generation: string;
  readonly facts: Omit<TagFacts, 'current'>;
}

/**
 * Puts the tags of a template right in Proxmox, by those that it has at this moment.
 *
 * @returns the tags that it has now; undefined where it is not there any more: another guest in its place is left alone.
 * @throws ProxmoxError DIGEST_MISMATCH when somebody else changed it meanwhile
 */
export async function writeTags(
  client: ProxmoxClient,
  { guest, generation, facts }: TagChange,
  signal: AbortSignal,
): Promise<readonly string[] | undefined> {
  const config = await getGuestConfig(client, guest, { signal }).catch((error: unknown) => {
    if (isProxmoxError(error, 'GUEST_NOT_FOUND')) return undefined;
    throw error;
  });
  if (!config?.template || fingerprintGeneration(guest.kind, config) !== generation) return undefined;
  const tags = mergeTags({ ...facts, current: config.tags });
  if (isSameTags(tags, config.tags)) return tags;
  const change = tags.length > 0 ? { set: { tags: tags.join(';') } } : { remove: ['tags'] };
  await updateGuestConfig(client, guest, { ...change, digest: config.digest, signal });
  return tags;
}
