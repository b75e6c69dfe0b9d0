/**
 * Evaluates a snapshot of a cluster: derives which templates each node needs, which it has, and what they should be
 * named. `index.ts` gives an overview of the rules. Everything here is pure.
 */
import { getTemplateRole } from '../../domain/template-role.ts';
import { stagingStorage } from '../../guests/index.ts';
import { hasYieldedName } from '../../inventory/assigned-name.ts';
import { listInactiveStorages, type Availability } from '../../inventory/cloneable.ts';
import { readProfile, type TemplateProfile } from '../../inventory/lineage/profile.ts';
import { getBuildKey } from '../../inventory/revocations.ts';
import { readCloneStorages } from '../../inventory/shared-storage.ts';
import { compareStrings } from '../../lib/compare.ts';
import { splitNames } from '../../proxmox/lenient-schemas.ts';
import type { AbandonedBuild } from './abandoned.ts';
import { latestChannel, type AliasDemand } from './aliases/alias.ts';
import { findAliasDemand, listClusterAliases, type ClusterAlias } from './aliases/rules.ts';
import { listDisputedChannels, type DisputedChannel } from './aliases/unconfirmed.ts';
import { listCurrentBlockers, type Blocker } from './blockers.ts';
import { createDueFinder } from './due-work.ts';
import { evaluateBases, nameBaseCopies, type EvaluatedBase } from './evaluate-bases.ts';
import { evaluateNames, type NameEvaluation } from './evaluate-names.ts';
import { indexNameUses, type NameUse } from './name-uses.ts';
import { findCreator } from './names.ts';
import { listCopiesAwaitingLock } from './older-images.ts';
import { listUpdatingCopies } from './placement-lists.ts';
import { computePlacement, expectsReplica, type NodePlacement } from './placement.ts';
import { findNodeExclusion } from './policy/selection.ts';
import { findUnknownPolicyNames } from './policy/validation.ts';
import { canReplaceReplica, classifyReplicas } from './replica-classes.ts';
import {
  findRequirement,
  findSupersedingVersion,
  findPrecedingVersion,
  type RequiredOriginal,
} from './requirements.ts';
import { findFailure, type FailedAttempt } from './retries.ts';
import { groupSameNames, toSelectable } from './same-names.ts';
import { isInScope, listNamedVmids } from './scope.ts';
import { findYieldingCopies, groupNamesakes, listBaseReplicas, type SharedName } from './shared-names.ts';
import type {
  Catalog,
  ClusterSnapshot,
  SnapshotFamily,
  SnapshotTemplate,
  SnapshotVersion,
} from './snapshot.ts';
import { selectOwnSteps } from './steps.ts';

/** An original, a link copy or a class base template. */
export interface EvaluatedOriginal extends SnapshotTemplate {
  readonly profile: TemplateProfile;
  readonly isRevoked: boolean;
  readonly withdrawal: RequiredOriginal['withdrawal'];
  readonly standing?: RequiredOriginal['standing'];
  /** The cloud image family that builds it in this cluster, if any. */
  readonly builtBy: string | undefined;
  /**
   * Set if `latest` has moved to a newer version and no channel points to the original's: that newer version's ID.
   */
  readonly supersededBy: number | undefined;
  /** Set while `latest` still points to an older version than the original's: that older version's ID. */
  readonly precededBy?: number;
  /** Undefined if aliases have no bearing on the original's replicas. */
  readonly demand: AliasDemand | undefined;
  /** The VMIDs of the other originals that have its name and can stand in for it (see `groupSameNames`). */
  readonly sameNames: readonly number[];
  /** The VMIDs of the other originals that count as the same template as this one under `sameName: merge`. */
  readonly mergedWith: readonly number[];
  /** One for each node, sorted by node name. */
  readonly placements: readonly NodePlacement[];
  /** The copies, updates and transfers of this original whose latest attempt has failed. See `findRetryTime`. */
  readonly failures: readonly FailedAttempt[];
  /** The IDs of the clusters to which an unfinished step is transferring this original. */
  readonly transfersTo: readonly string[];
}

