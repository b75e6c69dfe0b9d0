/** Decides which aliases apply in a cluster, which replicas they need, and what they serve on each node. */
import type { Reason } from '../../lib/reason.ts';
import { expandAlias, type AliasDemand, type AliasPlacement } from './aliases.ts';
import { findCreator, toShown, type DesiredName } from './names.ts';
import type { Namesake } from './namesakes.ts';
import { findObstacle, type NodePlacement } from './placement.ts';
import type {
  Catalog,
  ClusterSnapshot,
  SnapshotChannel,
  SnapshotFamily,
  SnapshotTemplate,
  SnapshotVersion,
} from './snapshot.ts';
import type { DisputedChannel } from './unconfirmed.ts';

/** An alias of a family that has templates in a cluster. */
export interface ClusterAlias {
  readonly family: SnapshotFamily;
  readonly channel: string;
  /** The alias, which may contain `<node>`. */
  readonly pattern: string;
  /** The channel's state. Undefined if it does not exist, and empty while it is unconfirmed. */
  readonly pointer: SnapshotChannel | undefined;
  /** The versions that keep the alias or the channel's tag while the channel is unconfirmed. */
  readonly frozen?: readonly (number | null)[];
  /** The guests that have the name without having got it from Template Hub, sorted by VMID. */
  readonly namesakes: readonly Namesake[];
  /** Whether a template has ever got the alias in this cluster. */
  readonly isUsed: boolean;
  /** Whether no template may get the alias yet, because a user's template had the name first. */
  readonly isWithheld: boolean;
}

/** Lists the aliases of the families that have a template in the cluster, or whose alias a template still holds. */
export function listClusterAliases(
  cluster: ClusterSnapshot,
  { families, built }: Catalog,
  unconfirmed: readonly DisputedChannel[],
): ClusterAlias[] {
  const aliased = families.filter(({ aliases }) => Object.keys(aliases).length > 0);
  if (aliased.length === 0) return [];
  const byName = Map.groupBy(cluster.templates, ({ name, assignedName }) => assignedName ?? name);
  const byVersion = Map.groupBy(cluster.templates, ({ versionId }) => versionId);
  const listMembers = ({ versions }: SnapshotFamily) => versions.flatMap(({ id }) => byVersion.get(id) ?? []);
  const present = aliased.filter((family) => listMembers(family).length > 0);
  const claimed = new Set(present.flatMap(({ aliases }) => Object.values(aliases)));
  return aliased.flatMap((family) =>
    Object.entries(family.aliases).flatMap(([channel, pattern]) => {
      const names = new Set(cluster.nodes.map(({ name }) => expandAlias(pattern, name)));
      const named = [...names].flatMap((name) => byName.get(name) ?? []);
      const isHeld = named.some(({ assignedName }) => assignedName !== null);
      if (!present.includes(family) && (!isHeld || claimed.has(pattern))) return [];
      // Template Hub renames its own copies, so only the others remain in the way.
      const foreign = named.filter((row) => row.assignedName === null && findCreator(row, built) !== 'hub');
      const namesakes = [
        ...foreign.map(({ vmid, node, name }) => ({ vmid, node: node ?? '', name })),
        ...cluster.namesakes.filter(({ name }) => names.has(name)),
      ].sort((a, b) => a.vmid - b.vmid);
      const kinds = new Set(listMembers(family).map(({ kind }) => kind));
      const isUsed = isHeld || cluster.usedAliases.includes(pattern);
      const isWithheld = !isUsed && foreign.some(({ kind }) => kinds.has(kind));
      const frozen = unconfirmed
        .find((item) => item.family === family && item.channel === channel)
        ?.claims.map(({ versionId }) => versionId);
      const pointer = frozen
        ? { name: channel, versionId: null, previous: null }
        : family.channels.find(({ name }) => name === channel);
      return { family, channel, pattern, pointer, frozen, namesakes, isUsed, isWithheld };
    }),
  );
}

/** Returns the aliases that the templates of a version should have. */
export function listVersionAliases(aliases: readonly ClusterAlias[], versionId: number | null): string[] {
  return aliases.flatMap(({ pointer, pattern, isWithheld }) =>
    versionId !== null && pointer?.versionId === versionId && !isWithheld ? pattern : [],
  );
}

/** Returns what the aliases need of an original, or undefined if it keeps the replicas that it has. */
export function findAliasDemand(
  original: SnapshotTemplate,
  { family, version }: { family: SnapshotFamily; version: SnapshotVersion },
  facts: { aliases: readonly ClusterAlias[]; mayRename: boolean; copiedInPlace: ReadonlySet<number> },
): AliasDemand | undefined {
  const own = facts.aliases.filter((alias) => alias.family === family);
  // If a family never had aliases, a replica is next to its original because a user has moved one of them.
  if (family.dormant || (own.length === 0 && !facts.copiedInPlace.has(original.vmid))) return undefined;
  if (own.some(({ frozen }) => frozen?.includes(version.id))) return undefined;
  const patterns = listVersionAliases(own, version.id);
  // The previous version makes a rollback immediate. An empty channel may have been lost with the database.
  const isKept = own.some(({ pointer }) => !pointer?.versionId || pointer.previous === version.name);
  if (patterns.length === 0 && isKept) return undefined;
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
 * @param placement - The placement of the channel's version on the node, if that version is in the cluster.
 */
export function placeAlias(
  { family, channel, pattern, pointer, isWithheld }: ClusterAlias,
  node: string,
  { onNode, placement }: { onNode: readonly NamedTemplate[]; placement: NodePlacement | undefined },
): AliasPlacement | undefined {
  const name = expandAlias(pattern, node);
  const wanted = family.versions.find(({ id }) => id === pointer?.versionId);
  const candidates = onNode.filter(({ desired }) => toShown(desired) === name);
  const successor = candidates.find(({ desired }) => desired.role === 'alias');
  const holders = candidates.filter(({ row }) => row.assignedName === name);
  const holder = holders.find((other) => other === successor) ?? holders[0];
  const isDue = placement !== undefined && !placement.exclusion && !isWithheld && wanted?.isRevoked === false;
  if (!holder && !successor && !isDue) return undefined;
  const version = family.versions.find(({ id }) => id === holder?.versionId)?.name;
  return {
    family: family.name,
    channel,
    name,
    node,
    wanted: wanted?.name,
    holder: holder && { vmid: holder.row.vmid, versionId: holder.versionId, version },
    isCurrent: holder !== undefined && holder === successor,
    hasSuccessor: successor !== undefined,
    obstacle: successor ? undefined : pointer ? explainAbsence(placement) : noChannel,
  };
}

/** An alias whose template still holds another alias is held up by whatever holds up that one. */
export function inheritObstacle(
  placement: AliasPlacement,
  _index: number,
  all: readonly AliasPlacement[],
): AliasPlacement {
  const { family, node, wanted, hasSuccessor, obstacle } = placement;
  if (hasSuccessor || obstacle || wanted === undefined) return placement;
  const blocking = all.find(
    (other) => other.node === node && other.family === family && other.holder?.version === wanted,
  );
  return { ...placement, obstacle: blocking?.obstacle };
}

const noChannel = { code: 'NO_CHANNEL', message: 'Promote a version to the channel' };

function explainAbsence(placement: NodePlacement | undefined): Reason | undefined {
  if (!placement) return { code: 'NOT_IN_CLUSTER', message: 'The cluster does not have that version' };
  return placement.exclusion ?? findObstacle(placement);
}
