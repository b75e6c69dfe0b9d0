import { RE2JS, RE2JSSyntaxException } from 're2js';
import { z } from 'zod';
import { defaultGraceDays } from '../../domain/defaults.ts';
import { vmidSchema } from '../../domain/vmid.ts';
import { isRecurring, notRecurringMessage } from '../../lib/cron.ts';
import { maxLength } from '../../lib/validation.ts';
import { channelName, expandAlias, listAliases, sanitizeGuestName } from '../placements/index.ts';
import { findFatalSettings } from './customization.ts';
import { isVersionOrder } from './plan/versions.ts';
import { imageSourceSchema } from './source.ts';

/** Maximum length of a name or tag from which a version is extracted. */
const maxTextLength = 255;

/** Returns the reason why a version pattern is invalid, or undefined if it is valid. */
export function validateVersionPattern(pattern: string): string | undefined {
  return compile(pattern).error;
}

/**
 * Returns a function that extracts the version from a name or tag. The pattern must match the whole string.
 * An invalid pattern matches nothing.
 */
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
      : { error: 'must contain the named group "(?<version>…)"' };
  } catch (error) {
    if (!(error instanceof RE2JSSyntaxException)) throw error;
    return { error: `must be a regular expression in RE2 syntax (${error.getDescription()})` };
  }
}

const nonEmpty = z.string().trim().min(1, 'must not be empty').check(maxLength(200));
const glob = nonEmpty.describe(
  'A name or glob pattern: * matches any characters and ? matches a single character.',
);

/** Validates a family or channel name, which must be safe to use in URL paths and Proxmox tags. */
export const familyName = z.string().regex(channelName, 'must be 1–63 letters, digits, ".", "_" or "-"');

const aliasesSchema = z
  .record(
    familyName,
    z
      .string()
      .check(maxLength(200))
      .refine((alias) => {
        const name = expandAlias(alias, 'n');
        return name !== '' && name.length <= 63 && sanitizeGuestName(name) === name;
      }, 'must be a guest name of 1–63 letters, digits, "." and "-", and may contain "<node>"'),
  )
  .refine(
    (aliases) => new Set(Object.values(aliases)).size === Object.keys(aliases).length,
    'must give each channel a different name',
  );

const versionSources = ['NAME', 'TAG', 'CREATED'] as const;

/** Defines how an original's version is derived from its name, a tag or its creation time. */
const versionSchema = z
  .strictObject({
    from: z.enum(versionSources).default('NAME'),
    /** An RE2 regular expression that matches the whole name or tag and has a group named `version`. */
    pattern: nonEmpty.optional(),
    /** Sort order of versions. Always DATE if `from` is CREATED. */
    order: z
      .string()
      .check(maxLength(200))
      .refine(isVersionOrder, 'must be SEMVER, DATE, NUMBER or a date format such as "DD-MM-YYYY"')
      .default('SEMVER'),
  })
  .refine(({ from, pattern }) => from === 'CREATED' || pattern !== undefined, {
    path: ['pattern'],
    message: 'is required, for example "ubuntu-24.04-(?<version>.+)"',
  })
  .transform((version) => (version.from === 'CREATED' ? { ...version, order: 'DATE' as const } : version));

const definitionSchema = z.strictObject({
  name: familyName,
  /** The cloud image from which Template Hub builds the family's versions. Replaces `originals` and `version`. */
  source: imageSourceSchema.optional(),
  /** Selects originals by name, tag, pool or VMID. `clusters` limits the selection to those clusters. */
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
      'must select originals by "names", "tags", "pools" or "vmids"',
    )
    .optional(),
  version: versionSchema
    .superRefine(({ pattern }, context) => {
      const message = pattern === undefined ? undefined : validateVersionPattern(pattern);
      if (message !== undefined) context.addIssue({ code: 'custom', path: ['pattern'], message });
    })
    .optional(),
  /** The number of minutes that a version must be READY before the `latest` channel points to it. */
  latestAfterMinutes: z.int().min(0).max(525_600).default(0),
  /** Controls how channels appear in Proxmox. `tags` adds a tag to the templates of each channel. */
  channels: z.enum(['none', 'tags']).default('none'),
  /**
   * The stable template name of each channel, which may contain `<node>`. With a `source`, defaults to the
   * family's name for `latest`.
   */
  aliases: aliasesSchema.optional(),
  /**
   * Retention limits. A version is retired when no channel points to it and it falls outside every limit that
   * is set. A promotion postpones that for seven days. If no limit is set, all versions are kept.
   */
  keep: z
    .strictObject({
      /** The number of most recent versions to keep. */
      versions: z.int().min(1).max(10_000).optional(),
      /** The number of days to keep a version after it is first seen. */
      days: z.int().min(1).max(36_500).optional(),
    })
    .default({}),
  /**
   * Whether to permanently remove the originals of retired versions once nothing depends on them. Defaults to
   * true only with a `source`, because Template Hub has then built those originals.
   */
  removeOriginals: z.boolean().optional(),
  /** Days between scheduling an original for removal and removing it. */
  graceDays: z.int().min(1).max(36_500).default(defaultGraceDays),
});

type Definition = z.output<typeof definitionSchema>;

