/**
 * A name is contested if the originals of several pools have it. They are unrelated, so each is replicated. To keep that
 * from changing what the name clones, each node leaves the name to one pool. The replicas of the other pools yield it,
 * and get a name from `namesakePattern` instead. Everything here is pure.
 */
import { actsAsOriginal } from '../../domain/template-role.ts';
import { hasYieldedName } from '../../inventory/assigned-name.ts';
import { toCandidateFacts, type TemplateProfile } from '../../inventory/lineage/profile.ts';
import type { NodePlacement } from './placement.ts';
import { toCandidate } from './same-names.ts';
import type { ClusterSnapshot, SnapshotTemplate } from './snapshot.ts';

interface PlacedOriginal extends SnapshotTemplate {
  readonly profile: TemplateProfile;
  readonly placements: readonly NodePlacement[];
}

/** An original's claim to its name. A lost original keeps its claim while it has orphans, because it may be rebuilt. */
interface NameClaim {
  readonly profile: TemplateProfile;
  /** Undefined if the original is lost. */
  readonly original?: PlacedOriginal;
  readonly replicas: readonly SnapshotTemplate[];
}

/**
 * Returns the nodes on which an original's replicas yield their name, by the VMID of the original. The versions of a
 * family never yield, because pools do not separate them. With `sameName: separate`, nothing does.
 */
export function findYieldedNames(
  cluster: ClusterSnapshot,
  originals: readonly PlacedOriginal[],
): Map<number, string[]> {
  const yielded = new Map<number, string[]>();
  if (cluster.policy.sameName !== 'merge') return yielded;
  const groups = Map.groupBy(
    listClaims(cluster, originals),
    ({ profile }) => `${profile.kind} ${profile.name}`,
  );
  for (const claims of groups.values()) {
    if (new Set(claims.map(({ profile }) => profile.pool)).size === 1) continue;
    const owners = cluster.nodes.map(({ name }) => ({ node: name, pools: listOwningPools(claims, name) }));
    for (const { original, profile } of claims) {
      if (!original || original.versionId !== null) continue;
      const nodes = owners.flatMap(({ node, pools }) =>
        pools.includes(profile.pool) || node === original.node ? [] : node,
      );
      if (nodes.length > 0) yielded.set(original.vmid, nodes);
    }
  }
  return yielded;
}

/**
 * Returns whether an existing replica must do without its original's name. Once the originals are in one pool they are
 * merged, and a replica that has yielded gets the name only if its original serves the node.
 */
export function mustYield(
  replica: SnapshotTemplate,
  source: PlacedOriginal,
  yieldedNames: ReadonlyMap<number, readonly string[]>,
): boolean {
  if (!hasYieldedName(replica)) return false;
  const placement = source.placements.find(({ node }) => node === replica.node);
  const nodes = yieldedNames.get(source.vmid) ?? [];
  return placement?.servedBy !== undefined || nodes.some((node) => node === replica.node);
}

/** Lists the claims of the trusted originals that are selected or have replicas, and whose pool is known. */
function listClaims(
  { templates, profiles, policy }: ClusterSnapshot,
  originals: readonly PlacedOriginal[],
): NameClaim[] {
  const copies = templates.filter(({ isReplica, isClassTemplate }) => isReplica && !isClassTemplate);
  const attached = Map.groupBy(
    copies.filter(({ state }) => state !== 'ORPHANED'),
    ({ sourceVmid }) => sourceVmid,
  );
  const existing = originals.filter(actsAsOriginal).flatMap((original): NameClaim | [] => {
    const replicas = attached.get(original.vmid) ?? [];
    const { isTrusted, isSelected, hasMissingDisk } = toCandidate(original, policy);
    const isCopied = replicas.length > 0 || (isSelected && !hasMissingDisk);
    return isTrusted && isCopied ? { profile: original.profile, original, replicas } : [];
  });
  const lost = copies.flatMap((replica): NameClaim | [] => {
    const profile = replica.state === 'ORPHANED' && profiles?.get(replica.id);
    return profile && toCandidateFacts(replica.integrity).isTrusted ? { profile, replicas: [replica] } : [];
  });
  return [...existing, ...lost].filter(({ profile }) => !profile.isEstimate);
}

/**
 * Lists the pools whose replicas may have a contested name on a node. No replica loses the name, so there are several
 * if the replicas of several pools already have it there. If none has, the first difference between the claims decides:
 *
 * | The preferred claim                    | Purpose                                                  |
 * | -------------------------------------- | -------------------------------------------------------- |
 * | Its original is on the node            | A node keeps its own template                            |
 * | It is not `isPassedOver`               | A node gets a copy made by hand that can reach it        |
 * | It has no replica on the node          | A replica that has yielded gains nothing from a rebuild  |
 * | Its replicas have the name elsewhere   | A new node agrees with the others                        |
 * | It was discovered earlier              | A later template cannot take the name                    |
 * | It has the lower VMID                  | The choice is the same as between merged originals       |
 */
function listOwningPools(claims: readonly NameClaim[], node: string): TemplateProfile['pool'][] {
  const isOnNode = (template: SnapshotTemplate | undefined) => template?.node === node;
  const listNamed = ({ replicas }: NameClaim) => replicas.filter((replica) => !hasYieldedName(replica));
  const holders = claims.filter((claim) => listNamed(claim).some(isOnNode));
  if (holders.length > 0) return holders.map(({ profile }) => profile.pool);
  const ranked = claims.toSorted(
    (a, b) =>
      Number(isOnNode(b.original)) - Number(isOnNode(a.original)) ||
      Number(isPassedOver(a, claims, node)) - Number(isPassedOver(b, claims, node)) ||
      Number(a.replicas.some(isOnNode)) - Number(b.replicas.some(isOnNode)) ||
      Number(listNamed(b).length > 0) - Number(listNamed(a).length > 0) ||
      a.profile.discoveredAt - b.profile.discoveredAt ||
      a.profile.vmid - b.profile.vmid,
  );
  return ranked.slice(0, 1).map(({ profile }) => profile.pool);
}

/**
 * Returns whether an original's copy to a node is blocked, and one scan discovered all originals, as the first scan does
 * with copies made by hand. Otherwise the node waits, so that a full storage does not give the name to a later template.
 */
function isPassedOver({ original, profile }: NameClaim, claims: readonly NameClaim[], node: string): boolean {
  const isBlocked = original?.placements.find((placement) => placement.node === node)?.status === 'BLOCKED';
  return isBlocked && claims.every((other) => other.profile.discoveredAt === profile.discoveredAt);
}
