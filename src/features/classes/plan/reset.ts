import { isSameImage, type ClassImage } from '../../../domain/class-image.ts';
import { ClassError } from '../errors.ts';
import type { ClassGuestInspection } from '../guest-inspection.ts';
import { listImageWarnings, planBases, toImageFacts } from './bases.ts';
import { planRemovals, type ClassGuest } from './deletion.ts';
import {
  decideFullClones,
  describeCopies,
  listAddressWarnings,
  listIsoWarnings,
  planStudent,
  planTeacher,
  assertCloneable,
  toNodeCapacity,
  withImage,
} from './deployment.ts';
import type { BaseFacts, ClassFacts, MachineFacts, NodeFacts } from './facts.ts';
import { findOriginalImage, findPublished } from './images.ts';
import { assertNoOldNodes } from './old-nodes.ts';
import { findUsableNodes, placeStudents } from './placement.ts';
import { addAlternatives } from './sources.ts';
import { checkSpace, computeStorageCapabilities } from './storage.ts';
import type { GuestPlan } from './types.ts';
import { assignVmids } from './vmids.ts';

export interface ResetRequest {
  /** The student numbers of the guests to recreate. */
  numbers: readonly number[];
  /** Whether to recreate every student guest that was created for the class. */
  all?: boolean;
  teacher?: boolean;
  /** Whether to clone the original as it is now, through a base template that is created if necessary. */
  refreshBase: boolean;
  baseVmid?: number;
  /** Inspections of the old guests and outdated bases, by VMID. By default, a guest is removable. */
  inspections?: ReadonlyMap<number, ClassGuestInspection>;
}

/**
 * Plans a fresh guest for each selected guest, with the same VMID and on the same node if possible. The old guest is
 * removed once the base for the new guest exists. Outdated bases that become unused are also removed.
 *
 * @throws {ClassError} `STUDENT_NOT_FOUND`, `NOT_MANAGED`, `COPY_NOT_POSSIBLE`, `NO_NODE`, `NO_SPACE`,
 * `RESET_BLOCKED`, `LINKED_CLONES_NOT_POSSIBLE` or `VMID_RANGE_TOO_SMALL`, and the errors of `chooseImage`
 */
export function planReset(known: ClassFacts, request: ResetRequest): GuestPlan {
  const { refreshBase: refresh, baseVmid, inspections = new Map() } = request;
  const old = selectMachines(known, request);
  const count = old.filter(({ number }) => number !== undefined).length;
  const facts = withImage(known, { students: count, hasTeacher: old.length > count }, { baseVmid, refresh });
  const capabilities = computeStorageCapabilities(facts.spec, facts.source, facts.nodes);
  const full = decideFullClones(facts, capabilities);
  const usableNodes = findUsableNodes(facts, capabilities);
  const targetNodes = chooseTargetNodes(facts, old, usableNodes);
  const studentNodes = targetNodes.filter((_node, index) => old[index]?.number !== undefined);
  const bases = planBases(facts, [...new Set(studentNodes)], capabilities);
  const students = old.map(({ number, name, vmid }, index) => ({
    ...(number === undefined
      ? planTeacher(
          facts,
          capabilities,
          usableNodes.filter((node) => node.name === targetNodes[index]),
        )
      : planStudent(facts, { number, name, node: targetNodes[index] ?? '', full, choices: bases.choices })),
    name,
    vmid,
    after: [`remove-${vmid}`],
  }));
  assertCloneable(facts, students);
  const assignment = assignVmids(facts, addAlternatives(facts, capabilities, [...bases.create, ...students]));
  const { create } = assignment;
  assertNoOldNodes(facts, create);
  const replaced = old.map((student): ClassGuest => ({
    role: student.number === undefined ? 'TEACHER' : 'STUDENT',
    ...student,
    ...getInspection(inspections, student),
    after: students.filter(({ vmid }) => vmid === student.vmid).flatMap(({ baseKey }) => baseKey ?? []),
  }));
  const guests = [...replaced, ...listUnusedBases(known, { old, image: facts.chosen?.content }, inspections)];
  return {
    ...describeCopies(facts, capabilities),
    image: count > 0 ? facts.chosen : undefined,
    bases: studentNodes.length > 0 ? bases.used : [],
    ...assignment,
    ...planRemovals(guests),
    warnings: [
      ...assignment.warnings,
      ...listIsoWarnings(facts, create, capabilities),
      ...listImageWarnings(facts),
      ...listMoveWarnings(old, targetNodes),
      ...listAddressWarnings(facts, create),
      ...checkSpace(facts, create),
    ],
  };
}

