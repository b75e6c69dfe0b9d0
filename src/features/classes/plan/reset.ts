import { ClassError } from '../errors.ts';
import type { ClassGuestInspection } from '../guest-inspection.ts';
import { isCurrentBase, planBases } from './bases.ts';
import { planRemovals, type ClassGuest } from './deletion.ts';
import {
  decideFullClones,
  describeCopies,
  listPrivilegeWarnings,
  planStudent,
  assertCloneable,
  assertEnoughVmids,
  toNodeCapacity,
} from './deployment.ts';
import type { BaseFacts, ClassFacts, StudentFacts } from './facts.ts';
import { findUsableNodes, placeStudents } from './placement.ts';
import { addAlternatives } from './sources.ts';
import { checkSpace, computeStorageCapabilities } from './storage.ts';
import type { GuestPlan, PlannedGuest } from './types.ts';

export interface ResetRequest {
  /** The student numbers of the guests to recreate. */
  numbers: readonly number[];
  /** Whether to clone from an up-to-date base template, which is created if necessary. */
  refreshBase: boolean;
  /** Inspections of the old guests and outdated bases, by VMID. By default, a guest is removable. */
  inspections?: ReadonlyMap<number, ClassGuestInspection>;
}

/**
 * Plans a fresh guest with the same VMID for each student, on the same node if possible. The old guest is
 * removed once the base for the new guest exists. Outdated bases that become unused are also removed.
 *
 * @throws {ClassError} `STUDENT_NOT_FOUND`, `NOT_MANAGED`, `COPY_NOT_POSSIBLE`, `NO_NODE`, `NO_SPACE`,
 * `RESET_BLOCKED`, `LINKED_CLONES_NOT_POSSIBLE` or `VMID_RANGE_TOO_SMALL`
 */
export function planReset(facts: ClassFacts, request: ResetRequest): GuestPlan {
  const { numbers, refreshBase, inspections = new Map() } = request;
  const old = numbers.map((number) => findStudent(facts, number));
  const capabilities = computeStorageCapabilities(facts.spec, facts.source, facts.nodes);
  const full = decideFullClones(facts, capabilities);
  const usable = new Set(findUsableNodes(facts, capabilities).map(({ name }) => name));
  const targetNodes = old.map(({ node }) => (usable.has(node) ? node : chooseFallbackNode(facts, usable)));
  const bases = planBases(facts, { nodes: [...new Set(targetNodes)], capabilities, refresh: refreshBase });
  const students = old.map(({ number, name, vmid }, index) => ({
    ...planStudent(facts, { number, name, node: targetNodes[index] ?? '', full, choices: bases.choices }),
    vmid,
    after: [`remove-${vmid}`],
  }));
  assertCloneable(facts, students);
  const create = addAlternatives(facts, capabilities, [...bases.create, ...students]);
  assertEnoughVmids(facts, bases.create.length);
  const replaced = old.map((student): ClassGuest => ({
    role: 'STUDENT',
    ...student,
    ...getInspection(inspections, student),
    after: students.filter(({ vmid }) => vmid === student.vmid).flatMap(({ baseKey }) => baseKey ?? []),
  }));
  const unusedBases = findUnusedBases(facts, { old, students });
  const guests = [...replaced, ...unusedBases.map((base) => toGuest(base, getInspection(inspections, base)))];
  return {
    ...describeCopies(facts, capabilities),
    create,
    ...planRemovals(guests),
    warnings: [
      ...listMoveWarnings(old, targetNodes),
      ...listPrivilegeWarnings(facts, create),
      ...checkSpace(facts, create),
    ],
  };
}

function listMoveWarnings(old: readonly StudentFacts[], targetNodes: readonly string[]): string[] {
  return old.flatMap(({ number, node }, index) =>
    node === targetNodes[index]
      ? []
      : `The VM of student ${number} moves to node ${targetNodes[index]} because the class cannot use node ${node} now.`,
  );
}

/** Returns the outdated or damaged base templates that Template Hub is allowed to remove. */
export function findOlderBases(facts: ClassFacts): BaseFacts[] {
  return facts.bases.filter((base) => base.removable && (base.damaged || !isCurrentBase(facts, base)));
}

function getInspection(
  inspections: ReadonlyMap<number, ClassGuestInspection>,
  { vmid, node }: { vmid: number; node: string },
): ClassGuestInspection & { node: string } {
  const inspection = inspections.get(vmid) ?? { status: 'OURS' };
  return { ...inspection, node: inspection.node ?? node };
}

function toGuest({ vmid, name }: BaseFacts, inspection: ClassGuestInspection & { node: string }): ClassGuest {
  return { role: 'BASE', vmid, name, managed: true, ...inspection };
}

export function createResetError({ number }: StudentFacts, reason: string): ClassError {
  return new ClassError('RESET_BLOCKED', `Cannot reset the VM of student ${number}. ${reason}`, {
    field: ['numbers'],
  });
}

/** Returns the guest to reset. @throws {ClassError} `STUDENT_NOT_FOUND`, `RESET_BLOCKED` or `NOT_MANAGED` */
export function findStudent({ students, nodes }: ClassFacts, number: number): StudentFacts {
  const student = students.find((other) => other.number === number);
  if (student === undefined) {
    throw new ClassError(
      'STUDENT_NOT_FOUND',
      `The class has no VM for student ${number}. Deploy the class to create missing VMs.`,
      {
        field: ['numbers'],
      },
    );
  }
  if (nodes.some(({ name, state }) => name === student.node && state !== 'ONLINE'))
    throw createResetError(student, `Node ${student.node} is offline. Try again when it is online.`);
  if (student.managed) return student;
  const message = `Cannot reset guest ${student.vmid} of student ${number} because Template Hub did not create it.`;
  throw new ClassError('NOT_MANAGED', message, { field: ['numbers'] });
}

function chooseFallbackNode(facts: ClassFacts, usable: ReadonlySet<string>): string {
  const nodes = facts.nodes.filter(({ name }) => usable.has(name)).map(toNodeCapacity(facts));
  return placeStudents({ nodes, count: 1, memory: 0 }).nodes[0] ?? '';
}

/** Returns the outdated base templates that will have no linked clones after the reset. */
function findUnusedBases(
  facts: ClassFacts,
  reset: { old: readonly StudentFacts[]; students: readonly PlannedGuest[] },
): BaseFacts[] {
  const replaced = new Set(reset.old.map(({ vmid }) => vmid));
  const stillUsed = new Set([
    ...facts.students.filter(({ vmid }) => !replaced.has(vmid)).map(({ baseVmid }) => baseVmid),
    ...reset.students.map(({ source }) => source?.vmid),
  ]);
  const unknown = facts.students.some(({ vmid, baseVmid }) => baseVmid === undefined && !replaced.has(vmid));
  if (unknown) return [];
  return findOlderBases(facts).filter(({ vmid }) => !stillUsed.has(vmid));
}
