import { findMarkers, parseMarker } from '../../../../src/inventory/lineage/marker.ts';
import type { ClusterState, GuestState, SimulatorState } from '../../../../src/simulator/state.ts';
import type { Store } from '../../../../src/store/store.ts';

/** What the simulator's own books say against the product. Everything empty: as it should be. */
export interface Violations {
  /** Wanted and not there, as `source → node`. */
  missing: string[];
  /** More than one replica of a source on a node. */
  duplicates: string[];
  /** Guests of ours that are no finished templates, and volumes of guests that are gone. */
  orphans: string[];
  /** Originals that vanished or changed, and replicas without a row that tells their source. */
  lost: string[];
  /** Guests of others that are gone. */
  foreignDeleted: string[];
  /** Answers to `resolveTemplate` that were not so. */
  wrongAnswers: string[];
  /** Guests with our marker that no row of the database names. */
  forgotten: string[];
  /** What only an administrator can remove, and nothing tells him. */
  unnamed: string[];
}

export interface Audit {
  /** Before anything was done. */
  before: SimulatorState;
  after: SimulatorState;
  store: Store;
  /** Whether the original could not leave its node for a while: what was placed then stays there. */
  wasConfined: boolean;
}

/** Holds what is there now against what was there at first. */
export async function audit({ before, after, store }: Omit<Audit, 'wasConfined'>): Promise<Violations> {
  const [first] = before.clusters;
  const [last] = after.clusters;
  if (first === undefined || last === undefined) throw new Error('a world without a cluster');
  const originals = first.guests.filter(({ template }) => template);
  const replicas = last.guests.filter(isReplica);
  const pairs = originals.flatMap(({ vmid, node }) =>
    last.nodes.filter(({ name }) => name !== node).map(({ name }) => ({ source: vmid, node: name })),
  );
  const counted = pairs.map((pair) => ({
    ...pair,
    count: replicas.filter((guest) => isAt(guest, pair)).length,
  }));
  const say = ({ source, node, count }: (typeof counted)[number]) => `${source} → ${node} (${count})`;
  return {
    missing: counted.filter(({ count }) => count === 0).map(say),
    duplicates: counted.filter(({ count }) => count > 1).map(say),
    orphans: [...findUnfinished(last, first), ...findOrphanedVolumes(last, first)],
    lost: [...findLostOriginals(first, last), ...(await findUnregistered(replicas, store))],
    foreignDeleted: first.guests.filter(({ vmid }) => !has(last, vmid)).map(({ vmid }) => String(vmid)),
    wrongAnswers: [],
    forgotten: await findUntrackedGuests(last, store),
    unnamed: [],
  };
}

export function emptyViolations(): Violations {
  return {
    missing: [],
    duplicates: [],
    orphans: [],
    lost: [],
    foreignDeleted: [],
    wrongAnswers: [],
    forgotten: [],
    unnamed: [],
  };
}

export function isClean(books: Violations): boolean {
  return Object.values(books).every((list: string[]) => list.length === 0);
}

function isReplica(guest: GuestState): boolean {
  return guest.template && parseMarker(guest.config['description'], guest.vmid)?.kind === 'replica';
}

function isAt(guest: GuestState, { source, node }: { source: number; node: string }): boolean {
  return guest.node === node && parseMarker(guest.config['description'], guest.vmid)?.source === source;
}

function has({ guests }: ClusterState, vmid: number): boolean {
  return guests.some((guest) => guest.vmid === vmid);
}

/** Guests that were not there at first and are neither replicas nor made by the simulator's own "somebody". */
function findUnfinished(last: ClusterState, first: ClusterState): string[] {
  return last.guests
    .filter((guest) => !has(first, guest.vmid) && !isReplica(guest) && isManaged(guest))
    .map(({ vmid, node, config }) => `guest ${vmid} on ${node} (${config['lock'] ?? 'unlocked'})`);
}

export function isManaged({ config }: GuestState): boolean {
  const description = config['description'] ?? '';
  return findMarkers(description).length > 0 || description.includes('qmclone temporary file');
}

