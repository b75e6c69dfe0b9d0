/**
 * Decides which aliases apply in a cluster, which replicas they need, and which template has each alias on each
 * node.
 *
 * An alias is a fixed template name, such as `debian`, that follows a channel of a family from version to version.
 * The template that currently has the name on a node is the alias's holder.
 */
import type { Reason } from '../../../domain/reason.ts';
import { isAdoptedOriginal } from '../../../inventory/lineage/adoption.ts';
import { getBuildKey } from '../../../inventory/revocations.ts';
import { findCreator, toProxmoxName, type DesiredName } from '../names.ts';
import { findPlacementBlocker, type NodePlacement } from '../placement.ts';
import type {
  Catalog,
  ClusterSnapshot,
  SnapshotChannel,
  SnapshotFamily,
  SnapshotTemplate,
  SnapshotVersion,
} from '../snapshot.ts';
import { expandAlias, isHomeCluster, type AliasDemand, type AliasPlacement } from './alias.ts';
import { createConflictingGuestFinder, type ConflictingGuest } from './conflicts.ts';
import type { DisputedChannel } from './unconfirmed.ts';

/** An alias in a cluster, with the one family that it belongs to there. */
export interface ClusterAlias {
  readonly family: SnapshotFamily;
  readonly channel: string;
  /** The alias, which may contain `<node>`. */
  readonly pattern: string;
  /**
   * The version that the channel points to. Undefined if the channel does not exist. While the channel is
   * unconfirmed (see `unconfirmed.ts`), this is a placeholder that points to no version.
   */
  readonly pointer: SnapshotChannel | undefined;
  /**
   * Set only while the channel is unconfirmed: the IDs of the versions whose templates have the alias or the
   * channel's tag in Proxmox. Null stands for a template without a version.
   */
  readonly frozenVersionIds?: readonly (number | null)[];
  /** The guests that are named like the alias although Template Hub did not give them that name, sorted by VMID. */
  readonly conflictingGuests: readonly ConflictingGuest[];
  /** Whether a template has ever got the alias in this cluster. */
  readonly isUsed: boolean;
  /** Whether no template may get the alias yet, because a user's template had the name first. */
  readonly isWithheld: boolean;
  /** The other families that have templates in the cluster and define the same alias. They do not get the alias. */
  readonly competingFamilies: readonly Pick<ClusterAlias, 'family' | 'channel'>[];
}

/**
 * Lists the aliases that apply in a cluster. An alias applies if a family that defines it is built in the cluster
 * or has a template there, or if a template of the family is left over and still has the alias.
 *
 * If several families define the same alias, only one gets it. A family whose originals are made in this cluster
 * (see `isHomeCluster`) is preferred, then a family that has templates here, and then the first in the catalog.
 */
