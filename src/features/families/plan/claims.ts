import { z } from 'zod';
import type { FamilyVersion } from '../../../../prisma/types.ts';
import { getBuildKey } from '../../../inventory/revocations.ts';
import type { FamilySpec } from '../spec.ts';
import { latestChannel } from './channels.ts';
import { createAssigner, formatTimestamp, type Assignment, type Original } from './membership.ts';
import type { StandInCheck } from './stand-ins.ts';

const idList = z.array(z.string()).default([]);
const versionBuilds = z.object({
  /** The build IDs that belong to the version. */
  accepted: idList,
  /** The build IDs of clones that merely inherited the version. They stay excluded after their source is gone. */
  excluded: idList,
  /** The build IDs of link copies that have no original and lost the version to another build. */
  displaced: z.array(z.string()).optional(),
  /** The machine ID of each accepted build's original, which identifies its backups after its VMID has been reused. */
  machines: z.record(z.string(), z.string()).optional(),
});

export type VersionBuilds = z.output<typeof versionBuilds>;

/** Parses the `builds` column of a version. */
export function parseVersionBuilds({ builds }: { readonly builds: string }): VersionBuilds {
  return versionBuilds.parse(JSON.parse(builds));
}

/** An original or a link copy. */
export interface BuildOriginal extends Original {
  readonly id: number;
  readonly versionId: number | null;
  readonly buildId: string | null;
  readonly machineId: string | null;
  /** The ID of the cluster that a link copy came from. Null for other templates. */
  readonly sourceClusterId: string | null;
  /** The creation time in Proxmox, in epoch milliseconds. Null for containers. */
  readonly ctime: number | null;
  /** Whether the policy treats originals with this name as one template (`sameName: merge`). */
  readonly isMerged?: boolean;
}

export interface BuildFamily {
  readonly spec: FamilySpec;
  readonly channels: readonly { readonly name: string; readonly versionId: number | null }[];
  readonly versions: readonly Pick<FamilyVersion, 'id' | 'name' | 'builds' | 'revokedFrom' | 'retiredAt'>[];
}

export interface KnownVersion extends VersionBuilds {
  readonly id: number;
  readonly family: string;
  readonly name: string;
  readonly isRetired: boolean;
  /** The reason why the version's builds cannot change, if any. */
  readonly pin: 'revoked' | 'promoted' | undefined;
}

export interface BuildClaim<T extends BuildOriginal> extends Assignment<T> {
  /**
   * The reason why the original stays in its version even though its name or tags no longer match: the
   * version was promoted or revoked, or it predates the family's source. Undefined if the original still matches.
   */
  readonly heldAs?: KnownVersion['pin'] | 'predecessor';
}

export interface BuildInput<T> {
  readonly families: readonly BuildFamily[];
  readonly originals: readonly T[];
  /** The current time, in epoch milliseconds. */
  readonly now: number;
  /** The ID of a promoted version that may accept a new build in place of a build whose original is gone. */
  readonly replacing?: number;
  /** If omitted, every build can stand in for every other. */
  readonly checkStandIn?: StandInCheck;
}

/** Lists the stored versions. Pinned versions come last, so that they take precedence when indexed. */
export function listKnownVersions(families: readonly BuildFamily[]): KnownVersion[] {
  const precedence = [undefined, 'promoted', 'revoked'];
  return families
    .flatMap(({ spec, channels, versions }) =>
      versions.map((version): KnownVersion => {
        const { id, name, revokedFrom, retiredAt } = version;
        const isPromoted = channels.some((item) => item.versionId === id && item.name !== latestChannel);
        const promotion = isPromoted ? 'promoted' : undefined;
        const pin = revokedFrom === null ? promotion : 'revoked';
        return {
          id,
          name,
          family: spec.name,
          pin,
          isRetired: retiredAt !== null,
          ...parseVersionBuilds(version),
        };
      }),
    )
    .sort((a, b) => precedence.indexOf(a.pin) - precedence.indexOf(b.pin));
}

type VersionIndex = ReadonlyMap<string | null, KnownVersion>;

/** Indexes versions by the IDs of their builds. */
export function indexVersions(known: readonly KnownVersion[]): VersionIndex {
  return new Map(known.flatMap((version) => version.accepted.map((id) => [id, version] as const)));
}

