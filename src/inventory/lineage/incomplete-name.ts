/** Release 0.6.0 and earlier appended `-incomplete-<vmid>` instead. A guest from then may still be unfinished. */
const incompleteName = /^incomplete-\d+-|-incomplete-\d+$/;

/**
 * Returns the name of a guest until it is a finished template, so that tools that select by name do not clone it. The
 * mark comes first, so that a script that keeps the last name with some prefix does not take the guest for a newer
 * build. Has at most 63 characters. `vmid` is the VMID of the future template.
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

/** Returns whether `toIncompleteName` could have made the name. A transfer's clone is named after another VMID. */
export function isIncompleteName(name = ''): boolean {
  return incompleteName.test(name);
}

/** Reverses `toIncompleteName`, except for the truncation. Returns other names unchanged. */
export function toRegularName(name: string, vmid: number): string {
  return name.replace(new RegExp(`^incomplete-${vmid}-|-incomplete-${vmid}$`), '');
}
