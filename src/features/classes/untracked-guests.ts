import { inspectVmid, readClaimedVmids, type PresentGuest } from '../../guests/index.ts';
import type { Marker } from '../../inventory/lineage/marker.ts';
import { listOnlineNodes, type ClusterObservation, type ObservedGuest } from '../../inventory/observation.ts';
import { toRowKind } from '../../inventory/template-rows.ts';
import type { StepRow } from '../../jobs/index.ts';
import { isProxmoxError } from '../../proxmox/errors.ts';
import type { Database } from '../../store/database.ts';
import type { RecordedScan } from '../replication/index.ts';
import { markForRemoval, deleteLeftoverRecord } from './leftover-guests.ts';
import type { ClassRow, MachineRow } from './model.ts';
import type { VmidRange } from './plan/vmid-range.ts';

/** A guest with our marker. */
interface MarkedGuest extends PresentGuest {
  marker: Marker;
}

/**
 * After a scan: guests that carry our marker and that no row names are taken into the books, each with a change that says
 * so. What the database only knows by its marker is told, and let go of when it is gone.
 */
export async function reconcileUntrackedGuests(stock: RecordedScan, now: Date): Promise<void> {
  const { store, observation } = stock;
  await pruneUnknownGuests(stock);
  for (const { vmid } of await findCandidates(store.prisma, observation)) {
    const guest = await readMarkedGuest(stock, vmid);
    if (guest === undefined) continue;
    await store.transaction(async (database) => {
      const named = await readTrackedVmids(database, observation.clusterId);
      if (!named.has(vmid))
        await recordUntrackedGuest(database, guest, { clusterId: observation.clusterId, now });
    });
  }
}

/** A guest that cannot be read now is looked at after another scan. */
async function readMarkedGuest(
  { client, signal }: RecordedScan,
  vmid: number,
): Promise<MarkedGuest | undefined> {
  try {
    const sight = await inspectVmid(client, vmid, signal);
    if (sight.state !== 'present' || sight.marker === undefined) return undefined;
    const { marker } = sight;
    // What is on its way between clusters is its link's matter.
    return marker.passage === undefined ? { ...sight, marker } : undefined;
  } catch (error) {
    if (isProxmoxError(error)) return undefined;
    throw error;
  }
}

/** Those that nobody knew: what is gone, lost our marker, or was booked by somebody meanwhile is no finding any more. */
async function pruneUnknownGuests({ store, client, signal, observation }: RecordedScan): Promise<void> {
  const { clusterId } = observation;
  const rows = await store.prisma.looseGuest.findMany({ where: { clusterId, state: 'UNKNOWN' } });
  for (const row of rows) {
    const listed = observation.guests.some(({ vmid }) => vmid === row.vmid);
    const booked = await store.prisma.classMachine.count({ where: { clusterId, vmid: row.vmid } });
    if (booked > 0) await store.transaction((database) => deleteLeftoverRecord(database, row));
    else if (!listed) await releaseIfGone({ store, client, signal, observation }, row.vmid);
  }
}

async function releaseIfGone(
  { store, client, signal, observation }: RecordedScan,
  vmid: number,
): Promise<void> {
  try {
    const { state } = await inspectVmid(client, vmid, signal);
    if (state !== 'absent') return;
    const { clusterId } = observation;
    await store.transaction((database) => deleteLeftoverRecord(database, { clusterId, vmid }));
  } catch (error) {
    if (!isProxmoxError(error)) throw error;
  }
}

interface RecordContext {
  clusterId: string;
  now: Date;
}

async function recordUntrackedGuest(
  database: Database,
  guest: MarkedGuest,
  { clusterId, now }: RecordContext,
): Promise<void> {
  const { address, config, marker } = guest;
  const { vmid, node } = address;
  const facts = await readFacts(database, guest, clusterId);
  const verdict = decideUntrackedGuestAction(facts);
  const name = config.name ?? String(vmid);
  if (verdict === 'ADOPT') {
    if (!(await adopt(database, { guest, facts, clusterId }))) return;
  } else await recordLeftoverGuest(database, { guest, facts, verdict, clusterId, now });
  const owner = marker.classId === undefined ? '' : ` of class ${marker.classId}`;
  const detail = `${actionDescriptions[verdict]}; its marker says: ${marker.kind}${owner}`;
  await database.templateChange.create({
    data: { at: now, kind: 'FOUND', clusterId, vmid, name, node, detail },
  });
}

