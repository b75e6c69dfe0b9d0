import type { ClassRow, MachineRow } from '../../../../src/features/classes/model.ts';
import { parseMarker, type Marker } from '../../../../src/inventory/lineage/marker.ts';
import type { ClusterState, GuestState } from '../../../../src/simulator/state.ts';
import type { Store } from '../../../../src/store/store.ts';
import {
  findLostOriginals,
  findOrphanedVolumes,
  findUntrackedGuests,
  isManaged,
  type Audit,
  type Violations,
} from './audit.ts';

interface Marked extends GuestState {
  marker: Marker;
}

/** Checks the guests that have class markers against the expected classes. */
export async function auditClasses({ before, after, store, wasConfined }: Audit): Promise<Violations> {
  const [first] = before.clusters;
  const [last] = after.clusters;
  if (first === undefined || last === undefined) throw new Error('The world has no cluster');
  const classes = await store.prisma.class.findMany();
  const found = classes.find(({ name }) => name === retainedClass);
  const marked = last.guests.flatMap(readMarked);
  const managed = marked.filter(({ marker }) => marker.classId === found?.id);
  const names = expectedNames();
  const named = (name: string) =>
    managed.filter((guest) => guest.name === name && guest.marker.kind !== 'class-base');
  const rows = await readMachines(store, found);
  return {
    missing: [
      ...names.filter((name) => named(name).length === 0),
      ...(await findUnsettled(store, classes)),
      ...findUneven(rows, { cluster: last, confinedTo: wasConfined ? findOriginals(first) : [] }),
    ],
    duplicates: [
      ...names.filter((name) => named(name).length > 1),
      ...findDuplicateBases(managed),
      ...(await findReassignedVmids(store, found)),
    ],
    orphans: [
      ...marked
        .filter(({ marker }) => marker.classId !== found?.id)
        .map(({ vmid }) => `guest ${vmid} of a deleted class`),
      ...findUnfinished(last, first),
      ...findOrphanedVolumes(last, first),
    ],
    lost: [
      ...findLostOriginals(first, last),
      ...findUnrecorded(managed, rows),
      ...named(`${retainedClass}-1`).flatMap((guest) => findLostIdentity(guest, last)),
    ],
    foreignDeleted: first.guests
      .filter(({ vmid }) => !last.guests.some((guest) => guest.vmid === vmid))
      .map(({ vmid }) => String(vmid)),
    wrongResolutions: [],
    forgotten: await findUntrackedGuests(last, store),
    unreported: [],
  };
}

/** Lists VMIDs that several students have had, and students whose VMID changed without a reported conflict. */
async function findReassignedVmids(store: Store, found: ClassRow | undefined): Promise<string[]> {
  const steps = await store.prisma.replicationStep.findMany({
    where: { kind: 'CLASS_STUDENT', phase: 'DONE' },
    orderBy: { finishedAt: 'asc' },
  });
  return steps.flatMap(({ vmid, name, classId, errorCode }, index) => {
    const earlier = steps.slice(0, index);
    if (earlier.some((step) => step.vmid === vmid && step.name !== name))
      return [`VMID ${vmid} passed to ${name}`];
    const previous = earlier.findLast((step) => step.name === name)?.vmid ?? vmid;
    const hasMoved = classId === found?.id && previous !== vmid && errorCode !== 'VMID_CHANGED';
    return hasMoved ? [`${name} moved from VMID ${previous} to ${vmid}`] : [];
  });
}

function findLostIdentity({ vmid, config }: GuestState, { acl }: ClusterState): string[] {
  const paths = acl.filter(({ id }) => id === manualGrant.id).map(({ path }) => path);
  return [
    ...(config['net0'] === manualDevice ? [] : [`MAC address of VM ${vmid}`]),
    ...(paths.join() === `/vms/${vmid}` ? [] : [`permission on VM ${vmid}`]),
  ];
}

