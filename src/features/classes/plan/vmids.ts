/** Decides which VMID each guest of a class gets, and when the class reserves another range. */
import { mayReuseVmid, restrictRange } from '../../../domain/vmid-rule.ts';
import { countFreeVmids, formatVmidRange, isInRange, type VmidRange } from '../../../domain/vmid.ts';
import { ClassError } from '../errors.ts';
import type { ClassFacts } from './facts.ts';
import type { GuestPlan, PlannedGuest } from './types.ts';
import { chooseRange, computeRangeSize } from './vmid-range.ts';

export type VmidAssignment = Pick<GuestPlan, 'create' | 'newRange' | 'newVmids' | 'warnings'>;

/**
 * Gives each student, and each guest that is reset, a VMID: the earlier one if Proxmox allows that, or else the next one
 * above those of the other students. The lowest free VMIDs are left for the bases and the teacher's first guest, and for
 * students once the range has run out.
 *
 * @param guests - A guest that is reset has its present VMID.
 * @throws {ClassError} `VMID_RANGE_TOO_SMALL`
 */
export function assignVmids(facts: ClassFacts, guests: readonly PlannedGuest[]): VmidAssignment {
  const { students, reservedVmids = new Map<number, number>(), formerVmids = new Set<number>() } = facts;
  const taken = facts.taken.union(formerVmids);
  const kept = guests.map((guest) => findKeptVmid(facts, guest));
  const needed = kept.filter((vmid) => vmid === undefined).length;
  const { range, newRange } = chooseUsableRange(facts, { needed, taken });
  const assigned = [
    ...students.filter(({ managed }) => managed).map(({ vmid }) => vmid),
    ...reservedVmids.values(),
  ].filter((vmid) => isInRange(vmid, range));
  const above = { ...range, first: Math.max(range.first, ...assigned) };
  const newVmids: number[] = [];
  const create = guests.map((guest, index) => {
    const isStudent = guest.number !== undefined;
    const vmid = kept[index] ?? (isStudent ? findFree(above, taken) : undefined) ?? findFree(range, taken);
    if (vmid === undefined) return guest;
    taken.add(vmid);
    if (vmid !== guest.vmid) newVmids.push(vmid);
    return isStudent || guest.vmid !== undefined ? { ...guest, vmid } : guest;
  });
  const warnings = [...describeNewVmids(guests, create), ...describeNewRange(facts, newRange)];
  return { create, newRange, newVmids, warnings };
}

/** Returns the VMID that the guest's user has or had, unless Proxmox would refuse it. */
function findKeptVmid(
  { cluster: { vmidRule }, reservedVmids, formerVmids }: ClassFacts,
  { vmid, number }: PlannedGuest,
): number | undefined {
  if (vmid !== undefined) return mayReuseVmid(vmid, vmidRule) ? vmid : undefined;
  const reserved = number === undefined ? undefined : reservedVmids?.get(number);
  if (reserved === undefined || formerVmids?.has(reserved)) return undefined;
  return vmidRule === undefined || isInRange(reserved, vmidRule.range) ? reserved : undefined;
}

/**
 * Returns the range for the new guests: the allowed part of the class's range, or a new one if that has too few VMIDs. A
 * range that the user chose is left only because of the datacenter's rule.
 */
function chooseUsableRange(
  { spec, cluster: { vmidRule: rule }, students, nodes, otherRanges }: ClassFacts,
  { needed, taken }: { needed: number; taken: ReadonlySet<number> },
): { range: VmidRange; newRange?: VmidRange } {
  const allowed = restrictRange(spec.vmids, rule);
  if (needed <= (allowed ? countFreeVmids(allowed, taken) : 0)) return { range: allowed ?? spec.vmids };
  const isRestricted = !mayReuseVmid(spec.vmids.first, rule) || !mayReuseVmid(spec.vmids.last, rule);
  if (!spec.isRangeAutomatic && !isRestricted) assertEnoughVmids(spec.vmids, { needed, taken });
  const size = computeRangeSize(Math.max(needed, students.length + nodes.length + 1));
  const newRange = chooseRange({ ranges: [], ...otherRanges, size, minimum: needed, taken, rule });
  if (newRange) return { range: newRange, newRange };
  const cause = rule
    ? ` The datacenter option next-id allows only ${formatVmidRange(rule.range)}. Widen it.`
    : '';
  const message = `The class needs ${needed} new VMIDs, but the cluster has too few left. Nothing was changed.${cause}`;
  throw new ClassError('VMID_RANGE_TOO_SMALL', message);
}

/** Throws `VMID_RANGE_TOO_SMALL` if a class's range has too few free VMIDs. */
export function assertEnoughVmids(
  range: VmidRange,
  { needed, taken }: { needed: number; taken: ReadonlySet<number> },
): void {
  const free = countFreeVmids(range, taken);
  if (free >= needed) return;
  const message = `The class needs ${needed} VMIDs, but its range ${range.first}–${range.last} has only ${free} free. Use a larger range.`;
  throw new ClassError('VMID_RANGE_TOO_SMALL', message, { field: ['vmids'] });
}

/** Returns the lowest unused VMID in a range, if any. */
function findFree({ first, last }: VmidRange, taken: ReadonlySet<number>): number | undefined {
  for (let vmid = first; vmid <= last; vmid += 1) if (!taken.has(vmid)) return vmid;
  return undefined;
}

function describeNewVmids(before: readonly PlannedGuest[], after: readonly PlannedGuest[]): string[] {
  const changes = before.flatMap(({ name, vmid }, index) => {
    const next = after[index]?.vmid;
    return vmid === undefined || vmid === next ? [] : `${name} (${vmid} to ${next})`;
  });
  if (changes.length === 0) return [];
  return [
    `The datacenter option next-id forbids using their VMIDs again, so these VMs get a new VMID, with the same MAC addresses, pool and access: ${changes.join(', ')}.`,
  ];
}

function describeNewRange({ spec }: ClassFacts, newRange: VmidRange | undefined): string[] {
  if (newRange === undefined) return [];
  return [
    `The class reserves the VMIDs ${formatVmidRange(newRange)}, because too few of ${formatVmidRange(spec.vmids)} are free and allowed.`,
  ];
}
