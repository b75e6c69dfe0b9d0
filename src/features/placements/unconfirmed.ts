/** Finds the promotions that a lost or restored database, or a renamed family, may lack. They are reported, and never inferred. */
import { getBuildKey } from '../../inventory/revocations.ts';
import { compareStrings } from '../../lib/compare.ts';
import { splitNames } from '../../proxmox/lenient-schemas.ts';
import { expandAlias, isAtHome, latestChannel } from './aliases.ts';
import { channelTagPrefix, normalizeTag } from './policy/replica-tags.ts';
import type { Catalog, ClusterSnapshot, SnapshotFamily, SnapshotTemplate } from './snapshot.ts';

/** The valid names of families and channels. */
export const channelName = /^[A-Za-z0-9][\w.-]{0,62}$/;

type Claimant = Pick<
  SnapshotTemplate,
  | 'id'
  | 'buildId'
  | 'versionId'
  | 'node'
  | 'assignedName'
  | 'tags'
  | 'integrity'
  | 'isReplica'
  | 'isClassTemplate'
  | 'classId'
>;

/** A template that has the alias or the tag of a channel. */
export interface ChannelClaim {
  readonly build: string;
  /** Null if the build has no original in the cluster, or no version. */
  readonly versionId: number | null;
}

/** A channel about which Proxmox and the database disagree in one cluster. */
export interface DisputedChannel {
  readonly family: SnapshotFamily;
  readonly channel: string;
  /** Includes the claims that agree with the database. */
  readonly claims: readonly ChannelClaim[];
}

/**
 * Lists the channels whose alias or tag is on a build that the channel does not point to, if that build existed when
 * the database was lost or restored, or was promoted in a former family. A channel that someone has set or removed
 * since then is not disputed.
 */
export function listDisputedChannels(
  {
    id: clusterId,
    templates,
    recoveredBuilds,
  }: Pick<ClusterSnapshot, 'id' | 'recoveredBuilds'> & { templates: readonly Claimant[] },
  { families, revoked, formerlyPromoted }: Pick<Catalog, 'families' | 'revoked' | 'formerlyPromoted'>,
): DisputedChannel[] {
  if (!recoveredBuilds?.size && !formerlyPromoted?.size) return [];
  const mayBeLost = (channel: string, { build, versionId }: ChannelClaim) =>
    recoveredBuilds?.has(build) || (versionId !== null && formerlyPromoted?.has(`${channel} ${build}`));
  const members = templates.filter(({ isReplica, versionId }) => !isReplica && versionId !== null);
  const versionIds = new Map(members.map((row) => [getBuildKey(row), row.versionId]));
  const marked = templates.filter(
    (row) =>
      (row.assignedName !== null || row.tags.includes(channelTagPrefix)) &&
      mayClaim(row) &&
      !revoked.has(getBuildKey(row)),
  );
  const natives = families.filter((family) => isAtHome(family, clusterId));
  return families.flatMap((family) => {
    const own = new Set(family.versions.map(({ id }) => id));
    const claims = marked.flatMap((row) => {
      const build = getBuildKey(row);
      const versionId = versionIds.get(build) ?? null;
      if (versionId !== null && !own.has(versionId)) return [];
      // A holder without a version is taken for one of the cluster's own family, if that has the alias too.
      const isNativeAlias =
        versionId === null && natives.some((other) => listAliasChannels(row, other).length > 0);
      const aliased = isNativeAlias && !isAtHome(family, clusterId) ? [] : listAliasChannels(row, family);
      const tagged = versionId !== null || row.isReplica ? listTagChannels(row, family) : [];
      return [...new Set([...aliased, ...tagged])].map((channel) => ({
        channel,
        build,
        versionId,
        isOwn: versionId !== null || aliased.includes(channel),
      }));
    });
    // The tag of a replica without a version names no family. It counts unless a build of that time shows the channel.
    const shown = new Set(
      claims.flatMap((claim) => (claim.isOwn && mayBeLost(claim.channel, claim) ? claim.channel : [])),
    );
    const counted = claims.filter(({ channel, isOwn }) => isOwn || !shown.has(channel));
    return [...Map.groupBy(counted, ({ channel }) => channel)]
      .filter(([channel, group]) => {
        const wanted = family.channels.find(({ name }) => name === channel)?.versionId ?? undefined;
        const isOpen = !family.confirmedChannels?.includes(channel);
        return isOpen && group.some((claim) => claim.versionId !== wanted && mayBeLost(channel, claim));
      })
      .toSorted(([a], [b]) => compareStrings(a, b))
      .map(([channel, group]) => ({ family, channel, claims: group }));
  });
}

/** An unsafe template loses its alias and tags in any case, and the owner of a class template may edit its tags. */
function mayClaim({ integrity, isClassTemplate, classId }: Claimant): boolean {
  return (integrity === 'VERIFIED' || integrity === 'DRIFTED') && !isClassTemplate && classId === null;
}

function listAliasChannels({ assignedName, node }: Claimant, { aliases }: SnapshotFamily): string[] {
  return Object.entries(aliases).flatMap(([channel, alias]) =>
    expandAlias(alias, node ?? '') === assignedName ? channel : [],
  );
}

/** Proxmox may change the case of a tag, so the family's own spelling of a channel takes precedence. */
function listTagChannels({ tags }: Claimant, family: SnapshotFamily): string[] {
  if (!family.hasChannelTags) return [];
  const known = [
    ...family.channels.map(({ name }) => name),
    ...Object.keys(family.aliases),
    ...(family.confirmedChannels ?? []),
  ];
  return splitNames(tags)
    .map(normalizeTag)
    .flatMap((tag) => (tag.startsWith(channelTagPrefix) ? tag.slice(channelTagPrefix.length) : []))
    .filter((name) => name !== latestChannel && channelName.test(name))
    .map((name) => known.find((other) => normalizeTag(other) === name) ?? name);
}