export interface ClusterEvaluation
  extends
    NameEvaluation,
    Pick<
      ClusterSnapshot,
      | 'id'
      | 'policy'
      | 'trust'
      | 'isAvailable'
      | 'nodes'
      | 'isReplicating'
      | 'isPaused'
      | 'newWork'
      | 'dueWork'
      | 'changesAt'
      | 'firstScanAt'
    > {
  /** The IDs of the outdated replicas and link copies whose update or replacement is running or about to start. */
  readonly updating: ReadonlySet<number>;
  /** The names of the storages on any node, sorted. */
  readonly storageNames: readonly string[];
  /** The content types of the staging storage, if the cluster has one. */
  readonly stagingContent?: readonly string[];
  /** The inactive storages that hold templates, sorted by name and node. */
  readonly inactiveStorages: Availability['storages'];
  /** Sorted by VMID, like the other lists of templates. */
  readonly originals: readonly EvaluatedOriginal[];
  /** The class bases with a standing order. They are not among the `originals`. */
  readonly bases: readonly EvaluatedBase[];
  /** The originals and copies that a removed family built, by VMID. */
  readonly abandoned: ReadonlyMap<number, AbandonedBuild>;
  /** The replicas that have their original's current image. */
  readonly currentReplicas: readonly SnapshotTemplate[];
  /** The replicas whose original is gone, without class bases and their copies. */
  readonly orphans: readonly SnapshotTemplate[];
  /** See `listBaseReplicas`. */
  readonly baseReplicas: readonly SnapshotTemplate[];
  /** The replicas that are kept after a rebuild, so that it can be undone. */
  readonly previousImages: readonly SnapshotTemplate[];
  /**
   * The replicas that have a `versionId` of their own. A replica normally takes its version from its original, but
   * these represent a version whose original was deleted or rebuilt.
   */
  readonly carriers: readonly SnapshotTemplate[];
  /** The VMIDs of the orphans whose version is retired. */
  readonly retiredOrphans: ReadonlySet<number>;
  /** The up-to-date replicas that their nodes do not need (see `classifyReplicas`). */
  readonly surplus: readonly SnapshotTemplate[];
  /** The outdated replicas whose nodes already have the new template. */
  readonly replaced: readonly SnapshotTemplate[];
  readonly sharedNames: readonly SharedName[];
  readonly nameUses: ReadonlyMap<string, readonly NameUse[]>;
  /** The nodes on which an original's replicas yield their name, by its VMID (see `mustYield`). */
  readonly yieldingNodes: ReadonlyMap<number, readonly string[]>;
  readonly aliases: readonly ClusterAlias[];
  /** The new value for the cluster's `usedAliases` column. Undefined unless an alias is used for the first time. */
  readonly newUsedAliases: readonly string[] | undefined;
  /**
   * The channels, other than `latest`, on which Proxmox and the database disagree (see `aliases/unconfirmed.ts`). Their
   * aliases and tags are not moved until someone promotes a version.
   */
  readonly unconfirmed: readonly DisputedChannel[];
  /**
   * The IDs of the builds that have the alias of `latest` in Proxmox, if the database disagrees because it was lost
   * or restored. The families feature uses them to resume `latest` where it was.
   */
  readonly formerLatest: readonly string[];
  /** The stored blockers that are still valid. */
  readonly blockers: readonly Blocker[];
  /** Whether any blocker of a copy or removal is stored, valid or not, so that a scan must refresh it. */
  readonly hasStoredBlockers: boolean;
  /** Warnings about names in the policy that the cluster does not have. */
  readonly policyWarnings: readonly string[];
}

/** The evaluation of the clusters that a caller may see. */
export interface Evaluation extends Catalog {
  /** Sorted by ID. */
  readonly clusters: readonly ClusterEvaluation[];
}

