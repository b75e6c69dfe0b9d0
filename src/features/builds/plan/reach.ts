/** Predicts which nodes can clone a template that is built on a particular storage. */
import type { Reason } from '../../../domain/reason.ts';
import {
  createSpaceLedger,
  findBlocker,
  findVersionBlocker,
  getStorageKey,
  listDestinations,
  type CopySource,
  type TargetCluster,
} from '../../../guests/index.ts';
import type { ObservedStorage } from '../../../inventory/observation.ts';
import { isFileStorage } from '../../../proxmox/storage-types.ts';
import { findNodeExclusion, getTargetStorage, type ReplicationPolicy } from '../../placements/index.ts';
import { findRoute } from '../../replication/index.ts';

/** What a node gets of a built template. It has either `storage` or `reason`. */
export interface NodeReach {
  readonly node: string;
  /** The storage from which the node clones the template. */
  readonly storage?: string;
  /** Whether that is the storage that the node uses for its guests. */
  readonly isGuestStorage?: boolean;
  /** Why the node cannot clone the template to the storage of its guests. */
  readonly reason?: Reason;
}

export interface ReachInput {
  readonly cluster: TargetCluster;
  readonly policy: ReplicationPolicy;
  /** The virtual size of the template's disk. */
  readonly bytes: number;
}

/** Applies the replication planner's rules to a template on `disks`, for each node that the policy includes. */
export function listReach(disks: ObservedStorage, input: ReachInput): NodeReach[] {
  const { cluster, policy } = input;
  return cluster.nodes
    .filter(({ name }) => name === disks.node || !findNodeExclusion(policy, name))
    .map(({ name: node }) => {
      const [preferred] = listDestinations(cluster.storages, node, 'qemu', getTargetStorage(policy, node));
      const result = node === disks.node ? disks.name : findCopy(disks, { node, preferred }, input);
      return typeof result === 'string'
        ? { node, storage: result, isGuestStorage: result === preferred?.name }
        : { node, reason: result };
    });
}

/** Returns the name of the storage from which another node would clone, or why there is none. */
function findCopy(
  disks: ObservedStorage,
  { node, preferred }: { node: string; preferred: ObservedStorage | undefined },
  { cluster, policy, bytes }: ReachInput,
): string | Reason {
  const { storages, facts } = cluster;
  const blocker =
    findBlocker(cluster, { node, purpose: 'copy' }) ??
    findVersionBlocker({ node: disks.node, facts }, { node, facts });
  if (blocker) return blocker;
  if (disks.shared && policy.sharedStorage === 'skip' && storages.find(node, disks.name)?.active) {
    if (!preferred || preferred.shared) return disks.name;
    const message = `Proxmox cannot clone from shared storage ${disks.name} to local storage ${preferred.name} of another node, and the policy makes no replicas there (sharedStorage: skip)`;
    return { code: 'SHARED_STORAGE', message };
  }
  const format = isFileStorage(disks.type) ? 'qcow2' : 'raw';
  const source: CopySource = {
    kind: 'qemu',
    node: disks.node,
    disks: [{ drive: 'scsi0', storage: disks, format, size: bytes, base: true }],
    cds: [],
  };
  const result = findRoute({
    source,
    target: node,
    policyStorage: getTargetStorage(policy, node),
    storages,
    nodes: cluster.nodes,
    fullCloneOnly: policy.fullCloneOnly === 'replicate',
  });
  if ('reason' in result) return result.reason;
  // The source storage does not hold the template yet, so its usage is no limit for the size of a copy.
  const involved = [...storages.all(disks.node), ...storages.all(node)].map((storage) =>
    getStorageKey(storage) === getStorageKey(disks) ? { ...storage, available: undefined } : storage,
  );
  const space = createSpaceLedger(involved, policy).reserve(result.route);
  return 'reason' in space ? space.reason : (result.route.targetStorage ?? disks.name);
}

/** Sorts the better result first: more nodes that can clone, then more copies on the storage of their guests. */
export function compareReach(a: readonly NodeReach[], b: readonly NodeReach[]): number {
  const count = (test: (reach: NodeReach) => unknown) => b.filter(test).length - a.filter(test).length;
  return count(({ storage }) => storage) || count(({ isGuestStorage }) => isGuestStorage);
}
