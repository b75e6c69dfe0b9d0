import { ClassError } from '../errors.ts';
import { isCurrentBase, planBases, planCopy, type BaseChoice } from './bases.ts';
import type { ClassFacts, NodeFacts } from './facts.ts';
import { formatStudentName, formatTeacherName } from './names.ts';
import { findUsableNodes, placeStudents } from './placement.ts';
import { computeStorageCapabilities, type StorageCapabilities } from './storage.ts';
import type { GuestPlan, PlannedGuest } from './types.ts';
import { countFree } from './vmid-range.ts';

export interface DeploymentRequest {
  /** How many students the class is to have in the end. */
  students: number;
  /** Whether it is to have a teacher's machine. */
  teacher: boolean;
}

/**
 * What is missing of a class: its bases, its teacher's machine, and students' machines as linked clones. What is there
 * stays as it is, so the same request again plans nothing.
 *
 * @throws ClassError COPY_NOT_POSSIBLE, NO_NODE, LINKED_CLONES_NOT_POSSIBLE, VMID_RANGE_TOO_SMALL
 */
export function planDeployment(facts: ClassFacts, request: DeploymentRequest): GuestPlan {
  const fit = computeStorageCapabilities(facts.order, facts.source, facts.nodes);
  const full = decideFullClones(facts, fit);
  const usable = findUsableNodes(facts, fit);
  const numbers = listMissing(facts, request.students);
  const placed = placeStudents({
    nodes: usable.map(toNodeCapacity(facts)),
    count: numbers.length,
    memory: facts.source.memory,
  });
  const bases = planBases(facts, { nodes: [...new Set(placed.nodes)], fit, refresh: false });
  const teacher = request.teacher && !facts.teacherPresent ? [planTeacher(facts, fit, usable)] : [];
  const students = numbers.map((number, index) =>
    planStudent(facts, { number, node: placed.nodes[index] ?? '', full, choices: bases.choices }),
  );
  const make = [...bases.make, ...teacher, ...students];
  assertCloneable(facts, make.length);
  assertEnoughVmids(facts, make.length);
  const warnings = listWarnings(facts, { make, fit, overcommitted: placed.overcommitted });
  return { ...describeCopies(facts, fit), make, remove: [], attempt: [], keep: [], warnings };
}

/** What all copies of a plan have in common. */
export function describeCopies(
  { source }: ClassFacts,
  { detach, storages }: StorageCapabilities,
): Pick<GuestPlan, 'guestKind' | 'detach' | 'storages'> {
  return { guestKind: source.kind, detach, storages };
}

/**
 * Whether students' machines have to be full copies.
 *
 * @throws ClassError LINKED_CLONES_NOT_POSSIBLE when they would have to be and nobody allowed it.
 */
export function decideFullClones({ order }: ClassFacts, { unlinkable }: StorageCapabilities): boolean {
  if (unlinkable === undefined) return false;
  if (order.allowFullClones) return true;
  throw new ClassError(
    'LINKED_CLONES_NOT_POSSIBLE',
    `Storage ${unlinkable.storage} (${unlinkable.type}) cannot make linked clones. Choose another storage for the class, or set allowFullClones to make every student's machine a full copy.`,
    { field: ['allowFullClones'] },
  );
}

/** @throws ClassError COPY_NOT_POSSIBLE when Proxmox would refuse whatever is to be made. */
export function assertCloneable({ source: { cloneBlocker } }: ClassFacts, needed: number): void {
  if (cloneBlocker === undefined || needed === 0) return;
  throw new ClassError('COPY_NOT_POSSIBLE', `${cloneBlocker}.`);
}

/** @throws ClassError VMID_RANGE_TOO_SMALL when the class's range has fewer free ids than are needed. */
export function assertEnoughVmids({ order, taken }: ClassFacts, needed: number): void {
  const free = countFree(order.vmids, taken);
  if (free >= needed) return;
  const { first, last } = order.vmids;
  const message = `The class needs ${needed} ids, and its range ${first}–${last} has ${free} free ones. Give it a larger range.`;
  throw new ClassError('VMID_RANGE_TOO_SMALL', message, { field: ['vmids'] });
}

/** A student's machine on a node, cloned from the base chosen for the node. */
export function planStudent(
  { order, source }: ClassFacts,
  student: { number: number; node: string; full: boolean; choices: ReadonlyMap<string, BaseChoice> },
): PlannedGuest {
  const { number, node, full } = student;
  const base = student.choices.get(node);
  return {
    key: `student-${number}`,
    role: 'STUDENT',
    number,
    name: formatStudentName(order.namePattern, { class: order.name, teacher: order.teacher, number }),
    node,
    full,
    transfer: base?.node === node ? 'SAME_NODE' : 'TARGET',
    source: base?.source,
    baseKey: base?.baseKey,
    bytes: full ? source.bytes : 0,
  };
}

