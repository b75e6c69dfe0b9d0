/**
 * Decides whom a cluster without a trust rule trusts. The owner of a guest chooses its name, so an original is trusted
 * only if no limited account could have made it: one that may change this guest, but not every guest, or not the
 * template whose name or family it takes (`listHolders`). Everything here is pure. The first matching row applies.
 *
 * | The original                                                   | Verdict                                 |
 * | -------------------------------------------------------------- | --------------------------------------- |
 * | Was built, recovered or imported by Template Hub               | ACCEPTED                                |
 * | Has a verdict that still applies (`findStandingVerdict`)       | That one, unless `reviewRename` ends it |
 * | Is unknown to the database, but its replicas are in service    | INHERITED                               |
 * | Continues a name or family in a pool that has trust for it     | INHERITED                               |
 * | Can be changed by no limited account                           | TRUSTED                                 |
 * | Can be changed by a limited account                            | UNTRUSTED                               |
 * | Has unreadable permissions, and would take no name that is used | PROVISIONAL                             |
 * | Has unreadable permissions                                     | HELD                                    |
 *
 * The last four rows need the permissions, and so does an original in a pool that has no trust for its name.
 */
import type { Account, GuestLocation } from '../../proxmox/guest-access.ts';
import type { ScannedOriginal, TrustInput } from './input.ts';
import {
  areRelated,
  continuesTrusted,
  hasPoolTrust,
  hasServedBefore,
  isInSamePool,
  isInUse,
  isRenamed,
  listGainedRelatives,
  listHolders,
  listPeers,
  listPredecessors,
  listRelatives,
  type TrustContext,
} from './peers.ts';
import { isInService, type Obstacle, type Verdict } from './verdict.ts';

/** The limited accounts that can change a guest, or the reason why they are unknown. */
export type Finding = readonly Account[] | Obstacle;

/** With `holder`, the accounts are those that can change `guest` but not `holder`. */
export type Permissions = (guest: GuestLocation, holder?: GuestLocation) => Finding;

/** Returns whether an original keeps its verdict, whatever the other originals and the families are. */
export function isSettled(original: ScannedOriginal): boolean {
  const standing = findStandingVerdict(original);
  return standing !== undefined && !isRenamed(original) && !standing.isMoved;
}

/**
 * Returns the verdict on each original, by VMID. Without `permissions`, the originals whose verdict depends on them are
 * left out.
 */
export function judgeOriginals(input: TrustInput, permissions?: Permissions): Map<number, Verdict> {
  const context = { ...input, peers: listPeers(input) };
  const verdicts = new Map<number, Verdict>();
  for (const original of input.originals) {
    const verdict = judge(original, context, permissions);
    if (verdict)
      verdicts.set(original.vmid, {
        ...verdict,
        predecessors: listPredecessors(original, verdict, input.at),
      });
  }
  return verdicts;
}

function judge(
  original: ScannedOriginal,
  context: TrustContext,
  permissions?: Permissions,
): Verdict | undefined {
  const standing = findStandingVerdict(original);
  const hasMoved = original.continuity === 'SAME_BUILD' && (standing ?? original.record?.verdict)?.isMoved;
  if (original.isOwn && !hasMoved) return { state: 'ACCEPTED' };
  if (standing) {
    const verdict = reviewRename(original, standing, { context, permissions });
    return verdict && reviewMove(original, verdict, { context, permissions });
  }
  if (hasServedBefore(original) || continuesTrusted(original, listRelatives(original, context), context.at))
    return { state: 'INHERITED', pool: original.pool };
  return permissions && judgeByPermissions(original, { context, permissions });
}

/**
 * A build in service is judged once, and takes its verdict along to any pool. An untrusted one is judged again when it
 * joins another pool. It stays untrusted without a pool and with other disks, because its owner could change them and
 * leave the pool between two scans.
 */
function findStandingVerdict({
  record,
  continuity,
  pool,
  isPoolUnknown,
}: ScannedOriginal): Verdict | undefined {
  const verdict = record?.verdict;
  if (verdict === undefined || verdict.obstacle !== undefined || continuity === 'OTHER_GUEST')
    return undefined;
  if (verdict.state === 'UNTRUSTED') return pool === undefined || pool === verdict.pool ? verdict : undefined;
  if (continuity === 'SAME_GUEST') return undefined;
  if (isPoolUnknown || pool === record?.pool) return verdict;
  const state = verdict.state === 'TRUSTED' && pool !== undefined ? 'INHERITED' : verdict.state;
  return { state, pool: verdict.pool, isMoved: true };
}

