import type { Reason } from '../../../domain/reason.ts';
import { isCpuProblem, lacksGuestPrivilege } from '../../../guests/index.ts';
import { requiredTo } from '../../../proxmox/privileges.ts';
import { ClassError } from '../errors.ts';
import {
  applyImage,
  listImageWarnings,
  planBases,
  planCopy,
  type BaseChoice,
  type ChosenFacts,
} from './bases.ts';
import type { ClassFacts, NodeFacts } from './facts.ts';
import type { ImageRequest } from './images.ts';
import { findLoginWarning } from './login.ts';
import { formatTeacherName, formatUniqueName } from './names.ts';
import { assertNoOldNodes, listOldNodes } from './old-nodes.ts';
import { checkClassNode, findUsableNodes, listAllowedNodes, placeStudents } from './placement.ts';
import { addAlternatives } from './sources.ts';
import {
  checkSpace,
  computeStorageCapabilities,
  planClassIsos,
  type StorageCapabilities,
} from './storage.ts';
import type { GuestPlan, PlannedGuest } from './types.ts';
import { assignVmids } from './vmids.ts';

export interface DeploymentRequest {
  /** Highest student number to deploy. */
  students: number;
  /** Numbers of removed students, which are skipped. */
  removed?: readonly number[];
  /** Whether the class needs a guest for the teacher. */
  teacher: boolean;
  baseVmid?: number;
}

/**
 * Plans the missing bases, teacher guest and student guests of a class. Existing guests are left unchanged,
 * so repeating a completed request yields an empty plan.
 *
 * @throws {ClassError} `COPY_NOT_POSSIBLE`, `NO_NODE`, `NO_SPACE`, `LINKED_CLONES_NOT_POSSIBLE` or
 * `VMID_RANGE_TOO_SMALL`, and the errors of `chooseImage`
 */
export function planDeployment(facts: ClassFacts, request: DeploymentRequest): GuestPlan {
  return planWithout(new Map(), facts, request);
}

/** Whether a node is too old depends on the template that it gets, so a plan that has such nodes is made again without them. */
function planWithout(
  skipped: ReadonlyMap<string, Reason>,
  known: ClassFacts,
  request: DeploymentRequest,
): GuestPlan {
  const { baseVmid } = request;
  const numbers = listMissing(known, request.students).filter((number) => !request.removed?.includes(number));
  const hasTeacher = request.teacher && !known.teacher;
  const facts = withImage(known, { students: numbers.length, hasTeacher }, { baseVmid, missing: numbers });
  const capabilities = computeStorageCapabilities(facts.spec, facts.source, facts.nodes);
  const full = decideFullClones(facts, capabilities);
  const usable = findUsableNodes(facts, capabilities).filter(({ name }) => !skipped.has(name));
  const placed = placeStudents({
    nodes: usable.map(toNodeCapacity(facts)),
    count: numbers.length,
    memory: facts.source.memory,
  });
  const nodes = [...new Set([...listPublicationNodes(facts, usable), ...placed.nodes])];
  const bases = planBases(facts, nodes, capabilities);
  const teacher = hasTeacher ? [planTeacher(facts, capabilities, usable)] : [];
  const students = nameGuests(facts, numbers).map((student, index) =>
    planStudent(facts, { ...student, node: placed.nodes[index] ?? '', full, choices: bases.choices }),
  );
  const assignment = assignVmids(
    facts,
    addAlternatives(facts, capabilities, [...bases.create, ...teacher, ...students]),
  );
  const { create } = assignment;
  assertCloneable(facts, create);
  const old = listOldNodes(facts, create);
  if (usable.some(({ name }) => old.has(name)) && usable.some(({ name }) => !old.has(name)))
    return planWithout(new Map([...skipped, ...old]), known, request);
  assertNoOldNodes(facts, create);
  const warnings = [
    ...assignment.warnings,
    ...skipped.values().map(({ message }) => `${message}. Until then, the node gets no new guests.`),
    ...listWarnings(facts, { create, capabilities, overcommitted: placed.overcommitted }),
    ...checkSpace(facts, create),
  ];
  return {
    ...describeCopies(facts, capabilities),
    image: bases.choices.size > 0 ? facts.chosen : undefined,
    bases: students.length > 0 ? bases.used : [],
    ...assignment,
    remove: [],
    attempt: [],
    keep: [],
    warnings,
    loginWarning: findLoginWarning({ ...facts, bases: known.bases }, create),
  };
}

/**
 * Applies the image of a request that needs one. The teacher VM alone needs none, because it is made from the original,
 * unless the class has a publication.
 */
