/** Applies the rules of `names.ts` and `aliases/rules.ts` to a cluster whose originals are evaluated. It is pure. */
import { hasUnknownOrigin, namesakePattern } from '../../inventory/assigned-name.ts';
import { inheritsVersion } from '../../inventory/lineage/relatives.ts';
import { getBuildKey } from '../../inventory/revocations.ts';
import { expandAlias, type AliasPlacement } from './aliases/alias.ts';
import {
  inheritBlocker,
  listVersionAliases,
  placeAlias,
  type ClusterAlias,
  type NamedTemplate,
} from './aliases/rules.ts';
import type { Standing } from './current-original.ts';
import { avoidAliases, computeNames, findCreator, type DesiredName, type NamedGuest } from './names.ts';
import type { NodePlacement } from './placement.ts';
import { listBaseReplicas, type findYieldingCopies } from './shared-names.ts';
import type { Catalog, ClusterSnapshot, SnapshotTemplate } from './snapshot.ts';

export interface NameEvaluation {
  /**
   * The names that templates should have, by template ID. Omits the templates that already have their regular name
   * and should keep it.
   */
  readonly names: ReadonlyMap<number, DesiredName>;
  /** The template names that the aliases expand to on any node. */
  readonly reservedNames: ReadonlySet<string>;
  /** The VMIDs of the templates that have been given one of the `reservedNames`, or are about to be given one. */
  readonly aliasHolders: ReadonlySet<number>;
  /** Sorted by alias, then by node. */
  readonly aliasPlacements: readonly AliasPlacement[];
}

interface PlacedOriginal extends SnapshotTemplate {
  readonly standing?: Standing;
  readonly placements: readonly NodePlacement[];
}

interface NameFacts extends ReturnType<typeof findYieldingCopies> {
  readonly aliases: readonly ClusterAlias[];
  readonly originals: readonly PlacedOriginal[];
  /** The IDs of the copies whose update or replacement is running or about to start, and waits for no lock. */
  readonly updating: ReadonlySet<number>;
}

/** Derives the name that each template should have, and the state of each alias on each node. */
export function evaluateNames(
  { policy, nodes, templates, profiles, recorded, isReplicating }: ClusterSnapshot,
  { built, revoked, links }: Catalog,
  facts: NameFacts,
): NameEvaluation {
  const { aliases, originals, updating, yieldingNodes, yieldingIds } = facts;
  const expand = (some: readonly ClusterAlias[]) =>
    new Set(some.flatMap(({ pattern }) => nodes.map(({ name }) => expandAlias(pattern, name))));
  const reserved = expand(aliases);
  const sources = new Map(originals.map((original) => [original.vmid, original]));
  // A base's replicas yield their name even if no original needs it, because nothing keeps them current.
  const baseReplicas = listBaseReplicas(templates);
  const renames = new Map(links.flatMap((link) => [...(link.renames ?? [])]));
  const guests = templates.flatMap((row) => {
    const { node } = row;
    // The copies of class bases are named by `nameBaseCopies`.
    if (row.isBaseCopy) return [];
    if (node === null || row.generation === null || hasUnknownOrigin(row)) return [];
    const source = inheritsVersion(row) ? sources.get(row.sourceVmid ?? 0) : undefined;
    const versionId = (source ?? row).versionId;
    const pattern =
      source && yieldingNodes.get(source.vmid)?.includes(node) ? namesakePattern : policy.namePattern;
    // A previous image takes its original's name as its regular one, so that its notes record that name.
    const formerName = row.state === 'PREVIOUS' ? profiles?.get(row.id)?.name : undefined;
    // A link copy that is about to leave a name need not yield it, or two that swap their names would both stay.
    const linkName = renames.get(row.id);
    const guest: NamedGuest = {
      ...row,
      node,
      creator: findCreator(row, built),
      policyName: source ? avoidAliases(pattern, { ...source, node }, reserved) : (linkName ?? formerName),
      isRevoked: revoked.has(getBuildKey(source ?? row)),
      aliases: listVersionAliases(aliases, versionId),
      mustYield: (yieldingIds.has(row.id) && linkName === undefined) || baseReplicas.includes(row),
      hasSharedName: source?.standing !== undefined || linkName !== undefined,
      isUpdating: updating.has(row.id),
      isRecorded: recorded.has(`${row.vmid} ${row.generation}`),
    };
    return { row, versionId, guest };
  });
  const desiredNames = computeNames(
    guests.map(({ guest }) => guest),
    {
      reserved,
      activeAliases: expand(
        aliases.filter(
          ({ pointer, family, channel }) => pointer ?? !family.confirmedChannels?.includes(channel),
        ),
      ),
      isShared: (name, node) =>
        aliases.some((alias) => alias.pattern === name && isShared(alias, node, originals)),
      isReplicating,
    },
  );
  const named = guests.flatMap(({ row, versionId }): NamedTemplate | [] => {
    const desired = desiredNames.get(row.vmid);
    const isPlain = desired?.role === 'regular' && desired.regular === row.name && !desired.assigned;
    return !desired || (isPlain && row.assignedName === null) ? [] : { row, versionId, desired };
  });
  const byNode = Map.groupBy(named, ({ row }) => row.node);
  return {
    names: new Map(named.map(({ row, desired }) => [row.id, desired])),
    reservedNames: reserved,
    aliasHolders: new Set(
      named.flatMap(({ row, desired }) =>
        desired.role === 'alias' || reserved.has(row.assignedName ?? '') ? row.vmid : [],
      ),
    ),
    aliasPlacements: aliases
      .flatMap((alias) =>
        nodes.flatMap(
          ({ name }) =>
            placeAlias(alias, name, {
              onNode: byNode.get(name) ?? [],
              placement: findAliasPlacement(alias, name, originals),
            }) ?? [],
        ),
      )
      .map(inheritBlocker),
  };
}

function isShared(alias: ClusterAlias, node: string, originals: readonly PlacedOriginal[]): boolean {
  return findAliasPlacement(alias, node, originals)?.exclusion?.code === 'SHARED_STORAGE';
}

/**
 * Finds the placement of an alias's version on a node. If the version has several originals, verified ones are
 * preferred. Among originals that `sameName: merge` treats as one, the original that serves the node is
 * preferred.
 */
function findAliasPlacement({ pointer }: ClusterAlias, node: string, originals: readonly PlacedOriginal[]) {
  const placements = originals
    .filter(({ versionId }) => versionId !== null && versionId === pointer?.versionId)
    .sort((a, b) => Number(b.integrity === 'VERIFIED') - Number(a.integrity === 'VERIFIED'))
    .flatMap((original) => original.placements.filter((placement) => placement.node === node));
  return placements.find(({ servedBy }) => servedBy === undefined) ?? placements[0];
}
