import { compareStrings } from '../../../lib/compare.ts';
import { ClassError } from '../errors.ts';
import type { BaseFacts, ClassFacts, NodeFacts } from './facts.ts';
import { findNodeBlocker, type StorageCapabilities } from './storage.ts';

/** A node that may hold students. */
export interface NodeCapacity {
  node: string;
  /** Bytes; undefined where it is not known, which counts as room enough. */
  freeMemory?: number;
  /** Students of the class that are there already; their memory is not counted again. */
  students: number;
}

export interface StudentPlacementInput {
  nodes: readonly NodeCapacity[];
  /** How many students to place. */
  count: number;
  /** Bytes of one student; 0 where it is not known. */
  memory: number;
}

export interface StudentPlacement {
  /** The node of each student, in order. Empty when there is no node. */
  nodes: string[];
  /** How many were placed where memory does not suffice, because it did nowhere. */
  overcommitted: number;
}

interface Slot {
  node: string;
  free: number;
  students: number;
}

/**
 * Spreads students over nodes: each goes to the node with the fewest students of the class among those whose free memory
 * holds one more, of equals to the one with the most free memory. As long as memory suffices everywhere, the counts of two
 * nodes that began alike differ by at most one. When no node has the memory, all of them count.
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
    const fitting = slots.filter(({ free }) => free >= memory);
    if (fitting.length === 0) overcommitted += 1;
    const best = chooseSlot(fitting.length > 0 ? fitting : slots);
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
 * The nodes that may hold machines of the class. A node that was asked for by name and cannot is a refusal; of all nodes
 * those that cannot are left out.
 *
 * @throws ClassError NO_NODE
 */
export function findUsableNodes(facts: ClassFacts, fit: StorageCapabilities): NodeFacts[] {
  const { order, nodes, source, bases } = facts;
  const findFault = (node: NodeFacts) =>
    findNodeBlocker(node, fit) ??
    findMigrationBlocker(node, facts, fit) ??
    (order.start ? findStartBlocker(node) : undefined);
  for (const name of order.nodes) assertNodeUsable(name, { nodes, findFault });
  const wanted = order.nodes.length === 0 ? nodes : nodes.filter(({ name }) => order.nodes.includes(name));
  const usable = wanted.filter((node) => findFault(node) === undefined);
  if (usable.length > 0) return source.gone ? filterNodesWithBase(usable, { bases, fit }) : usable;
  const faults = wanted.map(findFault).join('; ');
  throw new ClassError('NO_NODE', `No node can hold the class: ${faults}.`, { field: ['nodes'] });
}

/** Where nothing is yet, a copy of the original has to be moved there. */
function findMigrationBlocker(
  node: NodeFacts,
  { source, bases }: ClassFacts,
  fit: StorageCapabilities,
): string | undefined {
  const isNear = [source, ...source.replicas, ...bases].some((template) => template.node === node.name);
  return isNear || fit.copyToTarget || fit.linkToTarget ? undefined : node.migrationBlocker;
}

/** Machines that are to be started need what their configuration names. */
function findStartBlocker({ startBlockers }: NodeFacts): string | undefined {
  return startBlockers.length === 0
    ? undefined
    : `machines could not be started: ${startBlockers.join(', ')}`;
}

/** Without the original no base can be made: the nodes that have one are left. */
function filterNodesWithBase(
  usable: NodeFacts[],
  { bases, fit }: { bases: readonly BaseFacts[]; fit: StorageCapabilities },
): NodeFacts[] {
  if (fit.linkToTarget) return usable;
  return usable.filter(({ name }) => bases.some(({ node }) => node === name));
}

function assertNodeUsable(
  name: string,
  { nodes, findFault }: { nodes: readonly NodeFacts[]; findFault(node: NodeFacts): string | undefined },
): void {
  const node = nodes.find((other) => other.name === name);
  const fault = node === undefined ? `there is no node ${name} in the cluster` : findFault(node);
  if (fault === undefined) return;
  throw new ClassError('NO_NODE', `The class cannot use node ${name}: ${fault}.`, { field: ['nodes'] });
}
