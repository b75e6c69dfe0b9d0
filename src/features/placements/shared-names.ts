/**
 * Applies `current-original.ts` to each name that several originals of a cluster share, and derives which copies must
 * yield such a name. Everything here is pure.
 */
import { actsAsOriginal, getTemplateRole, isUnscannedLinkCopy } from '../../domain/template-role.ts';
import { getProxmoxName, hasYieldedName } from '../../inventory/assigned-name.ts';
import { isSplitBetweenPools } from '../../inventory/earlier-forms.ts';
import { isAdoptedOriginal, readLostProfile, stripReplicaSuffix } from '../../inventory/lineage/adoption.ts';
import { toCandidateFacts, type TemplateProfile } from '../../inventory/lineage/profile.ts';
import {
  chooseCurrentOriginal,
  getStanding,
  isAvailable,
  type Namesake,
  type Standing,
} from './current-original.ts';
import { isCurrentImageHeldUp } from './older-images.ts';
import type { NodePlacement } from './placement.ts';
import { formatReplicaName } from './policy/replica-name.ts';
import { toCandidate } from './same-names.ts';
import type { ClusterSnapshot, SnapshotTemplate } from './snapshot.ts';

interface Original extends SnapshotTemplate {
  readonly profile: TemplateProfile;
  readonly withdrawal?: string;
}

export interface RecordedNamesake extends Namesake {
  /** The original or its link copy. Undefined if the cluster has only replicas of it. */
  readonly row?: Original;
  readonly replicas: readonly SnapshotTemplate[];
  /** The replicas that have the shared name. */
  readonly nameHolders: readonly SnapshotTemplate[];
}

export interface SharedName {
  readonly name: string;
  /** False if the name has one original or no candidate, or under `sameName: separate`. Nothing then has a standing. */
  readonly isShared: boolean;
  readonly current: RecordedNamesake | undefined;
  /** `standing` is undefined if a family or a request decides which original of the pool is used. */
  readonly namesakes: readonly (RecordedNamesake & { readonly standing: Standing | undefined })[];
}

/** Groups the trusted originals by name, including missing ones, and chooses the current one for each shared name. */
export function groupNamesakes(cluster: ClusterSnapshot, originals: readonly Original[]): SharedName[] {
  // A link copy that has just arrived gets its original's pool and age only from the next scan.
  const known = originals.filter((row) => !isUnscannedLinkCopy(row));
  const trusted = listNamesakes(cluster, known.filter(actsAsOriginal)).filter(({ isTrusted }) => isTrusted);
  return [...Map.groupBy(trusted, ({ kind, name }) => `${kind} ${name}`).values()].map((group) => {
    const isShared =
      cluster.policy.sameName === 'merge' &&
      group.length > 1 &&
      group.some((item) => isAvailable(item) || item.holdsName);
    const current =
      !isShared || isSplitBetweenPools(group, hasYieldedName) ? undefined : chooseCurrentOriginal(group);
    const mayDisplace = cluster.policy.mode !== 'ON_DEMAND' && !group.some(belongsToFamily);
    const namesakes = group.map((item) => {
      const standing = getStanding(item, current, group);
      const applies =
        !belongsToFamily(item) && (mayDisplace || standing === 'OTHER_POOL' || standing === 'CONTESTED');
      return { ...item, standing: isShared && applies ? standing : undefined };
    });
    return { name: group[0]?.name ?? '', isShared, current, namesakes };
  });
}

/** Maps the ID of each displaced original to the VMID of the current original, unless that one is deleted. */
export function findDisplacingVmids(sharedNames: readonly SharedName[]): Map<number, number> {
  const vmids = new Map<number, number>();
  for (const { current, namesakes } of sharedNames)
    for (const { row, standing } of namesakes)
      if (current?.row && row && standing === 'DISPLACED') vmids.set(row.id, current.row.vmid);
  return vmids;
}

function belongsToFamily({ row, replicas }: RecordedNamesake): boolean {
  return row?.withdrawal !== undefined || [row, ...replicas].some((template) => template?.versionId);
}

/**
 * Lists the replicas that templates got before they became class bases. They have a class's content, so they hold no
 * name. Orphans are left out, because a base may merely have reused the VMID of their original.
 */
export function listBaseReplicas(templates: readonly SnapshotTemplate[]): SnapshotTemplate[] {
  const bases = new Set<number | null>(templates.flatMap((row) => (row.isClassTemplate ? row.vmid : [])));
  return templates
    .filter((row) => getTemplateRole(row) === 'replica' && bases.has(row.sourceVmid))
    .filter(({ state }) => state === 'PRESENT' || state === 'OUTDATED');
}

