/**
 * Decides whom a cluster without a trust rule trusts. The owner of a guest chooses its name, so an original is trusted
 * only if no limited account could have made it: one that may change this guest, but not every guest. Everything here is
 * pure. The first matching row applies.
 *
 * | The original                                                   | Verdict                                 |
 * | -------------------------------------------------------------- | --------------------------------------- |
 * | Was built, recovered or imported by Template Hub               | ACCEPTED                                |
 * | Has a verdict that still applies (`findStandingVerdict`)       | That one, unless `reviewRename` ends it |
 * | Is unknown to the database, but its replicas are in service    | INHERITED                               |
 * | Continues a trusted name or family in the same pool            | INHERITED                               |
 * | Can be changed by no limited account                           | TRUSTED                                 |
 * | Can be changed by a limited account                            | UNTRUSTED                               |
 * | Has unreadable permissions, and would take no name that is used | PROVISIONAL                             |
 * | Has unreadable permissions                                     | HELD                                    |
 *
 * The last four rows need the permissions, which `judgeOriginals` asks for only then.
 */
import type { GuestLocation } from '../../proxmox/guest-access.ts';
import { shareFamily, type FamilyLookup } from '../lineage/successors.ts';
import { isWaitingSince } from '../waiting-period.ts';
import { isInService, type Obstacle, type Predecessor, type Verdict } from './verdict.ts';

/** What relates one original to another. */
export interface Identity extends Omit<Predecessor, 'until'> {
  readonly vmid: number;
}

/** An original or link copy as the database has it. */
export interface RecordedOriginal extends Identity {
  readonly verdict?: Verdict;
  /** Whether it was neither untrusted nor unverified. */
  readonly wasInService: boolean;
  /** In epoch milliseconds. */
  readonly missingSince?: number;
}

export interface ScannedOriginal extends Identity {
  /** See `ObservedTemplate.isPoolUnknown`. The permissions of such a guest count as unreadable. */
  readonly isPoolUnknown?: boolean;
  /** The record with its VMID. */
  readonly record?: RecordedOriginal;
  /** What that record describes. SAME_GUEST has other disks now, or was no template for a while. */
  readonly continuity: 'SAME_BUILD' | 'SAME_GUEST' | 'OTHER_GUEST';
  /** Whether Template Hub has built, recovered or imported it, or a signed marker shows its adoption. */
  readonly isOwn: boolean;
  /** Whether proven replicas of this build are in service. They outlast the loss of the database. */
  readonly hasReplicas: boolean;
  /** Whether it is out of service anyway, because it claims to be a copy. */
  readonly isUnverified: boolean;
}

export interface TrustInput {
  /** The start of the scan, in epoch milliseconds. */
  readonly at: number;
  readonly originals: readonly ScannedOriginal[];
  /** Includes the records of deleted originals. */
  readonly records: readonly RecordedOriginal[];
  /** The names of the copies that are in service. */
  readonly copyNames: ReadonlySet<string>;
  readonly findFamily?: FamilyLookup;
}

/** The limited accounts that can change a guest, or the reason why they are unknown. */
export type Finding = readonly string[] | Obstacle;

export type Permissions = (guest: GuestLocation) => Finding;

/** An original that is or was in service. */
interface Peer extends Identity, Predecessor {
  readonly isProvisional: boolean;
}

interface Context extends TrustInput {
  readonly peers: readonly Peer[];
}

/** Returns whether an original keeps its verdict, whatever the other originals and the families are. */
export function isSettled(original: ScannedOriginal): boolean {
  return findStandingVerdict(original) !== undefined && !isRenamed(original);
}

/**
 * Returns the verdict on each original, by VMID. Without `permissions`, the originals whose verdict depends on them are
 * left out.
 */
export function judgeOriginals(input: TrustInput, permissions?: Permissions): Map<number, Verdict> {
  const context = { ...input, peers: listPeers(input) };
  const verdicts = new Map<number, Verdict>();
  for (const original of input.originals) {
    const verdict =
      judgeByHistory(original, context) ??
      (permissions && judgeByPermissions(original, context, permissions));
    if (verdict)
      verdicts.set(original.vmid, {
        ...verdict,
        predecessors: listPredecessors(original, verdict, input.at),
      });
  }
  return verdicts;
}

function judgeByHistory(original: ScannedOriginal, context: Context): Verdict | undefined {
  const { pool } = original;
  if (original.isOwn) return { state: 'ACCEPTED' };
  const standing = findStandingVerdict(original);
  if (standing) return reviewRename(original, standing, context);
  const isInherited =
    hasServedBefore(original) || continuesTrusted(original, listRelatives(original, context), context.at);
  return isInherited ? { state: 'INHERITED', pool } : undefined;
}

/**
 * A build is judged once, and again when it joins another pool. Leaving a pool changes nothing. An untrusted guest also
 * stays so with other disks, because its owner could change them and leave the pool between two scans.
 */
function findStandingVerdict({ record, continuity, pool }: ScannedOriginal): Verdict | undefined {
  const verdict = record?.verdict;
  if (verdict === undefined || verdict.obstacle !== undefined || continuity === 'OTHER_GUEST')
    return undefined;
  if (continuity === 'SAME_GUEST' && verdict.state !== 'UNTRUSTED') return undefined;
  const hasJoinedPool = pool !== undefined && pool !== verdict.pool;
  return hasJoinedPool && verdict.state !== 'ACCEPTED' ? undefined : verdict;
}

/**
 * A rename can make a template the successor of another. An untrusted one then counts as a rebuild. One that is trusted
 * despite its permissions is judged again, or its owner could turn the trust in one name into trust in any name.
 */
