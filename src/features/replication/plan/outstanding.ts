/** Lists the work that a cluster has yet to do, and decides when it starts a run. Everything here is pure. */
import { computeBackoff } from '../../../lib/backoff.ts';
import { isInFuture } from '../../../lib/clock.ts';
import {
  findFailure,
  formatWorkKey,
  isAwaitingRetry,
  listLinkGaps,
  type Blocker,
  type ClusterEvaluation,
  type EvaluatedOriginal,
  type Evaluation,
  type FailedAttempt,
  type NodePlacement,
  type WorkTarget,
} from '../../placements/index.ts';
import { needsRepair, permitsUpdate } from './drift.ts';

/** A copy, update or transfer that is needed. */
export interface OutstandingWork {
  readonly target: WorkTarget;
  /** Changes whenever the original or the gap does. */
  readonly fingerprint: string;
  /** Whether only the settings of an existing copy differ. */
  readonly isUpdate: boolean;
  /** False if it is blocked, is being done, or has failed and its wait still lasts. */
  readonly isPossible: boolean;
}

/**
 * Lists the outstanding work of a cluster, on its nodes and over the links from it.
 *
 * @param conditions.pausedIds - The paused clusters, to which no link transfers anything.
 */
export function listOutstandingWork(
  cluster: ClusterEvaluation,
  evaluation: Evaluation,
  { pausedIds, now }: { pausedIds: readonly string[]; now: number },
): OutstandingWork[] {
  const links = evaluation.links.filter(({ fromId }) => fromId === cluster.id);
  return [
    ...cluster.originals.flatMap((original) =>
      original.placements.flatMap((placement) => describeCopy({ cluster, now }, original, placement) ?? []),
    ),
    ...links.flatMap((link) =>
      listTransfers(
        { cluster, now },
        { ...link, paused: link.paused || pausedIds.includes(link.toId) },
        evaluation,
      ),
    ),
  ];
}

function fingerprintWork({ id, node, generation, configDigest }: EvaluatedOriginal, copy?: { id: number }) {
  return JSON.stringify([id, node, generation, configDigest, copy?.id]);
}

/**
 * Returns whether some work is blocked, or must wait after a failure.
 *
 * @param findings - What the last plan has found about the work. One that is PENDING has lifted the failure.
 * @param now - In epoch milliseconds.
 */
export function isHeldBack(
  findings: readonly Pick<Blocker, 'kind'>[],
  failure: FailedAttempt | undefined,
  now: number,
): boolean {
  const kinds = new Set(findings.map(({ kind }) => kind));
  if (kinds.has('BLOCKED')) return true;
  if (kinds.has('PENDING')) return false;
  return failure ? isAwaitingRetry(failure, now) : kinds.has('FAILED');
}

interface WorkContext {
  readonly cluster: ClusterEvaluation;
  readonly now: number;
}

function describeCopy(
  { cluster: { isAvailable, blockers }, now }: WorkContext,
  original: EvaluatedOriginal,
  { node, nodeState, lack, exclusion }: NodePlacement,
): OutstandingWork | undefined {
  if (lack === undefined) return undefined;
  const { vmid, failures } = original;
  const isUpdate = lack.unusable?.state === 'PRESENT' && lack.unusable.integrity === 'DRIFTED';
  if (exclusion && !(isUpdate && permitsUpdate(exclusion))) return undefined;
  const failure =
    (isUpdate ? findFailure(failures, { kind: 'UPDATE', sourceVmid: vmid, node }) : undefined) ??
    (lack.isFailure ? findFailure(failures, { kind: 'REPLICA', sourceVmid: vmid, node }) : undefined);
  const isPlainGap =
    (lack.status === 'MISSING' || lack.status === 'OUTDATED') &&
    lack.reasonCode === (exclusion?.code ?? null);
  const isOpen = lack.isFailure ? failure !== undefined : isPlainGap;
  const findings = blockers.filter(
    (item) => item.subject === 'replicas' && item.vmid === vmid && item.node === node,
  );
  return {
    target: { vmid, node },
    fingerprint: fingerprintWork(original, lack.unusable),
    isUpdate,
    isPossible: isAvailable && nodeState === 'ONLINE' && isOpen && !isHeldBack(findings, failure, now),
  };
}

/** A link with a schedule is left to that schedule. */
function listTransfers(
  { cluster: from, now }: WorkContext,
  link: Evaluation['links'][number],
  evaluation: Evaluation,
): OutstandingWork[] {
  const to = evaluation.clusters.find(({ id }) => id === link.toId);
  if (to === undefined || link.schedule !== undefined) return [];
  const gaps = listLinkGaps({ ...evaluation, links: [link] }, () => true);
  const untransferred = new Set(
    gaps.flatMap(({ kind, templateId }) => (kind === 'ORPHANED' ? [] : templateId)),
  );
  const broken = to.originals.filter((copy) => copy.sourceClusterId === from.id && needsRepair(copy));
  const findings = from.blockers.filter(({ linkTo }) => linkTo === to.id);
  const isOpen = from.isAvailable && to.isAvailable && !link.paused;
  return from.originals.flatMap((original) => {
    const { id, vmid, buildId, failures } = original;
    const copy = broken.find((row) => row.buildId === buildId);
    if (original.withdrawal || !(copy ?? untransferred.has(id))) return [];
    // A finding without a template concerns the whole link.
    const own = findings.filter(({ templateId }) => (templateId ?? id) === id);
    const failure = failures.find(({ linkTo }) => linkTo === to.id);
    return {
      target: { vmid, linkTo: to.id },
      fingerprint: fingerprintWork(original, copy),
      isUpdate: copy?.integrity === 'DRIFTED',
      isPossible: isOpen && !isHeldBack(own, failure, now) && !original.transfersTo.includes(to.id),
    };
  });
}

