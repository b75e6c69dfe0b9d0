/** An inclusive range of VMIDs. */
export interface VmidRange {
  first: number;
  last: number;
}

/** The lowest VMID of an automatically chosen range, well above the VMIDs in typical use. */
const minVmid = 10_000;
const maxVmid = 999_999_999;
const blockSize = 100;

export interface RangeRequest {
  /** Number of VMIDs needed. */
  size: number;
  /** VMIDs in use in the cluster. */
  taken: ReadonlySet<number>;
  /** The VMID ranges reserved by other classes in the same cluster. */
  ranges: readonly VmidRange[];
}

/**
 * Returns the first free VMID range, or undefined if there is none. The requested size is rounded up to a
 * multiple of 100.
 */
export function chooseRange({ size, taken, ranges }: RangeRequest): VmidRange | undefined {
  const length = Math.max(1, Math.ceil(size / blockSize)) * blockSize;
  const busy = [...ranges, ...[...taken].map((vmid) => ({ first: vmid, last: vmid }))].toSorted(
    (left, right) => left.first - right.first,
  );
  let first = minVmid;
  for (const other of busy) {
    if (other.first > first + length - 1) break;
    if (other.last >= first) first = Math.floor(other.last / blockSize) * blockSize + blockSize;
  }
  return first + length - 1 <= maxVmid ? { first, last: first + length - 1 } : undefined;
}

export function overlaps(left: VmidRange, right: VmidRange): boolean {
  return left.first <= right.last && right.first <= left.last;
}

/** Returns the lowest unused VMID in a range, if any. */
export function findFree({ first, last }: VmidRange, taken: ReadonlySet<number>): number | undefined {
  for (let vmid = first; vmid <= last; vmid += 1) if (!taken.has(vmid)) return vmid;
  return undefined;
}

/** Counts the unused VMIDs in a range. */
export function countFree({ first, last }: VmidRange, taken: ReadonlySet<number>): number {
  const inside = [...taken].filter((vmid) => vmid >= first && vmid <= last);
  return last - first + 1 - inside.length;
}

/**
 * Returns the number of VMIDs to reserve for the students, bases and teacher. The count is doubled to leave
 * room for new bases and students, because the VMID of a removed student is not used again.
 */
export function computeRangeSize(students: number, nodes: number): number {
  return 2 * (students + nodes + 1);
}
