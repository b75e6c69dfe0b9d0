import type { SelectableTemplate } from '../../../domain/template-selector.ts';
import { isRevocationTag } from '../../../inventory/revocations.ts';
import { matchesGlob } from '../../../lib/glob.ts';
import { channelTagPrefix } from '../../placements/index.ts';
import { createVersionReader, type FamilySpec } from '../spec.ts';

/** The properties of an original that determine its family and version. */
export interface Original extends SelectableTemplate {
  readonly clusterId: string;
  /** The template's creation time in Proxmox or, if unavailable, the time when a scan first found it. */
  readonly builtAt: Date;
  /** The family and version for which Template Hub built the template from a cloud image, if it did. */
  readonly builtAs?: { readonly family: string; readonly version: string };
}

/** The family and version to which an original template is assigned. */
export interface Assignment<T extends Original> {
  readonly original: T;
  readonly family: string;
  /** The version name, or undefined if the version pattern does not match. */
  readonly version: string | undefined;
  /** Names of the lower-priority families whose rules also match the template. */
  readonly others: readonly string[];
}

/** A family with its priority and compiled version pattern. */
interface FamilyMatcher {
  readonly family: FamilySpec;
  readonly priority: number;
  readonly readVersion: (original: Original) => string | undefined;
}

/**
 * Assigns each original to the first matching family and extracts its version. Originals that match no family
 * are omitted.
 */
export function assignOriginals<T extends Original>(
  families: readonly FamilySpec[],
  originals: readonly T[],
): Assignment<T>[] {
  const assign = createAssigner(families);
  return originals.flatMap((original) => assign(original) ?? []);
}

/** Returns a function that determines the family and version of a single original. */
export function createAssigner(
  families: readonly FamilySpec[],
): <T extends Original>(original: T) => Assignment<T> | undefined {
  const find = createMatcherFinder(
    families.map((family, priority) => ({ family, priority, readVersion: createReader(family.version) })),
  );
  const withSource = new Set(families.flatMap(({ name, source }) => (source ? name : [])));
  return (original) => {
    const { builtAs } = original;
    if (builtAs && withSource.has(builtAs.family)) return { original, ...builtAs, others: [] };
    const [first, ...others] = find(original);
    if (first === undefined) return undefined;
    const version = first.readVersion(original);
    return { original, family: first.family.name, version, others: others.map(({ family }) => family.name) };
  };
}

type ListName = 'names' | 'tags' | 'pools';

/** Returns a function that lists the families matching an original, in priority order. */
function createMatcherFinder(matchers: readonly FamilyMatcher[]): (original: Original) => FamilyMatcher[] {
  const index = (list: ListName): GlobIndex<FamilyMatcher> =>
    createGlobIndex(
      matchers.flatMap((matcher) =>
        matcher.family.originals[list].map((pattern) => ({ pattern, value: matcher })),
      ),
    );
  const [byName, byTag, byPool] = [index('names'), index('tags'), index('pools')];
  const byVmid = Map.groupBy(
    matchers.flatMap((matcher) => matcher.family.originals.vmids.map((vmid) => ({ vmid, matcher }))),
    ({ vmid }) => vmid,
  );
  return ({ vmid, name, tags, pool, clusterId }) => {
    const found = new Set([
      ...byName(name),
      ...tags.flatMap(byTag),
      ...(pool === undefined ? [] : byPool(pool)),
      ...(byVmid.get(vmid) ?? []).map(({ matcher }) => matcher),
    ]);
    return [...found]
      .filter(({ family }) => family.originals.clusters?.includes(clusterId) ?? true)
      .sort((a, b) => a.priority - b.priority);
  };
}

function createReader({ from, pattern = '' }: FamilySpec['version']): FamilyMatcher['readVersion'] {
  if (from === 'CREATED') return ({ builtAt }) => formatTimestamp(builtAt);
  const read = createVersionReader(pattern);
  if (from === 'NAME') return ({ name }) => read(name);
  return ({ tags }) =>
    tags
      // The tags that Template Hub writes do not identify a version.
      .filter((tag) => !tag.toLowerCase().startsWith(channelTagPrefix) && !isRevocationTag(tag))
      .toSorted()
      .map(read)
      .find((version) => version !== undefined);
}

/** Formats a date as a compact timestamp that is safe in paths and tags, such as 20240115T103000Z. */
export function formatTimestamp(at: Date): string {
  return at.toISOString().replaceAll(/[-:]|\.\d+/g, '');
}

/** Finds the glob patterns that match a string and returns their associated values. */
export type GlobIndex<Value> = (text: string) => readonly Value[];

/**
 * Indexes glob patterns by their literal prefix, so that a lookup tests only patterns with a matching prefix.
 */
function createGlobIndex<Value>(
  patterns: readonly { readonly pattern: string; readonly value: Value }[],
): GlobIndex<Value> {
  const byStart = Map.groupBy(patterns, ({ pattern }) => /^[^*?]*/.exec(pattern)?.[0] ?? '');
  const lengths = [...new Set([...byStart.keys()].map(({ length }) => length))];
  return (text) =>
    lengths
      .flatMap((length) => (length > text.length ? [] : (byStart.get(text.slice(0, length)) ?? [])))
      .filter(({ pattern }) => matchesGlob(pattern, text))
      .map(({ value }) => value);
}
