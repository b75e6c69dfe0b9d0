import { z } from 'zod';
import { revocationTagPrefix } from '../../../inventory/revocations.ts';

/** Prefix of the Proxmox tags that mark the templates that a channel points to. */
export const channelTagPrefix = 'channel-';

/** The tag format that Proxmox accepts (`pve-tag` in pve-common, `src/PVE/JSONSchema.pm`), with a length limit. */
const tag = z
  .string()
  .regex(
    /^[A-Za-z0-9_][A-Za-z0-9_.+-]{0,123}$/,
    'must start with a letter, digit or "_" and contain only letters, digits, "_", ".", "+" and "-"',
  );

export const replicaTagsSchema = z
  .strictObject({
    /** Whether to copy the original's tags. If omitted, new copies inherit none and existing ones keep theirs. */
    copy: z.boolean().optional(),
    add: z
      .array(
        tag.refine(
          (name) => !name.toLowerCase().startsWith(channelTagPrefix),
          `must not start with "${channelTagPrefix}", which is reserved for channel tags`,
        ),
      )
      .max(50)
      .default([]),
    /** Tags that replicas must not inherit from their original. */
    remove: z.array(tag).max(50).default([]),
  })
  .superRefine(({ add, remove }, context) => {
    const removed = new Set(remove.map(normalizeTag));
    for (const [index, name] of add.entries())
      if (removed.has(normalizeTag(name)))
        context.addIssue({
          code: 'custom',
          path: ['add', index],
          message: 'cannot be in both "add" and "remove"',
        });
  });

export type ReplicaTags = z.output<typeof replicaTagsSchema>;

/**
 * Normalizes a tag for comparison. Proxmox lowercases tags unless the datacenter's `tag-style` is case-sensitive.
 *
 * @see `get_unique_tags` in pve-guest-common, `src/PVE/GuestHelpers.pm`
 */
export function normalizeTag(name: string): string {
  return name.toLowerCase();
}

/** Computes a replica's desired tags from the tags of its original. */
export function computeReplicaTags(
  { copy, add, remove }: ReplicaTags,
  originalTags: readonly string[],
): readonly string[] {
  const removed = new Set(remove.map(normalizeTag));
  return [...(copy ? originalTags.filter((name) => !removed.has(normalizeTag(name))) : []), ...add];
}

/** Computes the tags that a new copy gets before it becomes a template. The reconciler adds its channel tags. */
export function computeInitialTags(
  policy: ReplicaTags | undefined,
  originalTags: readonly string[],
): string[] {
  return policy ? computeReplicaTags(policy, originalTags).filter(isOwnTag) : [];
}

/** Returns whether a tag is the user's own, rather than a channel or revocation tag. */
export function isOwnTag(name: string): boolean {
  return ![channelTagPrefix, revocationTagPrefix].some((prefix) => normalizeTag(name).startsWith(prefix));
}
