/** Applies the rules of `bases.ts` to a snapshot: the placements of each base with a standing order. It is pure. */
import { findCloneBlocker } from '../../inventory/cloneable.ts';
import { readProfile } from '../../inventory/lineage/profile.ts';
import { getBuildKey } from '../../inventory/revocations.ts';
import { readCloneStorages } from '../../inventory/shared-storage.ts';
import { fromRowKind } from '../../inventory/template-rows.ts';
import { splitNames } from '../../proxmox/lenient-schemas.ts';
import type { BaseOrder } from './base-orders.ts';
import { findBaseRequirement, getBasePolicy, type BaseContext } from './bases.ts';
import type { Blocker } from './blockers.ts';
import { createDueFinder } from './due-work.ts';
import { computeNames, type DesiredName, type NamedGuest } from './names.ts';
import { computePlacement, type NodePlacement } from './placement.ts';
import type { ReplicationPolicy } from './policy/policy.ts';
import { classifyReplicas, isUpToDate } from './replica-classes.ts';
import { findFailure, type FailedAttempt } from './retries.ts';
import type { Catalog, ClusterSnapshot, SnapshotTemplate } from './snapshot.ts';
import { selectOwnSteps } from './steps.ts';

/** A class base with a standing order. */
export interface EvaluatedBase extends SnapshotTemplate {
  readonly isRevoked: boolean;
  /** See `getBasePolicy`. */
  readonly policy: ReplicationPolicy;
  /** One for each node, sorted by node name. */
  readonly placements: readonly NodePlacement[];
  /** Its copies and updates whose latest attempt has failed. */
  readonly failures: readonly FailedAttempt[];
  /** Its current and outdated copies, without the orphans. */
  readonly copies: readonly SnapshotTemplate[];
  /** The copies that are surplus or have been replaced (see `classifyReplicas`). */
  readonly unneeded: readonly SnapshotTemplate[];
}

interface BaseFacts extends Pick<Catalog, 'revoked'> {
  readonly blockers: readonly Blocker[];
}

/** Evaluates the bases with a standing order, in the order of the snapshot's templates. */
export function evaluateBases(cluster: ClusterSnapshot, facts: BaseFacts): EvaluatedBase[] {
  const copies = cluster.templates.filter(({ isBaseCopy, state }) => isBaseCopy && state !== 'ORPHANED');
  return cluster.templates.flatMap((row) => {
    const order = row.replicate ? cluster.baseOrders?.get(row.classId ?? 0) : undefined;
    return order ? evaluateBase({ ...row, copies: listCopies(row, copies) }, order, cluster, facts) : [];
  });
}

/** Returns the base with a standing order of which a template is a current or outdated copy. */
export function findOrderedBase(
  copy: Pick<SnapshotTemplate, 'vmid'>,
  cluster: { readonly bases: readonly EvaluatedBase[] } | undefined,
): EvaluatedBase | undefined {
  return cluster?.bases.find(({ copies }) => copies.some(({ vmid }) => vmid === copy.vmid));
}

/** Lists the nodes that need a base, but have neither it nor a usable copy. */
export function listBaseGaps({ placements }: EvaluatedBase): string[] {
  return placements.flatMap(({ node, required, isUsable }) => (required && !isUsable ? node : []));
}

/** Includes the copies of copies, which the legacy application made. */
function listCopies(source: SnapshotTemplate, copies: readonly SnapshotTemplate[]): SnapshotTemplate[] {
  return copies
    .filter(({ sourceVmid, classId }) => sourceVmid === source.vmid && classId === source.classId)
    .flatMap((copy) => [copy, ...listCopies(copy, copies)])
    .sort((a, b) => a.vmid - b.vmid);
}

type BaseWithCopies = SnapshotTemplate & Pick<EvaluatedBase, 'copies'>;

function evaluateBase(
  row: BaseWithCopies,
  order: BaseOrder,
  cluster: ClusterSnapshot,
  { revoked, blockers }: BaseFacts,
): EvaluatedBase {
  const { id, vmid, copies } = row;
  const base = { ...row, isRevoked: revoked.has(getBuildKey(row)) };
  const { steps, failures } = selectOwnSteps(base, cluster);
  const context = createContext(base, order, { ...cluster, steps });
  const findDue = cluster.isAvailable ? createDueFinder(cluster) : undefined;
  const required = {
    ...base,
    tags: [],
    pool: undefined,
    profile: readProfile(base),
    isClassBase: true,
    storages: readCloneStorages(base),
    withdrawal: base.isRevoked ? ('REVOKED' as const) : undefined,
  };
  const results = cluster.nodes.map((node) => {
    const requirement = findBaseRequirement(required, node.name, context);
    const placement = computePlacement({
      original: base,
      isShared: base.onSharedStorage === true && context.isOnline(base.node),
      node,
      availability: cluster,
      requirement,
      outdated: context.policy.outdated,
      replicas: copies.filter((copy) => copy.node === node.name),
      step: steps.find(({ targetNode }) => targetNode === node.name),
      failure: findFailure(failures, { kind: 'REPLICA', sourceVmid: vmid, node: node.name }),
      findDue: () => findDue?.({ vmid, node: node.name }, failures),
      blocker: blockers.find(
        (item) => item.subject === 'replicas' && item.templateId === id && item.node === node.name,
      ),
    });
    // A node that the class has left keeps its copy, but is not owed a current one.
    const isLeft = requirement.exclusion?.code === 'EXCLUDED_NODE' && placement.missingReplica !== undefined;
    return {
      placement: isLeft ? { ...placement, required: false } : placement,
      sharingNode: requirement.sharingNode,
    };
  });
  const placements = results.map(({ placement, sharingNode }) => {
    const shared = results.find((other) => other.placement.node === sharingNode)?.placement;
    return shared && !placement.isUsable ? followSharedCopy(placement, shared, copies, cluster) : placement;
  });
  const unneeded = placements.flatMap((placement) => listUnneededCopies(base, placement));
  return { ...base, policy: context.policy, placements, failures, unneeded };
}

