/** Chooses the range of VMIDs that a class reserves. */
import type { VmidRule } from '../../../domain/vmid-rule.ts';
import { isInRange, type VmidRange } from '../../../domain/vmid.ts';

/** The lowest VMID of an automatically chosen range, well above the VMIDs in typical use. */
const minVmid = 10_000;
const maxVmid = 999_999_999;
const blockSize = 100;

export interface RangeRequest {
  /** The number of VMIDs to reserve (see `computeRangeSize`). */
  size: number;
  /** The number that will do if the datacenter's rule leaves fewer than `size`. Default: `size`. */
  minimum?: number;
  /** VMIDs that are in use in the cluster, or forbidden. */
  taken: ReadonlySet<number>;
  /** The ranges that other classes and the replicas have reserved in the same cluster. */
  ranges: readonly VmidRange[];
  /** The trust rule's ranges. They are meant for originals, so they are used only if no others are left. */
  trusted?: readonly VmidRange[];
  rule?: VmidRule;
}

/**
 * Returns the first free block from 10000 upwards, with the size rounded up to a multiple of 100. If the datacenter's rule
 * excludes that, returns free VMIDs at the upper end of the rule's range. Returns undefined if too few are left.
 */
export function chooseRange(request: RangeRequest): VmidRange | undefined {
  const { ranges, trusted = [] } = request;
  return findRange({ ...request, ranges: [...ranges, ...trusted] }) ?? findRange(request);
}

function findRange(request: RangeRequest): VmidRange | undefined {
  const { size, minimum = size, rule } = request;
  const length = Math.max(1, Math.ceil(size / blockSize)) * blockSize;
  const block = findLowestBlock(length, request);
  if (rule === undefined) return block.last <= maxVmid ? block : undefined;
  if (isInRange(minVmid, rule.range) && block.last <= rule.range.last) return block;
  return (
    findHighestRange(length, rule.range, request) ??
    findHighestRange(size, rule.range, request) ??
    findHighestRange(minimum, rule.range, request)
  );
}

/** Returns the lowest block that starts at a multiple of 100, and has neither a taken nor a reserved VMID. */
function findLowestBlock(length: number, { taken, ranges }: RangeRequest): VmidRange {
  const busy = [...ranges, ...[...taken].map((vmid) => ({ first: vmid, last: vmid }))].toSorted(
    (left, right) => left.first - right.first,
  );
  let first = minVmid;
  for (const other of busy) {
    if (other.first > first + length - 1) break;
    if (other.last >= first) first = Math.floor(other.last / blockSize) * blockSize + blockSize;
  }
  return { first, last: first + length - 1 };
}

/** Returns the highest range that has `count` free VMIDs and no reserved one. It may contain taken VMIDs. */
function findHighestRange(
  count: number,
  allowed: VmidRange,
  { taken, ranges }: RangeRequest,
): VmidRange | undefined {
  let free: number[] = [];
  for (let vmid = allowed.last; vmid >= allowed.first; vmid -= 1) {
    const reserved = ranges.find((range) => isInRange(vmid, range));
    if (reserved) {
      free = [];
      vmid = reserved.first;
    } else if (!taken.has(vmid)) {
      free.push(vmid);
      if (free.length >= count) return { first: vmid, last: free[0] ?? vmid };
    }
  }
  return undefined;
}

/**
 * Returns the number of VMIDs to reserve for a number of guests. The count is doubled to leave room for new bases and
 * students, because the VMID of a removed student is not used again.
 */
export function computeRangeSize(guests: number): number {
  return 2 * guests;
}
