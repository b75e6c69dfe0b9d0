import { z } from 'zod';

/** The VMID range that Proxmox accepts. */
export const vmidSchema = z.int().min(100).max(999_999_999);

/** An inclusive range of VMIDs. */
export const vmidRangeSchema = z
  .strictObject({ first: vmidSchema, last: vmidSchema })
  .refine(({ first, last }) => first <= last, '"first" must not be greater than "last"');

export type VmidRange = z.output<typeof vmidRangeSchema>;

export function isInRange(vmid: number, { first, last }: VmidRange): boolean {
  return first <= vmid && vmid <= last;
}

/** Returns the VMIDs that two ranges have in common, if there are any. */
export function intersectRanges(left: VmidRange, right: VmidRange): VmidRange | undefined {
  const range = { first: Math.max(left.first, right.first), last: Math.min(left.last, right.last) };
  return range.first <= range.last ? range : undefined;
}

/** Counts the VMIDs in a range that are not taken. */
export function countFreeVmids(range: VmidRange, taken: Iterable<number>): number {
  return range.last - range.first + 1 - [...taken].filter((vmid) => isInRange(vmid, range)).length;
}

export function formatVmidRange({ first, last }: VmidRange): string {
  return `${first}-${last}`;
}