export function listClusterAliases(
  cluster: ClusterSnapshot,
  { families, built, links }: Catalog,
  unconfirmed: readonly DisputedChannel[],
): ClusterAlias[] {
  const { id, nodes, templates } = cluster;
  if (families.every(({ aliases }) => Object.keys(aliases).length === 0)) return [];
  const byVersion = Map.groupBy(templates, ({ versionId }) => versionId);
  const claims = families.flatMap((family) => {
    const kinds = new Set(
      family.versions.flatMap((version) => byVersion.get(version.id) ?? []).map(({ kind }) => kind),
    );
    if (family.buildCluster === id) kinds.add('QEMU');
    const state = { family, kinds, isPresent: kinds.size > 0, isHome: isHomeCluster(family, id) };
    return Object.entries(family.aliases).map(([channel, pattern]) => ({ ...state, channel, pattern }));
  });
  const byAssignedName = Map.groupBy(templates, ({ assignedName }) => assignedName);
  const memberBuilds = new Set(templates.flatMap((row) => (row.versionId === null ? [] : getBuildKey(row))));
  const isLinkTarget = links.some(({ toId }) => toId === id);
  const findConflictingGuests = createConflictingGuestFinder<
    ConflictingGuest & Partial<Pick<SnapshotTemplate, 'kind'>>
  >(nodes, [
    ...templates.map((row) => ({
      ...row,
      node: row.node ?? '',
      isManaged: row.assignedName !== null || findCreator(row, built) === 'hub',
    })),
    ...cluster.conflictingGuests,
  ]);
  return [...Map.groupBy(claims, ({ pattern }) => pattern)].flatMap(([pattern, group]) => {
    const holders = nodes.flatMap(({ name }) => byAssignedName.get(expandAlias(pattern, name)) ?? []);
    const [owner, ...others] = group.toSorted(
      (a, b) => Number(b.isHome) - Number(a.isHome) || Number(b.isPresent) - Number(a.isPresent),
    );
    // Decide whether a template that still has the alias is a leftover of the owning family. If that family's
    // originals are made in another cluster, this is possible only if a link leads to this cluster, and if the
    // template's build does not belong to a version of some other family here.
    const hasLeftoverHolder = holders.some(
      (row) => owner?.isHome || (isLinkTarget && !memberBuilds.has(getBuildKey(row))),
    );
    if (!owner || !(hasLeftoverHolder || group.some(({ isPresent }) => isPresent))) return [];
    const { family, channel, kinds } = owner;
    const found = findConflictingGuests(pattern);
    const conflictingGuests = found.map(({ vmid, node, name }) => ({ vmid, node, name }));
    const isUsed = holders.length > 0 || cluster.usedAliases.includes(pattern);
    const isWithheld = !isUsed && found.some(({ kind }) => kind !== undefined && kinds.has(kind));
    const frozenVersionIds = unconfirmed
      .find((item) => item.family === family && item.channel === channel)
      ?.claims.map(({ versionId }) => versionId);
    const pointer = frozenVersionIds
      ? { name: channel, versionId: null, previous: null }
      : family.channels.find(({ name }) => name === channel);
    const competingFamilies = others.filter(({ isPresent }) => isPresent);
    return {
      family,
      channel,
      pattern,
      pointer,
      frozenVersionIds,
      conflictingGuests,
      isUsed,
      isWithheld,
      competingFamilies,
    };
  });
}

/**
 * Finds the alias that expands to `name` on one of `nodes`. Ignores withheld aliases, and aliases whose channel
 * does not exist.
 */
export function findAliasByName(
  aliases: readonly ClusterAlias[],
  name: string,
  nodes: readonly string[],
): ClusterAlias | undefined {
  return aliases.find(
    ({ pattern, pointer, isWithheld }) =>
      pointer && !isWithheld && nodes.some((node) => expandAlias(pattern, node) === name),
  );
}

/** Returns the aliases that the templates of a version should have. */
export function listVersionAliases(aliases: readonly ClusterAlias[], versionId: number | null): string[] {
  return aliases.flatMap(({ pointer, pattern, isWithheld }) =>
    versionId !== null && pointer?.versionId === versionId && !isWithheld ? pattern : [],
  );
}

const unchangedDemand: AliasDemand = { count: 1, ownNode: 0, everyNode: false, keepsReplicas: true };

/**
 * Returns which replicas an original needs so that each alias of its version has a template on every node. Returns
 * undefined if the original's family has no aliases in the cluster.
 *
 * @param facts.mayRename - Whether Template Hub created the original, so that the original itself can take an
 *   alias.
 */
export function findAliasDemand(
  { family, version }: { family: SnapshotFamily; version: SnapshotVersion },
  facts: { aliases: readonly ClusterAlias[]; mayRename: boolean },
): AliasDemand | undefined {
  const own = facts.aliases.filter((alias) => alias.family === family);
  if (family.dormant || own.some(({ frozenVersionIds }) => frozenVersionIds?.includes(version.id)))
    return unchangedDemand;
  if (own.length === 0) return undefined;
  const patterns = listVersionAliases(own, version.id);
  // A version without an alias keeps its extra replicas in two cases. If a channel pointed to the version before
  // its last move, the replicas make a rollback immediate. If a channel is empty, it may have pointed to the
  // version before the database was lost.
  const keepsExtraReplicas = own.some(
    ({ pointer }) => !pointer?.versionId || pointer.previous === version.name,
  );
  if (patterns.length === 0 && keepsExtraReplicas) return unchangedDemand;
  return {
    count: patterns.length,
    ownNode: Math.max(0, patterns.length - Number(facts.mayRename)),
    everyNode: patterns.some((pattern) => pattern.includes('<node>')),
  };
}