const actionDescriptions = {
  ADOPT: 'booked again as the machine that its class lacked',
  RETURNED: 'was removed here and is back, and left alone',
  REMOVE: 'booked as leaving: nothing has a use for it',
  REPORT: 'not known to this database, and left alone',
} as const;

async function readFacts(
  database: Database,
  { marker }: MarkedGuest,
  clusterId: string,
): Promise<UntrackedGuest> {
  const step = await database.replicationStep.findUnique({ where: { token: marker.token } });
  if (step === null || step.clusterId !== clusterId || step.classId === null) return { marker };
  const found = await database.class.findUnique({ where: { id: step.classId } });
  const { classId, name } = step;
  const slot = await database.classMachine.findFirst({
    where: { classId, name, OR: [{ madeHere: true }, { vmid: null }] },
    orderBy: { id: 'asc' },
  });
  const removals = await database.replicationStep.count({
    where: { clusterId, vmid: marker.vmid, kind: 'REMOVE', phase: 'DONE', id: { gt: step.id } },
  });
  return { marker, step, removed: removals > 0, found: found ?? undefined, slot: slot ?? undefined };
}

interface UntrackedGuestRecord {
  guest: MarkedGuest;
  facts: UntrackedGuest;
  clusterId: string;
}

/** @returns false when somebody else has just done it. */
async function adopt(
  database: Database,
  { guest, facts, clusterId }: UntrackedGuestRecord,
): Promise<boolean> {
  const { vmid, node } = guest.address;
  const { classId, name, kind } = facts.step ?? {};
  const baseVmid = kind === 'CLASS_STUDENT' ? guest.marker.source : null;
  const { count } = await database.classMachine.updateMany({
    where: { classId: classId ?? 0, name, OR: [{ vmid: null }, { state: 'MISSING' }] },
    data: { clusterId, vmid, node, state: 'PRESENT', madeHere: true, baseVmid },
  });
  return count > 0;
}

async function recordLeftoverGuest(
  database: Database,
  {
    guest,
    facts,
    verdict,
    clusterId,
    now,
  }: UntrackedGuestRecord & { verdict: UntrackedGuestAction; now: Date },
): Promise<void> {
  const { address, config, marker } = guest;
  const { vmid, node, kind } = address;
  const role = roles[marker.kind];
  const common = { clusterId, vmid, node, name: config.name ?? String(vmid), kind: toRowKind(kind) };
  if (verdict === 'REMOVE' && role !== 'REPLICA' && role !== 'TRANSFER' && facts.found !== undefined) {
    const halfMade = facts.step?.phase !== 'DONE';
    const base = { number: null, baseVmid: role === 'STUDENT' ? marker.source : null };
    await markForRemoval(database, { ...common, role, classId: facts.found.id, ...base, halfMade }, now);
    return;
  }
  const reason =
    verdict === 'RETURNED'
      ? `Guest ${vmid} on ${node} was removed here and is back. Attach it to a class, or remove it by hand when nobody needs it.`
      : `Guest ${vmid} on ${node} carries a marker of Template Hub, and this database knows nothing of it. If no other Template Hub works on this cluster, attach it to a class or remove it by hand.`;
  const data = { ...common, role, state: 'UNKNOWN', reasonCode: 'UNKNOWN_GUEST', reason } as const;
  await database.looseGuest.create({ data: { ...data, since: now, lookedAt: now } });
}

const roles = {
  replica: 'REPLICA',
  'class-base': 'BASE',
  teacher: 'TEACHER',
  student: 'STUDENT',
  arrival: 'TRANSFER',
  transit: 'TRANSFER',
} as const;