interface Evidence {
  readonly context: TrustContext;
  readonly permissions: Permissions;
}

type PartialEvidence = Pick<Evidence, 'context'> & Partial<Evidence>;

/**
 * A rename can make a template the successor of another. An untrusted one then counts as a rebuild. One in service is
 * judged again, or its owner could turn the trust in one name into trust in any name. So is one that was refused only
 * for its name.
 */
function reviewRename(
  original: ScannedOriginal,
  verdict: Verdict,
  { context, permissions }: PartialEvidence,
): Verdict | undefined {
  const gained = listGainedRelatives(original, context);
  if (continuesTrusted(original, gained, context.at))
    return isInService(verdict) ? verdict : { state: 'INHERITED', pool: original.pool };
  const isDue = isInService(verdict)
    ? gained.some((peer) => isInUse(peer, context.at))
    : verdict.holder !== undefined && isRenamed(original);
  if (!isDue) return verdict;
  const next =
    permissions && judgeByPermissions(original, { context, permissions }, verdict.state === 'TRUSTED');
  // Template Hub's own template would otherwise be accepted again by the next scan.
  return next && (isInService(next) ? next : { ...next, isMoved: verdict.isMoved });
}

/** Ends `isMoved` if the present pool has trust for the name, and otherwise notes a limited account that manages it. */
function reviewMove(
  original: ScannedOriginal,
  verdict: Verdict,
  { context, permissions }: PartialEvidence,
): Verdict | undefined {
  const { pool } = original;
  const { state, isMoved } = verdict;
  if (!isMoved || !isInService(verdict) || pool === undefined) return verdict;
  if (hasPoolTrust(original, context)) return { state, pool };
  if (!permissions) return undefined;
  const finding = permissions({ pool });
  return typeof finding === 'string'
    ? verdict
    : { state, pool: verdict.pool, isMoved, ...nameAccount(finding) };
}

/** @param wasCleared - Whether no limited account could change this build when it was made. */
function judgeByPermissions(original: ScannedOriginal, evidence: Evidence, wasCleared = false): Verdict {
  const { context, permissions } = evidence;
  const guest = locate(original);
  const { pool } = guest;
  // An undefined holder stands for every guest.
  const holders = [...(wasCleared ? [] : [undefined]), ...findHolders(original, evidence)];
  for (const holder of holders) {
    const finding = original.isPoolUnknown ? 'unavailable' : permissions(guest, holder);
    if (typeof finding === 'string')
      return {
        state: mayServeMeanwhile(original, context) ? 'PROVISIONAL' : 'HELD',
        pool,
        obstacle: finding,
      };
    if (finding.length > 0)
      return { state: 'UNTRUSTED', pool, holder: holder?.vmid, ...nameAccount(finding) };
  }
  return { state: 'TRUSTED', pool };
}

/** Leaving a pool must not help: not with other disks, and not before the first verdict. */
function locate({ vmid, pool, record, continuity }: ScannedOriginal): GuestLocation {
  if (pool !== undefined || continuity === 'OTHER_GUEST') return { vmid, pool };
  const verdict = record?.verdict;
  const isCleared = verdict && isInService(verdict) && verdict.obstacle === undefined;
  return { vmid, pool: record?.pool ?? (isCleared ? undefined : verdict?.pool) };
}

/** If nobody had the name or family before this scan, as in the first one, the newcomers are held against each other. */
function findHolders(original: ScannedOriginal, { context, permissions }: Evidence): GuestLocation[] {
  const holders = listHolders(original, context);
  if (holders.length > 0) return holders;
  return context.originals
    .filter((other) => other !== original && !other.isUnverified && areRelated(original, other, context))
    .filter((other) => findStandingVerdict(other) === undefined)
    .map(locate)
    .filter((guest) => permissions(guest).length === 0);
}

/** Prefers an account that can log in. */
function nameAccount(accounts: readonly Account[]): Pick<Verdict, 'account' | 'isClosed'> {
  const account = accounts.find(({ isClosed }) => !isClosed) ?? accounts[0];
  return { account: account?.id, isClosed: account?.isClosed || undefined };
}

/** Returns whether an original without a verdict takes no name from another template. */
function mayServeMeanwhile(original: ScannedOriginal, context: TrustContext): boolean {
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
