import { formatClassImage } from '../../domain/class-image.ts';
import type { VmidRange } from '../../domain/vmid.ts';
import {
  inspectVmid,
  markForRemoval,
  readClaimedVmids,
  readCloneState,
  recordDiscovery,
  reportLeftover,
  type LeftoverIdentity,
  type PresentGuest,
} from '../../guests/index.ts';
import { isBaseCopyToken } from '../../inventory/lineage/base-copies.ts';
import { isIncompleteName } from '../../inventory/lineage/incomplete-name.ts';
import type { Marker } from '../../inventory/lineage/marker.ts';
import { listOnlineNodes, type ClusterObservation, type ObservedGuest } from '../../inventory/observation.ts';
import { hasProvenMarker } from '../../inventory/proof/verification.ts';
import { toRowKind } from '../../inventory/template-rows.ts';
import type { StepRow } from '../../jobs/index.ts';
import type { Random } from '../../lib/clock.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import type { Database } from '../../store/database.ts';
import type { RecordedScan } from '../replication/index.ts';
import type { ClassRow, MachineRow } from './model.ts';
import { computeClassState } from './state.ts';
import { listClassRanges } from './vmid-reservations.ts';

/** A guest that carries a lineage marker. */
interface MarkedGuest extends PresentGuest {
  marker: Marker;
  /** Whether the guest's lineage marker was verified. Guests with unverified markers are only reported. */
  isProven: boolean;
}

/**
 * Records guests that carry a lineage marker but have no database row, with a history entry for each. Runs
 * after a scan. Guests of unknown origin are only reported.
 */
export async function reconcileUntrackedGuests(scan: RecordedScan, now: Date, random: Random): Promise<void> {
  const { store, observation } = scan;
  const candidates = await findCandidates(store.prisma, observation);
  for (const { vmid } of selectBatch(candidates, random)) {
    // A later scan tries again if the guest cannot be read.
    const guest = await ignoreProxmoxError(readMarkedGuest(scan, vmid));
    if (guest === undefined) continue;
    await store.transaction(async (database) => {
      const tracked = await readTrackedVmids(database, observation.clusterId);
      if (!tracked.has(vmid)) await recordUntrackedGuest(database, guest, observation.clusterId, now);
    });
  }
}

/** Reads a guest and its lineage marker. Returns undefined if the guest has no marker. */
async function readMarkedGuest(
  { store, client, signal }: RecordedScan,
  vmid: number,
): Promise<MarkedGuest | undefined> {
  const inspection = await inspectVmid(client, vmid, signal);
  if (inspection.state !== 'present' || inspection.marker === undefined) return undefined;
  const { marker } = inspection;
  // Guests created by cross-cluster transfers are recovered by the links feature.
  if (marker.transfer !== undefined) return undefined;
  return { ...inspection, marker, isProven: await hasProvenMarker({ store, client }, inspection) };
}

async function recordUntrackedGuest(
  database: Database,
  guest: MarkedGuest,
  clusterId: string,
  now: Date,
): Promise<void> {
  const { address, config, marker } = guest;
  const { vmid, node, kind } = address;
  const facts = await readFacts(database, guest, clusterId);
  const action = decideUntrackedGuestAction(facts);
  const role = roles[marker.kind];
  const identity = { clusterId, vmid, node, name: config.name ?? String(vmid), kind: toRowKind(kind), role };
  if (action === 'ADOPT') {
    if (!(await adopt(database, identity, facts))) return;
  } else if (action === 'REMOVE' && role !== 'REPLICA' && role !== 'TRANSFER' && facts.found !== undefined) {
    const member = {
      classId: facts.found.id,
      number: null,
      baseVmid: role === 'STUDENT' ? marker.source : null,
    };
    await markForRemoval(database, { ...identity, ...member, halfMade: true }, now);
  } else {
    const advice = isIncompleteName(config.name)
      ? 'remove this incomplete copy manually if it remains after a replication run'
      : 'attach it to a class or remove it manually';
    const message =
      action === 'REAPPEARED'
        ? `Guest ${vmid} on ${node} reappeared after it was removed. Attach it to a class, or remove it manually if it is not needed.`
        : `Guest ${vmid} on ${node} was created by Template Hub according to its notes, but is not recorded in this database. Unless another Template Hub installation manages it, ${advice}.`;
    await reportLeftover(database, { ...identity, reason: { code: 'UNKNOWN_GUEST', message } }, now);
  }
  const owner = marker.classId === undefined ? '' : ` of class ${marker.classId}`;
  const detail = `${actionDescriptions[action]}; role in its notes: ${marker.kind}${owner}`;
  await recordDiscovery(database, identity, { detail, now });
}

