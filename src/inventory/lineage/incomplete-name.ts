import { addIncompleteSuffix, hasIncompleteSuffix, removeIncompleteSuffix } from '../earlier-forms.ts';

/**
 * Returns the temporary name that a guest has until it is a finished template, such as `incomplete-9001-debian-12`, so
 * that tools that select templates by name do not clone it. A prefix is used because scripts often pick the last name
 * that starts with, say, `debian-12`, and would mistake a name with a suffix for a newer build. The result has at most
 * 63 characters. `vmid` is the VMID of the future template.
 */
export function toIncompleteName(name: string, vmid: number): string {
  return `incomplete-${vmid}-${name}`.slice(0, 63).replace(/[-.]+$/, '');
}

/** Returns whether a guest has either form of the name of the unfinished template `name` with this VMID. */
export function isIncompleteNameOf(found: string | undefined, name: string, vmid: number): boolean {
  return found === toIncompleteName(name, vmid) || found === addIncompleteSuffix(name, vmid);
}

/**
 * Returns whether `toIncompleteName` could have made the name. Any VMID in the name is accepted, because a transfer's
 * temporary clone is named after its future VMID in the target cluster.
 */
export function isIncompleteName(name = ''): boolean {
  return /^incomplete-\d+-/.test(name) || hasIncompleteSuffix(name);
}

/** Reverses `toIncompleteName`, except for the truncation. Returns other names unchanged. */
export function toRegularName(name: string, vmid: number): string {
  const prefix = `incomplete-${vmid}-`;
  return name.startsWith(prefix) ? name.slice(prefix.length) : removeIncompleteSuffix(name, vmid);
}