/** Derives the placements and names of a cluster. */
export function evaluateCluster(unsorted: ClusterSnapshot, catalog: Catalog): ClusterEvaluation {
  const cluster = sortSnapshot(unsorted);
  const { id, policy, nodes, templates, usedAliases } = cluster;
  const disputed = listDisputedChannels(cluster, catalog);
  const unconfirmed = disputed.filter(({ channel }) => channel !== latestChannel);
  const aliases = listClusterAliases(cluster, catalog, unconfirmed);
  const blockers = listCurrentBlockers(cluster.blockers, templates, policy).sort((a, b) =>
    compareStrings(`${a.vmid} ${a.node} ${a.message}`, `${b.vmid} ${b.node} ${b.message}`),
  );
  // An orphaned replica is unrelated to an original that has reused its source's VMID.
  const replicas = Map.groupBy(
    templates.filter(({ isReplica, state }) => isReplica && state !== 'ORPHANED'),
    ({ sourceVmid, node, isClassTemplate }) => `${sourceVmid} ${node} ${isClassTemplate}`,
  );
  const abandoned = listAbandonedTemplates(templates, catalog);
  const described = describeOriginals(cluster, catalog, { abandoned, aliases });
  const allNames = groupNamesakes(
    cluster,
    described.map(({ row }) => row),
  );
  const sharedNames = allNames.filter(({ isShared }) => isShared);
  const originals = evaluateOriginals(cluster, described, { sharedNames, blockers, replicas });
  const used = new Set([
    ...usedAliases,
    ...aliases.flatMap(({ pattern, isUsed }) => (isUsed ? pattern : [])),
  ]);
  const bases = evaluateBases(cluster, { revoked: catalog.revoked, blockers });
  const updating = listUpdatingCopies(cluster, [...originals, ...bases], catalog.links);
  const keepingNames = updating.difference(new Set(listCopiesAwaitingLock([...originals, ...bases])));
  const yields = findYieldingCopies(sharedNames, originals);
  const names = evaluateNames(cluster, catalog, { aliases, originals, updating: keepingNames, ...yields });
  const orphans = templates.filter(({ state, isClassTemplate }) => state === 'ORPHANED' && !isClassTemplate);
  const enabledStorages = cluster.storages.filter(({ enabled }) => enabled);
  const storageNames = [...new Set(enabledStorages.map(({ name }) => name))].sort();
  const staging = enabledStorages.find(({ name }) => name === stagingStorage);
  return {
    id,
    storageNames,
    stagingContent: staging && splitNames(staging.content ?? ''),
    inactiveStorages: listInactiveStorages(cluster).filter((storage) => holdsTemplates(storage, cluster)),
    policy,
    trust: cluster.trust,
    isAvailable: cluster.isAvailable,
    nodes,
    isReplicating: cluster.isReplicating,
    isPaused: cluster.isPaused,
    newWork: cluster.newWork,
    dueWork: cluster.dueWork,
    updating,
    originals,
    bases,
    abandoned,
    currentReplicas: templates.filter((row) => getTemplateRole(row) === 'replica' && row.state === 'PRESENT'),
    orphans,
    baseReplicas: listBaseReplicas(templates),
    previousImages: templates.filter(({ state }) => state === 'PREVIOUS'),
    retiredOrphans: listRetiredOrphans(orphans, catalog),
    carriers: templates.filter(({ isReplica, versionId }) => isReplica && versionId !== null),
    ...listUnneededReplicas([...replicas.values()], originals, { ...cluster, ...names }),
    aliases,
    ...names,
    names: new Map([...names.names, ...bases.flatMap((base) => nameBaseCopies(base, cluster, keepingNames))]),
    sharedNames,
    nameUses: indexNameUses(allNames, templates, names.names),
    yieldingNodes: yields.yieldingNodes,
    firstScanAt: cluster.firstScanAt,
    changesAt: cluster.changesAt ?? Infinity,
    newUsedAliases: used.size > usedAliases.length ? [...used].sort() : undefined,
    unconfirmed,
    formerLatest: disputed.flatMap(({ channel, claims }) =>
      channel === latestChannel ? claims.map(({ build }) => build) : [],
    ),
    blockers,
    hasStoredBlockers: cluster.blockers.some(({ subject }) => subject !== 'link'),
    policyWarnings: findUnknownPolicyNames(policy, {
      nodes: nodes.map(({ name }) => name),
      storages: storageNames,
      templates: originals,
    }),
  };
}