export function withImage(
  facts: ClassFacts,
  { students, hasTeacher }: { students: number; hasTeacher: boolean },
  request: ImageRequest,
): ChosenFacts {
  const needsImage =
    students > 0 ||
    request.baseVmid !== undefined ||
    facts.source.publication !== undefined ||
    (hasTeacher && facts.history?.publication !== undefined);
  return needsImage ? applyImage(facts, request) : facts;
}

/** Lists the nodes that get a base of a new publication: first the teacher VM's node, then those with students. */
function listPublicationNodes({ source, students }: ClassFacts, usable: readonly NodeFacts[]): string[] {
  if (source.publication !== 'NEW') return [];
  const used = usable.filter(({ name }) => students.some(({ node }) => node === name));
  return [source.node, ...used.map(({ name }) => name)];
}

/** Returns the properties shared by all clones in a plan. */
export function describeCopies(
  facts: ClassFacts,
  capabilities: StorageCapabilities,
): Pick<GuestPlan, 'guestKind' | 'content' | 'detach' | 'insert' | 'storages'> {
  const { source, nodes } = facts;
  const { detach, storages } = capabilities;
  const insert = Object.fromEntries(
    nodes.map(({ name }) => [name, planClassIsos(facts, capabilities, name).insert]),
  );
  return { guestKind: source.kind, content: source.content, detach, insert, storages };
}

/**
 * Returns whether student guests must be full clones.
 *
 * @throws {ClassError} `LINKED_CLONES_NOT_POSSIBLE` if full clones are required but not allowed.
 */
export function decideFullClones({ spec }: ClassFacts, { unlinkable }: StorageCapabilities): boolean {
  if (unlinkable === undefined) return false;
  if (spec.allowFullClones) return true;
  throw new ClassError(
    'LINKED_CLONES_NOT_POSSIBLE',
    `Storage ${unlinkable.storage} (${unlinkable.type}) does not support linked clones. Choose another storage for the class, or set allowFullClones to create the student VMs as full clones.`,
    { field: ['allowFullClones'] },
  );
}

/** Throws `COPY_NOT_POSSIBLE` if the plan needs clones that Proxmox would refuse to create. */
export function assertCloneable(facts: ClassFacts, [first]: readonly PlannedGuest[]): void {
  if (first === undefined) return;
  const { spec, source } = facts;
  const location = { pool: spec.pool, vmidRange: spec.vmids };
  const [blocker] = checkClassNode(facts, first.node, {
    guest: source.guest,
    source: { ...(source.substitute ?? source), migrates: false, location },
  }).blockers;
  if (blocker) throw new ClassError('COPY_NOT_POSSIBLE', `${blocker.message}.`);
}

/** Plans one student guest as a clone of the base template chosen for the student's node. */
export function planStudent(
  { source }: ClassFacts,
  student: {
    number: number;
    name: string;
    node: string;
    full: boolean;
    choices: ReadonlyMap<string, BaseChoice>;
  },
): PlannedGuest {
  const { number, name, node, full } = student;
  const base = student.choices.get(node);
  return {
    key: `student-${number}`,
    role: 'STUDENT',
    number,
    name,
    node,
    full,
    transfer: base?.node === node ? 'SAME_NODE' : 'TARGET',
    source: base?.source,
    baseKey: base?.baseKey,
    bytes: full ? source.bytes : 0,
  };
}

export function planTeacher(
  facts: ClassFacts,
  capabilities: StorageCapabilities,
  usable: readonly NodeFacts[],
): PlannedGuest {
  const { spec, source } = facts;
  const node = chooseTeacherNode(facts, usable);
  return {
    key: 'teacher',
    role: 'TEACHER',
    name: formatTeacherName(spec.name, facts.templateNames),
    node,
    full: true,
    ...planCopy(source, capabilities, node),
    source: { vmid: source.vmid, node: source.node, generation: source.generation },
    bytes: source.bytes,
  };
}

/**
 * Chooses the node for the teacher's guest. Prefers the original's node, then a node with a replica, then the
 * node with the most free memory.
 */
function chooseTeacherNode({ source }: ClassFacts, usable: readonly NodeFacts[]): string {
  const localTemplate = [source, ...source.replicas].find(({ node }) =>
    usable.some(({ name }) => name === node),
  );
  if (localTemplate !== undefined) return localTemplate.node;
  const [best] = usable.toSorted((left, right) => (right.freeMemory ?? 0) - (left.freeMemory ?? 0));
  return best?.name ?? source.node;
}

/** Chooses unique names for new student guests. */
function nameGuests({ spec, students, roster = [], templateNames }: ClassFacts, numbers: readonly number[]) {
  const taken = new Set(students.filter(({ managed }) => managed).map(({ name }) => name));
  for (const name of templateNames ?? []) taken.add(name);
  return numbers.map((number) => {
    const student = roster.find((entry) => entry.number === number)?.assignedTo;
    const name = formatUniqueName(
      spec.namePattern,
      { class: spec.name, teacher: spec.teacher, student, number },
      taken,
    );
    taken.add(name);
    return { number, name };
  });
}

