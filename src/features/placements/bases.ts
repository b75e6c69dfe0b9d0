/**
 * A base that is registered with `replicate: true` has a standing order: until its class is deleted, replication keeps
 * its content and settings on the class's nodes. These pure rules say where.
 *
 * Such a base uses the planner and the steps of originals, under a policy of its own. It takes no part in their names,
 * families, links or previous images.
 */
import { areShared } from '../../inventory/shared-storage.ts';
import { compareStrings } from '../../lib/compare.ts';
import type { GuestKind } from '../../proxmox/guests/address.ts';
import { diskContent } from '../../proxmox/storage-types.ts';
import type { BaseOrder } from './base-orders.ts';
import { defaultPolicy, type ReplicationPolicy } from './policy/policy.ts';
import { formatReplicaName, type NameParts } from './policy/replica-name.ts';
import { findNodeExclusion, getTargetStorage } from './policy/selection.ts';
import {
  findRequirement,
  type RequiredOriginal,
  type Requirement,
  type RequirementContext,
} from './requirements.ts';

interface PolicyFacts {
  readonly kind: GuestKind;
  /** The enabled storages of all nodes. */
  readonly storages: readonly { readonly name: string; readonly content: readonly string[] }[];
}

/**
 * Returns the policy for the copies of a base. The cluster's policy supplies the nodes, storage and VMID range that the
 * class does not name. It also supplies the storage if the class's is gone or accepts no such disks any more.
 */
export function getBasePolicy(
  cluster: ReplicationPolicy,
  { nodes, storage, pool, vmidRange, allowFullClones }: BaseOrder,
  { kind, storages }: PolicyFacts,
): ReplicationPolicy {
  const usable = storages.find(
    ({ name, content }) => name === storage && content.includes(diskContent[kind]),
  );
  return {
    ...cluster,
    mode: 'ALL_NODES',
    templates: defaultPolicy.templates,
    nodes: nodes.length > 0 ? { include: [...nodes], exclude: [] } : cluster.nodes,
    storage: usable ? { '*': usable.name } : cluster.storage,
    vmidRange: vmidRange ?? cluster.vmidRange,
    pool,
    tags: undefined,
    fullCloneOnly: allowFullClones ? 'replicate' : cluster.fullCloneOnly,
    sharedStorage: 'skip',
    sameName: 'separate',
    outdated: 'replace',
    orphans: 'keep',
  };
}

/** Returns the name pattern of a base's copies, which avoids the names by which tools select other templates. */
export function chooseCopyNamePattern(base: NameParts, taken: ReadonlySet<string>): string {
  let suffix = 'replica';
  for (let left = taken.size; left > 0 && taken.has(formatReplicaName(`<name>-${suffix}`, base)); left -= 1)
    suffix = `class-${suffix}`;
  return `<name>-${suffix}`;
}

export interface BaseContext extends Pick<
  RequirementContext,
  'policy' | 'findStorage' | 'isOnline' | 'hasReplica'
> {
  /** The names of the cluster's nodes. */
  readonly nodes: readonly string[];
  /** The copies that have the base's disks and settings, sorted by VMID. */
  readonly currentCopies: readonly Pick<RequiredOriginal, 'node' | 'storages'>[];
}

interface BaseRequirement extends Requirement {
  /** The other node whose copy serves this one through shared storage, or will once it is made. */
  readonly sharingNode?: string;
}

/** Decides whether a node needs a copy of a base, under the base's policy. One on shared storage serves all nodes. */
export function findBaseRequirement(
  base: RequiredOriginal,
  node: string,
  context: BaseContext,
): BaseRequirement {
  const requirement = findRequirement({ ...base, isClassBase: false }, node, {
    ...context,
    isRequested: () => true,
    hasYielded: () => false,
    isBlocked: () => false,
    sameNames: [],
  });
  if (requirement.exclusion?.code === 'EXCLUDED_NODE')
    return {
      ...requirement,
      exclusion: { code: 'EXCLUDED_NODE', message: `The class does not use node ${node}` },
    };
  if (requirement.exclusion || node === base.node) return requirement;
  const sharingNode = findSharingNode(base, node, context);
  if (sharingNode === undefined || sharingNode === node) return requirement;
  const message = `Node ${node} uses the copy of template ${base.vmid} on node ${sharingNode}, through shared storage`;
  return { ...requirement, exclusion: { code: 'SHARED_STORAGE', message }, sharingNode };
}

/** Returns the node that has a shared copy that `node` can use, or that gets it if its target storage is shared. */
function findSharingNode(base: RequiredOriginal, node: string, context: BaseContext): string | undefined {
  const { policy, nodes, currentCopies, findStorage, isOnline, hasReplica } = context;
  const existing = currentCopies.find(({ storages }) =>
    areShared(storages, (name) => findStorage(node, name)),
  );
  if (existing?.node) return existing.node;
  const target = getTargetStorage(policy, node);
  if (target === undefined || !findStorage(node, target)?.shared) return undefined;
  const candidates = nodes
    .filter((other) => other !== base.node && isOnline(other) && !findNodeExclusion(policy, other))
    .filter((other) => getTargetStorage(policy, other) === target && findStorage(other, target)?.active)
    // A node with a local copy gets no second one.
    .filter((other) => !currentCopies.some((copy) => copy.node === other))
    .sort(compareStrings);
  // An outdated copy is updated or replaced where it is.
  return candidates.find((other) => hasReplica(base.vmid, other)) ?? candidates[0];
}
