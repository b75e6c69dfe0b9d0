/** Applies `unconverted.ts` and `omitted-pool.ts` to a scan. It asks for the permissions only if a result needs them. */
import { whereRole } from '../../domain/template-role.ts';
import { isTrusted } from '../../domain/trust.ts';
import type { Database } from '../../store/database.ts';
import { isConvertedSincePreviousScan } from '../lineage/discovery-order.ts';
import { marksCopy } from '../lineage/marker.ts';
import {
  isNewlyDiscovered,
  parseProfile,
  readProfile,
  toCandidateFacts,
  toProfile,
} from '../lineage/profile.ts';
import { isSameGuest } from '../lineage/successors.ts';
import type { ClusterObservation, ObservedGuest, ObservedTemplate } from '../observation.ts';
import { fromRowKind, type TemplateRow } from '../template-rows.ts';
import { indexRows } from '../trust/facts.ts';
import { judgeNewcomer, mayTakeName, type JudgementContext } from '../trust/judgement.ts';
import { isInService, passesTrust } from '../trust/verdict.ts';
import { isWaitingSince } from '../waiting-period.ts';
import { findAffected, findOmittedPool, type Predecessor } from './omitted-pool.ts';
import { getInheritedPool, parsePoolClaim, type PoolClaim } from './pool-claim.ts';
import {
  listAwaitedOriginals,
  listCandidates,
  listOriginalsAtRisk,
  noteBystanders,
  parseRebuildGuests,
  toRebuildGuest,
  type RebuildGuests,
} from './unconverted.ts';

interface Scan {
  readonly prisma: Database;
  readonly observation: ClusterObservation;
  readonly context: JudgementContext;
  readonly templates: ReadonlyMap<number, ObservedTemplate>;
  /** The rows of the originals by VMID, including those of deleted ones. */
  readonly originals: ReadonlyMap<number, TemplateRow>;
  readonly orphans: readonly TemplateRow[];
}

/**
 * Sets the observation's `rebuildGuests`, and `poolClaim` on its templates. Writes nothing.
 *
 * @param observation - Must have its histories and verdicts.
 */
export async function addRebuilds(
  prisma: Database,
  observation: ClusterObservation,
  context: JudgementContext,
): Promise<ClusterObservation> {
  const rows = await prisma.template.findMany({
    where: {
      clusterId: observation.clusterId,
      OR: [whereRole.original, { ...whereRole.replica, state: 'ORPHANED' }],
    },
    orderBy: { id: 'asc' },
  });
  const scan: Scan = {
    prisma,
    observation,
    context,
    templates: new Map(observation.templates.map((template) => [template.vmid, template])),
    originals: indexRows(rows.filter(({ isReplica }) => !isReplica)),
    orphans: rows.filter(({ isReplica }) => isReplica),
  };
  const templates: ObservedTemplate[] = [];
  for (const template of observation.templates)
    templates.push({ ...template, poolClaim: await renewClaim(template, scan) });
  return { ...observation, templates, rebuildGuests: await findRebuildGuests(scan) };
}

async function findRebuildGuests(scan: Scan): Promise<Map<number, RebuildGuests>> {
  const { observation, templates, originals } = scan;
  const { at, guests } = observation;
  const rows = [...originals.values()];
  const atRisk = new Set(listOriginalsAtRisk(rows, observation));
  const awaited = new Set(listAwaitedOriginals(rows, observation));
  const records = new Map<number, RebuildGuests>();
  for (const row of rows) {
    const { vmid, name } = row;
    const recorded = parseRebuildGuests(row.rebuildGuests);
    const original = { vmid, name, kind: fromRowKind(row.kind), recorded };
    const missingSince = row.missingSince?.getTime() ?? at;
    if (templates.has(vmid)) records.set(vmid, noteBystanders(original, atRisk.has(row) ? guests : []));
    else if (awaited.has(row)) {
      const { unrelated, candidates } = listCandidates(original, guests);
      const guest = await findTrustedGuest(candidates, original, scan);
      records.set(vmid, { unrelated, awaited: guest && toRebuildGuest(guest, recorded, at - missingSince) });
    }
  }
  return records;
}

/** Judges each guest as a template with the original's name. A failed request does not end a wait. */
async function findTrustedGuest(
  guests: readonly ObservedGuest[],
  { name, recorded }: { name: string; recorded: RebuildGuests },
  { observation, context }: Scan,
): Promise<ObservedGuest | undefined> {
  if (observation.trust) return guests.find((guest) => isTrusted(observation.trust, guest));
  for (const guest of guests) {
    const verdict = await judgeNewcomer(observation, { ...guest, name }, context);
    const wasAwaited = verdict?.obstacle === 'unavailable' && recorded.awaited?.vmid === guest.vmid;
    if (wasAwaited || (verdict && isInService(verdict))) return guest;
  }
  return undefined;
}

