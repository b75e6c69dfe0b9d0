import { ClassError } from '../errors.ts';
import type { ClassGuestInspection } from '../guest-inspection.ts';
import { isCurrentBase, planBases } from './bases.ts';
import { planRemovals, type ClassGuest } from './deletion.ts';
import {
  decideFullClones,
  describeCopies,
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
  /**
   * Inspections of the old guests and outdated bases, by VMID. A guest without an entry is assumed to be
   * removable.
   */
  inspections?: ReadonlyMap<number, ClassGuestInspection>;
}

/**
 * Plans a fresh guest for each student, on the same node if possible. The old guest is removed after its
 * replacement exists, unless the removal is blocked. Outdated bases that become unused are also removed.
 *
 * @throws {ClassError} `STUDENT_NOT_FOUND`, `NOT_MANAGED`, `COPY_NOT_POSSIBLE`, `NO_NODE`, `NO_SPACE`,
 * `LINKED_CLONES_NOT_POSSIBLE` or `VMID_RANGE_TOO_SMALL`
 */
export function planReset(facts: ClassFacts, request: ResetRequest): GuestPlan {
  const { numbers, refreshBase, inspections = new Map() } = request;
  const old = numbers.map((number) => findStudent(facts, number));
  const capabilities = computeStorageCapabilities(facts.spec, facts.source, facts.nodes);
  const full = decideFullClones(facts, capabilities);
  const usable = new Set(findUsableNodes(facts, capabilities).map(({ name }) => name));
  const targetNodes = old.map(({ node }) => (usable.has(node) ? node : chooseFallbackNode(facts, usable)));
  const bases = planBases(facts, { nodes: [...new Set(targetNodes)], capabilities, refresh: refreshBase });
  const students = old.map(({ number, name }, index) =>
    planStudent(facts, { number, name, node: targetNodes[index] ?? '', full, choices: bases.choices }),
  );
  assertCloneable(facts, students.length);
  const create = addAlternatives(facts, capabilities, [...bases.create, ...students]);
  assertEnoughVmids(facts, create.length);
  const replaced = old.map((student): ClassGuest => ({
    role: 'STUDENT',
    ...student,
    ...getInspection(inspections, student),
    after: [`student-${student.number}`],
  }));
  const unusedBases = findUnusedBases(facts, { old, students });
  const guests = [...replaced, ...unusedBases.map((base) => toGuest(base, getInspection(inspections, base)))];
  return {
    ...describeCopies(facts, capabilities),
    create,
    ...planRemovals(guests),
    warnings: checkSpace(facts, create),
  };
}

/** Returns the outdated base templates that Template Hub is allowed to remove. */
export function findOlderBases(facts: ClassFacts): BaseFacts[] {
  return facts.bases.filter((base) => base.removable && !isCurrentBase(facts, base));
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

function findStudent({ students }: ClassFacts, number: number): StudentFacts {
  const student = students.find((other) => other.number === number);
  if (student === undefined) {
    throw new ClassError('STUDENT_NOT_FOUND', `The class has no VM for student ${number}.`, {
      field: ['numbers'],
    });
  }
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
