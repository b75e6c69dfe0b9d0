import { findMarkers, parseMarker } from '../../../../src/inventory/lineage/marker.ts';
import type { ClusterState, GuestState, SimulatorState } from '../../../../src/simulator/state.ts';
import type { WorldInput } from '../../../../src/simulator/world/schema.ts';
import type { Store } from '../../../../src/store/store.ts';

/** Invariant violations found in the simulator's state. All lists are empty after a correct run. */
export interface Violations {
  /** Required replicas that do not exist, as `source → node`. */
  missing: string[];
  /** More than one replica of a source on a node. */
  duplicates: string[];
  /** Unfinished managed guests, and volumes of deleted guests. */
  orphans: string[];
  /** Deleted or modified originals, and replicas without a matching database row. */
  lost: string[];
  /** Unmanaged guests that were deleted. */
  foreignDeleted: string[];
  /** Incorrect results of `resolveTemplate`, and copies with the wrong content. */
  wrongResolutions: string[];
  /** Guests that have a lineage marker but no database row. */
  forgotten: string[];
  /** Leftovers that need manual cleanup but are not reported. */
  unreported: string[];
}

export interface Audit {
  before: SimulatorState;
  after: SimulatorState;
  store: Store;
  /** Whether the original was temporarily bound to its node. Guests placed during that time stay there. */
  wasConfined: boolean;
}

/** Checks the final state of a replication run against its initial state. */
export async function audit({ before, after, store }: Omit<Audit, 'wasConfined'>): Promise<Violations> {
  const [first] = before.clusters;
  const [last] = after.clusters;
  if (first === undefined || last === undefined) throw new Error('The world has no cluster');
  const originals = first.guests.filter(({ template }) => template);
  const replicas = last.guests.filter(isReplica);
  const pairs = originals.flatMap(({ vmid, node }) =>
    last.nodes.filter(({ name }) => name !== node).map(({ name }) => ({ source: vmid, node: name })),
  );
  const counted = pairs.map((pair) => ({
    ...pair,
    count: replicas.filter((guest) => isAt(guest, pair)).length,
  }));
  const format = ({ source, node, count }: (typeof counted)[number]) => `${source} → ${node} (${count})`;
  return {
    missing: counted.filter(({ count }) => count === 0).map(format),
    duplicates: counted.filter(({ count }) => count > 1).map(format),
    orphans: [...findUnfinished(last, first), ...findOrphanedVolumes(last, first)],
    lost: [...findLostOriginals(first, last), ...(await findUnregistered(replicas, store))],
    foreignDeleted: first.guests.filter(({ vmid }) => !has(last, vmid)).map(({ vmid }) => String(vmid)),
    wrongResolutions: findWrongDisks(replicas, { source: first, target: last }),
    forgotten: await findUntrackedGuests(last, store),
    unreported: [],
  };
}

/** Gives each disk of each template its own content, so that a copy of another disk is noticed. */
export function labelDisks(world: WorldInput): WorldInput {
  const labelled = structuredClone(world);
  for (const { id, guests = [] } of labelled.clusters)
    for (const { vmid, disks = [] } of guests.filter(({ template }) => template))
      for (const disk of disks) if (!disk.cloudinit) disk.image ??= `${id}/${vmid}/${disk.key}`;
  return labelled;
}

/** Lists the disks of `copies` in `target` whose content differs from that of the original in `source`. */
export function findWrongDisks(
  copies: readonly GuestState[],
  { source, target }: { source: ClusterState; target: ClusterState },
): string[] {
  return copies.flatMap((copy) => {
    const vmid = parseMarker(copy.config['description'], copy.vmid)?.source;
    const original = source.guests.find((guest) => guest.vmid === vmid);
    if (!original) return `guest ${copy.vmid} on ${copy.node} is a copy of the unknown guest ${vmid}`;
    return Object.keys(original.config).flatMap((key) => {
      const [expected, found] = [readContent(source, original, key), readContent(target, copy, key)];
      return found === expected ? [] : `${key} of ${copy.vmid} on ${copy.node} has ${found}, not ${expected}`;
    });
  });
}

