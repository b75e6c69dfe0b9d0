import type { Reason } from '../../../domain/reason.ts';
import {
  checkNode,
  createStorageMap,
  isCpuProblem,
  type NodeCheck,
  type NodeRequest,
} from '../../../guests/index.ts';
import { compareStrings } from '../../../lib/compare.ts';
import { findNodeExclusion } from '../../placements/index.ts';
import { ClassError } from '../errors.ts';
import type { ClassFacts, NodeFacts } from './facts.ts';
import { listNodeStorages, type StorageCapabilities } from './storage.ts';

export interface NodeCapacity {
  node: string;
  /** Free memory, in bytes. If undefined, the node's memory is treated as unlimited. */
  freeMemory?: number;
  /** Number of student guests already on the node. Their memory is not subtracted from `freeMemory`. */
  students: number;
}

export interface StudentPlacementInput {
  nodes: readonly NodeCapacity[];
  /** Number of student guests to assign to nodes. */
  count: number;
  /** The memory required by each student guest, in bytes, or 0 if unknown. */
  memory: number;
}

export interface StudentPlacement {
  /** The node chosen for each student, in order. Empty if no node is available. */
  nodes: string[];
  /** Number of student guests assigned to a node that lacks enough free memory. */
  overcommitted: number;
}

interface Slot {
  node: string;
  free: number;
  students: number;
}

/**
 * Distributes students evenly across nodes. Each student goes to the node with the fewest students among
 * those with enough free memory, and ties go to the node with the most free memory. If no node has enough
 * memory, all nodes are considered.
 */
export function placeStudents({ nodes, count, memory }: StudentPlacementInput): StudentPlacement {
  const slots = nodes.map(({ node, freeMemory, students }) => ({
    node,
    free: freeMemory ?? Number.POSITIVE_INFINITY,
    students,
  }));
  const placed: string[] = [];
  let overcommitted = 0;
  while (slots.length > 0 && placed.length < count) {
    const eligible = slots.filter(({ free }) => free >= memory);
    if (eligible.length === 0) overcommitted += 1;
    const best = chooseSlot(eligible.length > 0 ? eligible : slots);
    best.students += 1;
    best.free -= memory;
    placed.push(best.node);
  }
  return { nodes: placed, overcommitted };
}

function chooseSlot(slots: readonly Slot[]): Slot {
  return slots.reduce((best, slot) => (compareSlots(slot, best) < 0 ? slot : best));
}

function compareSlots(left: Slot, right: Slot): number {
  if (left.students !== right.students) return left.students - right.students;
  if (left.free !== right.free) return right.free - left.free;
  return compareStrings(left.node, right.node);
}

/** Checks a node for a guest of the class. By default, checks only the node's state. */
export function checkClassNode(
  { nodes, cluster }: ClassFacts,
  node: string,
  request: Partial<NodeRequest> = {},
): NodeCheck {
  const storages = createStorageMap(listNodeStorages(nodes));
  const { blockers, warnings } = checkNode(
    { nodes, storages, facts: cluster },
    { node, purpose: 'copy', ...request },
  );
  // Few guests are cloned from the class's source itself, so `listOldNodes` checks each guest's own template instead.
  return { blockers: blockers.filter(({ code }) => code !== 'NODE_TOO_OLD'), warnings };
}

/** Describes the storages that a node needs for the class's guests. */
export function describeDisks(
  { source }: ClassFacts,
  { storages }: StorageCapabilities,
): NodeRequest['disks'] {
  return { kind: source.kind, storages: storages.map(({ name }) => name) };
}

/** Lists the nodes that may get new guests: those that the class names, or else those that the policy allows. */
export function listAllowedNodes({ spec, nodes, policy }: ClassFacts): readonly string[] {
  if (spec.nodes.length > 0) return spec.nodes;
  return nodes.map(({ name }) => name).filter((name) => !findNodeExclusion(policy, name));
}

/**
 * Returns the nodes that can host the class's guests. A node in maintenance is skipped even if the class names
 * it, so that the class stays usable on its other nodes.
 *
 * @throws {ClassError} `NO_NODE` if a requested node is unusable for another reason, or if no node is usable.
 */
export function findUsableNodes(facts: ClassFacts, capabilities: StorageCapabilities): NodeFacts[] {
  const { spec, nodes, imageNodes } = facts;
  const fail = (message: string) => new ClassError('NO_NODE', `${message}.`, { field: ['nodes'] });
  const candidates = listAllowedNodes(facts);
  const problems = new Map<string, string>();
  for (const name of candidates) {
    const blocker = findClassBlocker(facts, capabilities, name);
    if (blocker && spec.nodes.length > 0 && blocker.code !== 'NODE_IN_MAINTENANCE')
      throw fail(`The class cannot use node ${name}: ${blocker.message}`);
    if (blocker) problems.set(name, blocker.message);
    else if (imageNodes?.includes(name) === false)
      problems.set(
        name,
        `Node ${name} has no base template with the students' image, which cannot be copied`,
      );
  }
  const usable = nodes.filter(({ name }) => candidates.includes(name) && !problems.has(name));
  if (usable.length > 0) return usable;
  const reasons = [...problems.values()];
  const excluded = nodes.map(({ name }) => name).filter((name) => !candidates.includes(name));
  if (spec.nodes.length === 0 && excluded.length > 0)
    reasons.push(
      `The replication policy excludes ${excluded.join(', ')}. Change the policy, or name the nodes in the class's settings`,
    );
  throw fail(`No node can host the class: ${reasons.join('; ')}`);
}

/** Returns why a node cannot get guests that are made from the source, if it cannot. */
function findClassBlocker(
  facts: ClassFacts,
  capabilities: StorageCapabilities,
  node: string,
): Reason | undefined {
  const { spec, source, bases } = facts;
  const templates = [source, ...source.replicas, ...(source.publication ? [] : bases)];
  const hasLocalTemplate = templates.some((template) => template.node === node);
  const migrates = !hasLocalTemplate && !capabilities.copyToTarget && !capabilities.linkToTarget;
  const request = {
    guest: source.guest,
    disks: describeDisks(facts, capabilities),
    // `assertCloneable` reports the problems of a clone that stays on its node, because they affect all nodes.
    source: migrates ? { ...(source.substitute ?? source), migrates } : undefined,
  };
  const { blockers, warnings } = checkClassNode(facts, node, request);
  const blocker = blockers[0] ?? warnings.find(isCpuProblem);
  if (blocker || !spec.start) return blocker;
  const [missing] = checkClassNode(facts, node, { ...request, purpose: 'start' }).blockers;
  return missing && { ...missing, message: `VMs would fail to start: ${missing.message}` };
}