function createContext(
  { kind, copies }: BaseWithCopies,
  order: BaseOrder,
  cluster: ClusterSnapshot,
): BaseContext {
  const { nodes, steps } = cluster;
  const storages = cluster.storages
    .filter(({ enabled }) => enabled)
    .map((storage) => ({ ...storage, content: splitNames(storage.content ?? '') }));
  return {
    policy: getBasePolicy(cluster.policy, order, { kind: fromRowKind(kind), storages }),
    nodes: nodes.map(({ name }) => name),
    currentCopies: copies
      .filter(isUpToDate)
      .map((copy) => ({ node: copy.node, storages: readCloneStorages(copy) })),
    findStorage: (node, name) => storages.find((storage) => storage.node === node && storage.name === name),
    isOnline: (node) => nodes.some(({ name, state }) => name === node && state === 'ONLINE'),
    hasReplica: (_vmid, node) =>
      copies.some((copy) => copy.node === node) ||
      steps.some(({ targetNode, phase }) => targetNode === node && phase !== 'FAILED'),
  };
}

/** A node that uses another node's shared copy can clone the base once that copy exists, and shows its status until then. */
function followSharedCopy(
  placement: NodePlacement,
  shared: NodePlacement,
  copies: readonly SnapshotTemplate[],
  cluster: ClusterSnapshot,
): NodePlacement {
  const copy = copies.find(({ id }) => id === shared.templateId);
  if (!copy || !shared.isUsable) {
    const { status, reasonCode, reason, startsAt, isImminent } = shared;
    return { ...placement, status, reasonCode, reason, startsAt, isImminent };
  }
  const cloneBlocker = findCloneBlocker(copy, placement.node, cluster);
  const cloneable = shared.cloneable && !cloneBlocker && placement.nodeState === 'ONLINE';
  return { ...placement, isUsable: true, cloneBlocker, cloneable };
}

function listUnneededCopies(
  base: BaseWithCopies,
  { node, exclusion, isUsable }: NodePlacement,
): SnapshotTemplate[] {
  const { surplus, replaced } = classifyReplicas(
    base.copies.filter((copy) => copy.node === node),
    {
      integrity: base.integrity,
      hasOriginal: base.node === node && !base.hasStaleBase,
      reachesSharedOriginal: exclusion?.code === 'SHARED_STORAGE' && isUsable,
      demand: undefined,
      aliasHolders: undefined,
    },
  );
  return [...surplus, ...replaced];
}

/**
 * Derives the names of the copies that Template Hub made of a base, by template ID. Like a replica, a copy that must
 * not be cloned gives up its name. So does an orphan of the class, once a current copy has the same name. The copies
 * are named apart from all other templates, so that they never affect an original's name.
 *
 * @param updating - The IDs of the copies whose update or replacement is running or about to start.
 */
export function nameBaseCopies(
  base: EvaluatedBase,
  { templates, isReplicating }: ClusterSnapshot,
  updating: ReadonlySet<number>,
): [number, DesiredName][] {
  const currentNames = new Set(base.copies.filter(isUpToDate).map(({ name }) => name));
  const displaced = templates
    .filter(
      ({ isBaseCopy, classId, state }) => isBaseCopy && classId === base.classId && state === 'ORPHANED',
    )
    .filter(({ name }) => currentNames.has(name))
    .map((orphan) => ({ ...orphan, state: 'OUTDATED' as const }));
  const guests = [...base.copies, ...displaced].flatMap((row): (NamedGuest & { id: number })[] => {
    const { id, node, generation, sourceGeneration } = row;
    if (node === null || generation === null || sourceGeneration === null) return [];
    const isUpdating = updating.has(id);
    return [{ ...row, node, creator: 'hub', isRevoked: false, aliases: [], isRecorded: true, isUpdating }];
  });
  const none = new Set<string>();
  const names = computeNames(guests, {
    reserved: none,
    activeAliases: none,
    isShared: () => false,
    isReplicating,
  });
  return guests.flatMap(({ id, vmid, assignedName }) => {
    const desired = names.get(vmid);
    return desired && (desired.assigned ?? assignedName) !== null ? [[id, desired]] : [];
  });
}
