/**
 * Finds the channels whose promotions the database may have forgotten, because the database was lost or restored
 * from a backup, or because the family was renamed. Such a channel is reported, so that an administrator can
 * promote the right version. This file never moves a channel to the version that Proxmox suggests.
 *
 * A promotion leaves traces in Proxmox: the channel's alias, and the tag `channel-<name>`. A template with either
 * one claims the channel for its disk content. A build ID (`buildId`) identifies disk content: an original and its
 * copies share one. The version of a claim is that of the cluster's original or link copy with that ID, if any.
 *
 * `listDisputedChannels` asks three questions. Each has a table, whose first matching row decides.
 * 1. `mayClaim`: can a template's name and tags be trusted?
 * 2. `listClaims`: which channels of a family does the template claim?
 * 3. `findDispute`: do a channel's claims contradict the database?
 *
 * In the examples, the family `deb` gives `stable` the alias `deb`. The database was backed up with `stable` on
 * version 11, and restored after 12 was promoted. Version 13 was built after the restore.
 */
import { getTemplateRole, type RoleColumns } from '../../../domain/template-role.ts';
import { getBuildKey } from '../../../inventory/revocations.ts';
import { compareStrings } from '../../../lib/compare.ts';
import { splitNames } from '../../../proxmox/lenient-schemas.ts';
import { channelTagPrefix, normalizeTag } from '../policy/replica-tags.ts';
import type { Catalog, ClusterSnapshot, SnapshotFamily, SnapshotTemplate } from '../snapshot.ts';
import { expandAlias, isHomeCluster, latestChannel } from './alias.ts';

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
  | keyof RoleColumns
  | 'classId'
>;

/** A template that has the alias or the tag of a channel. */
export interface ChannelClaim {
  /** The build ID of the template's content. */
  readonly build: string;
  /** Null if the content has no original in the cluster, or no version. */
  readonly versionId: number | null;
}

/** A channel about which Proxmox and the database disagree in one cluster. */
export interface DisputedChannel {
  readonly family: SnapshotFamily;
  readonly channel: string;
  /** The claims that `selectClaims` leaves, including those that agree with the database. */
  readonly claims: readonly ChannelClaim[];
}

interface FamilyClaim extends ChannelClaim {
  readonly channel: string;
  /** Whether a version or an alias ties the claim to the family. A tag alone names no family. */
  readonly isOwn: boolean;
}

type History = Pick<ClusterSnapshot, 'recoveredBuilds'> & Pick<Catalog, 'formerlyPromoted'>;

/** Lists a cluster's disputed channels, in the order of the families and then by name. */
export function listDisputedChannels(
  {
    id: clusterId,
    templates,
    recoveredBuilds,
  }: Pick<ClusterSnapshot, 'id' | 'recoveredBuilds'> & { templates: readonly Claimant[] },
  { families, revoked, formerlyPromoted }: Pick<Catalog, 'families' | 'revoked' | 'formerlyPromoted'>,
): DisputedChannel[] {
  if (!recoveredBuilds?.size && !formerlyPromoted.size) return [];
  const history = { recoveredBuilds, formerlyPromoted };
  const originals = templates.filter(({ isReplica, versionId }) => !isReplica && versionId !== null);
  const versionIds = new Map(originals.map((row) => [getBuildKey(row), row.versionId]));
  const claimants = templates.filter((row) => mayClaim(row, revoked));
  // A home family is one whose originals are made in this cluster: its `homeClusters` include the cluster or are
  // undefined. The templates of other families get here only over links.
  const homeFamilies = families.filter((family) => isHomeCluster(family, clusterId));
  return families.flatMap((family) => {
    const ownVersionIds = new Set(family.versions.map(({ id }) => id));
    const facts = { family, ownVersionIds, versionIds, homeFamilies };
    const claims = claimants.flatMap((row) => listClaims(row, facts));
    return [...Map.groupBy(claims, ({ channel }) => channel)]
      .flatMap(([channel, group]) => findDispute(family, channel, group, history) ?? [])
      .toSorted((a, b) => compareStrings(a.channel, b.channel));
  });
}

/**
 * Question 1: returns whether a template's name and tags count as evidence of a promotion. Those of a revoked or
 * unsafe template do not count, because such a template loses its alias and channel tags anyway.
 *
 * | Case     | Condition                            | Example                          | Counts |
 * | -------- | ------------------------------------ | -------------------------------- | ------ |
 * | Unmarked | No assigned name and no channel tag  | A user named a template `deb`    | no     |
 * | Class    | A class base, or it has a `classId`  | A teacher added `channel-stable` | no     |
 * | Revoked  | Its build ID is in `revoked`         | 12 was revoked                   | no     |
 * | Intact   | Integrity VERIFIED or OUTDATED       | An untouched replica of 12       | yes    |
 * | Unsafe   | Otherwise                            | That replica has lost its disk   | no     |
 */
function mayClaim(row: Claimant, revoked: Catalog['revoked']): boolean {
  if (row.assignedName === null && !row.tags.includes(channelTagPrefix)) return false; // Unmarked
  if (getTemplateRole(row) === 'class-base' || row.classId !== null) return false; // Class
  if (revoked.has(getBuildKey(row))) return false; // Revoked
  return row.integrity === 'VERIFIED' || row.integrity === 'OUTDATED'; // Intact, Unsafe
}

interface ClaimFacts {
  readonly family: SnapshotFamily;
  /** The IDs of the family's versions. */
  readonly ownVersionIds: ReadonlySet<number>;
  /** The version of each original in the cluster, by build ID. */
  readonly versionIds: ReadonlyMap<string, number | null>;
  readonly homeFamilies: readonly SnapshotFamily[];
}