function listMoveWarnings(old: readonly MachineFacts[], targetNodes: readonly string[]): string[] {
  return old.flatMap(({ number, node }, index) =>
    node === targetNodes[index]
      ? []
      : `The VM of ${nameUser(number)} moves to node ${targetNodes[index]} because the class cannot use node ${node} now.`,
  );
}

/** Returns the outdated or damaged base templates that Template Hub is allowed to remove. */
export function findOlderBases(facts: ClassFacts): BaseFacts[] {
  const images = toImageFacts(facts);
  // If the latest publication or the original is gone, no base is known to be outdated.
  const current = images.publication ? findPublished(images)?.image : findOriginalImage(images);
  return facts.bases.filter(
    ({ removable, damaged, image }) => removable && (damaged || (current && !isSameImage(image, current))),
  );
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

/** Names the user of a guest in a message. The teacher has no number. */
export function nameUser(number: number | undefined): string {
  return number === undefined ? 'the teacher' : `student ${number}`;
}

export function createResetError({ number }: MachineFacts, reason: string): ClassError {
  return new ClassError('RESET_BLOCKED', `Cannot reset the VM of ${nameUser(number)}. ${reason}`, {
    field: ['numbers'],
  });
}

/** Returns the guests to reset. @throws {ClassError} `STUDENT_NOT_FOUND`, `RESET_BLOCKED` or `NOT_MANAGED` */
export function selectMachines(facts: ClassFacts, { numbers, all, teacher }: ResetRequest): MachineFacts[] {
  const selected = all ? facts.students.flatMap(({ managed, number }) => (managed ? number : [])) : numbers;
  return [...(teacher ? [undefined] : []), ...selected].map((number) => findMachine(facts, number));
}

function findMachine({ students, teacher, nodes }: ClassFacts, number: number | undefined): MachineFacts {
  const student = number === undefined ? teacher : students.find((other) => other.number === number);
  if (student === undefined) {
    throw new ClassError(
      'STUDENT_NOT_FOUND',
      `The class has no VM for ${nameUser(number)}. Deploy the class to create missing VMs.`,
      {
        field: ['numbers'],
      },
    );
  }
  if (nodes.some(({ name, state }) => name === student.node && state !== 'ONLINE'))
    throw createResetError(student, `Node ${student.node} is offline. Try again when it is online.`);
  if (student.managed) return student;
  const message = `Cannot reset guest ${student.vmid} of ${nameUser(number)} because Template Hub did not create it.`;
  throw new ClassError('NOT_MANAGED', message, { field: ['numbers'] });
}

/** Keeps each guest on its node if that is usable, and spreads the others over the usable nodes. */
function chooseTargetNodes(facts: ClassFacts, old: readonly MachineFacts[], usable: NodeFacts[]): string[] {
  const moved = old.filter(({ node }) => !usable.some(({ name }) => name === node));
  const placed = placeStudents({ nodes: usable.map(toNodeCapacity(facts)), count: moved.length, memory: 0 });
  const targets = new Map(moved.map(({ vmid }, index) => [vmid, placed.nodes[index]]));
  return old.map(({ vmid, node }) => targets.get(vmid) ?? node);
}

/** Returns the outdated base templates that will have no linked clones after the reset, except those with its image. */
export function listUnusedBases(
  facts: ClassFacts,
  reset: { old: readonly MachineFacts[]; image?: ClassImage },
  inspections: ResetRequest['inspections'] = new Map(),
): ClassGuest[] {
  const replaced = new Set(reset.old.map(({ vmid }) => vmid));
  const stillUsed = new Set(
    facts.students.filter(({ vmid }) => !replaced.has(vmid)).map(({ baseVmid }) => baseVmid),
  );
  const unknown = facts.students.some(({ vmid, baseVmid }) => baseVmid === undefined && !replaced.has(vmid));
  if (unknown) return [];
  return findOlderBases(facts)
    .filter(({ vmid }) => !stillUsed.has(vmid))
    .filter(({ image, damaged }) => damaged || !reset.image || !isSameImage(image, reset.image))
    .map((base) => toGuest(base, getInspection(inspections, base)));
}