function planTeacher(
  facts: ClassFacts,
  fit: StorageCapabilities,
  usable: readonly NodeFacts[],
): PlannedGuest {
  const { order, source } = facts;
  const node = chooseTeacherNode(facts, usable);
  return {
    key: 'teacher',
    role: 'TEACHER',
    name: formatTeacherName(order.name),
    node,
    full: true,
    ...planCopy(source, fit, node),
    source: { vmid: source.vmid, node: source.node, generation: source.generation },
    bytes: source.bytes,
  };
}

/** Where the original is, else where a replica is, else where most memory is free. */
function chooseTeacherNode({ source }: ClassFacts, usable: readonly NodeFacts[]): string {
  const near = [source, ...source.replicas].find(({ node }) => usable.some(({ name }) => name === node));
  if (near !== undefined) return near.node;
  const [roomiest] = usable.toSorted((left, right) => (right.freeMemory ?? 0) - (left.freeMemory ?? 0));
  return roomiest?.name ?? source.node;
}

function listMissing({ students }: ClassFacts, wanted: number): number[] {
  const present = new Set(students.map(({ number }) => number));
  return Array.from({ length: wanted }, (_, index) => index + 1).filter((number) => !present.has(number));
}

/** Returns a function that converts a node to the input of `placeStudents`. */
export function toNodeCapacity({ students }: ClassFacts) {
  return ({ name, freeMemory }: NodeFacts) => ({
    node: name,
    freeMemory,
    students: students.filter(({ node }) => node === name).length,
  });
}

/** What is about to be made, as far as it may deserve a warning. */
export interface WarningInput {
  make: readonly PlannedGuest[];
  fit: StorageCapabilities;
  /** Students placed where memory does not suffice. */
  overcommitted: number;
}

/** What deserves a look before a deployment is begun, in words. */
export function listWarnings(facts: ClassFacts, { make, fit, overcommitted }: WarningInput): string[] {
  return [
    ...listDiskWarnings(facts),
    ...listStartWarnings(facts, make),
    ...listMemoryWarnings(overcommitted),
    ...listSpaceWarnings(facts, make),
    ...listSnapshotWarnings(facts, fit),
    ...listGenerationWarnings(facts, make),
  ];
}

function listDiskWarnings({ source: { drives, name, vmid } }: ClassFacts): string[] {
  if (drives.some(({ use }) => use === 'DISK')) return [];
  return [`${name} (${vmid}) has no disk, and neither will the machines of the class.`];
}

/** Nodes that lack something which the configuration names: machines there do not start, or are not placed there. */
function listStartWarnings({ order, nodes }: ClassFacts, make: readonly PlannedGuest[]): string[] {
  return nodes.flatMap(({ name, startBlockers }) => {
    const isUsed = make.some(({ role, node }) => role !== 'BASE' && node === name);
    const isLeftOut = order.start && order.nodes.length === 0 && make.length > 0;
    if (!isUsed && !isLeftOut) return [];
    const end = isUsed ? 'machines there do not start before it has' : 'no machine is placed there';
    return startBlockers.map((blocker) => `${blocker}: ${end}.`);
  });
}

function listMemoryWarnings(overcommitted: number): string[] {
  if (overcommitted === 0) return [];
  return [`Free memory does not suffice for ${overcommitted} of the machines, if all of them run at once.`];
}

function listSpaceWarnings({ nodes, source, order }: ClassFacts, make: readonly PlannedGuest[]): string[] {
  const name = order.storage ?? source.drives.find(({ use }) => use === 'DISK')?.storage;
  return nodes.flatMap((node) => {
    const needed = make
      .filter((guest) => guest.node === node.name)
      .reduce((sum, { bytes }) => sum + bytes, 0);
    const room = node.storages.find((other) => other.name === name)?.available;
    if (room === undefined || needed <= room) return [];
    return [`Storage ${name} of node ${node.name} has ${room} bytes free; full copies may need ${needed}.`];
  });
}

/** What cannot make linked clones cannot make snapshots either, but for some settings of LVM. */
function listSnapshotWarnings({ order }: ClassFacts, { unlinkable }: StorageCapabilities): string[] {
  if (order.snapshot === undefined || unlinkable === undefined) return [];
  const { storage, type } = unlinkable;
  return [
    `Storage ${storage} (${type}) may not be able to make the snapshot "${order.snapshot}"; then no machine is made.`,
  ];
}

function listGenerationWarnings(facts: ClassFacts, make: readonly PlannedGuest[]): string[] {
  const old = facts.bases.filter((base) => !isCurrentBase(facts, base));
  if (old.length === 0 || !make.some(({ role }) => role === 'BASE')) return [];
  return [
    `The original was rebuilt since the class began: new bases differ from ${old.map(({ vmid }) => vmid).join(', ')}.`,
  ];
}