function listAbandonedTemplates(
  templates: readonly SnapshotTemplate[],
  catalog: Catalog,
): Map<number, AbandonedBuild> {
  return new Map(
    templates.flatMap((row) => {
      const build = catalog.abandoned.get(row.buildId ?? '');
      return build && findCreator(row, catalog.built) === 'hub' ? [[row.vmid, build]] : [];
    }),
  );
}

function sortSnapshot(unsorted: ClusterSnapshot): ClusterSnapshot {
  return {
    ...unsorted,
    nodes: unsorted.nodes.toSorted((a, b) => compareStrings(a.name, b.name)),
    storages: unsorted.storages.toSorted(
      (a, b) => compareStrings(a.name, b.name) || compareStrings(a.node, b.node),
    ),
    templates: unsorted.templates.toSorted((a, b) => a.vmid - b.vmid || a.id - b.id),
  };
}

/**
 * Lists the nodes that would need a version if the version had not been revoked or lost its original.
 *
 * If the cluster has no original of the version, only the policy's node selection is applied. The template
 * selection cannot be applied, because it matches the original's name, tags and pool, which replicas do not keep.
 */
export function listExpectingNodes(
  { originals, nodes, policy }: ClusterEvaluation,
  versionId: number,
): string[] {
  const placements = originals.flatMap((row) => (row.versionId === versionId ? row.placements : []));
  if (placements.length === 0)
    return nodes.flatMap(({ name }) => (findNodeExclusion(policy, name) ? [] : name));
  return placements
    .filter(({ status, exclusion }) => status !== 'EXCLUDED' || exclusion?.code === 'VERSION_REVOKED')
    .map(({ node }) => node);
}

/**
 * Returns whether a node needs a storage to clone some template. That is so if one of the node's own templates uses
 * the storage, or if the storage is shared, any template uses it, and the policy selects the node.
 *
 * A template whose disk is missing does not count, because its storage may have been removed permanently.
 */
function holdsTemplates(
  { node, name, shared, enabled }: Availability['storages'][number],
  { templates, policy }: ClusterSnapshot,
): boolean {
  const servesOthers = shared && enabled && !findNodeExclusion(policy, node);
  return templates.some(
    (row) =>
      (row.node === node || servesOthers) &&
      row.integrity !== 'DISK_MISSING' &&
      readCloneStorages(row).includes(name),
  );
}

function createRequirementContext(
  { policy, nodes, storages, steps, firstScanAt, request }: ClusterSnapshot,
  replicas: ReadonlyMap<string, readonly SnapshotTemplate[]>,
) {
  const storageMap = new Map(
    storages.filter(({ enabled }) => enabled).map((storage) => [`${storage.node} ${storage.name}`, storage]),
  );
  const running = new Set(
    steps
      .filter(({ remoteClusterId, phase }) => !remoteClusterId && phase !== 'FAILED')
      .map(({ sourceVmid, targetNode }) => `${sourceVmid} ${targetNode}`),
  );
  return {
    policy,
    firstScanAt,
    findStorage: (node: string, name: string) => storageMap.get(`${node} ${name}`),
    isRequested: (vmid: number, node: string) => request !== undefined && isInScope(request, { vmid, node }),
    requestedVmids: listNamedVmids(request),
    isOnline: (node: string | null) => nodes.some(({ name, state }) => name === node && state === 'ONLINE'),
    hasReplica: (vmid: number, node: string) =>
      replicas.has(`${vmid} ${node} false`) || running.has(`${vmid} ${node}`),
  };
}

