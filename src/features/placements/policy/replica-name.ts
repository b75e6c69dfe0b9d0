/** Values for the placeholders in a name pattern. */
export interface NameParts {
  /** The name of the source template. */
  name: string;
  /** The target node. */
  node: string;
  /** The VMID of the source template. */
  vmid: number;
}

const maxNameLength = 63;

/** Matches most of the names that are valid as they are. An evaluation derives a name for every replica. */
const plainName = /^[A-Za-z0-9]+(?:[-.][A-Za-z0-9]+)*$/;

/**
 * Expands a pattern such as `<name>-replica` to a valid guest name. If the result exceeds 63 characters, the
 * source name is truncated first, to preserve the rest of the pattern.
 */
export function formatReplicaName(pattern: string, { name, node, vmid }: NameParts): string {
  const filled = pattern.replaceAll('<node>', node).replaceAll('<vmid>', String(vmid));
  const source = sanitizeGuestName(name);
  const full = sanitizeGuestName(filled.replaceAll('<name>', source));
  if (full.length <= maxNameLength) return full || `template-${vmid}`;
  const placeholders = filled.split('<name>').length - 1;
  const maxSourceLength =
    placeholders === 0
      ? 0
      : Math.max(
          0,
          Math.floor((maxNameLength - (filled.length - placeholders * '<name>'.length)) / placeholders),
        );
  return (
    truncateName(sanitizeGuestName(filled.replaceAll('<name>', source.slice(0, maxSourceLength)))) ||
    `template-${vmid}`
  );
}

/**
 * Converts a string to the DNS name format that Proxmox requires: dot-separated labels of letters, digits and inner
 * hyphens. Each run of invalid characters becomes one hyphen. The result may be empty.
 *
 * @see The format `dns-name` in pve-common, `src/PVE/JSONSchema.pm`
 */
export function sanitizeGuestName(name: string): string {
  if (plainName.test(name)) return name;
  return name
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .replace(/-*[^A-Za-z0-9.-][^A-Za-z0-9.]*/g, '-')
    .split('.')
    .map((label) => label.replace(/^-+|-+$/g, ''))
    .filter((label) => label !== '')
    .join('.');
}

function truncateName(name: string): string {
  return name.slice(0, maxNameLength).replace(/[-.]+$/, '');
}
