/** Decides when a failed copy, update or transfer is tried again. No failure is final. Everything here is pure. */
import { z } from 'zod';
import type { Reason } from '../../domain/reason.ts';
import type { ClusterObservation, ObservedStorage } from '../../inventory/observation.ts';
import { computeBackoff } from '../../lib/backoff.ts';
import { isWaitingUntil } from '../../lib/clock.ts';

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

/**
 * The inputs from which an attempt was planned, stored as JSON in its step's `basis` column. If one of the hashed
 * inputs changes after a failure, the work is retried without waiting. An unknown input is omitted.
 */
const attemptInputsSchema = z.object({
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
  /** How many consecutive attempts had failed before this one. Stored here so that counting needs no older steps. */
  failures: z.int().optional(),
  /**
   * How many of the consecutive attempts, including this one, were started by a request to skip the wait
   * (`--retry`). Forced attempts do not lengthen the backoff.
   */
  forced: z.int().optional(),
  /**
   * The time of the step's failure in epoch milliseconds, stored once a run has found that the copy is no longer
   * needed. The failure with this time is ignored. If the step is retried and fails again, the new failure has a
   * different time and is reported.
   */
  forgottenFailureAt: z.number().optional(),
});

export type AttemptInputs = z.output<typeof attemptInputsSchema>;

export function formatAttemptInputs(inputs: AttemptInputs): string {
  return JSON.stringify(inputs);
}

/** Parses a step's `basis` column. If it is null, every input is unknown. */
export function parseAttemptInputs(text: string | null): AttemptInputs {
  return attemptInputsSchema.parse(JSON.parse(text ?? '{}'));
}

const hashedInputs = ['template', 'policy', 'storages', 'rights', 'method'] as const;