/** Lookups skip the evaluation if `countNamesakes` finds only one, so it must count whatever is listed here. */
function listNamesakes(cluster: ClusterSnapshot, originals: readonly Original[]): RecordedNamesake[] {
  const { templates, policy, deleted = [] } = cluster;
  const vmids = new Set<number | null>(originals.map(({ vmid }) => vmid));
  const { attached = [], detached = [] } = Object.groupBy(
    templates.filter(
      (row) => getTemplateRole(row) === 'replica' && row.classId === null && row.state !== 'PREVIOUS',
    ),
    ({ state, sourceVmid }) => (state !== 'ORPHANED' && vmids.has(sourceVmid) ? 'attached' : 'detached'),
  );
  const bySource = Map.groupBy(attached, ({ sourceVmid }) => sourceVmid);
  const byBuild = Map.groupBy(detached, ({ sourceVmid, buildId }) => `${sourceVmid} ${buildId}`);
  const baseReplicas = listBaseReplicas(templates);
  const namesakes = [
    ...originals.map((row) => describeOriginal(row, bySource.get(row.vmid) ?? [], cluster)),
    ...[...byBuild.values()].flatMap(
      (replicas) => describeAbsentOriginal(replicas, cluster, baseReplicas) ?? [],
    ),
    ...deleted.map((row) => ({
      ...toCandidate(row, policy),
      ...describeReplicas(row, [], cluster),
      node: row.node,
      missing: 'WAITING' as const,
    })),
  ];
  return namesakes.map((item) => (item.missing === 'WAITING' ? addRebuild(item, cluster) : item));
}

/** The record of a deleted original has its rebuild. For one in another cluster, the profile of its link copy has it. */
function addRebuild(
  item: RecordedNamesake,
  { deleted = [], nodes, policy }: ClusterSnapshot,
): RecordedNamesake {
  const record = deleted.find(({ vmid, name }) => vmid === item.vmid && name === item.name);
  const row = item.clusterId === undefined ? record : item.row;
  const guest = row?.profile.rebuildGuest;
  if (!row || !guest) return item;
  const isShared = row.onSharedStorage === true && policy.sharedStorage === 'skip';
  const served = isShared
    ? nodes.map(({ name }) => name)
    : [row, ...item.replicas].flatMap(({ node }) => node ?? []);
  return { ...item, rebuild: { ...guest, nodes: served } };
}

function describeOriginal(
  row: Original,
  replicas: readonly SnapshotTemplate[],
  cluster: ClusterSnapshot,
): RecordedNamesake {
  const { policy, missing, imported, sameBuildSince } = cluster;
  const facts = describeReplicas(row, replicas, cluster);
  const isLinkCopy = getTemplateRole(row) === 'link-copy';
  const isShared = row.onSharedStorage === true && policy.sharedStorage === 'skip';
  return {
    ...toCandidate(row, policy),
    ...facts,
    row,
    // A link copy may have another name than its original (see `link-names.ts`).
    name: row.name,
    node: isLinkCopy || isAdoptedOriginal(row) ? null : row.node,
    missing: missing?.get(row.id),
    isImported: imported?.has(row.id),
    sameBuildSince: sameBuildSince?.get(row.id),
    hasReplicas: facts.hasReplicas || isLinkCopy || isShared,
    // An adopted original holds the name itself, because an administrator chose it from the replicas.
    holdsName:
      facts.holdsName ||
      (isAdoptedOriginal(row) && !facts.hasYielded) ||
      (isLinkCopy && hadNameFirst(row, cluster)),
    hasYielded: facts.hasYielded || (isLinkCopy && hasYieldedName(getProxmoxName(row), row.name)),
  };
}

/**
 * Returns whether a link copy has its regular name, and no template that was recorded earlier has that name. Having the
 * name is not enough, because a new link copy gets it even if it is taken.
 */
function hadNameFirst({ id, name, kind, assignedName }: Original, { templates }: ClusterSnapshot): boolean {
  const isEarlier = (other: SnapshotTemplate) =>
    other.id < id && other.kind === kind && stripReplicaSuffix(getProxmoxName(other)) === name;
  return assignedName === null && !templates.some(isEarlier);
}

/** Describes an original that is missing, or that a new database has not recorded because its node is off. */
function describeAbsentOriginal(
  replicas: readonly SnapshotTemplate[],
  cluster: ClusterSnapshot,
  baseReplicas: readonly SnapshotTemplate[],
): RecordedNamesake | undefined {
  const [first] = replicas;
  if (!first) return undefined;
  const profile = cluster.profiles?.get(first.id) ?? readLostProfile(first);
  return {
    ...profile,
    ...toCandidateFacts(first.integrity),
    ...describeReplicas(profile, replicas, cluster),
    ...(baseReplicas.includes(first) && { holdsName: false }),
    isSelected: false,
    node: null,
    missing: cluster.missing?.get(first.id),
  };
}

