/** Decides what the datacenter option `next-id` means for the VMIDs of new guests (`PVE::GuestID` in pve-guest-common). */
import { defaultVmidRange } from './defaults.ts';
import type { Reason } from './reason.ts';
import { formatVmidRange, intersectRanges, isInRange, type VmidRange } from './vmid.ts';

/** The `next-id` option with its flag `enforce`. Without that flag there is no rule, and any vacant VMID may be used. */
export interface VmidRule {
  /** The VMIDs that a new guest may have. */
  readonly range: VmidRange;
  /** Whether a VMID is forbidden once any guest has had it. */
  readonly isUnique: boolean;
}

/** Returns whether a new guest may get the VMID of an earlier one. */
export function mayReuseVmid(vmid: number, rule: VmidRule | undefined): boolean {
  return rule === undefined || (!rule.isUnique && isInRange(vmid, rule.range));
}

/** Returns the part of a range that new guests may use, if there is one. */
export function restrictRange(range: VmidRange, rule: VmidRule | undefined): VmidRange | undefined {
  return rule === undefined ? range : intersectRanges(range, rule.range);
}

/** The most blocks that stand in for the default range. That covers every enforced range of up to 320,000 VMIDs. */
const maxBlocks = 32;

/**
 * Lists the ranges from which copies take their VMIDs, the preferred one first. A range that the user chose is never
 * left. The default range is followed by blocks from the upper end of the enforced range downwards, because Proxmox
 * offers its lower end to people.
 *
 * @param wanted - The configured range. `init` writes the default range into the file, so that counts as no choice.
 * @returns An empty list if the rule excludes the user's range.
 */
export function listCopyRanges(wanted: VmidRange = defaultVmidRange, rule?: VmidRule): VmidRange[] {
  const allowed = restrictRange(wanted, rule);
  const isDefault = wanted.first === defaultVmidRange.first && wanted.last === defaultVmidRange.last;
  const blocks = rule !== undefined && isDefault ? divideFromTop(rule.range).take(maxBlocks) : [];
  return [...(allowed ? [allowed] : []), ...blocks];
}

/** Divides a range into blocks of about a tenth, and at most 10,000 VMIDs: 100-9999 gives 9000-9999, 8000-8999, and so on. */
function* divideFromTop({ first, last }: VmidRange): Generator<VmidRange, undefined> {
  const magnitude = Math.round(Math.log10(last - first + 1));
  const size = 10 ** Math.min(4, Math.max(1, magnitude - 1));
  for (let top = last; top >= first; top -= size) yield { first: Math.max(first, top - size + 1), last: top };
}

/**
 * Returns why no copy can be made if the rule excludes a range that the user chose.
 *
 * @param setting - The name under which the user has set the range.
 */
export function findExcludedRange(
  wanted: VmidRange | undefined,
  rule: VmidRule | undefined,
  setting = "the policy's vmidRange",
): Reason<'VMID_RANGE_FORBIDDEN'> | undefined {
  if (wanted === undefined || rule === undefined || listCopyRanges(wanted, rule).length > 0) return undefined;
  const message = `The datacenter option next-id allows only the VMIDs ${formatVmidRange(rule.range)}, but ${setting} is ${formatVmidRange(wanted)}. Change or remove that setting, or widen next-id`;
  return { code: 'VMID_RANGE_FORBIDDEN', message };
}
