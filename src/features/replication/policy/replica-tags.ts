import { z } from 'zod';

/** What tags that say where channels of families point begin with. */
export const channelTagPrefix = 'channel-';

/** Tags by Proxmox's rules. */
const tag = z
  .string()
  .regex(
    /^[A-Za-z0-9_][A-Za-z0-9_.+-]{0,123}$/,
    'must be a tag: letters, digits and "_", behind the first also ".", "+" and "-"',
  );

/** Which tags replicas have. */
export const replicaTagsSchema = z
  .strictObject({
    /** Those of the original. */
    copy: z.boolean().default(true),
    /** These as well. */
    add: z
      .array(
        tag.refine(
          (name) => !name.toLowerCase().startsWith(channelTagPrefix),
          `must not begin with "${channelTagPrefix}": such tags follow the channels of families`,
        ),
      )
      .max(50)
      .default([]),
    /** Of the original's not these. */
    remove: z.array(tag).max(50).default([]),
  })
  .superRefine(({ add, remove }, context) => {
    const removed = new Set(remove.map(normalizeTag));
    for (const [index, name] of add.entries())
      if (removed.has(normalizeTag(name)))
        context.addIssue({
          code: 'custom',
          path: ['add', index],
          message: `${name} is in "remove" as well: leave it out of one of them`,
        });
  });

export type ReplicaTags = z.output<typeof replicaTagsSchema>;

/** Two tags with the same result are one: most datacenters write them in small letters. */
export function normalizeTag(name: string): string {
  return name.toLowerCase();
}

/** The tags that a replica should have, by those of its original. Pure. */
export function computeReplicaTags(
  { copy, add, remove }: ReplicaTags,
  ofOriginal: readonly string[],
): readonly string[] {
  const removed = new Set(remove.map(normalizeTag));
  return [...(copy ? ofOriginal.filter((name) => !removed.has(normalizeTag(name))) : []), ...add];
}