/**
 * Summarizes the names of an original's replicas. A replica counts by its regular name, because it gets that name back
 * after a repair. An orphan is never repaired, so it counts by its name in Proxmox.
 */
function describeReplicas(
  { name, vmid }: Pick<TemplateProfile, 'name' | 'vmid'>,
  replicas: readonly SnapshotTemplate[],
  { policy }: ClusterSnapshot,
) {
  const nameHolders = replicas.filter((replica) => {
    const own = replica.state === 'ORPHANED' ? getProxmoxName(replica) : replica.name;
    const parts = { name, vmid, node: replica.node ?? '' };
    return stripReplicaSuffix(own) === name || own === formatReplicaName(policy.namePattern, parts);
  });
  const present = replicas.filter(({ state }) => state === 'PRESENT');
  return {
    replicas,
    nameHolders,
    hasReplicas: replicas.some(({ state }) => state !== 'OUTDATED'),
    holdsName: nameHolders.length > 0,
    hasYielded: present.some((replica) => hasYieldedName(replica.name, name)),
  };
}

/**
 * Finds the copies that must yield a shared name (see `mustYield`).
 *
 * @returns `yieldingNodes`, which maps an original's VMID to the nodes on which its existing and future replicas must
 *   yield, and `yieldingIds`, the IDs of the orphans and link copies that must yield.
 */
export function findYieldingCopies(
  sharedNames: readonly SharedName[],
  originals: readonly { vmid: number; placements: readonly NodePlacement[] }[],
) {
  const placements = new Map(originals.map((original) => [original.vmid, original.placements]));
  const findPlacement: FindPlacement = (vmid, node) =>
    placements.get(vmid ?? 0)?.find((placement) => placement.node === node);
  const yieldingNodes = new Map<number, string[]>();
  const yieldingIds = new Set<number>();
  for (const shared of sharedNames)
    for (const namesake of shared.namesakes) {
      const { row, replicas } = namesake;
      const yields = ({ node }: { node: string | null }) =>
        mustYield(namesake, node, { ...shared, findPlacement });
      if (row)
        yieldingNodes.set(
          row.vmid,
          (placements.get(row.vmid) ?? []).filter(yields).map(({ node }) => node),
        );
      const copies = row ? [row] : replicas.filter(({ name }) => !hasYieldedName(name, shared.name));
      for (const { id } of copies.filter(yields)) yieldingIds.add(id);
    }
  return { yieldingNodes, yieldingIds };
}

type FindPlacement = (vmid: number | undefined, node: string | null) => NodePlacement | undefined;

/**
 * Returns whether an original's copies on a node must yield a shared name. Within a pool, a copy that has the name
 * keeps it until the node has the current image under that name, or that image is held up.
 */
function mustYield(
  { row, standing, replicas, nameHolders }: SharedName['namesakes'][number],
  node: string | null,
  { current, namesakes, findPlacement }: SharedName & { findPlacement: FindPlacement },
): boolean {
  const isOnNode = (template: SnapshotTemplate | undefined) => template?.node === node;
  const hasName = nameHolders.some(isOnNode) || (isOnNode(row) && row?.assignedName === null);
  const holder = namesakes.find((other) => {
    const placement = findPlacement(other.row?.vmid, node);
    if (other.standing !== 'CURRENT' || !placement?.isUsable || placement.servedBy !== undefined)
      return false;
    return placement.original || placement.status === 'SHARED' || other.nameHolders.some(isOnNode);
  });
  if (standing === 'OTHER_POOL') return true;
  if (standing === 'DISPLACED' && current?.rebuild?.nodes.includes(node ?? '')) return true;
  const currentPlacements = namesakes.flatMap((other) =>
    other.standing === 'CURRENT' ? (findPlacement(other.row?.vmid, node) ?? []) : [],
  );
  if (standing === 'DISPLACED' && isCurrentImageHeldUp(current, currentPlacements)) return true;
  if (standing === 'DISPLACED' || standing === 'CONTESTED') return !hasName || holder !== undefined;
  // If a node has replicas of several merged originals, only the replica that the node uses gets the name.
  const isSpare = replicas.some(isOnNode) && findPlacement(row?.vmid, node)?.servedBy !== undefined;
  return isSpare && (!hasName || holder?.nameHolders.some(isOnNode) === true);
}