const actionDescriptions = {
  ADOPT: 'adopted as the missing VM of its class',
  REAPPEARED: 'reappeared after removal and was left unchanged',
  REMOVE: 'no longer needed and marked for removal',
  REPORT: 'not recorded in this database and left unchanged',
} as const;

async function readFacts(
  database: Database,
  { marker, isProven }: MarkedGuest,
  clusterId: string,
): Promise<UntrackedGuest> {
  if (!isProven) return { marker };
  const step = await database.replicationStep.findUnique({ where: { token: marker.token } });
  if (step === null || step.clusterId !== clusterId || step.classId === null) return { marker };
  const found = await database.class.findUnique({ where: { id: step.classId } });
  const { classId, name } = step;
  const slot = await database.classMachine.findFirst({
    where: { classId, name, OR: [{ managed: true }, { vmid: null }] },
    orderBy: { id: 'asc' },
  });
  const removals = await database.replicationStep.count({
    where: { clusterId, vmid: marker.vmid, kind: 'REMOVE', phase: 'DONE', id: { gt: step.id } },
  });
  return { marker, step, removed: removals > 0, found: found ?? undefined, slot: slot ?? undefined };
}

/** Adds an untracked guest back to its class. Returns false if another process updated the record first. */
async function adopt(
  database: Database,
  { clusterId, vmid, node }: LeftoverIdentity,
  { step, marker }: UntrackedGuest,
): Promise<boolean> {
  const { name, kind } = step ?? {};
  const classId = step?.classId ?? 0;
  const baseVmid = kind === 'CLASS_STUDENT' ? marker.source : null;
  // The backup may be older than the student's last VM.
  const made = await database.replicationStep.findUnique({ where: { token: marker.token } });
  const image = formatClassImage(made ? readCloneState(made).recipe.image : undefined);
  const { count } = await database.classMachine.updateMany({
    where: { classId, name, OR: [{ vmid: null }, { state: 'MISSING' }] },
    data: { clusterId, vmid, node, state: 'PRESENT', managed: true, baseVmid, image, plannedImage: null },
  });
  const state = await computeClassState(database, classId);
  if (state === 'READY')
    await database.class.updateMany({ where: { id: classId, state: 'DEGRADED' }, data: { state } });
  return count > 0;
}

const roles = {
  replica: 'REPLICA',
  original: 'REPLICA',
  recovery: 'REPLICA',
  'class-base': 'BASE',
  teacher: 'TEACHER',
  student: 'STUDENT',
  'link-copy': 'TRANSFER',
  transit: 'TRANSFER',
} as const;

/** A guest that carries a lineage marker but has no database row. */
export interface UntrackedGuest {
  marker: Marker;
  /** The step that created the guest. Undefined if no step matches the guest's lineage marker. */
  step?: Pick<StepRow, 'kind' | 'phase' | 'name' | 'classId'>;
  /** Whether a later step removed the guest. */
  removed?: boolean;
  /** The guest's class, if it exists in the database. */
  found?: Pick<ClassRow, 'id' | 'state'>;
  /** The `ClassMachine` row that the guest was created for. */
  slot?: Pick<MachineRow, 'vmid' | 'state'>;
}

/**
 * The action to take on an untracked guest:
 * - ADOPT: restore the guest to the class that is missing it.
 * - REAPPEARED: keep the guest, because a user restored it after removal.
 * - REMOVE: remove the guest, whose creation did not finish.
 * - REPORT: notify an administrator, because another installation may own the guest.
 */
export type UntrackedGuestAction = 'ADOPT' | 'REAPPEARED' | 'REMOVE' | 'REPORT';

/**
 * Decides how to handle an untracked guest. Only a step token found in this database proves ownership,
 * because class IDs are not unique across installations.
 */