/** The rules that a stored family need not meet, so that it can be shown and corrected. */
function checkDefinition(family: Definition, context: z.RefinementCtx): void {
  for (const key of ['originals', 'version'] as const) {
    if ((family[key] === undefined) !== (family.source === undefined)) continue;
    const message = family.source
      ? 'cannot be combined with "source", because Template Hub then builds and numbers the versions itself'
      : 'is required, unless the family has a "source"';
    context.addIssue({ code: 'custom', path: [key], message });
  }
  const schedule = family.source?.schedule;
  if (schedule !== undefined && !isRecurring(schedule))
    context.addIssue({ code: 'custom', path: ['source', 'schedule'], message: notRecurringMessage });
}

/** A family with a source selects no template by name, because any guest owner can choose a name. */
function applyDefaults({
  name,
  source,
  originals,
  version,
  aliases,
  removeOriginals,
  graceDays,
  ...rest
}: Definition) {
  return {
    name,
    ...(source && { source }),
    originals: originals ?? { names: [], tags: [], pools: [], vmids: [] },
    version: version ?? { from: 'NAME' as const, pattern: '(?<version>.+)', order: 'DATE' },
    ...rest,
    aliases: listAliases({ name, aliases, source }),
    removeOriginals: removeOriginals ?? source !== undefined,
    graceDays,
  };
}

/** A family definition, as used in the clusters file and the API. */
export const familySchema = definitionSchema.superRefine(checkDefinition).transform(applyDefaults);

/** Also refuses a family whose builds would fail. The server loads such a family, and blocks only its builds. */
export const buildableFamilySchema = familySchema.superRefine(({ source }, context) => {
  for (const { path, message } of source ? findFatalSettings(source) : [])
    context.addIssue({ code: 'custom', path: ['source', ...path], message });
});

export type FamilySpec = z.output<typeof familySchema>;
/** A family definition before defaults are applied. */
export type FamilyInput = z.input<typeof familySchema>;

const storedFamilySchema = definitionSchema
  .extend({ version: versionSchema.optional() })
  .transform(applyDefaults);

/** Parses the JSON of a stored family. An invalid pattern is accepted, so that the family can be shown and corrected. */
export function parseStoredFamily(json: string): FamilySpec {
  return storedFamilySchema.parse(JSON.parse(json));
}

/** Serializes a family as JSON that `familySchema` accepts. */
export function formatFamily(spec: FamilySpec): string {
  return JSON.stringify(spec.source ? { ...spec, originals: undefined, version: undefined } : spec);
}

/** Stands for the stored `cloudConfig`, which may contain secrets, in definitions that the API returns. */
const hiddenCloudConfig = { redacted: true };

/** Replaces a family's `cloudConfig` with a placeholder. */
export function hideCloudConfig(spec: FamilySpec): FamilySpec {
  const { source } = spec;
  return source?.cloudConfig ? { ...spec, source: { ...source, cloudConfig: hiddenCloudConfig } } : spec;
}

export const withPlaceholder = z.looseObject({
  name: z.string(),
  source: z.looseObject({ cloudConfig: z.strictObject({ redacted: z.literal(true) }) }),
});

/** Replaces the placeholder from `hideCloudConfig` in an unvalidated definition with the stored value, if there is one. */
export function restoreCloudConfig(definition: unknown, stored: readonly FamilySpec[]): unknown {
  const family = withPlaceholder.safeParse(definition).data;
  const cloudConfig = stored.find(({ name }) => name === family?.name)?.source?.cloudConfig;
  return family && cloudConfig ? { ...family, source: { ...family.source, cloudConfig } } : definition;
}

/** Converts an option that has several spellings to the text that the API has for all of them. */
function formatOption(value: boolean | string | string[] | undefined): string | undefined {
  return value === undefined ? undefined : [value].flat().join('\n');
}

/** Converts a family to the format of GraphQL, which has neither maps nor unions of scalars. */
export function toApiDefinition({ source, originals, version, aliases, ...rest }: FamilySpec) {
  const common = { ...rest, aliases: Object.entries(aliases).map(([channel, name]) => ({ channel, name })) };
  if (!source) return { ...common, originals, version };
  const { agent, sshkeys } = source.options;
  const options = { ...source.options, agent: formatOption(agent), sshkeys: formatOption(sshkeys) };
  return { ...common, source: { ...source, options } };
}

/** Gives unchanged options their stored spelling, because another one could cause a new build. */
export function restoreSpelling(spec: FamilySpec, stored: readonly FamilySpec[]): FamilySpec {
  const { source } = spec;
  const before = stored.find(({ name }) => name === spec.name)?.source?.options;
  if (!source || !before) return spec;
  const keep = (key: 'agent' | 'sshkeys') =>
    key in before &&
    formatOption(before[key]) === formatOption(source.options[key]) && { [key]: before[key] };
  const options = { ...source.options, ...keep('agent'), ...keep('sshkeys') };
  return { ...spec, source: { ...source, options } };
}

/** Returns whether a family has a `keep` rule. Without one, it retires nothing. */
export function hasRetention({ keep }: Pick<FamilySpec, 'keep'>): boolean {
  return keep.versions !== undefined || keep.days !== undefined;
}