function reviewRename(original: ScannedOriginal, verdict: Verdict, context: Context): Verdict | undefined {
  const gained = listGainedRelatives(original, context);
  if (gained.length === 0 || verdict.state === 'TRUSTED') return verdict;
  const isSuccessor = continuesTrusted(original, gained, context.at);
  if (verdict.state === 'UNTRUSTED')
    return isSuccessor ? { state: 'INHERITED', pool: original.pool } : verdict;
  return isSuccessor ? verdict : undefined;
}

function judgeByPermissions(original: ScannedOriginal, context: Context, permissions: Permissions): Verdict {
  const { vmid, record, continuity } = original;
  // Leaving a pool must not help, not even before the first verdict.
  const leftPool = continuity === 'OTHER_GUEST' ? undefined : (record?.verdict?.pool ?? record?.pool);
  const pool = original.pool ?? leftPool;
  const finding = original.isPoolUnknown ? 'unavailable' : permissions({ vmid, pool });
  if (typeof finding === 'string')
    return { state: mayServeMeanwhile(original, context) ? 'PROVISIONAL' : 'HELD', pool, obstacle: finding };
  const [account] = finding;
  return account === undefined ? { state: 'TRUSTED', pool } : { state: 'UNTRUSTED', pool, account };
}

/** Returns whether an original without a verdict takes no name from another template. */
function mayServeMeanwhile(original: ScannedOriginal, context: Context): boolean {
  const { record, continuity } = original;
  if (record?.verdict && continuity !== 'OTHER_GUEST') {
    if (!isInService(record.verdict)) return false;
    if (record.wasInService) return listGainedRelatives(original, context).length === 0;
  }
  const relatives = listRelatives(original, context);
  if (relatives.some((peer) => peer.isProvisional && isInSamePool(original, peer))) return true;
  const hasRival = context.originals.some(
    (other) => other !== original && !other.isUnverified && areRelated(original, other, context),
  );
  return relatives.length === 0 && !hasRival && !context.copyNames.has(original.name);
}

/**
 * Returns whether an original is the rebuild of a trusted one in its pool, or a new version beside trusted ones. A
 * relative that has been gone for longer than a rebuild takes counts only if no other pool has had the name since.
 */
function continuesTrusted(original: Identity, relatives: readonly Peer[], at: number): boolean {
  const trusted = relatives.filter(({ isProvisional }) => !isProvisional);
  const isSuperseded = ({ pool, until }: Peer) =>
    !isWaitingSince(until, at) && trusted.some((other) => other.pool !== pool && other.until > until);
  return trusted.some((peer) => isInSamePool(original, peer) && !isSuperseded(peer));
}

/** Guests without a pool have no owner in common. */
function isInSamePool(a: Identity, b: Identity): boolean {
  return a.pool !== undefined && a.pool === b.pool && a.kind === b.kind;
}

function areRelated(a: Identity, b: Identity, { findFamily }: TrustInput): boolean {
  return a.name === b.name || shareFamily(a, b, findFamily);
}

function listRelatives(original: Identity, context: Context): Peer[] {
  return context.peers.filter((peer) => areRelated(original, peer, context));
}

/** Lists the other originals whose name or family a template shares only since it was renamed. */
function listGainedRelatives(original: ScannedOriginal, context: Context): Peer[] {
  const { record, vmid } = original;
  if (!record || !isRenamed(original)) return [];
  return listRelatives(original, context).filter(
    (peer) => peer.vmid !== vmid && !areRelated(record, peer, context),
  );
}

/** Tags count too, because a family can select by them. */
function isRenamed({ name, tags, record }: ScannedOriginal): boolean {
  return name !== record?.name || tags.toSorted().join() !== record.tags.toSorted().join();
}

function hasServedBefore({ record, hasReplicas }: ScannedOriginal): boolean {
  return record === undefined && hasReplicas;
}

/** Lists the originals that were in service before this scan, and those whose trust needs no other original. */
function listPeers({ at, originals, records }: TrustInput): Peer[] {
  const recorded = records.flatMap(({ verdict, wasInService, missingSince = at, ...identity }): Peer[] => {
    const earlier = (verdict?.predecessors ?? []).map((predecessor) => ({
      ...predecessor,
      vmid: identity.vmid,
      isProvisional: false,
    }));
    if (!verdict || !wasInService) return earlier;
    return [{ ...identity, until: missingSince, isProvisional: verdict.state === 'PROVISIONAL' }, ...earlier];
  });
  const proven = originals
    .filter((original) => !original.isUnverified && (original.isOwn || hasServedBefore(original)))
    .map(({ vmid, name, kind, tags, pool }) => ({ vmid, name, kind, tags, pool, until: at }));
  return [...recorded, ...proven.map((peer) => ({ ...peer, isProvisional: false }))];
}

/** Enough for a VMID that a few builds pass through, as when a script always takes the next free one. */
const maxPredecessors = 5;

/** Returns `Verdict.predecessors`, with the record added if the row will no longer show that it was trusted. */
function listPredecessors(
  original: ScannedOriginal,
  { state }: Verdict,
  at: number,
): readonly Predecessor[] | undefined {
  const { record } = original;
  if (!record?.verdict) return undefined;
  const { name, kind, tags, pool, missingSince: until = at, verdict } = record;
  const isLikeRecord = (other: Omit<Predecessor, 'until'>) =>
    other.name === name && other.kind === kind && other.pool === pool;
  const wasTrusted = record.wasInService && verdict.state !== 'PROVISIONAL';
  const isContinued = isLikeRecord(original) && state !== 'PROVISIONAL' && isInService({ state });
  if (!wasTrusted || isContinued) return verdict.predecessors;
  const others = (verdict.predecessors ?? []).filter((other) => !isLikeRecord(other));
  return [{ name, kind, tags, pool, until }, ...others].slice(0, maxPredecessors);
}