/** A template with the name that it should have, and the version that it is a current copy of. */
export interface NamedTemplate {
  readonly row: SnapshotTemplate;
  readonly versionId: number | null;
  readonly desired: DesiredName;
}

/**
 * Describes an alias on one node. Returns undefined if the node neither has the alias nor needs it.
 *
 * @param onNode - The templates on the node.
 * @param placement - The placement of the channel's version on the node, if the cluster has an original of it.
 */
export function placeAlias(
  { family, channel, pattern, pointer, isWithheld }: ClusterAlias,
  node: string,
  { onNode, placement }: { onNode: readonly NamedTemplate[]; placement: NodePlacement | undefined },
): AliasPlacement | undefined {
  const name = expandAlias(pattern, node);
  const wanted = family.versions.find(({ id }) => id === pointer?.versionId);
  const candidates = onNode.filter(({ desired }) => toProxmoxName(desired) === name);
  const successor = candidates.find(({ desired }) => desired.role === 'alias');
  const holders = candidates.filter(({ row }) => row.assignedName === name);
  const holder = holders.find((other) => other === successor) ?? holders[0];
  // A version whose original is lost has no placements, but a node that still has it is expected to serve it.
  const hasVersion = onNode.some(
    ({ row, versionId }) => versionId === wanted?.id && row.integrity === 'VERIFIED',
  );
  const isExpected = placement ? !placement.exclusion : hasVersion;
  const isDue = isExpected && !isWithheld && wanted?.isRevoked === false;
  if (!holder && !successor && !isDue) return undefined;
  const version = family.versions.find(({ id }) => id === holder?.versionId)?.name;
  const isCurrent = holder !== undefined && (holder === successor || isOriginalOf(holder.row, wanted));
  return {
    family: family.name,
    channel,
    name,
    node,
    wanted: wanted?.name,
    holder: holder && { vmid: holder.row.vmid, versionId: holder.versionId, version },
    isCurrent,
    hasSuccessor: successor !== undefined,
    blocker: successor || isCurrent ? undefined : pointer ? explainAbsence(placement) : noChannel,
  };
}

/** A user's original is never given an alias, but an adopted one may still hold the alias that it had as a replica. */
function isOriginalOf(row: SnapshotTemplate, version: SnapshotVersion | undefined): boolean {
  return isAdoptedOriginal(row) && row.integrity === 'VERIFIED' && row.versionId === version?.id;
}

/**
 * Gives an alias the blocker of another alias that it has to wait for. This is a callback for `Array.map`.
 *
 * For example, `stable` moves to version 12, but the node's template of version 12 still has the alias of
 * `testing`, because version 13 does not fit on the node. The lack of space is then the blocker for `stable` too.
 */
export function inheritBlocker(
  placement: AliasPlacement,
  _index: number,
  all: readonly AliasPlacement[],
): AliasPlacement {
  const { family, node, wanted, hasSuccessor, blocker } = placement;
  if (hasSuccessor || blocker || wanted === undefined) return placement;
  const blocking = all.find(
    (other) => other.node === node && other.family === family && other.holder?.version === wanted,
  );
  return { ...placement, blocker: blocking?.blocker };
}

const noChannel: Reason = { code: 'NO_CHANNEL', message: 'Promote a version to the channel' };

function explainAbsence(placement: NodePlacement | undefined): Reason | undefined {
  if (!placement) return { code: 'NOT_IN_CLUSTER', message: 'The cluster has no original of that version' };
  return placement.exclusion ?? findPlacementBlocker(placement);
}