function expectedNames(): string[] {
  const numbers = Array.from({ length: students }, (_, index) => index + 1);
  return [`${retainedClass}-teacher`, ...numbers.map((number) => `${retainedClass}-${number}`)];
}

function readMarked(guest: GuestState): Marked[] {
  const marker = parseMarker(guest.config['description'], guest.vmid);
  return marker === undefined ? [] : [{ ...guest, marker }];
}

/** Checks that the retained class is ready and was reset, and that the other class is deleted. */
async function findUnsettled(store: Store, classes: readonly ClassRow[]): Promise<string[]> {
  const open = classes
    .filter(({ name, state }) => state !== (name === retainedClass ? 'READY' : 'DELETED'))
    .map(({ name, state }) => `class ${name} is ${state}`);
  const reset = await store.prisma.replicationRun.count({
    where: { kind: 'CLASS_RESET', outcome: 'SUCCEEDED' },
  });
  return [...open, ...(classes.length < 2 ? ['a class'] : []), ...(reset === 0 ? ['the reset'] : [])];
}

interface Spread {
  cluster: ClusterState;
  /** Nodes to which an original was temporarily bound, if any. */
  confinedTo: readonly string[];
}

/** Checks that student VMs are spread evenly, or are all on the node to which the original was bound. */
function findUneven(machines: readonly MachineRow[], { cluster, confinedTo }: Spread): string[] {
  const placed = machines.filter(({ role }) => role === 'STUDENT');
  const counts = cluster.nodes.map(({ name }) => placed.filter(({ node }) => node === name).length);
  const isEven = Math.max(...counts) - Math.min(...counts) <= 1;
  const isBesideOriginal = confinedTo.some((name) => placed.every(({ node }) => node === name));
  return isEven || isBesideOriginal ? [] : [`an even distribution (${counts.join(', ')})`];
}

function findOriginals({ guests }: ClusterState): string[] {
  return guests.filter((guest) => guest.template && !isManaged(guest)).map(({ node }) => node);
}

function findDuplicateBases(managed: readonly Marked[]): string[] {
  const bases = managed.filter(({ marker }) => marker.kind === 'class-base');
  const byNode = Map.groupBy(bases, ({ node }) => node);
  return [...byNode]
    .filter(([, group]) => group.length > 1)
    .map(([node, group]) => `${group.length} bases on ${node}`);
}

/** Lists new managed guests that have no marker, are locked, or have the wrong template flag. */
function findUnfinished(last: ClusterState, first: ClusterState): string[] {
  return last.guests
    .filter(({ vmid }) => !first.guests.some((guest) => guest.vmid === vmid))
    .filter((guest) => isManaged(guest) && !isComplete(guest))
    .map(({ vmid, node }) => `guest ${vmid} on ${node}`);
}

function isComplete(guest: GuestState): boolean {
  const marker = parseMarker(guest.config['description'], guest.vmid);
  return (
    marker !== undefined && guest.lock === undefined && guest.template === (marker.kind === 'class-base')
  );
}

function readMachines(store: Store, found: ClassRow | undefined): Promise<MachineRow[]> {
  return store.prisma.classMachine.findMany({ where: { classId: found?.id ?? 0 } });
}

/** Lists class VMs that have no database row with the correct node. */
function findUnrecorded(managed: readonly Marked[], machines: readonly MachineRow[]): string[] {
  return managed
    .filter(({ marker }) => marker.kind !== 'class-base')
    .filter(({ vmid, node }) => !machines.some((machine) => machine.vmid === vmid && machine.node === node))
    .map(({ vmid }) => `row of VM ${vmid}`);
}

export const retainedClass = 'Linux';
export const deletedClass = 'Linux-1';
/** Number of students in the retained class. */
export const students = 3;
/** Manual changes to the first student's VM, which a reset must preserve. */
export const manualDevice = 'virtio=BC:24:11:AA:AA:01,bridge=vmbr0';
export const manualGrant = { type: 'user', id: 'anna@pve', role: 'PVEVMUser', propagate: true } as const;