/** Adds to each original what follows from its family. */
function describeOriginals(
  cluster: ClusterSnapshot,
  { families, built, revoked }: Catalog,
  facts: Pick<ClusterEvaluation, 'abandoned' | 'aliases'>,
) {
  const releases = indexReleases(families);
  const rows = cluster.templates.filter(({ isReplica }) => !isReplica);
  return rows.map((stored) => {
    const release = releases.get(stored.versionId ?? 0);
    const profile = cluster.profiles?.get(stored.id) ?? readProfile(stored);
    const row = { ...stored, profile, isRevoked: revoked.has(getBuildKey(stored)) };
    const isRetired = release ? isOutOfUse(release) : facts.abandoned.has(row.vmid);
    const withdrawal = isRetired ? ('RETIRED' as const) : row.isRevoked ? ('REVOKED' as const) : undefined;
    const mayRename = findCreator(row, built) === 'hub';
    const demand = release && findAliasDemand(release, { aliases: facts.aliases, mayRename });
    return { row: { ...row, withdrawal, demand }, release };
  });
}

function evaluateOriginals(
  cluster: ClusterSnapshot,
  rows: ReturnType<typeof describeOriginals>,
  facts: Pick<ClusterEvaluation, 'sharedNames' | 'blockers'> & {
    replicas: ReadonlyMap<string, readonly SnapshotTemplate[]>;
  },
): EvaluatedOriginal[] {
  const { policy, nodes, steps, failures } = cluster;
  const stepMap = Map.groupBy(steps, ({ sourceVmid }) => sourceVmid);
  const failureMap = Map.groupBy(failures, ({ sourceVmid }) => sourceVmid);
  const copyBlockers = facts.blockers.filter(({ subject }) => subject === 'replicas');
  const blockerMap = new Map(copyBlockers.map((item) => [`${item.templateId} ${item.node}`, item]));
  const findDue = cluster.isAvailable ? createDueFinder(cluster) : undefined;
  const isBlocked = (vmid: number, node: string) =>
    copyBlockers.some((item) => item.kind === 'BLOCKED' && item.vmid === vmid && item.node === node);
  const context = { ...createRequirementContext(cluster, facts.replicas), isBlocked };
  const standings = new Map(
    facts.sharedNames.flatMap(({ namesakes }) => namesakes).map(({ row, standing }) => [row?.id, standing]),
  );
  const described = rows.map(({ row, release }) => {
    const original: RequiredOriginal = {
      ...toSelectable(row),
      isClassBase: getTemplateRole(row) === 'class-base',
      storages: readCloneStorages(row),
      standing: standings.get(row.id),
    };
    return { row, release, original };
  });
  const all = described.flatMap(({ original }) => (original.isClassBase ? [] : original));
  const listSameNames = groupSameNames(all, policy);
  return described.map(({ row, release, original }) => {
    const sameNames = listSameNames(original);
    const hasYielded = (vmid: number, node: string) =>
      facts.replicas.get(`${vmid} ${node} false`)?.some(({ name }) => hasYieldedName(name, row.name)) ??
      false;
    const ownContext = { ...context, sameNames, hasYielded };
    const { steps: ownSteps, failures: ownFailures } = selectOwnSteps(row, {
      steps: stepMap.get(row.vmid),
      failures: failureMap.get(row.vmid),
    });
    const placements = nodes.map((node) =>
      computePlacement({
        original: row,
        isShared: row.onSharedStorage === true && context.isOnline(row.node),
        node,
        availability: cluster,
        requirement: findRequirement(original, node.name, ownContext),
        outdated: policy.outdated,
        replicas: facts.replicas.get(`${row.vmid} ${node.name} ${row.isClassTemplate}`) ?? [],
        step: ownSteps.find(
          ({ targetNode, remoteClusterId }) => targetNode === node.name && !remoteClusterId,
        ),
        failure: findFailure(ownFailures, { kind: 'REPLICA', sourceVmid: row.vmid, node: node.name }),
        findDue: () => findDue?.({ vmid: row.vmid, node: node.name }, ownFailures),
        blocker: blockerMap.get(`${row.id} ${node.name}`),
      }),
    );
    return {
      ...row,
      builtBy: release?.family.buildCluster === row.clusterId ? release.family.name : undefined,
      supersededBy: release && findSupersedingVersion(release.version.id, release.family),
      precededBy: release && findPrecedingVersion(release.version.id, release.family),
      standing: original.standing,
      sameNames: sameNames.map(({ vmid }) => vmid),
      mergedWith: policy.sameName === 'merge' ? sameNames.map(({ vmid }) => vmid) : [],
      placements,
      failures: ownFailures,
      transfersTo: listTransferTargets(ownSteps),
    };
  });
}