function listMissing({ students }: ClassFacts, count: number): number[] {
  const present = new Set(students.map(({ number }) => number));
  return Array.from({ length: count }, (_, index) => index + 1).filter((number) => !present.has(number));
}

export function toNodeCapacity({ students }: ClassFacts) {
  return ({ name, freeMemory }: NodeFacts) => ({
    node: name,
    freeMemory,
    students: students.filter(({ node }) => node === name).length,
  });
}

export interface WarningInput {
  create: readonly PlannedGuest[];
  capabilities: StorageCapabilities;
  /** Number of student guests assigned to nodes that do not have enough free memory. */
  overcommitted: number;
}

/** Returns the warnings to show to the user before a deployment starts. */
export function listWarnings(
  facts: ClassFacts,
  { create, capabilities, overcommitted }: WarningInput,
): string[] {
  return [
    ...listDiskWarnings(facts),
    ...listAddressWarnings(facts, create),
    ...listNodeWarnings(facts, create),
    ...listIsoWarnings(facts, create, capabilities),
    ...listPrivilegeWarnings(facts, create),
    ...listMemoryWarnings(overcommitted),
    ...listSnapshotWarnings(facts, capabilities),
    ...listImageWarnings(facts),
  ];
}

function listDiskWarnings({ source: { drives, name, vmid } }: ClassFacts): string[] {
  if (drives.some(({ use }) => use === 'DISK')) return [];
  return [`${name} (${vmid}) has no disk, so the VMs of the class will be created without disks.`];
}

export function listAddressWarnings({ spec, source }: ClassFacts, create: readonly PlannedGuest[]): string[] {
  if (spec.dhcp || create.length === 0 || !source.staticAddresses?.length) return [];
  return [
    `${source.name} has a static address (${source.staticAddresses.join(', ')}), so all VMs of the class will have the same address. Turn on DHCP for the class to avoid conflicts.`,
  ];
}

/** Warns about nodes that are in maintenance or lack a resource, such as a bridge, that guests need to start. */
function listNodeWarnings(facts: ClassFacts, create: readonly PlannedGuest[]): string[] {
  const { spec, nodes, source } = facts;
  if (create.length === 0) return [];
  const allowed = listAllowedNodes(facts);
  const candidates = nodes.filter(({ name, state }) => state === 'ONLINE' && allowed.includes(name));
  return candidates.flatMap(({ name }) => {
    const purpose = spec.start ? 'start' : 'copy';
    const { blockers, warnings } = checkClassNode(facts, name, { purpose, guest: source.guest });
    const isUsed = create.some(({ role, node }) => role !== 'BASE' && node === name);
    return isUsed
      ? warnings.map(({ message }) => `${message}: VMs on this node cannot start until this is fixed.`)
      : [...blockers, ...warnings.filter(isCpuProblem)].map(
          ({ message }) => `${message}: no VMs are placed on this node.`,
        );
  });
}

export function listIsoWarnings(
  facts: ClassFacts,
  create: readonly PlannedGuest[],
  capabilities: StorageCapabilities,
): string[] {
  return [...new Set(create.map(({ node }) => node))]
    .flatMap((node) => planClassIsos(facts, capabilities, node).warnings)
    .map(({ message }) => `${message}.`);
}

function listPrivilegeWarnings({ spec, cluster }: ClassFacts, create: readonly PlannedGuest[]): string[] {
  const location = { pool: spec.pool, vmidRange: spec.vmids };
  if (!spec.start || create.length === 0 || !lacksGuestPrivilege(cluster, requiredTo.startGuests, location))
    return [];
  return [
    `The student VMs will be created but not started, because the Proxmox account lacks ${requiredTo.startGuests}. "template-hub doctor" prints the commands that grant it.`,
  ];
}

function listMemoryWarnings(overcommitted: number): string[] {
  if (overcommitted === 0) return [];
  return [
    `There is not enough free memory for ${overcommitted} of the VMs if all of them run at the same time.`,
  ];
}

/**
 * Warns that snapshots may fail on a storage that does not support linked clones. Such storages support
 * snapshots only in some LVM configurations.
 */
function listSnapshotWarnings({ spec }: ClassFacts, { unlinkable }: StorageCapabilities): string[] {
  if (spec.snapshot === undefined || unlinkable === undefined) return [];
  const { storage, type } = unlinkable;
  return [
    `Storage ${storage} (${type}) may not support snapshots. If snapshot "${spec.snapshot}" fails, the student VMs will not be created.`,
  ];
}
