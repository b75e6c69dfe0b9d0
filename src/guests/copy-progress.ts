import type { StepRow } from '../jobs/index.ts';
import type { TaskProgress } from '../proxmox/tasks/polling.ts';
import { readCloneState } from './step-state.ts';

/** What of a step tells how many of its bytes are done. */
export type CopiedStep = Pick<
  StepRow,
  'phase' | 'bytesTotal' | 'parameters' | 'copyNode' | 'sourceNode' | 'targetNode'
>;

/** Whether the guest is cloned where it is to be; else it is cloned on one node and migrated to another: copied twice. */
export function isCopiedOnce({ copyNode, sourceNode, targetNode, parameters }: CopiedStep): boolean {
  const { cloneTarget, crossing } = readCloneState({ parameters }).recipe;
  if (crossing !== undefined) return false;
  return cloneTarget || (copyNode ?? sourceNode ?? targetNode) === targetNode;
}

/**
 * Bytes of the guest that are done when `copied` bytes of the step's present copy are: of two copies each counts for
 * half. Never more than the guest has. Pure.
 */
export function countDone(step: CopiedStep, copied: number): bigint {
  const copies = isCopiedOnce(step) ? 1n : 2n;
  const before = step.phase === 'MIGRATING' ? step.bytesTotal / copies : 0n;
  const own = BigInt(Math.max(0, Math.round(copied)));
  const done = before + (own > step.bytesTotal ? step.bytesTotal : own) / copies;
  return done > step.bytesTotal ? step.bytesTotal : done;
}

/** Bytes of the guest that are done when its clone is whole. */
export function countCloned(step: CopiedStep): bigint {
  return countDone({ ...step, phase: 'CLONING' }, Number(step.bytesTotal));
}

type DiskProgress = Pick<TaskProgress, 'transferred' | 'total'>;

/** Adds up disks that are copied one after the other. */
export interface CopySum {
  /** Bytes of the whole copy, with what the log just said about one disk. */
  add(seen: DiskProgress): number;
}

/** A sum for one task's log, from its first line on: less than before means that another disk began. */
export function createCopySum(): CopySum {
  let before = 0;
  let last: DiskProgress = { transferred: 0 };
  return {
    add: (seen) => {
      if (isNextDisk(seen, last)) before += last.total ?? last.transferred;
      last = seen;
      return before + seen.transferred;
    },
  };
}

function isNextDisk(seen: DiskProgress, last: DiskProgress): boolean {
  const otherSize = seen.total !== undefined && last.total !== undefined && seen.total !== last.total;
  return otherSize || seen.transferred < last.transferred;
}

/** The pace of a copy from what was seen of it lately. */
export interface RateMeter {
  /** Bytes a second as of this look; undefined until there are two of them. */
  sample(bytes: bigint, now: number): number | undefined;
}

/** How far back looks count, milliseconds. */
const rateWindowMs = 20_000;

/** A pace for one copy. */
export function createRateMeter(): RateMeter {
  let looks: { bytes: bigint; at: number }[] = [];
  return {
    sample: (bytes, now) => {
      // One older than the memory is kept: without it a copy that is rarely looked at would have no pace.
      const recent = looks.findLastIndex(({ at }) => at <= now - rateWindowMs);
      looks = [...looks.slice(Math.max(0, recent)), { bytes, at: now }];
      const [first] = looks;
      if (first === undefined || first.at >= now) return undefined;
      return Math.max(0, (Number(bytes - first.bytes) * 1000) / (now - first.at));
    },
  };
}