/** Returns each version with its family, by version ID. */
function indexReleases(families: Catalog['families']) {
  return new Map(
    families.flatMap((family) =>
      family.versions.map((version) => [version.id, { family, version }] as const),
    ),
  );
}

function listTransferTargets(steps: ClusterSnapshot['steps']): string[] {
  return steps.flatMap(({ phase, remoteClusterId }) => (phase === 'FAILED' ? [] : (remoteClusterId ?? [])));
}

/** Returns whether a version is retired, and no channel has been moved to it since. */
function isOutOfUse({ family, version }: { family: SnapshotFamily; version: SnapshotVersion }): boolean {
  return version.isRetired && family.channels.every(({ versionId }) => versionId !== version.id);
}

function listRetiredOrphans(orphans: readonly SnapshotTemplate[], { families }: Catalog): Set<number> {
  if (orphans.length === 0) return new Set();
  const releases = indexReleases(families);
  return new Set(
    orphans.flatMap(({ vmid, versionId }) => {
      const release = releases.get(versionId ?? 0);
      return release && isOutOfUse(release) ? vmid : [];
    }),
  );
}

/**
 * Lists the up-to-date replicas that are surplus, and the outdated replicas that are no longer needed.
 *
 * @param groups - One array for each original and node, with the original's replicas on that node.
 */
function listUnneededReplicas(
  groups: readonly SnapshotTemplate[][],
  originals: readonly EvaluatedOriginal[],
  {
    policy,
    aliasHolders,
    isReplicating,
  }: Pick<ClusterEvaluation, 'policy' | 'aliasHolders' | 'isReplicating'>,
): Pick<ClusterEvaluation, 'surplus' | 'replaced'> {
  const byVmid = new Map(originals.map((original) => [original.vmid, original]));
  const surplus: SnapshotTemplate[] = [];
  const replaced: SnapshotTemplate[] = [];
  for (const group of groups) {
    const replicas = group.filter((row) => getTemplateRole(row) === 'replica' && row.classId === null);
    const { node, sourceVmid } = replicas[0] ?? {};
    const original = byVmid.get(sourceVmid ?? 0);
    if (original === undefined) continue;
    const hasOriginal = listReplacingOriginals(original, node, { byVmid, policy }).length > 0;
    const { integrity, demand, standing, placements } = original;
    const placement = placements.find((item) => item.node === node);
    const { servedBy, exclusion } = placement ?? {};
    const isServedByCopy = standing === 'CURRENT' && servedBy !== undefined;
    const classes = classifyReplicas(replicas, {
      integrity,
      demand,
      hasOriginal,
      isServedByCopy,
      expectsReplica: placement && expectsReplica(placement, isReplicating),
      reachesSharedOriginal: exclusion?.code === 'SHARED_STORAGE',
      aliasHolders,
    });
    surplus.push(...classes.surplus);
    replaced.push(...classes.replaced);
  }
  return { surplus, replaced };
}

/** Lists the originals on a node that make the replicas of `source` unnecessary (see `canReplaceReplica`). */
export function listReplacingOriginals<Item extends EvaluatedOriginal>(
  source: Item,
  node: string | null | undefined,
  { byVmid, policy }: { byVmid: ReadonlyMap<number, Item>; policy: ClusterEvaluation['policy'] },
): Item[] {
  return [source.vmid, ...source.mergedWith]
    .flatMap((vmid) => byVmid.get(vmid) ?? [])
    .filter((row) => row.node === node && canReplaceReplica(toSelectable(row), toSelectable(source), policy));
}
