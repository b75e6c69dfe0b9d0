import { RE2JS, RE2JSSyntaxException } from 're2js';
import { z } from 'zod';
import { vmidSchema } from '../../lib/vmid.ts';

/** Longer names and tags are treated as having no version. */
const maxTextLength = 255;

/** Returns the reason why a version pattern is invalid, or undefined if it is valid. */
export function validateVersionPattern(pattern: string): string | undefined {
  return compile(pattern).error;
}

/** Returns a function that extracts the version from a whole name or tag in linear time. An invalid pattern matches nothing. */
export function createVersionReader(pattern: string): (text: string) => string | undefined {
  const { expression } = compile(pattern);
  return (text) => {
    if (expression === undefined || text.length > maxTextLength) return undefined;
    const matcher = expression.matcher(text);
    return matcher.matches() ? matcher.group('version')?.trim() || undefined : undefined;
  };
}

function compile(pattern: string): { expression?: RE2JS; error?: string } {
  try {
    const expression = RE2JS.compile(pattern);
    return 'version' in expression.namedGroups()
      ? { expression }
      : { error: 'must have one group "(?<version>…)"' };
  } catch (error) {
    if (!(error instanceof RE2JSSyntaxException)) throw error;
    return { error: `must be a regular expression in RE2 syntax (${error.message})` };
  }
}

const nonEmpty = z.string().trim().min(1, 'must not be empty').max(200, 'must not be that long');
const glob = nonEmpty.describe('A name; * stands for any characters, ? for one.');

/** A name that fits into paths, tags and `family@channel`. */
export const familyName = z
  .string()
  .regex(/^[A-Za-z0-9][\w.-]{0,62}$/, 'must be 1–63 letters, digits, ".", "_" or "-"');

/** What a version is read from. */
const versionSources = ['NAME', 'TAG', 'CREATED'] as const;

/** How versions are compared. */
export const versionOrders = ['SEMVER', 'DATE', 'NUMBER'] as const;
export type VersionOrder = (typeof versionOrders)[number];

/** Where the version of an original stands: in its name or one of its tags, or it is the time when it was built. */
const versionSchema = z
  .strictObject({
    from: z.enum(versionSources).default('NAME'),
    /** An RE2 regular expression for the whole name or tag, with the group `version`. */
    pattern: nonEmpty.optional(),
    /** How versions are compared; times of building always as dates. */
    order: z.enum(versionOrders).default('SEMVER'),
  })
  .refine(({ from, pattern: given }) => from === 'CREATED' || given !== undefined, {
    path: ['pattern'],
    message: 'must be there: for example "ubuntu-24.04-(?<version>.+)"',
  })
  .transform((version) => (version.from === 'CREATED' ? { ...version, order: 'DATE' as const } : version));

/** A line of originals: the form of the clusters file's `families` and of the API. */
export const familySchema = z.strictObject({
  name: familyName,
  /** Originals by any of their names, tags, pools or VMIDs; `clusters` narrows that to some clusters. */
  originals: z
    .strictObject({
      names: z.array(glob).default([]),
      tags: z.array(glob).default([]),
      pools: z.array(glob).default([]),
      vmids: z.array(vmidSchema).default([]),
      clusters: z.array(nonEmpty).optional(),
    })
    .refine(
      ({ names, tags, pools, vmids }) => names.length + tags.length + pools.length + vmids.length > 0,
      'must name originals by "names", "tags", "pools" or "vmids"',
    ),
  version: versionSchema.superRefine(({ pattern }, context) => {
    const message = pattern === undefined ? undefined : validateVersionPattern(pattern);
    if (message !== undefined) context.addIssue({ code: 'custom', path: ['pattern'], message });
  }),
  /** How long a version has to be READY before `latest` goes to it. */
  latestAfterMinutes: z.int().min(0).max(525_600).default(0),
  /** tags: originals and replicas have tags in Proxmox that say which channels point to them. */
  channels: z.enum(['none', 'tags']).default('none'),
  /** What no channel points to is retired once neither number keeps it. Without both, nothing is retired. */
  keep: z
    .strictObject({
      /** So many of the newest versions. */
      versions: z.int().min(1).max(10_000).optional(),
      /** Versions that appeared within so many days. */
      days: z.int().min(1).max(36_500).optional(),
    })
    .default({}),
  /** Remove the originals of retired versions as well, once nothing hangs on them. They are nobody's copies: they are lost. */
  removeOriginals: z.boolean().default(false),
  /** So many days pass before, from when it is written down that an original is to go. */
  graceDays: z.int().min(1).max(36_500).default(30),
});

export type FamilySpec = z.output<typeof familySchema>;
/** A family as it is written: everything that has a default may be left out. */
export type FamilyInput = z.input<typeof familySchema>;

const storedFamilySchema = familySchema.extend({ version: versionSchema });

/** Parses the JSON of a stored family. An invalid pattern is accepted, so that the family can be shown and corrected. */
export function parseStoredFamily(json: string): FamilySpec {
  return storedFamilySchema.parse(JSON.parse(json));
}
