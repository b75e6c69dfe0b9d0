/** Decides when a failed copy, update or transfer is tried again. No failure is final. Everything here is pure. */
import { z } from 'zod';
import type { Reason } from '../../domain/reason.ts';
import type { ClusterObservation, ObservedStorage } from '../../inventory/observation.ts';
import { computeBackoff } from '../../lib/backoff.ts';
import { isWaitingUntil } from '../../lib/clock.ts';
import { parseJson } from '../../lib/json.ts';

const freeSpaceSchema = z.object({
  clusterId: z.string(),
  node: z.string(),
  storage: z.string(),
  /** The free space in bytes. It is measured when the attempt is planned, and again after a rollback. */
  bytes: z.number(),
  /** Whether `bytes` has been measured after the rollback. */
  isSettled: z.boolean().optional(),
});

export type FreeSpace = z.output<typeof freeSpaceSchema>;

/** What an attempt was planned from, stored as JSON with its step. An input that is unknown is omitted. */
const basisSchema = z.object({
  /** A hash of the disks and settings of the templates involved. */
  template: z.string().optional(),
  /** A hash of the policy settings that affect copying. */
  policy: z.string().optional(),
  /** A hash of the storage definitions on the source and target nodes. */
  storages: z.string().optional(),
  /** A hash of the privileges of the accounts involved. */
  rights: z.string().optional(),
  /** A hash of the copy method and its parameters. */
  method: z.string().optional(),
  /** The free space of each storage that the attempt uses. */
  rooms: z.array(freeSpaceSchema).optional(),
  /** How many attempts in a row had failed before this one. The count thus needs no older steps. */
  failures: z.int().optional(),
  /** How many of those attempts, and this one, someone has forced. They do not lengthen the backoff. */
  forced: z.int().optional(),
});

export type PlanBasis = z.output<typeof basisSchema>;

export function formatBasis(basis: PlanBasis): string {
  return JSON.stringify(basis);
}

/** Reads a step's `basis`. Transfers and updates of release 0.5 have none in this form, so their inputs are unknown. */
export function parseBasis(text: string | null): PlanBasis {
  return basisSchema.safeParse(parseJson(text ?? '')).data ?? {};
}

const inputs = ['template', 'policy', 'storages', 'rights', 'method'] as const;

/** Returns whether an input has changed. One whose old or new value is unknown counts as unchanged. */
export function hasBasisChanged(before: PlanBasis, now: PlanBasis): boolean {
  return inputs.some((input) => {
    const [previous, current] = [before[input], now[input]];
    return previous !== undefined && current !== undefined && previous !== current;
  });
}

/** The last attempt at a copy, update or transfer, if it has failed. */
export interface FailedAttempt extends Reason {
  readonly kind: 'REPLICA' | 'UPDATE' | 'TRANSFER';
  readonly sourceVmid: number;
  readonly sourceGeneration: string | null;
  /** The node of the replica. Undefined for work over a link. */
  readonly node?: string;
  /** The target cluster of a link. */
  readonly linkTo?: string;
  /** The node from which the step cloned in the end, which need not be the planned one. */
  readonly cloneSourceNode?: string;
  readonly runId: number;
  /** In epoch milliseconds. */
  readonly failedAt: number;
  readonly basis: PlanBasis;
}

/** Finds the failure of the same work. */
export function findFailure(
  failures: readonly FailedAttempt[] | undefined,
  { kind, sourceVmid, node, linkTo }: Pick<FailedAttempt, 'kind' | 'sourceVmid' | 'node' | 'linkTo'>,
): FailedAttempt | undefined {
  return failures?.find(
    (other) =>
      other.kind === kind &&
      other.sourceVmid === sourceVmid &&
      other.node === node &&
      other.linkTo === linkTo,
  );
}

const backoff = { firstMs: 5 * 60_000, factor: 4, maxMs: 24 * 3_600_000 };

/** Returns the wait after a number of failures in a row, in milliseconds. */
export function computeRetryDelay(failures: number): number {
  return computeBackoff(failures, backoff);
}

/** Returns when the wait after a failure ends, in epoch milliseconds. Schedules and quiet hours may add to it. */
export function findRetryTime({ code, failedAt, basis }: FailedAttempt): number {
  const failures = countFailures(basis) - (basis.forced ?? 0);
  // A storage may have been full only briefly. But each attempt at one that stays full endangers its other guests.
  const staysFull = code === 'STORAGE_FULL' && failures > 1;
  return failedAt + (staysFull ? backoff.maxMs : computeRetryDelay(failures));
}

/** Returns whether the wait after a failure still lasts at `now`. */
export function isAwaitingRetry(failure: FailedAttempt, now: number): boolean {
  const retryAt = findRetryTime(failure);
  return isWaitingUntil(new Date(retryAt), now, retryAt - failure.failedAt);
}

function countFailures({ failures = 0 }: PlanBasis): number {
  return failures + 1;
}

