import { channelTagPrefix, normalizeTag } from '../../replication/index.ts';
import type { StoredFamily } from '../repository.ts';
import { expandAlias, familyName } from '../spec.ts';
import type { VersionDecision } from './builds.ts';
import { latestChannel } from './channels.ts';
import {
  isSource,
  listKnownVersions,
  parseVersionBuilds,
  type BuildOriginal,
  type VersionBuilds,
} from './claims.ts';
import { createAssigner } from './membership.ts';
import { readLostRevocation, type RevocableGuest, type RevocationTimes } from './tags.ts';

/** An original, replica or link copy that has an alias, a channel tag or a revocation tag. */
export interface TaggedTemplate
  extends Omit<BuildOriginal, 'versionId' | 'isMerged'>, Omit<RevocableGuest, 'tags'> {
  readonly assignedName?: string | null;
  readonly node?: string | null;
  readonly sourceVmid: number | null;
  /** Whether the template was discovered during the first scan of its cluster. */
  readonly isFromFirstScan: boolean;
}

/** A version's revocation and channels that are recorded in Proxmox tags but missing from the database. */
export interface Recovery {
  readonly family: StoredFamily;
  readonly version: string;
  readonly builds: VersionBuilds;
  readonly revokedFrom: Date | undefined;
  readonly channels: readonly string[];
}

type Decision = VersionDecision<BuildOriginal>;

/** Finds the revocations and channels to recover. Only tags on a version's own builds count. */
export function findRecoveries(
  families: readonly StoredFamily[],
  decisions: readonly Decision[],
  tagged: readonly TaggedTemplate[],
): Recovery[] {
  const byName = new Map(families.map((family) => [family.name, family]));
  const byBuild = Map.groupBy(tagged, ({ buildId }) => buildId);
  const accepted = new Set(decisions.flatMap(({ builds }) => builds.accepted));
  const listTagged = (ids: readonly string[]) => ids.flatMap((buildId) => byBuild.get(buildId) ?? []);
  return decisions.flatMap((decision): Recovery | [] => {
    const { version, builds, members, rejected = [] } = decision;
    const family = byName.get(decision.family);
    const own = listTagged(builds.accepted);
    if (family === undefined || version === undefined || tagged.length === 0) return [];
    const stored = family.versions.find(({ name }) => name === version);
    const revokedFrom = findLostRevocation(own, stored);
    // A newer build with the same name must not displace a revoked build, which would then be served again.
    const before = stored ? parseVersionBuilds(stored) : builds;
    const displaced = findLostRevocation(
      listTagged(before.accepted.filter((id) => !accepted.has(id))),
      stored,
    );
    if (displaced && !revokedFrom)
      return { family, version, builds: before, revokedFrom: displaced, channels: [] };
    const channels = listLostChannels(family, decision, own).filter((channel) => {
      const assign = createAssigner(families.map(({ spec }) => spec));
      const copies = tagged.filter((item) => own.some((source) => isLinkCopyOf(item, source)));
      const ownBuilds = new Set([...builds.accepted, ...copies.flatMap(({ buildId }) => buildId ?? [])]);
      const isRival = (item: TaggedTemplate) =>
        listAliasChannels(family, item).includes(channel) ||
        (listChannels(item).includes(channel) && assign(item)?.family === family.name);
      return !tagged.some((item) => !ownBuilds.has(item.buildId ?? '') && isRival(item));
    });
    if (revokedFrom || channels.length > 0) return { family, version, builds, revokedFrom, channels };
    // An empty database never accepted the displaced build. Its tag counts only while the version's originals are first
    // discovered, and revokes no other build, not even one whose UUID it has copied.
    const losers = listTagged(rejected.filter((id) => !accepted.has(id)))
      .filter((item) => (!stored || item.isFromFirstScan) && !builds.machines.includes(item.machineId ?? ''))
      .filter((item) => readLostRevocation(item, stored));
    if (losers.length === 0 || (stored && !members.some(({ original }) => isJoining(original)))) return [];
    if (listKnownVersions([family]).some(({ name, pin }) => name === version && pin)) return [];
    const ids = rejected.filter((id) => losers.some(({ buildId }) => buildId === id));
    const lost = { accepted: ids, machines: [], excluded: [] };
    return { family, version, builds: lost, revokedFrom: findLostRevocation(losers, stored), channels };
  });
}

function isJoining(original: BuildOriginal): boolean {
  return isSource(original) && original.versionId === null;
}

function findLostRevocation(tagged: readonly TaggedTemplate[], stored?: RevocationTimes): Date | undefined {
  const times = tagged.flatMap((template) => readLostRevocation(template, stored)?.getTime() ?? []);
  return times.length === 0 ? undefined : new Date(Math.min(...times));
}

/**
 * Recognizes a link copy without its build ID. After a lost database, the ID of a UEFI template's copy can differ
 * from the original's until the link next runs, which is too late to recover a channel.
 */
function isLinkCopyOf(copy: TaggedTemplate, { clusterId, vmid, ctime }: TaggedTemplate): boolean {
  return (
    copy.sourceClusterId === clusterId && copy.sourceVmid === vmid && ctime !== null && copy.ctime === ctime
  );
}

/**
 * Lists the unknown channels in a version's aliases and its originals' tags. They count only when the database first
 * discovers the family or the cluster. Otherwise, anyone who can create a template could create a channel.
 */
function listLostChannels(
  family: StoredFamily,
  { members }: Decision,
  tagged: readonly TaggedTemplate[],
): string[] {
  const { spec, channels, versions } = family;
  const joining = members.map(({ original }) => original).filter(isJoining);
  const known = new Set([latestChannel, ...channels.map(({ name }) => normalizeTag(name))]);
  const names = tagged
    .filter(({ isFromFirstScan }) => isFromFirstScan || versions.length === 0)
    .flatMap((item) => [
      ...(spec.channels === 'tags' && joining.some(({ id }) => id === item.id) ? listChannels(item) : []),
      ...(joining.length > 0 ? listAliasChannels(family, item) : []),
    ]);
  return [...new Set(names).difference(known)].filter((name) => familyName.safeParse(name).success);
}

function listAliasChannels({ spec }: StoredFamily, { assignedName, node }: TaggedTemplate): string[] {
  return Object.entries(spec.aliases).flatMap(([channel, alias]) =>
    expandAlias(alias, node ?? '') === assignedName ? channel : [],
  );
}

function listChannels({ tags }: TaggedTemplate): string[] {
  return tags
    .map(normalizeTag)
    .filter((tag) => tag.startsWith(channelTagPrefix))
    .map((tag) => tag.slice(channelTagPrefix.length));
}