/** What is known of a guest that carries our marker and that no row names. */
export interface UntrackedGuest {
  marker: Marker;
  /** The step that made it; undefined when the database does not know the marker's token. */
  step?: Pick<StepRow, 'kind' | 'phase' | 'name' | 'classId'>;
  /** A later step removed it. */
  removed?: boolean;
  /** Its class, where the database has it. */
  found?: Pick<ClassRow, 'id' | 'state'>;
  /** Of its class: the row of the machine that it was made as. */
  slot?: Pick<MachineRow, 'vmid' | 'state'>;
}

/**
 * - ADOPT: it is the machine that its class lacks.
 * - RETURNED: it was removed here, so somebody brought it back and wants it.
 * - REMOVE: nothing has a use for it: it is to go.
 * - REPORT: another database may know it; nobody but a person may say what becomes of it.
 */
export type UntrackedGuestAction = 'ADOPT' | 'RETURNED' | 'REMOVE' | 'REPORT';

/**
 * The rule for guests of ours that nothing stands for. Only the token of a step that this database has proves that they
 * were made here: numbers of classes are the same in every database. Pure.
 */
export function decideUntrackedGuestAction({
  step,
  removed = false,
  found,
  slot,
}: UntrackedGuest): UntrackedGuestAction {
  const isMachine = step?.kind === 'CLASS_STUDENT' || step?.kind === 'CLASS_TEACHER';
  if (step === undefined || found === undefined || (!isMachine && step.kind !== 'CLASS_BASE'))
    return 'REPORT';
  const isWanted = found.state !== 'DELETED' && found.state !== 'DELETING';
  const isFree = slot !== undefined && (slot.vmid === null || slot.state === 'MISSING');
  if (isMachine && isWanted && isFree && step.phase === 'DONE') return 'ADOPT';
  return removed ? 'RETURNED' : 'REMOVE';
}

/** So many guests are read in one scan at the most; the rest have their turn in later ones. */
const maxReadsPerScan = 50;

/**
 * Guests that may be ours although no row names them: those that a step of ours once made, those in the range of a class,
 * and the neighbours of a class's base. Only these are read: a scan does not ask a large cluster about every guest.
 */
export async function findCandidates(
  database: Database,
  observation: ClusterObservation,
): Promise<ObservedGuest[]> {
  const { clusterId } = observation;
  const online = new Set(listOnlineNodes(observation));
  const [named, made, ranges] = await Promise.all([
    readTrackedVmids(database, clusterId),
    readCreatedVmids(database, clusterId),
    readRanges(database, observation),
  ]);
  const mayBeOurs = (vmid: number) =>
    made.has(vmid) || ranges.some(({ first, last }) => vmid >= first && vmid <= last);
  return observation.guests
    .filter(({ vmid, node, template }) => template !== true && online.has(node) && !named.has(vmid))
    .filter(({ vmid }) => mayBeOurs(vmid))
    .slice(0, maxReadsPerScan);
}

/** Ids that some row stands for. */
async function readTrackedVmids(database: Database, clusterId: string): Promise<Set<number>> {
  const where = { clusterId };
  const [machines, templates, loose, claimed] = await Promise.all([
    database.classMachine.findMany({
      // What was attached stays so when it is back.
      where: { ...where, OR: [{ state: { not: 'MISSING' } }, { madeHere: false }] },
      select: { vmid: true },
    }),
    database.template.findMany({ where, select: { vmid: true } }),
    database.looseGuest.findMany({ where, select: { vmid: true } }),
    readClaimedVmids(database, clusterId),
  ]);
  const rows = [...machines, ...templates, ...loose].flatMap(({ vmid }) => vmid ?? []);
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

/** Ranges of the classes, and the hundreds that bases with our marker lie in: after a lost database those are all. */
async function readRanges(database: Database, observation: ClusterObservation): Promise<VmidRange[]> {
  const classes = await database.class.findMany({
    where: { clusterId: observation.clusterId },
    select: { vmidFirst: true, vmidLast: true },
  });
  const own = classes.flatMap(({ vmidFirst: first, vmidLast: last }) =>
    first === null || last === null ? [] : [{ first, last }],
  );
  const bases = observation.templates.filter(({ details }) => details?.marker?.kind === 'class-base');
  const near = bases.map(({ vmid }) => ({ first: vmid - (vmid % 100), last: vmid - (vmid % 100) + 99 }));
  return [...own, ...near];
}