async function renewClaim(template: ObservedTemplate, scan: Scan): Promise<ObservedTemplate['poolClaim']> {
  const { vmid, name, pool, isRead, details } = template;
  if (!isRead) return undefined;
  const claim = pool === undefined && !marksCopy(details?.marker) && recallClaim(template, scan);
  if (!claim) return null;
  const decided = claim.decidedFor === name ? claim : await decideClaim(template, claim, scan);
  const inherited = getInheritedPool(decided, name);
  if (inherited === undefined) return { ...decided, affected: undefined };
  // In a cluster without replicas, the scan that first finds an inherited pool may not have read the permissions.
  const access = scan.observation.access?.guests ?? (await scan.context.readPermissions()).access;
  return typeof access === 'object'
    ? { ...decided, affected: findAffected(access, vmid, inherited) }
    : decided;
}

/** Returns undefined if the original may have been in a pool. A step records the original that it makes without a generation. */
function recallClaim(template: ObservedTemplate, { originals }: Scan): PoolClaim | undefined {
  const row = originals.get(template.vmid);
  if (isNewlyDiscovered(template, row))
    return template.previousScanAt === undefined ? { decidedFor: template.name } : {};
  return parsePoolClaim(row?.poolClaim) ?? (row?.generation === null && !row.imported ? {} : undefined);
}

/** Leaves the claim undecided while the original is untrusted, or a request for the evidence has failed. */
async function decideClaim(template: ObservedTemplate, claim: PoolClaim, scan: Scan): Promise<PoolClaim> {
  const { observation, context, originals } = scan;
  const { vmid, name } = template;
  if (template.isPoolUnknown || !isInUse(template, observation)) return claim;
  const row = originals.get(vmid);
  const predecessors = listPredecessors(template, scan);
  const pool = findOmittedPool(toProfile(template, row, observation.at), predecessors);
  const history = template.history ?? (isNewlyDiscovered(template, row) ? undefined : row?.history);
  if (pool === undefined) return history ? { ...claim, decidedFor: name } : claim;
  if (!row && (await mayBeOlder(template, predecessors, scan))) return { ...claim, decidedFor: name };
  const isAllowed = await mayTakeName(observation, vmid, context);
  if (isAllowed === undefined) return claim;
  return { decidedFor: name, inherited: isAllowed ? { name, pool } : claim.inherited };
}

/** Returns whether a newly found original may have been on its node, which could not be read, when a predecessor was found. */
async function mayBeOlder(
  template: ObservedTemplate,
  predecessors: readonly Predecessor[],
  { prisma, observation: { clusterId } }: Scan,
): Promise<boolean> {
  if (isConvertedSincePreviousScan(template)) return false;
  const node = await prisma.node.findFirst({
    where: { clusterId, name: template.node },
    select: { unreadSince: true },
  });
  const since = node?.unreadSince?.getTime() ?? Infinity;
  return predecessors.some(({ discoveredAt }) => discoveredAt >= since);
}

function isInUse(template: ObservedTemplate, { trust }: ClusterObservation): boolean {
  return !marksCopy(template.details?.marker) && !template.proof?.problem && passesTrust(trust, template);
}

/** Lists the trusted originals with a newcomer's name, without the other newcomers that have no pool. */
function listPredecessors(newcomer: ObservedTemplate, scan: Scan): Predecessor[] {
  const { observation, templates, originals, orphans } = scan;
  const { at } = observation;
  const isUndecided = (template: ObservedTemplate) => {
    const claim = template.isRead && template.pool === undefined && recallClaim(template, scan);
    return claim && claim.decidedFor !== template.name;
  };
  const existing = observation.templates
    .filter((template) => template !== newcomer && template.name === newcomer.name)
    .filter((template) => isInUse(template, observation) && !isUndecided(template))
    .filter(({ vmid, isRead, proof }) => originals.has(vmid) || (isRead && proof?.evidence === 'none'))
    .map((template) => ({ ...toProfile(template, originals.get(template.vmid), at), isLongGone: false }));
  const deleted = [...originals.values()].flatMap((row): Predecessor[] => {
    const template = templates.get(row.vmid);
    const isDeleted = row.name === newcomer.name && (!template || isNewlyDiscovered(template, row));
    if (!isDeleted || !toCandidateFacts(row.integrity).isTrusted) return [];
    return [{ ...readProfile(row), isLongGone: !isWaitingSince(row.missingSince ?? at, at) }];
  });
  const overwritten = [...originals.values()].flatMap((row) => {
    const profile = row.previousProfile?.includes(newcomer.name)
      ? parseProfile(row.previousProfile)
      : undefined;
    return profile && !isSameGuest(profile, readProfile(row)) ? { ...profile, isLongGone: true } : [];
  });
  const withReplicas = orphans.flatMap(({ sourceProfile, integrity }) => {
    const profile = toCandidateFacts(integrity).isTrusted ? parseProfile(sourceProfile) : undefined;
    return profile && profile.clusterId === undefined ? { ...profile, isLongGone: false } : [];
  });
  return [...existing, ...deleted, ...overwritten, ...withReplicas];
}
