import type { StepRow } from '../jobs/index.ts';
import type { TaskProgress } from '../proxmox/tasks/polling.ts';
import { linkedMigration, readCloneState } from './step-state.ts';

export type CopiedStep = Pick<
  StepRow,
  'phase' | 'bytesTotal' | 'parameters' | 'cloneSourceNode' | 'sourceNode' | 'targetNode'
> &
  Partial<Pick<StepRow, 'method'>>;

/**
 * Returns true if the guest is cloned directly onto its target node. Otherwise a migration copies the data a
 * second time.
 */
export function isCopiedOnce({ cloneSourceNode, sourceNode, targetNode, parameters }: CopiedStep): boolean {
  const { cloneTarget, crossing } = readCloneState({ parameters }).recipe;
  if (crossing !== undefined) return false;
  return cloneTarget || (cloneSourceNode ?? sourceNode ?? targetNode) === targetNode;
}

/**
 * Converts the bytes copied by the current task to the step's progress, capped at `bytesTotal`. If the guest is also
 * migrated, the clone and the migration each count for half. A linked clone copies no data, so in that case the
 * migration counts for everything.
 */
export function computeBytesDone(step: CopiedStep, copied: number): bigint {
  const isLinked = step.method === linkedMigration;
  if (isLinked && step.phase !== 'MIGRATING') return 0n;
  const copies = isLinked || isCopiedOnce(step) ? 1n : 2n;
  const before = step.phase === 'MIGRATING' && !isLinked ? step.bytesTotal / copies : 0n;
  const own = BigInt(Math.max(0, Math.round(copied)));
  const done = before + (own > step.bytesTotal ? step.bytesTotal : own) / copies;
  return done > step.bytesTotal ? step.bytesTotal : done;
}

/** Returns the step's progress in bytes once the clone has completed. */
export function computeBytesAfterClone(step: CopiedStep): bigint {
  return computeBytesDone({ ...step, phase: 'CLONING' }, Number(step.bytesTotal));
}

type DiskProgress = Pick<TaskProgress, 'transferred' | 'total'>;

/**
 * Creates an accumulator for one task log, which must be read from its first line. A drop in the reported
 * progress means that the task has started on the next disk.
 *
 * @returns A function that adds a progress report for the current disk and returns the total bytes copied.
 */
export function createByteCounter(): (disk: DiskProgress) => number {
  let before = 0;
  let last: DiskProgress = { transferred: 0 };
  return (disk) => {
    if (isNextDisk(disk, last)) before += last.total ?? last.transferred;
    last = disk;
    return before + disk.transferred;
  };
}

function isNextDisk(disk: DiskProgress, last: DiskProgress): boolean {
  const otherSize = disk.total !== undefined && last.total !== undefined && disk.total !== last.total;
  return otherSize || disk.transferred < last.transferred;
}

const rateWindowMs = 20_000;

/**
 * Measures the transfer rate of one copy over a sliding window.
 *
 * @returns A function that adds a sample and returns bytes per second, or undefined for the first sample.
 */
export function createRateMeter(): (bytes: bigint, now: number) => number | undefined {
  let samples: { bytes: bigint; at: number }[] = [];
  return (bytes, now) => {
    // Keep one sample from before the window, so that infrequent samples still yield a rate.
    const recent = samples.findLastIndex(({ at }) => at <= now - rateWindowMs);
    samples = [...samples.slice(Math.max(0, recent)), { bytes, at: now }];
    const [first] = samples;
    if (first === undefined || first.at >= now) return undefined;
    return Math.max(0, (Number(bytes - first.bytes) * 1000) / (now - first.at));
  };
}