/** Determines the candidate version of each original. A link copy uses the version of its original. */
export function listClaims<T extends BuildOriginal>(
  { families, originals, now }: BuildInput<T>,
  known: readonly KnownVersion[],
): BuildClaim<T>[] {
  const specs = new Map(families.map(({ spec }) => [spec.name, spec]));
  const assign = createAssigner([...specs.values()]);
  const byBuild = indexVersions(known);
  const displaced = new Map(known.flatMap((item) => item.displaced?.map((id) => [id, item] as const) ?? []));
  const covers = (family: string, { clusterId }: T) =>
    specs.get(family)?.originals.clusters?.includes(clusterId) ?? true;
  const selectsByTag = (family: string, original: T) => {
    const spec = specs.get(family);
    return (
      spec && covers(family, original) && (spec.originals.tags.length > 0 || spec.version.from === 'TAG')
    );
  };
  const sources = new Map(
    originals.filter(isSource).map((item) => [`${item.clusterId} ${item.buildId}`, item]),
  );
  const readCreated = createTimestampReader({ originals, known, now });

  const readClaim = (original: T): Assignment<T> | undefined => {
    const { sourceClusterId, buildId } = original;
    const source = sourceClusterId && buildId ? sources.get(`${sourceClusterId} ${buildId}`) : undefined;
    const inherited = source && assign(source);
    const { name, tags } = source ?? original;
    const claim =
      inherited && covers(inherited.family, original) ? inherited : assign({ ...original, name, tags });
    const stored = byBuild.get(buildId);
    // A link copy may lack the tags by which its original joined the family.
    if (!claim && !isSource(original) && !source && stored && selectsByTag(stored.family, original))
      return { original, family: stored.family, version: stored.name, others: [] };
    if (claim === undefined) return undefined;
    // A link copy has the name from the time of the transfer, which the original may have changed since.
    const last = stored ?? displaced.get(buildId ?? '');
    if (!isSource(original) && !source && last?.family === claim.family)
      return { ...claim, original, version: last.name };
    const isCreated = specs.get(claim.family)?.version.from === 'CREATED';
    return { ...claim, original, version: isCreated ? readCreated(claim) : claim.version };
  };

  return originals.flatMap((original): BuildClaim<T> | [] => {
    const claim = readClaim(original);
    const stored = byBuild.get(original.buildId);
    // Without a machine ID, a renamed template cannot be distinguished from another template at the same VMID.
    const held =
      stored?.pin === 'revoked' || (stored?.pin && original.machineId !== null) ? stored : undefined;
    // Without its earlier versions, a family that gains a source would serve nothing until a build succeeds.
    if (!claim && !held && stored && specs.get(stored.family)?.source)
      return { original, family: stored.family, version: stored.name, others: [], heldAs: 'predecessor' };
    if (held === undefined || !covers(held.family, original)) return claim ?? [];
    if (claim?.family === held.family && claim.version === held.name) return claim;
    return { original, family: held.family, version: held.name, others: [], heldAs: held.pin };
  });
}

/** Returns whether a template is an original rather than a link copy. */
export function isSource({ sourceClusterId }: BuildOriginal): boolean {
  return sourceClusterId === null;
}

/**
 * Returns a function that derives a version name from a build's creation time. Clones inherit the creation
 * time, so the discovery time is used if an earlier build has the same creation time.
 */
function createTimestampReader({
  originals,
  known,
  now,
}: Pick<BuildInput<BuildOriginal>, 'originals' | 'now'> & { known: readonly KnownVersion[] }) {
  const dated = known.filter(({ name, accepted }) => accepted.length > 0 && /^\d{8}T\d{6}Z$/.test(name));
  const names = new Map(
    dated.flatMap(({ family, name, accepted }) => accepted.map((id) => [`${family} ${id}`, name])),
  );
  const taken = new Set(dated.map(({ family, name }) => `${family} ${name}`));
  const byBuild = indexVersions(dated);
  for (const { buildId, builtAt } of originals) {
    const version = byBuild.get(buildId);
    if (version) taken.add(`${version.family} ${formatTimestamp(builtAt)}`);
  }
  return ({ family, original }: Assignment<BuildOriginal>): string => {
    const key = `${family} ${getBuildKey(original)}`;
    const stored = names.get(key);
    if (stored !== undefined) return stored;
    let at = original.builtAt;
    while (taken.has(`${family} ${formatTimestamp(at)}`)) at = new Date(Math.max(now, at.getTime() + 1000));
    const name = formatTimestamp(at);
    taken.add(`${family} ${name}`);
    names.set(key, name);
    return name;
  };
}
