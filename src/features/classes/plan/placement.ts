import { compareStrings } from '../../../lib/compare.ts';
import { ClassError } from '../errors.ts';
import type { ClassFacts, NodeFacts } from './facts.ts';
import { findNodeBlocker, type StorageCapabilities } from './storage.ts';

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

/**
 * Returns the nodes that can host the class's guests.
 *
 * @throws {ClassError} `NO_NODE` if an explicitly requested node is unusable, or if no node is usable.
 */
export function findUsableNodes(facts: ClassFacts, capabilities: StorageCapabilities): NodeFacts[] {
  const { spec, nodes, source, bases } = facts;
  const findBlocker = (node: NodeFacts) =>
    findNodeBlocker(node, capabilities) ??
    findMigrationBlocker(node, facts, capabilities) ??
    (spec.start ? findStartBlocker(node) : undefined);
  for (const name of spec.nodes) assertNodeUsable(name, { nodes, findBlocker });
  const candidates = spec.nodes.length === 0 ? nodes : nodes.filter(({ name }) => spec.nodes.includes(name));
  const usable = candidates.filter((node) => findBlocker(node) === undefined);
  // Without the original, no new base can be created, so each node needs access to an existing base.
  const needsLocalBase = source.gone && !capabilities.linkToTarget;
  const hasBase = ({ name }: NodeFacts) => bases.some(({ node }) => node === name);
  if (usable.length > 0) return needsLocalBase ? usable.filter(hasBase) : usable;
  const blockers = candidates.map(findBlocker).join('; ');
  throw new ClassError('NO_NODE', `No node can host the class: ${blockers}.`, { field: ['nodes'] });
}

/** Returns the reason why a clone cannot be migrated to the node, if a migration is needed. */
function findMigrationBlocker(
  node: NodeFacts,
  { source, bases }: ClassFacts,
  capabilities: StorageCapabilities,
): string | undefined {
  const hasLocalTemplate = [source, ...source.replicas, ...bases].some(
    (template) => template.node === node.name,
  );
  return hasLocalTemplate || capabilities.copyToTarget || capabilities.linkToTarget
    ? undefined
    : node.migrationBlocker;
}

function findStartBlocker({ startBlockers }: NodeFacts): string | undefined {
  return startBlockers.length === 0 ? undefined : `VMs would fail to start: ${startBlockers.join(', ')}`;
}

function assertNodeUsable(
  name: string,
  { nodes, findBlocker }: { nodes: readonly NodeFacts[]; findBlocker(node: NodeFacts): string | undefined },
): void {
  const node = nodes.find((other) => other.name === name);
  const blocker = node === undefined ? `node ${name} does not exist in the cluster` : findBlocker(node);
  if (blocker === undefined) return;
  throw new ClassError('NO_NODE', `The class cannot use node ${name}: ${blocker}.`, { field: ['nodes'] });
}
