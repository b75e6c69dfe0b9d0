/** How the predecessor cleaned a name: lower case, everything strange to one hyphen, at most 63 characters. */
export function sanitizeLegacyName(name: string): string {
  const cleaned = name
    .toLowerCase()
    .replace(/[^a-z0-9-]/g, '-')
    .replace(/-+/g, '-')
    .replace(/^-|-$/g, '');
  return cleaned.slice(0, 63).replace(/-+$/, '');
}

/** A template as far as its name tells. */
export interface NamedTemplate {
  vmid: number;
  name: string;
}

/**
 * Which templates are the predecessor's replicas by their name alone, and of which original. It named a replica
 * `<name>-replica-<node>` and did not know its replicas again, so they were copied in their turn:
 * `<name>-replica-pve2-replica-pve3`. An original of the first name must be there; of several the lowest id counts.
 *
 * @returns vmid of the replica → vmid of the original.
 */
export function findLegacyReplicas(
  templates: readonly NamedTemplate[],
  nodes: readonly string[],
): Map<number, number> {
  const originals = new Map<string, number>();
  for (const { vmid, name } of [...templates].sort((a, b) => b.vmid - a.vmid)) {
    originals.set(sanitizeLegacyName(name), vmid);
  }
  const suffixes = nodes.map((node) => `-replica-${sanitizeLegacyName(node)}`);
  const found = new Map<number, number>();
  for (const { vmid, name } of templates) {
    const first = stripSuffixes(name, suffixes);
    const original = first === name ? undefined : originals.get(first);
    if (original !== undefined && original !== vmid) found.set(vmid, original);
  }
  return found;
}

/** The name without any `-replica-<node>` at its end. */
function stripSuffixes(name: string, suffixes: readonly string[]): string {
  const suffix = suffixes.find((one) => name.length > one.length && name.endsWith(one));
  return suffix === undefined ? name : stripSuffixes(name.slice(0, -suffix.length), suffixes);
}

/** A row of the predecessor, which never forgot a template and knew guests by their VMIDs alone. */
export interface ImportedRow {
  readonly isReplica: boolean;
  readonly name: string;
  readonly createdAt: Date;
}

/** The guest that has the row's VMID now. */
interface PresentGuest {
  readonly name: string;
  /** When it was built, or the guest that it was cloned from; epoch milliseconds. Undefined where Proxmox does not tell. */
  readonly builtAt?: number | undefined;
}

/**
 * Whether a VMID was given to another guest since the predecessor wrote its row: the row's lineage is not that guest's. It is
 * younger than the row, or is no longer called what the predecessor called its replicas. A clone of the row's source is the
 * replica, whatever a person has called it since.
 *
 * @param sourceBuiltAt when the row's source was built
 */
export function isImportedVmidReused(
  { isReplica, name, createdAt }: ImportedRow,
  guest: PresentGuest,
  sourceBuiltAt?: number,
): boolean {
  const { builtAt } = guest;
  if (builtAt !== undefined && builtAt > createdAt.getTime()) return true;
  const isClone = builtAt !== undefined && builtAt === sourceBuiltAt;
  return isReplica && guest.name !== name && !isClone;
}
