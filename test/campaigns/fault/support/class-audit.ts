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
    duplicates: [...names.filter((name) => named(name).length > 1), ...findDuplicateBases(managed)],
    orphans: [
      ...marked
        .filter(({ marker }) => marker.classId !== found?.id)
        .map(({ vmid }) => `guest ${vmid} of a deleted class`),
      ...findUnfinished(last, first),
      ...findOrphanedVolumes(last, first),
    ],
    lost: [...findLostOriginals(first, last), ...findUnrecorded(managed, rows)],
    foreignDeleted: first.guests
      .filter(({ vmid }) => !last.guests.some((guest) => guest.vmid === vmid))
      .map(({ vmid }) => String(vmid)),
    wrongResolutions: [],
    forgotten: await findUntrackedGuests(last, store),
    unreported: [],
  };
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