export interface RetryQuery {
  /** What the new attempt would be planned from. */
  readonly basis: PlanBasis;
  /** In epoch milliseconds. */
  readonly now: number;
  /** The cluster that makes the attempt and, for a link, its target. */
  readonly clusters?: readonly Pick<ClusterObservation, 'nodes' | 'guests'>[];
  /** Whether someone has asked to skip the wait. */
  readonly isForced?: boolean;
}

export interface RetryDecision {
  /** Set if the attempt must wait. */
  readonly wait?: Reason<'PREVIOUSLY_REJECTED'>;
  /** Whether something has changed that may have caused the failure. */
  readonly isLifted: boolean;
  /** The basis to store with the new attempt. */
  readonly basis: PlanBasis;
}

/** Decides whether work may be attempted now, given the failure of its last attempt, if any. */
export function decideRetry(
  failure: FailedAttempt | undefined,
  { basis, now, clusters, isForced = false }: RetryQuery,
): RetryDecision {
  if (failure === undefined) return { isLifted: false, basis };
  if (hasBasisChanged(failure.basis, basis)) return { isLifted: true, basis };
  const isLifted = isCauseGone(failure, { basis, clusters });
  const forced = isForced ? (failure.basis.forced ?? 0) + 1 : failure.basis.forced;
  const decision = { isLifted, basis: { ...basis, failures: countFailures(failure.basis), forced } };
  if (isLifted || isForced || !isAwaitingRetry(failure, now)) return decision;
  const message = `${describeFailure(failure)}. Unless something changes or --retry is passed, it is not tried again before ${formatTime(findRetryTime(failure))}`;
  return { ...decision, wait: { code: 'PREVIOUSLY_REJECTED', message, cause: failure.cause } };
}

/** Returns whether the attempt can do without what it failed on: a full storage, a stale lock or a node that went off. */
function isCauseGone(
  failure: FailedAttempt,
  { basis, clusters = [] }: Pick<RetryQuery, 'basis' | 'clusters'>,
): boolean {
  const { code, cause, cloneSourceNode } = failure;
  const [own] = clusters;
  if (code === 'STORAGE_FULL') return hasMoreFreeSpace(failure, basis);
  if (own === undefined) return false;
  if (cause?.type === 'lock')
    return clusters.every(({ guests }) => !guests.some(({ vmid, lock }) => vmid === cause.vmid && lock));
  return own.nodes.some(({ name, state }) => name === cloneSourceNode && state === 'OFFLINE');
}

/** Smaller gains are the everyday fluctuation of a storage. */
const significantBytes = 2 ** 30;

/** Compares the storage that was full or, if Proxmox did not name it, each of the attempt's storages. */
function hasMoreFreeSpace(failure: FailedAttempt, current: PlanBasis): boolean {
  const { basis, cause } = failure;
  const wasFull = ({ storage, node }: FreeSpace) =>
    cause?.type !== 'storage' || (cause.storage === storage && (cause.node ?? node) === node);
  return (basis.rooms ?? []).filter(wasFull).some((before) => {
    const now = current.rooms?.find((space) => isSameStorage(space, before));
    return now !== undefined && now.bytes - before.bytes >= significantBytes;
  });
}

function isSameStorage(a: FreeSpace, b: FreeSpace): boolean {
  return a.clusterId === b.clusterId && a.node === b.node && a.storage === b.storage;
}

/** Lists the free space of those of a cluster's storages that report it. */
export function listFreeSpace(clusterId: string, storages: readonly ObservedStorage[]): FreeSpace[] {
  return storages.flatMap(({ node, name: storage, active, available: bytes }) =>
    active && bytes !== undefined ? { clusterId, node, storage, bytes } : [],
  );
}

/** Proxmox shows a pool's usage up to 30 s late, and its cluster-wide list lags by another 10 s. */
export const usageDelayMs = 45_000;

/**
 * Replaces the free space at planning time with the free space after a rollback, once for each storage. Space that the
 * rollback has freed must not count as a gain, or the same copy would fill the storage again. A rollback cannot free
 * more than the storage had before the copy, so the smaller figure is kept.
 *
 * @param measured - Must have been read at least `usageDelayMs` after the rollback.
 */
export function measureAfterRollback(
  planned: readonly FreeSpace[],
  measured: readonly FreeSpace[],
): FreeSpace[] {
  return planned.map((space) => {
    const current = space.isSettled ? undefined : measured.find((other) => isSameStorage(other, space));
    return current ? { ...space, bytes: Math.min(space.bytes, current.bytes), isSettled: true } : space;
  });
}

const workNames = { REPLICA: 'copy', UPDATE: 'update', TRANSFER: 'transfer' };

/** Says what failed and when, so that figures in the error are not taken for current ones. Has no final period. */
export function describeFailure({ kind, failedAt, runId, basis, message }: FailedAttempt): string {
  const attempt = countFailures(basis) > 1 ? `, attempt ${countFailures(basis)}` : '';
  return `The ${workNames[kind]} failed at ${formatTime(failedAt)} (run ${runId}${attempt}): ${message.replace(/\.$/, '')}`;
}

/** Formats epoch milliseconds as `2026-12-30 14:05 UTC`. */
export function formatTime(time: number): string {
  return `${new Date(time).toISOString().slice(0, 16).replace('T', ' ')} UTC`;
}