export function decideUntrackedGuestAction({
  marker,
  step,
  removed = false,
  found,
  slot,
}: UntrackedGuest): UntrackedGuestAction {
  const isMachine = step?.kind === 'CLASS_STUDENT' || step?.kind === 'CLASS_TEACHER';
  const isBase = step?.kind === 'CLASS_BASE' || isBaseCopyToken(marker.token);
  if (step === undefined || found === undefined || (!isMachine && !isBase)) return 'REPORT';
  const isClassActive = found.state !== 'DELETED' && found.state !== 'DELETING';
  const isFree = slot !== undefined && (slot.vmid === null || slot.state === 'MISSING');
  if (isMachine && isClassActive && isFree && step.phase === 'DONE') return 'ADOPT';
  // A finished guest stays tracked until it is gone, whoever deletes it, so someone has restored this one.
  return removed || step.phase === 'DONE' ? 'REAPPEARED' : 'REMOVE';
}

/** Maximum number of untracked guests to inspect per scan. */
const maxReadsPerScan = 50;

/**
 * Selects the candidates to inspect in one scan. The batch starts at a random offset because guests without a
 * marker remain candidates forever and would otherwise hide the guests listed after them.
 */
function selectBatch(candidates: ObservedGuest[], random: Random): ObservedGuest[] {
  if (candidates.length <= maxReadsPerScan) return candidates;
  const start = Math.floor(random() * candidates.length);
  return [...candidates, ...candidates].slice(start, start + maxReadsPerScan);
}

/**
 * Returns untracked guests that Template Hub may have created: those that are named as incomplete, or whose VMID
 * was used by a step, is in a class range, or is near a class base. This avoids reading every guest of a large cluster.
 */
export async function findCandidates(
  database: Database,
  observation: ClusterObservation,
): Promise<ObservedGuest[]> {
  const { clusterId } = observation;
  const online = new Set(listOnlineNodes(observation));
  const [created, ranges] = await Promise.all([
    readCreatedVmids(database, clusterId),
    readRanges(database, observation),
  ]);
  const isCandidate = (vmid: number) =>
    created.has(vmid) || ranges.some(({ first, last }) => vmid >= first && vmid <= last);
  const guests = observation.guests
    .filter(({ node, template }) => template !== true && online.has(node))
    .filter(({ vmid, name }) => isIncompleteName(name) || isCandidate(vmid));
  if (guests.length === 0) return [];
  const tracked = await readTrackedVmids(database, clusterId);
  return guests.filter(({ vmid }) => !tracked.has(vmid));
}

async function readTrackedVmids(database: Database, clusterId: string): Promise<Set<number>> {
  const where = { clusterId };
  const [machines, templates, leftovers, claimed] = await Promise.all([
    database.classMachine.findMany({
      // An attached guest stays attached if it reappears.
      where: { ...where, OR: [{ state: { not: 'MISSING' } }, { managed: false }] },
      select: { vmid: true },
    }),
    database.template.findMany({ where, select: { vmid: true } }),
    database.leftoverGuest.findMany({ where, select: { vmid: true } }),
    readClaimedVmids(database, clusterId),
  ]);
  const rows = [...machines, ...templates, ...leftovers].flatMap(({ vmid }) => vmid ?? []);
  return new Set([...rows, ...claimed]);
}

async function readCreatedVmids(database: Database, clusterId: string): Promise<Set<number>> {
  const steps = await database.replicationStep.findMany({
    where: { clusterId, kind: { not: 'REMOVE' }, vmid: { not: null } },
    select: { vmid: true },
    distinct: ['vmid'],
  });
  return new Set(steps.flatMap(({ vmid }) => vmid ?? []));
}

/**
 * Returns the VMID ranges to search for untracked guests: each class's range, and the 100 VMIDs around each
 * class base template. The latter can be found even after the database is lost.
 */
async function readRanges(database: Database, observation: ClusterObservation): Promise<VmidRange[]> {
  const classes = await database.class.findMany({
    where: { clusterId: observation.clusterId },
    select: { vmidFirst: true, vmidLast: true, settings: true },
  });
  const classRanges = classes.flatMap(listClassRanges);
  const bases = observation.templates.filter(({ details }) => details?.marker?.kind === 'class-base');
  const baseRanges = bases.map(({ vmid }) => ({
    first: vmid - (vmid % 100),
    last: vmid - (vmid % 100) + 99,
  }));
  return [...classRanges, ...baseRanges];
}
