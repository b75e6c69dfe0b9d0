/** Relates an original to those that are or were in service: by name, by family and by pool. Everything here is pure. */
import type { GuestLocation } from '../../proxmox/guest-access.ts';
import { shareFamily } from '../lineage/successors.ts';
import { isWaitingSince } from '../waiting-period.ts';
import type { Identity, RecordedOriginal, ScannedOriginal, TrustInput } from './input.ts';
import { isInService, type Predecessor, type Verdict } from './verdict.ts';

/** An original that is or was in service. */
interface Peer
  extends Identity, Predecessor, Pick<RecordedOriginal, 'linkPool' | 'inheritedPool' | 'hasOrphans'> {
  readonly isProvisional: boolean;
}

export interface TrustContext extends TrustInput {
  readonly peers: readonly Peer[];
}

/**
 * Returns whether an original is the rebuild of a trusted one in a pool that has trust for it, or a new version beside
 * trusted ones. A relative that has been gone for longer than a rebuild takes counts only if the name has not been
 * trusted in another pool since.
 */
export function continuesTrusted(original: Identity, relatives: readonly Peer[], at: number): boolean {
  const trusted = relatives.filter(givesPoolTrust);
  const isSuperseded = ({ pool, until }: Peer) =>
    !isWaitingSince(until, at) &&
    trusted.some((other) => (other.pool ?? other.inheritedPool) !== pool && other.until > until);
  return trusted.some((peer) => isInSamePool(original, peer) && !isSuperseded(peer));
}

/** Returns whether the name or family of an original is or was trusted in its present pool. */
export function hasPoolTrust(original: Identity, context: TrustContext): boolean {
  return listRelatives(original, context).some(
    (peer) => givesPoolTrust(peer) && isInSamePool(original, peer),
  );
}

/** A deleted template holds its name while it may be rebuilt, or has replicas. */
export function isInUse({ until, hasOrphans }: Peer, at: number): boolean {
  return hasOrphans || isWaitingSince(until, at);
}

function givesPoolTrust({ isProvisional, isMoved }: Peer): boolean {
  return !isProvisional && !isMoved;
}

/**
 * Lists where the templates are whose place an original would take: the trusted one that has its name, and the newest
 * version of its family.
 */
export function listHolders(original: ScannedOriginal, context: TrustContext): GuestLocation[] {
  const { at, yielding, newest, findFamily } = context;
  const candidates = listRelatives(original, context).filter(
    (peer) => !peer.isProvisional && isInUse(peer, at),
  );
  const choose = (peers: readonly Peer[], isCurrent: (peer: Peer) => boolean | undefined) => {
    const last = Math.max(...peers.map(({ until }) => until));
    const latest = peers.filter(({ until }) => until === last);
    // The current template may be deleted for a rebuild, while an older one stays.
    const current = [latest, peers].map((list) => list.filter(isCurrent)).find((list) => list.length > 0);
    return current ?? latest;
  };
  const namesakes = candidates.filter(({ name }) => name === original.name);
  const versions = candidates.filter((peer) => shareFamily(original, peer, findFamily));
  return [
    ...choose(namesakes, ({ vmid }) => !yielding?.has(vmid)),
    ...choose(versions, ({ vmid }) => newest?.has(vmid)),
  ].map(({ vmid, pool, linkPool }) => ({ vmid, pool: pool ?? linkPool }));
}

/** Guests without a pool have no owner in common. */
export function isInSamePool(a: Identity, b: Identity): boolean {
  return a.pool !== undefined && a.pool === b.pool && a.kind === b.kind;
}

export function areRelated(a: Identity, b: Identity, { findFamily }: TrustInput): boolean {
  return a.name === b.name || shareFamily(a, b, findFamily);
}

export function listRelatives(original: Identity, context: TrustContext): Peer[] {
  return context.peers.filter((peer) => areRelated(original, peer, context));
}

/** Lists the other originals whose name or family a template shares only since it was renamed. */
export function listGainedRelatives(original: ScannedOriginal, context: TrustContext): Peer[] {
  const { record, vmid } = original;
  if (!record || !isRenamed(original)) return [];
  return listRelatives(original, context).filter(
    (peer) => peer.vmid !== vmid && !areRelated(record, peer, context),
  );
}

/** Tags count too, because a family can select by them. */
export function isRenamed({ name, tags, record }: ScannedOriginal): boolean {
  return name !== record?.name || tags.toSorted().join() !== record.tags.toSorted().join();
}

export function hasServedBefore({ record, hasReplicas }: ScannedOriginal): boolean {
  return record === undefined && hasReplicas;
}

/** Lists the originals that were in service before this scan, and those whose trust needs no other original. */
export function listPeers({ at, originals, records }: TrustInput): Peer[] {
  const recorded = records.flatMap(({ verdict, wasInService, missingSince = at, ...identity }): Peer[] => {
    const { vmid, hasOrphans } = identity;
    const earlier = (verdict?.predecessors ?? []).map((predecessor) => ({
      ...predecessor,
      vmid,
      hasOrphans,
      isProvisional: false,
    }));
    if (!verdict || !wasInService) return earlier;
    const { state, isMoved } = verdict;
    return [
      { ...identity, until: missingSince, isMoved, isProvisional: state === 'PROVISIONAL' },
      ...earlier,
    ];
  });
  const isRecorded = ({ record, continuity }: ScannedOriginal) =>
    continuity === 'SAME_BUILD' && (record?.verdict?.state === 'ACCEPTED' || record?.verdict?.isMoved);
  const proven = originals
    .filter((original) => !original.isUnverified && !isRecorded(original))
    .filter((original) => original.isOwn || hasServedBefore(original))
    // Replicas do not show in which pool their original was judged, so it vouches for no namesake that is found with it.
    .map(({ vmid, name, kind, tags, pool, isOwn }) => ({
      vmid,
      name,
      kind,
      tags,
      pool,
      isMoved: !isOwn,
      until: at,
    }));
  return [...recorded, ...proven.map((peer) => ({ ...peer, isProvisional: false }))];
}

/** Enough for a VMID that a few builds pass through, as when a script always takes the next free one. */
const maxPredecessors = 5;

/** Returns `Verdict.predecessors`, with the record added if the row will no longer show that it was trusted. */
export function listPredecessors(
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
  // Of the pools that a template only passed through, the last one is enough.
  const kept = verdict.isMoved ? others.filter((other) => !other.isMoved || other.name !== name) : others;
  return [{ name, kind, tags, pool, isMoved: verdict.isMoved, until }, ...kept].slice(0, maxPredecessors);
}
