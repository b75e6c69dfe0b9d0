import { matchesGlob } from '../../../lib/glob.ts';
import { channelTagPrefix, type SelectableTemplate } from '../../replication/index.ts';
import { createVersionReader, type FamilySpec } from '../spec.ts';

/** An original as the rules of families know it. */
export interface Original extends SelectableTemplate {
  readonly clusterId: string;
  /** When it was built as far as Proxmox tells, else when it was first seen. */
  readonly builtAt: Date;
}

/** To what an original belongs. */
export interface Assignment<One extends Original> {
  readonly original: One;
  readonly family: string;
  /** Undefined: it has none, and is no version of its family. */
  readonly version: string | undefined;
  /** Other families that claim it as well. */
  readonly others: readonly string[];
}

/** A family with how its members and their versions are found. */
interface Claim {
  readonly family: FamilySpec;
  readonly place: number;
  readonly readVersion: (original: Original) => string | undefined;
}

/**
 * Which family each original belongs to, and as which version: the first family in the list that claims it keeps it.
 * Originals that no family claims are left out.
 */
export function assignOriginals<One extends Original>(
  families: readonly FamilySpec[],
  originals: readonly One[],
): Assignment<One>[] {
  const assign = createAssigner(families);
  return originals.flatMap((original) => assign(original) ?? []);
}

/** Returns a function that assigns a single original, as `assignOriginals` does. */
export function createAssigner(
  families: readonly FamilySpec[],
): <One extends Original>(original: One) => Assignment<One> | undefined {
  const find = createClaimFinder(
    families.map((family, place) => ({ family, place, readVersion: createReader(family.version) })),
  );
  return (original) => {
    const [first, ...others] = find(original);
    if (first === undefined) return undefined;
    const version = first.readVersion(original);
    return { original, family: first.family.name, version, others: others.map(({ family }) => family.name) };
  };
}

type ListName = 'names' | 'tags' | 'pools';

/** Finds the families that claim an original, in their order. */
function createClaimFinder(claims: readonly Claim[]): (original: Original) => Claim[] {
  const index = (list: ListName): GlobIndex<Claim> =>
    createGlobIndex(
      claims.flatMap((claim) => claim.family.originals[list].map((pattern) => ({ pattern, value: claim }))),
    );
  const [byName, byTag, byPool] = [index('names'), index('tags'), index('pools')];
  const byVmid = Map.groupBy(
    claims.flatMap((claim) => claim.family.originals.vmids.map((vmid) => ({ vmid, claim }))),
    ({ vmid }) => vmid,
  );
  return ({ vmid, name, tags, pool, clusterId }) => {
    const found = new Set([
      ...byName(name),
      ...tags.flatMap(byTag),
      ...(pool === undefined ? [] : byPool(pool)),
      ...(byVmid.get(vmid) ?? []).map(({ claim }) => claim),
    ]);
    return [...found]
      .filter(({ family }) => family.originals.clusters?.includes(clusterId) ?? true)
      .sort((a, b) => a.place - b.place);
  };
}

function createReader({ from, pattern = '' }: FamilySpec['version']): Claim['readVersion'] {
  if (from === 'CREATED') return ({ builtAt }) => formatTimestamp(builtAt);
  const read = createVersionReader(pattern);
  if (from === 'NAME') return ({ name }) => read(name);
  return ({ tags }) =>
    tags
      // These come and go with channels.
      .filter((tag) => !tag.toLowerCase().startsWith(channelTagPrefix))
      .toSorted()
      .map(read)
      .find((version) => version !== undefined);
}

/** 20240115T103000Z: fits into paths and tags. */
function formatTimestamp(at: Date): string {
  return at.toISOString().replaceAll(/[-:]|\.\d+/g, '');
}

/** Finds what patterns stand for that a text fits, without trying all of them. */
export type GlobIndex<Value> = (text: string) => readonly Value[];

/** Orders patterns by what stands before their first `*` or `?`: only those are tried that begin as the text does. */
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