/** Returns whether any input has changed. An input whose old or new value is unknown counts as unchanged. */
export function haveInputsChanged(before: AttemptInputs, now: AttemptInputs): boolean {
  return hashedInputs.some((input) => {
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
  /** The node in the link's target cluster to which the step wrote. */
  readonly remoteNode?: string;
  /** The node from which the step cloned in the end, which need not be the planned one. */
  readonly cloneSourceNode?: string;
  readonly runId: number;
  /** In epoch milliseconds. */
  readonly failedAt: number;
  readonly inputs: AttemptInputs;
}

/** Finds the failed attempt that has the given kind, source and target. */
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
export function findRetryTime({ code, failedAt, inputs }: FailedAttempt): number {
  const failures = countFailures(inputs) - (inputs.forced ?? 0);
  // The first STORAGE_FULL failure gets the normal backoff, because the storage may have been full only briefly. A
  // repeated one gets the longest wait, because each attempt fills the storage again and endangers its other
  // guests.
  const staysFull = code === 'STORAGE_FULL' && failures > 1;
  return failedAt + (staysFull ? backoff.maxMs : computeRetryDelay(failures));
}

/** Returns whether the wait after a failure still lasts at `now`. */
export function isAwaitingRetry(failure: FailedAttempt, now: number): boolean {
  const retryAt = findRetryTime(failure);
  return isWaitingUntil(new Date(retryAt), now, retryAt - failure.failedAt);
}

function countFailures({ failures = 0 }: AttemptInputs): number {
  return failures + 1;
}

export interface RetryQuery {
  /** What the new attempt would be planned from. */
  readonly inputs: AttemptInputs;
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
  readonly canRetryEarly: boolean;
  /** The inputs to store with the new attempt. */
  readonly inputs: AttemptInputs;
}

/** Decides whether work may be attempted now, given the failure of its last attempt, if any. */
export function decideRetry(
  failure: FailedAttempt | undefined,
  { inputs, now, clusters, isForced = false }: RetryQuery,
): RetryDecision {
  if (failure === undefined) return { canRetryEarly: false, inputs };
  if (haveInputsChanged(failure.inputs, inputs)) return { canRetryEarly: true, inputs };
  const canRetryEarly = isCauseGone(failure, { inputs, clusters });
  const forced = isForced ? (failure.inputs.forced ?? 0) + 1 : failure.inputs.forced;
  const decision = { canRetryEarly, inputs: { ...inputs, failures: countFailures(failure.inputs), forced } };
  if (canRetryEarly || isForced || !isAwaitingRetry(failure, now)) return decision;
  const message = `${describeFailure(failure)}. Unless something changes or you retry it, it is not tried again before ${formatTime(findRetryTime(failure))}`;
  return { ...decision, wait: { code: 'PREVIOUSLY_REJECTED', message, cause: failure.cause } };
}

/**
 * Returns whether the cause of a failure no longer applies: the storage that was full has gained free space, the
 * guest that was locked is no longer locked, or the node that the step cloned from is now offline, so that a new
 * plan will choose another source.
 */
function isCauseGone(
  failure: FailedAttempt,
  { inputs, clusters = [] }: Pick<RetryQuery, 'inputs' | 'clusters'>,
): boolean {
  const { code, cause, cloneSourceNode } = failure;
  const [own] = clusters;
  if (code === 'STORAGE_FULL') return hasMoreFreeSpace(failure, inputs);
  if (own === undefined) return false;
  if (cause?.type === 'lock')
    return clusters.every(({ guests }) => !guests.some(({ vmid, lock }) => vmid === cause.vmid && lock));
  return own.nodes.some(({ name, state }) => name === cloneSourceNode && state === 'OFFLINE');
}

/** The gain in free space that justifies an early retry: 1 GiB. Smaller gains are normal fluctuation. */
const significantBytes = 2 ** 30;

/**
 * Returns whether the storage that was full has gained at least `significantBytes` since the failure. If the error
 * did not name a storage, a gain on any storage that the attempt used counts.
 */
function hasMoreFreeSpace(failure: FailedAttempt, current: AttemptInputs): boolean {
  const { inputs, cause } = failure;
  const wasFull = ({ storage, node }: FreeSpace) =>
    cause?.type !== 'storage' || (cause.storage === storage && (cause.node ?? node) === node);
  return (inputs.rooms ?? []).filter(wasFull).some((before) => {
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

/**
 * How long after a change the free space that Proxmox reports can be trusted. A thin pool's usage is shown up to 30 s
 * late, because writes stay in the page cache (observed on Proxmox VE 9.2). The cluster-wide list lags by another ten
 * seconds, which is how often pvestatd broadcasts its statistics.
 *
 * @see `$updatetime` in pve-manager, `PVE/Service/pvestatd.pm`, for the 10 s
 */
export const usageDelayMs = 45_000;

/**
 * Updates the free space in a failed attempt's inputs with a measurement from after the rollback. Each storage is
 * updated only once. `hasMoreFreeSpace` later compares the current free space with the result.
 *
 * The measurement must follow the rollback. Otherwise the space that the rollback frees would count as a gain, and
 * the same copy would be retried and fill the storage again. The smaller of the planned and the measured value is
 * kept, because a rollback frees only what the copy took, so any space beyond the planned value is a real gain.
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

/**
 * Describes a failure, without a final period. The text includes the time, so that readers do not mistake figures
 * in the error message, such as free space, for current ones.
 */
export function describeFailure({ kind, failedAt, runId, inputs, message }: FailedAttempt): string {
  const attempt = countFailures(inputs) > 1 ? `, attempt ${countFailures(inputs)}` : '';
  return `The ${workNames[kind]} failed at ${formatTime(failedAt)} (run ${runId}${attempt}): ${message.replace(/\.$/, '')}`;
}

/** Formats epoch milliseconds as `2026-12-30 14:05 UTC`. */
export function formatTime(time: number): string {
  return `${new Date(time).toISOString().slice(0, 16).replace('T', ' ')} UTC`;
}
