/** The entry point through which every planner asks whether a node can be used. */
import type { ProblemCode } from '../../domain/problem-codes.ts';
import type { Reason } from '../../domain/reason.ts';
import { unknownFacts } from '../../inventory/cluster-facts.ts';
import {
  findLocalDevice,
  findIsoOnMissingStorage,
  findMaintenance,
  findMissingBridges,
  findMissingCpuFlags,
  findMissingFiles,
  findMissingKvm,
  findMissingMappings,
  findMissingPrivileges,
  findOldNode,
  findOldQemu,
  findTooFewCpus,
  findUnlistedTemplates,
  findUnmappedMigration,
  findUnreachableNode,
  type NodeRequest,
  type Purpose,
  type Rule,
  type TargetCluster,
} from './blockers.ts';
import { findStorageBlockers } from './storage.ts';

/** A rule and its effect on each purpose. */
interface Precondition extends Record<Purpose, 'block' | 'warn' | 'ignore'> {
  find: Rule;
}

const findUnusableStorages: Rule = ({ storages, node, disks }) =>
  disks ? findStorageBlockers(storages, node, disks) : [];

/** The order decides which blocker is reported first. */
const preconditions: readonly Precondition[] = [
  { find: findUnreachableNode, copy: 'block', transfer: 'block', start: 'block', build: 'block' },
  { find: findMaintenance, copy: 'block', transfer: 'block', start: 'block', build: 'block' },
  // A template that could not be read may be the copy that is about to be made.
  { find: findUnlistedTemplates, copy: 'block', transfer: 'block', start: 'ignore', build: 'ignore' },
  // A build clones no existing template.
  { find: findOldNode, copy: 'block', transfer: 'block', start: 'block', build: 'ignore' },
  { find: findLocalDevice, copy: 'block', transfer: 'block', start: 'block', build: 'ignore' },
  { find: findMissingPrivileges, copy: 'block', transfer: 'block', start: 'block', build: 'ignore' },
  { find: findUnmappedMigration, copy: 'block', transfer: 'block', start: 'block', build: 'ignore' },
  { find: findIsoOnMissingStorage, copy: 'block', transfer: 'block', start: 'block', build: 'ignore' },
  { find: findUnusableStorages, copy: 'block', transfer: 'block', start: 'block', build: 'block' },
  // Unlike a migration within a cluster, a remote migration fails without the bridge (`mtunnel` in qemu-server).
  { find: findMissingBridges, copy: 'warn', transfer: 'block', start: 'block', build: 'block' },
  { find: findMissingFiles, copy: 'warn', transfer: 'warn', start: 'block', build: 'warn' },
  { find: findMissingMappings, copy: 'warn', transfer: 'warn', start: 'block', build: 'warn' },
  { find: findOldQemu, copy: 'warn', transfer: 'warn', start: 'block', build: 'warn' },
  { find: findMissingCpuFlags, copy: 'warn', transfer: 'warn', start: 'block', build: 'block' },
  { find: findMissingKvm, copy: 'ignore', transfer: 'ignore', start: 'block', build: 'block' },
  { find: findTooFewCpus, copy: 'warn', transfer: 'warn', start: 'block', build: 'block' },
];

export interface NodeCheck {
  /** The reasons why the node cannot be used, the most fundamental first. Empty if it can be used. */
  blockers: Reason[];
  /** The missing resources that do not prevent the operation, but will keep guests from starting. */
  warnings: Reason[];
}

/**
 * Checks whether a node can be used for a purpose. A rule is skipped if the request omits its input or the
 * cluster's facts are unknown. Free space depends on the rest of the plan, so `SpaceLedger` checks it afterwards.
 *
 * @returns Problems whose messages have no final period.
 */
export function checkNode(cluster: TargetCluster, request: NodeRequest): NodeCheck {
  const { nodes, storages, facts = unknownFacts } = cluster;
  const input = { ...request, storages, facts, status: nodes.find(({ name }) => name === request.node) };
  const collect = (effect: 'block' | 'warn') =>
    preconditions.flatMap((entry) => (entry[request.purpose] === effect ? entry.find(input) : []));
  return { blockers: collect('block'), warnings: collect('warn') };
}

/** Returns the first blocker of `checkNode`, followed by the caller's advice for its code, if any. */
export function findBlocker(
  cluster: TargetCluster,
  request: NodeRequest,
  advice: Partial<Record<ProblemCode, string>> = {},
): Reason | undefined {
  const [blocker] = checkNode(cluster, request).blockers;
  const hint = blocker && advice[blocker.code];
  return blocker && hint ? { ...blocker, message: `${blocker.message}. ${hint}` } : blocker;
}
