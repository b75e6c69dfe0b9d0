/**
 * Matches both forms of the temporary name. Release 0.6.0 and earlier appended `-incomplete-<vmid>` instead of using a
 * prefix, and unfinished guests from those releases may still exist.
 */
const incompleteName = /^incomplete-\d+-|-incomplete-\d+$/;

/**
 * Returns the temporary name that a guest has until it is a finished template, such as `incomplete-9001-debian-12`, so
 * that tools that select templates by name do not clone it. A prefix is used because scripts often pick the last name
 * that starts with, say, `debian-12`, and would mistake a name with a suffix for a newer build. The result has at most
 * 63 characters. `vmid` is the VMID of the future template.
 */
export function toIncompleteName(name: string, vmid: number): string {
  return `incomplete-${vmid}-${name}`.slice(0, 63).replace(/[-.]+$/, '');
}

/** Returns whether a guest has the name that any release gives to the unfinished template `name` with this VMID. */
export function isIncompleteNameOf(found: string | undefined, name: string, vmid: number): boolean {
  const suffix = `-incomplete-${vmid}`;
  const earlierForm = name.slice(0, 63 - suffix.length).replace(/[-.]+$/, '') + suffix;
  return found === toIncompleteName(name, vmid) || found === earlierForm;
}

/**
 * Returns whether `toIncompleteName` could have made the name. Any VMID in the name is accepted, because a transfer's
 * temporary clone is named after its future VMID in the target cluster.
 */
export function isIncompleteName(name = ''): boolean {
  return incompleteName.test(name);
}

/** Reverses `toIncompleteName`, except for the truncation. Returns other names unchanged. */
export function toRegularName(name: string, vmid: number): string {
  return name.replace(new RegExp(`^incomplete-${vmid}-|-incomplete-${vmid}$`), '');
}
