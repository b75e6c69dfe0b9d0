import { parseMarker } from '../../../../src/inventory/lineage/marker.ts';
import type { ClusterState, GuestState, SimulatorState } from '../../../../src/simulator/state.ts';
import type { Store } from '../../../../src/store/store.ts';
import {
  emptyViolations,
  findLostOriginals,
  findOrphanedVolumes,
  findUntrackedGuests,
  findWrongDisks,
  isManaged,
  type Violations,
} from '../support/audit.ts';
import { readAdvice } from './advice.ts';

export interface LinkAudit {
  before: SimulatorState;
  after: SimulatorState;
  store: Store;
}

/**
 * Checks that the target cluster has exactly one copy of each original, and that neither cluster has
 * leftovers.
 */
export async function auditLinks({ before, after, store }: LinkAudit): Promise<Violations> {
  const [north, south] = before.clusters;
  const target = after.clusters[1];
  if (!north || !south || !target) throw new Error('a link needs two clusters');
  const originals = north.guests.filter(({ template }) => template);
  const copies = target.guests.filter(isArrival);
  const counted = originals.map(({ vmid }) => ({
    vmid,
    count: copies.filter((copy) => getSourceVmid(copy) === vmid).length,
  }));
  const sent = target.counts.arrivals;
  const violations: Violations = {
    ...emptyViolations(),
    missing: counted.filter(({ count }) => count === 0).map(({ vmid }) => `${vmid} → south`),
    duplicates: [
      ...counted.filter(({ count }) => count > 1).map(({ vmid, count }) => `${vmid} → south (${count})`),
      ...(sent > originals.length ? [`${sent} guests arrived for ${originals.length} originals`] : []),
    ],
    lost: await findUnregistered(copies, store),
    wrongResolutions: findWrongDisks(copies, { source: north, target }),
  };
  for (const first of [north, south]) {
    const last = after.clusters.find(({ id }) => id === first.id);
    if (!last) continue;
    const format = (text: string) => `${first.id}: ${text}`;
    violations.orphans.push(...findLeftovers(first, last).map(describe).map(format));
    violations.orphans.push(...findOrphanedVolumes(last, first).map(format));
    violations.lost.push(...findLostOriginals(first, last).map(format));
    violations.forgotten.push(...(await findUntrackedGuests(last, store)).map(format));
    const gone = first.guests.filter(({ vmid }) => !last.guests.some((guest) => guest.vmid === vmid));
    violations.foreignDeleted.push(...gone.map(describe).map(format));
  }
  return violations;
}

/** Lists locked guests and orphaned volumes for which no cleanup command is recommended. */
export async function findUnreported({ before, after, store }: LinkAudit): Promise<string[]> {
  const advice = await readAdvice(store, after);
  return before.clusters.flatMap((first) => {
    const last = after.clusters.find(({ id }) => id === first.id);
    if (!last) return [];
    const named = new Set(advice.filter(({ cluster }) => cluster === first.id).map(({ vmid }) => vmid));
    const locked = findLeftovers(first, last).filter(({ lock }) => lock !== undefined);
    const volumes = last.volumes
      .filter(({ vmid }) => vmid !== undefined && !named.has(vmid))
      .map(({ volid }) => volid);
    return [
      ...locked.filter(({ vmid }) => !named.has(vmid)).map(describe),
      ...findOrphanedVolumes(last, first).filter((text) => volumes.some((volid) => text.includes(volid))),
    ].map((text) => `${first.id}: ${text}`);
  });
}

/**
 * Lists new guests that are not finished copies. Guests created by simulated users have no lock or marker and
 * are ignored.
 */
function findLeftovers(first: ClusterState, last: ClusterState): GuestState[] {
  return last.guests
    .filter(({ vmid }) => !first.guests.some((guest) => guest.vmid === vmid))
    .filter((guest) => !isArrival(guest) && (guest.lock !== undefined || isManaged(guest)));
}

function isArrival(guest: GuestState): boolean {
  return guest.template && parseMarker(guest.config['description'], guest.vmid)?.kind === 'link-copy';
}

function getSourceVmid({ config, vmid }: GuestState): number | undefined {
  return parseMarker(config['description'], vmid)?.source;
}

function describe({ vmid, node, name, lock }: GuestState): string {
  return `guest ${vmid} (${name}) on ${node} (${lock ?? 'unlocked'})`;
}

/** Lists copies that have no database row with the correct node and source. */
async function findUnregistered(copies: readonly GuestState[], { prisma }: Store): Promise<string[]> {
  const rows = await prisma.template.findMany({ where: { sourceClusterId: 'north', state: 'PRESENT' } });
  return copies
    .filter(
      (copy) =>
        !rows.some(
          ({ vmid, node, sourceVmid }) =>
            vmid === copy.vmid && node === copy.node && sourceVmid === getSourceVmid(copy),
        ),
    )
    .map(({ vmid, node }) => `row of copy ${vmid} on ${node}`);
}
