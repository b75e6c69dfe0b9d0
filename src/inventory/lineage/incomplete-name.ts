/**
 * Returns the name of a guest until it is a finished template, so that tools that select by name do not clone it.
 * Has at most 63 characters. `vmid` is the VMID of the future template.
 */
export function toIncompleteName(name: string, vmid: number): string {
  const suffix = `-incomplete-${vmid}`;
  return name.slice(0, 63 - suffix.length).replace(/[-.]+$/, '') + suffix;
}

/** Returns whether `toIncompleteName` could have made the name. A transfer's clone is named after another VMID. */
export function isIncompleteName(name = ''): boolean {
  return /-incomplete-\d+$/.test(name);
}

/** Reverses `toIncompleteName`, except for the truncation. Returns other names unchanged. */
export function toRegularName(name: string, vmid: number): string {
  return name.replace(new RegExp(`-incomplete-${vmid}$`), '');
}