/**
 * Question 2: lists a template's claims in one family, at most one for each channel.
 *
 * | Case         | Example                    | Its alias counts     | Its tags count                        |
 * | ------------ | -------------------------- | -------------------- | ------------------------------------- |
 * | Other family | A replica of Ubuntu 24.04  | no                   | no                                    |
 * | This family  | A replica of 12            | yes                  | yes                                   |
 * | No version   | The original of 12 is gone | unless `isAliasOfOtherFamily` | only on a replica, and not as `isOwn` |
 */
function listClaims(row: Claimant, facts: ClaimFacts): FamilyClaim[] {
  const { family, ownVersionIds, versionIds } = facts;
  const build = getBuildKey(row);
  const versionId = versionIds.get(build) ?? null;
  if (versionId !== null && !ownVersionIds.has(versionId)) return []; // Other family
  const toClaims = (own: string[], others: string[] = []) =>
    [...new Set([...own, ...others])].map((channel) => ({
      channel,
      build,
      versionId,
      isOwn: own.includes(channel),
    }));
  const byAlias = listAliasChannels(row, family);
  const byTag = listTagChannels(row, family);
  if (versionId !== null) return toClaims([...byAlias, ...byTag]); // This family
  const own = isAliasOfOtherFamily(row, facts) ? [] : byAlias;
  const others = getTemplateRole(row) === 'replica' ? byTag : [];
  return toClaims(own, others); // No version
}

/**
 * Returns whether a template's alias must be attributed to another family. That is so if `family` reaches the
 * cluster only over a link, and a family whose originals are made in the cluster defines the same alias.
 */
function isAliasOfOtherFamily(row: Claimant, { family, homeFamilies }: ClaimFacts): boolean {
  return (
    !homeFamilies.includes(family) && homeFamilies.some((home) => listAliasChannels(row, home).length > 0)
  );
}

/**
 * Question 3: returns the dispute about a channel, if any. Only the claims that `selectClaims` selects are
 * considered and returned. A claim agrees with the database only if the claim has a version and the stored channel
 * points to that version.
 *
 * | Case      | Condition                          | Example                                    | Disputed |
 * | --------- | ---------------------------------- | ------------------------------------------ | -------- |
 * | Confirmed | It is in `confirmedChannels`       | Someone set `stable` after the restore     | no       |
 * | Agreed    | Every claim agrees                 | `qa` and its tags are still on 11          | no       |
 * | Lost      | A claim that disagrees `mayBeForgotten` | `deb` is on 12                             | yes      |
 * | Later     | Otherwise                          | Only 13 has `channel-stable`, from a clone | no       |
 */
function findDispute(
  family: SnapshotFamily,
  channel: string,
  allClaims: readonly FamilyClaim[],
  history: History,
): DisputedChannel | undefined {
  if (family.confirmedChannels?.includes(channel)) return undefined; // Confirmed
  const claims = selectClaims(allClaims, history);
  const storedId = family.channels.find(({ name }) => name === channel)?.versionId;
  const disagreeing = claims.filter(({ versionId }) => versionId === null || versionId !== storedId);
  if (disagreeing.length === 0) return undefined; // Agreed
  if (disagreeing.some((claim) => mayBeForgotten(claim, history))) return { family, channel, claims }; // Lost
  return undefined; // Later
}

/**
 * Selects the claims to a channel that count. If a claim that certainly belongs to the family (`isOwn`) may come
 * from a forgotten promotion (`mayBeForgotten`), that claim shows where the channel was, so only the family's own claims
 * count. Otherwise all claims count.
 *
 * For example, while version 12 has the alias `deb`, the tag `channel-stable` on a replica without a version is
 * ignored, because that replica may belong to another family.
 */
function selectClaims(claims: readonly FamilyClaim[], history: History): readonly FamilyClaim[] {
  const own = claims.filter(({ isOwn }) => isOwn);
  return own.some((claim) => mayBeForgotten(claim, history)) ? own : claims;
}

/**
 * Returns whether the database could have forgotten a promotion of the claim's content, wherever the channel is now.
 *
 * | Case      | Condition                                                    | Example                 | Result |
 * | --------- | ------------------------------------------------------------ | ----------------------- | ------ |
 * | Recovered | The content existed at the loss or restore                   | 11 and 12               | yes    |
 * | Renamed   | It has a version, and a former family had it in that channel | 13 was `old-deb@stable` | yes    |
 * | Known     | Otherwise                                                    | 13                      | no     |
 */
function mayBeForgotten({ channel, build, versionId }: FamilyClaim, history: History): boolean {
  if (history.recoveredBuilds?.has(build)) return true; // Recovered
  if (versionId !== null && history.formerlyPromoted.has(`${channel} ${build}`)) return true; // Renamed
  return false; // Known
}

/** Lists the channels whose alias is the template's assigned name. On pve3, `deb-<node>` matches `deb-pve3`. */
function listAliasChannels({ assignedName, node }: Claimant, { aliases }: SnapshotFamily): string[] {
  return Object.entries(aliases).flatMap(([channel, alias]) =>
    expandAlias(alias, node ?? '') === assignedName ? channel : [],
  );
}

/**
 * Lists the channels that a template's tags name, whether or not the family has such a channel. Omits `latest`.
 * Proxmox may lowercase a tag (see `normalizeTag`), so the family's spelling takes precedence: `web;channel-beta`
 * gives `Beta` if the family has that channel, and otherwise `beta`.
 */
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
