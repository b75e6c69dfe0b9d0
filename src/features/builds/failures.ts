/** Decides when a failed check or build is repeated, and when it needs an administrator. */
import { isCode, type ProblemCode } from '../../domain/problem-codes.ts';
import type { RunRow } from '../../jobs/index.ts';
import { computeBackoff } from '../../lib/backoff.ts';
import type { Database } from '../../store/database.ts';

/** The failures that can end without a change to the family. A failed verification is not among them. */
const temporaryCodes: ReadonlySet<string | null> = new Set(
  Object.values({
    mirror: ['MIRROR_UNREACHABLE', 'KEY_UNAVAILABLE', 'DOWNLOAD_TIMEOUT'],
    mirrorUpdate: ['IMAGE_NOT_FOUND', 'IMAGE_OLDER', 'CHECKSUMS_INVALID'],
    cluster: ['UNREACHABLE', 'TIMEOUT', 'NO_QUORUM', 'SERVER_ERROR', 'MALFORMED_RESPONSE', 'OUTCOME_UNKNOWN'],
    node: ['NODE_UNAVAILABLE', 'NODE_UNREACHABLE', 'NODE_OFFLINE', 'WORKER_NOT_STARTED'],
    storage: ['NO_SPACE', 'STORAGE_FULL', 'STORAGE_UNAVAILABLE', 'IMPORT_STORAGE_MISSING', 'INCOMPLETE_COPY'],
    contention: ['LOCKED', 'LOCK_TIMEOUT', 'STORAGE_LOCK_TIMEOUT', 'VMID_TAKEN', 'BUILD_IN_PROGRESS'],
    interruption: ['INTERRUPTED', 'BOOT_INTERRUPTED', 'GUEST_VANISHED'],
    task: ['TASK_FAILED', 'TASK_UNEXPECTED', 'TASK_NOT_FOUND'],
  } satisfies Record<string, ProblemCode[]>).flat(),
);

/** A run that ends with one of these codes has made its check, and declined to build. */
const holdCodes: ReadonlySet<string | null> = new Set<ProblemCode>([
  'IMAGE_REVOKED',
  'DEFINITION_UNCONFIRMED',
]);

const backoff = { firstMs: 15 * 60_000, maxMs: 4 * 3_600_000 };

/** No failure is final: even one that seems to need a change is tried again daily, whatever the schedule. */
const lastingRetryMs = 24 * 3_600_000;

/** With `backoff`, the next failure comes about four hours after the first. */
const maxToleratedFailures = 4;

interface FailureAssessment {
  /** The time from the end of the last run to the next attempt. Infinity if only the schedule applies. */
  readonly retryDelayMs: number;
  /** Whether the failures are temporary, and too few to be announced. */
  readonly isTolerated: boolean;
}

/** @param runs - A family's failed runs since its last successful one, oldest first. */
export function assessFailures(runs: readonly Pick<RunRow, 'errorCode'>[]): FailureAssessment {
  const codes = runs.map(({ errorCode }) => errorCode);
  const failures = codes.slice(codes.findLastIndex((code) => holdCodes.has(code)) + 1);
  const temporary = failures.slice(failures.findLastIndex((code) => !temporaryCodes.has(code)) + 1).length;
  if (failures.length === 0) return { retryDelayMs: Infinity, isTolerated: false };
  if (temporary === 0) return { retryDelayMs: lastingRetryMs, isTolerated: false };
  return {
    retryDelayMs: computeBackoff(temporary, backoff),
    isTolerated: temporary === failures.length && temporary <= maxToleratedFailures,
  };
}

/** Returns whether a failed run has only declined to build, for a reason that has already been reported. */
export function isDeclined({ errorCode }: Pick<RunRow, 'errorCode'>): boolean {
  return holdCodes.has(errorCode) || isCode(errorCode, 'PREVIOUSLY_FAILED');
}

/** Reads the failed runs of each family since its last successful run in the same cluster, oldest first. */
export async function readBuildFailures(
  { replicationRun }: Pick<Database, 'replicationRun'>,
  { family, clusterId }: Partial<Pick<RunRow, 'family' | 'clusterId'>> = {},
): Promise<RunRow[]> {
  const where = { family: family ?? { not: null }, clusterId };
  const successes = await replicationRun.groupBy({
    by: ['family', 'clusterId'],
    where: { ...where, outcome: 'SUCCEEDED' },
    _max: { id: true },
  });
  const lastIds = new Map(successes.map((row) => [`${row.clusterId} ${row.family}`, row._max.id]));
  const failed = await replicationRun.findMany({
    where: { ...where, outcome: { in: ['FAILED', 'PARTIAL'] } },
    orderBy: { id: 'asc' },
  });
  return failed.filter((run) => run.id > (lastIds.get(`${run.clusterId} ${run.family}`) ?? 0));
}
