/** Copy progress parsed from a task log. */
export interface TaskProgress {
  /** Number of bytes copied so far from the current disk. */
  transferred: number;
  /** Size of the disk that is being copied, in bytes, if the task log reports the size. */
  total?: number;
  /** The percentage of the current disk that has been copied, if the disk's size is known. */
  percent?: number;
}

/** A stateful parser that extracts copy progress from a task log, one line at a time. */
export interface ProgressReader {
  /** Returns the progress reported by a line, if any. */
  read(line: string): TaskProgress | undefined;
}

const size = String.raw`(\d+(?:\.\d+)?) ?([BKMGTP])(?:i?B)?`;

/** Matches a clone's progress line, such as `transferred 1.2 GiB of 10.0 GiB (12.00%)`. */
const transferredLine = new RegExp(String.raw`transferred ${size} of ${size} \((\d+(?:\.\d+)?)%\)`);

/**
 * Matches the byte counts that `dd` prints during a migration. The log contains the disk size (optional), a
 * running byte count, `… records out`, and finally the total.
 */
const copiedLine = /(\d+) bytes(?: \([^)]*\))? (?:copied|transferred)/;
const recordsLine = /\d+\+\d+ records out$/;
const formattingLine = /Formatting '.* size=(\d+)/;

/** Matches the size estimate that a ZFS migration logs before it starts copying. */
const estimateLine = new RegExp(String.raw`estimated size is ${size}`);
const sentLine = new RegExp(String.raw`\d\d:\d\d:\d\d +${size} +\S+@\S+$`);

/** Creates a reader for one task log. Lines must be passed in order, starting with the first. */
export function createProgressReader(): ProgressReader {
  let announced: number | undefined;
  let atEnd = false;

  function readCopied(line: string): TaskProgress | undefined {
    const copied = Number(copiedLine.exec(line)?.[1]);
    if (Number.isNaN(copied)) return undefined;
    return measure(copied, announced ?? (atEnd ? copied : undefined));
  }

  function readSent(line: string): TaskProgress | undefined {
    const [, done, unit] = sentLine.exec(line) ?? [];
    return done === undefined ? undefined : measure(bytes(done, unit), announced);
  }

  /**
   * Converts a byte count to progress. A finished disk always reports 100%, even though format overhead makes
   * its byte count differ from the announced size.
   */
  function measure(copied: number, total: number | undefined): TaskProgress | undefined {
    if (total === undefined) return { transferred: copied };
    if (total === 0) return undefined;
    const transferred = atEnd ? total : Math.min(copied, total);
    return { transferred, total, percent: Math.round((transferred / total) * 10_000) / 100 };
  }

  return {
    read: (line) => {
      // Skip the target cluster's duplicate progress output.
      if (line.includes('disk-import: ')) return undefined;
      const progress = readTransferred(line) ?? readCopied(line) ?? readSent(line);
      const [, estimate, unit] = estimateLine.exec(line) ?? [];
      announced = Number(formattingLine.exec(line)?.[1]) || bytes(estimate, unit) || announced;
      atEnd = recordsLine.test(line);
      return progress;
    },
  };
}

function readTransferred(line: string): TaskProgress | undefined {
  const [, done, doneUnit, all, allUnit, percent] = transferredLine.exec(line) ?? [];
  if (percent === undefined) return undefined;
  return { transferred: bytes(done, doneUnit), total: bytes(all, allUnit), percent: Number(percent) };
}

function bytes(count: string | undefined, unit: string | undefined): number {
  return Math.round(Number(count) * 1024 ** 'BKMGTP'.indexOf(String(unit)));
}