/** Volumes that belong to no guest, or that no line of their guest's configuration names. */
export function findOrphanedVolumes(last: ClusterState, first: ClusterState): string[] {
  const known = new Set(first.volumes.map(({ volid }) => volid));
  return last.volumes
    .filter(({ volid }) => !known.has(volid))
    .filter(({ volid, vmid, node }) => {
      const owner = last.guests.find(
        (guest) => guest.vmid === vmid && (node === undefined || guest.node === node),
      );
      return owner === undefined || !Object.values(owner.config).some((value) => value.startsWith(volid));
    })
    .map(({ volid, node }) => `volume ${volid} on ${node ?? 'shared storage'}`);
}

export function findLostOriginals(first: ClusterState, last: ClusterState): string[] {
  return first.guests
    .filter(({ template }) => template)
    .filter((original) => {
      const now = last.guests.find(({ vmid }) => vmid === original.vmid);
      return (
        now === undefined || !now.template || now.config['lock'] !== undefined || now.node !== original.node
      );
    })
    .map(({ vmid }) => `original ${vmid}`);
}

/** The database has to know every replica, where it is and what it was made of. */
async function findUnregistered(replicas: readonly GuestState[], store: Store): Promise<string[]> {
  const rows = await store.prisma.template.findMany({ where: { isReplica: true, state: 'PRESENT' } });
  return replicas
    .filter(({ vmid, node, config }) => {
      const source = parseMarker(config['description'], vmid)?.source;
      return !rows.some((row) => row.vmid === vmid && row.node === node && row.sourceVmid === source);
    })
    .map(({ vmid, node }) => `row of replica ${vmid} on ${node}`);
}

/** Guests that carry our marker and that no row of the database names: nobody would ever take them away. */
export async function findUntrackedGuests(
  { id, guests }: ClusterState,
  { prisma }: Pick<Store, 'prisma'>,
): Promise<string[]> {
  const marked = guests.filter(({ vmid, config }) => parseMarker(config['description'], vmid) !== undefined);
  const within = { clusterId: id, vmid: { in: marked.map(({ vmid }) => vmid) } };
  const rows = await Promise.all([
    prisma.template.findMany({ where: { ...within, state: { not: 'MISSING' } }, select: { vmid: true } }),
    prisma.classMachine.findMany({ where: within, select: { vmid: true } }),
    prisma.looseGuest.findMany({ where: within, select: { vmid: true } }),
    // A step that is over and well has handed its guest on to one of the rows above.
    prisma.replicationStep.findMany({
      where: { ...within, phase: { not: 'DONE' }, kind: { not: 'REMOVE' } },
      select: { vmid: true },
    }),
  ]);
  const named = new Set(rows.flat().map(({ vmid }) => vmid));
  return marked.filter(({ vmid }) => !named.has(vmid)).map(({ vmid, node }) => `guest ${vmid} on ${node}`);
}

/**
 * Copies that were begun again although they had been refused before, nothing that they were planned from had changed,
 * and nobody had asked: there should be none. Counts steps that got as far as a copy.
 */
export async function countRepeatedCopies({ prisma }: Pick<Store, 'prisma'>): Promise<number> {
  const steps = await prisma.replicationStep.findMany({
    where: { kind: 'REPLICA', refusedAt: { not: null } },
    orderBy: { id: 'asc' },
    include: { run: { select: { request: true } } },
  });
  const seen = new Set<string>();
  let repeated = 0;
  for (const { clusterId, sourceVmid, targetNode, basis, errorCode, startedAt, run } of steps) {
    const key = JSON.stringify([clusterId, sourceVmid, targetNode, errorCode, withoutFreeSpace(basis)]);
    const asked = /"retry":true/.test(run.request);
    if (seen.has(key) && !asked && startedAt !== null) repeated += 1;
    seen.add(key);
  }
  return repeated;
}

/** Room comes and goes; more of it is a reason to try again only for a full storage. */
function withoutFreeSpace(basis: string | null): string {
  return (basis ?? '').replace(/,?"room":\d+/, '');
}