/** What a server remembers about some work. Times are in epoch milliseconds. */
export interface TrackedWork extends OutstandingWork {
  /** Since when the work has been outstanding. */
  readonly since: number;
  readonly changedAt: number;
  /** When the work was found done. It is remembered for a while, in case it keeps coming back. */
  readonly endedAt?: number;
  /** The number of runs that it has started since it last changed, and when it started the last one. */
  readonly starts: number;
  readonly startedAt: number;
}

/** How long an original and its gap must be unchanged, because people and Packer keep editing after a conversion. */
const settleMs = 60_000;

const memoryMs = 3_600_000;

/** For work that a run neither does nor explains, or that is undone again and again. */
const repetitionBackoff = { firstMs: settleMs, factor: 4, maxMs: 24 * 3_600_000 };

/** Brings a server's memory up to date with the work that is outstanding at `now`. */
export function trackWork(
  before: readonly TrackedWork[],
  outstanding: readonly OutstandingWork[],
  now: number,
): TrackedWork[] {
  const plausible = before.filter(
    ({ changedAt, startedAt }) => !isInFuture(Math.max(changedAt, startedAt), now),
  );
  const known = new Map(plausible.map((work) => [formatWorkKey(work.target), work]));
  const open = outstanding.map((work): TrackedWork => {
    const key = formatWorkKey(work.target);
    const last = known.get(key);
    known.delete(key);
    const isSame = last?.fingerprint === work.fingerprint;
    const isContinued = last !== undefined && last.endedAt === undefined;
    return {
      ...work,
      since: isContinued ? last.since : now,
      changedAt: isContinued && isSame ? last.changedAt : now,
      starts: isSame ? last.starts : 0,
      startedAt: isSame ? last.startedAt : 0,
    };
  });
  const ended = [...known.values()]
    .map((work) => ({ ...work, isPossible: false, endedAt: work.endedAt ?? now }))
    .filter(({ starts, endedAt }) => starts > 0 && now - endedAt < memoryMs);
  return [...open, ...ended];
}

export interface Timing {
  /** The interval of timed runs, in milliseconds. */
  readonly runMs: number;
  /** When someone last cancelled a replication run of the cluster, if ever. */
  readonly cancelledAt?: number;
}

/** Returns until when a cancellation holds back the work that it has left: as long as the timer would. */
function findResumeTime({ changedAt }: TrackedWork, { runMs, cancelledAt = -Infinity }: Timing): number {
  return changedAt <= cancelledAt ? cancelledAt + runMs : -Infinity;
}

/** Returns from when the original may be cloned for some work. Edits that never end delay it no longer than the timer would. */
export function findSettleTime(work: TrackedWork, timing: Timing): number {
  const unchangedAt = Math.min(work.changedAt + settleMs, work.since + timing.runMs);
  return Math.max(unchangedAt, findResumeTime(work, timing));
}

/** Returns when some possible work starts a run. An update clones nothing, so it need not settle. */
function findStartTime(work: TrackedWork, timing: Timing): number {
  const { isUpdate, changedAt, starts, startedAt } = work;
  const readyAt = isUpdate ? changedAt : findSettleTime(work, timing);
  return starts === 0 ? readyAt : Math.max(readyAt, startedAt + computeBackoff(starts, repetitionBackoff));
}

/** Returns whether work has started more runs than it should need. An update that turns out to need a copy takes two. */
function isRecurring({ isUpdate, starts }: TrackedWork): boolean {
  return starts > (isUpdate ? 2 : 1);
}

export interface StartConditions extends Timing {
  readonly now: number;
  /** False with a schedule, in quiet hours, during a pause, and if timed runs are off. */
  readonly isAutomatic: boolean;
  /** Whether a replication run is queued and has yet to plan, so that it will see the work. */
  readonly isQueued: boolean;
  /** When the run that is executing started, if there is one. */
  readonly busySince?: number;
}

export interface StartDecision {
  /** The work for which a run is to be queued now. */
  readonly starting: readonly TrackedWork[];
  /** The work that is on its way: it waits for nothing but a short run, or for its original to settle. */
  readonly due: readonly TrackedWork[];
  /** When the decision changes if nothing else does, or Infinity. */
  readonly changesAt: number;
}

/** A run that takes longer than this holds other work up. */
const shortRunMs = 60_000;

/** Decides whether outstanding work starts a run now. */
export function decideStart(tracked: readonly TrackedWork[], conditions: StartConditions): StartDecision {
  const { now, isAutomatic, isQueued, busySince } = conditions;
  const possible = tracked.filter(
    (work) => isAutomatic && work.isPossible && findResumeTime(work, conditions) <= now,
  );
  const shortUntil = busySince === undefined ? undefined : busySince + shortRunMs;
  const isHeldUp = shortUntil !== undefined && shortUntil <= now;
  // A run that has just started may be doing the work. A long one gets a successor, to which it can yield.
  const canQueue = !isQueued && (shortUntil === undefined || isHeldUp);
  const times = possible.flatMap((work) => [findStartTime(work, conditions), shortUntil ?? Infinity]);
  return {
    starting: possible.filter((work) => canQueue && findStartTime(work, conditions) <= now),
    due: possible.filter((work) => !isHeldUp && !isRecurring(work)),
    changesAt: times.reduce((next, time) => (time > now ? Math.min(next, time) : next), Infinity),
  };
}

/** Counts a run that `starting` has started. */
export function countStart(
  tracked: readonly TrackedWork[],
  starting: readonly TrackedWork[],
  now: number,
): TrackedWork[] {
  const started = new Set(starting);
  return tracked.map((work) =>
    started.has(work) ? { ...work, starts: work.starts + 1, startedAt: now } : work,
  );
}