function readContent({ volumes }: ClusterState, guest: GuestState, key: string): string | undefined {
  const disk = guest.config[key]?.split(',')[0];
  return volumes.find(({ volid, node = guest.node }) => volid === disk && node === guest.node)?.image;
}

export function emptyViolations(): Violations {
  return {
    missing: [],
    duplicates: [],
    orphans: [],
    lost: [],
    foreignDeleted: [],
    wrongResolutions: [],
    forgotten: [],
    unreported: [],
  };
}

export function isClean(violations: Violations): boolean {
  return Object.values(violations).every((list: string[]) => list.length === 0);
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

/** Lists new managed guests that are not finished replicas. */
function findUnfinished(last: ClusterState, first: ClusterState): string[] {
  return last.guests
    .filter((guest) => !has(first, guest.vmid) && !isReplica(guest) && isManaged(guest))
    .map(({ vmid, node, config }) => `guest ${vmid} on ${node} (${config['lock'] ?? 'unlocked'})`);
}

export function isManaged({ config }: GuestState): boolean {
  const description = config['description'] ?? '';
  const isPlaceholder = config['lock'] === 'clone' && config['name'] === undefined;
  return (
    findMarkers(description).length > 0 || isPlaceholder || description.includes('qmclone temporary file')
  );
}

/** Lists new volumes that no guest on their node uses. A detached volume is unused. */
export function findOrphanedVolumes(last: ClusterState, first: Pick<ClusterState, 'volumes'>): string[] {
  const existing = new Set(first.volumes.map(({ volid, node }) => `${volid} ${node}`));
  return last.volumes
    .filter(({ volid, node }) => !existing.has(`${volid} ${node}`))
    .filter(({ volid, vmid, node }) => {
      const owner = last.guests.find(
        (guest) => guest.vmid === vmid && (node === undefined || guest.node === node),
      );
      return !Object.entries(owner?.config ?? {}).some(
        ([key, value]) => !key.startsWith('unused') && value.split(',')[0] === volid,
      );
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

/** Lists replicas that have no database row with the correct node and source. */
async function findUnregistered(replicas: readonly GuestState[], store: Store): Promise<string[]> {
  const rows = await store.prisma.template.findMany({ where: { isReplica: true, state: 'PRESENT' } });
  return replicas
    .filter(({ vmid, node, config }) => {
      const source = parseMarker(config['description'], vmid)?.source;
      return !rows.some((row) => row.vmid === vmid && row.node === node && row.sourceVmid === source);
    })
    .map(({ vmid, node }) => `row of replica ${vmid} on ${node}`);
}

/** Lists guests that have a lineage marker but no database row, and would therefore never be removed. */
export async function findUntrackedGuests(
  { id, guests }: ClusterState,
  { prisma }: Pick<Store, 'prisma'>,
): Promise<string[]> {
  const marked = guests.filter(({ vmid, config }) => parseMarker(config['description'], vmid) !== undefined);
  const within = { clusterId: id, vmid: { in: marked.map(({ vmid }) => vmid) } };
  const rows = await Promise.all([
    prisma.template.findMany({ where: { ...within, state: { not: 'MISSING' } }, select: { vmid: true } }),
    prisma.classMachine.findMany({ where: within, select: { vmid: true } }),
    prisma.leftoverGuest.findMany({ where: within, select: { vmid: true } }),
    // The guest of a successful step must be in one of the tables above.
    prisma.replicationStep.findMany({
      where: { ...within, phase: { not: 'DONE' }, kind: { not: 'REMOVE' } },
      select: { vmid: true },
    }),
  ]);
  const named = new Set(rows.flat().map(({ vmid }) => vmid));
  return marked.filter(({ vmid }) => !named.has(vmid)).map(({ vmid, node }) => `guest ${vmid} on ${node}`);
}
