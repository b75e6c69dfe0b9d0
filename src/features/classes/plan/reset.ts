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
import { computeStorageCapabilities } from './storage.ts';
import type { GuestPlan, PlannedGuest } from './types.ts';

export interface ResetRequest {
  /** The students whose machines are made anew. */
  numbers: readonly number[];
  /** From a base of the original's present generation; a new one is made where there is none. */
  refreshBase: boolean;
  /** What was seen of the machines and of older bases, by id; what is not in it can be removed. */
  inspections?: ReadonlyMap<number, ClassGuestInspection>;
}

/**
 * A fresh machine for each of the students, on the node it was on; the old one goes when the new one is there, unless
 * something stands in its way. Older bases that no machine of the class hangs on any more go, too.
 *
 * @throws ClassError STUDENT_NOT_FOUND, NOT_MADE_HERE, COPY_NOT_POSSIBLE, NO_NODE, LINKED_CLONES_NOT_POSSIBLE,
 * VMID_RANGE_TOO_SMALL
 */
export function planReset(facts: ClassFacts, request: ResetRequest): GuestPlan {
  const { numbers, refreshBase, inspections = new Map() } = request;
  const old = numbers.map((number) => findStudent(facts, number));
  const fit = computeStorageCapabilities(facts.order, facts.source, facts.nodes);
  const full = decideFullClones(facts, fit);
  const usable = new Set(findUsableNodes(facts, fit).map(({ name }) => name));
  const places = old.map(({ node }) => (usable.has(node) ? node : chooseFallbackNode(facts, usable)));
  const bases = planBases(facts, { nodes: [...new Set(places)], fit, refresh: refreshBase });
  const students = old.map(({ number }, index) =>
    planStudent(facts, { number, node: places[index] ?? '', full, choices: bases.choices }),
  );
  assertCloneable(facts, students.length);
  assertEnoughVmids(facts, bases.make.length + students.length);
  const replaced = old.map((student): ClassGuest => ({
    role: 'STUDENT',
    ...student,
    ...getInspection(inspections, student),
    after: [`student-${student.number}`],
  }));
  const spare = findUnusedBases(facts, { old, students });
  const guests = [...replaced, ...spare.map((base) => toGuest(base, getInspection(inspections, base)))];
  return {
    ...describeCopies(facts, fit),
    make: [...bases.make, ...students],
    ...planRemovals(guests),
    warnings: [],
  };
}

/** Bases that a reset may leave without a machine: those of older generations. */
export function findOlderBases(facts: ClassFacts): BaseFacts[] {
  return facts.bases.filter((base) => base.removable && !isCurrentBase(facts, base));
}

function getInspection(
  inspections: ReadonlyMap<number, ClassGuestInspection>,
  { vmid, node }: { vmid: number; node: string },
): ClassGuestInspection & { node: string } {
  const look = inspections.get(vmid) ?? { status: 'OURS' };
  return { ...look, node: look.node ?? node };
}

function toGuest({ vmid, name }: BaseFacts, look: ClassGuestInspection & { node: string }): ClassGuest {
  return { role: 'BASE', vmid, name, madeHere: true, ...look };
}

function findStudent({ students }: ClassFacts, number: number): StudentFacts {
  const student = students.find((other) => other.number === number);
  if (student === undefined) {
    throw new ClassError('STUDENT_NOT_FOUND', `The class has no machine of student ${number}.`, {
      field: ['numbers'],
    });
  }
  if (student.madeHere) return student;
  const message = `Template Hub did not make guest ${student.vmid} of student ${number}, so it is not replaced.`;
  throw new ClassError('NOT_MADE_HERE', message, { field: ['numbers'] });
}

function chooseFallbackNode(facts: ClassFacts, usable: ReadonlySet<string>): string {
  const nodes = facts.nodes.filter(({ name }) => usable.has(name)).map(toNodeCapacity(facts));
  return placeStudents({ nodes, count: 1, memory: 0 }).nodes[0] ?? '';
}

/** Bases of older generations that only machines stood on which are replaced now. */
function findUnusedBases(
  facts: ClassFacts,
  done: { old: readonly StudentFacts[]; students: readonly PlannedGuest[] },
): BaseFacts[] {
  const replaced = new Set(done.old.map(({ vmid }) => vmid));
  const stillUsed = new Set([
    ...facts.students.filter(({ vmid }) => !replaced.has(vmid)).map(({ baseVmid }) => baseVmid),
    ...done.students.map(({ source }) => source?.vmid),
  ]);
  const unknown = facts.students.some(({ vmid, baseVmid }) => baseVmid === undefined && !replaced.has(vmid));
  if (unknown) return [];
  return findOlderBases(facts).filter(({ vmid }) => !stillUsed.has(vmid));
}
