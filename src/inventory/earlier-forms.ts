/**
 * The forms of markers, names and settings that Template Hub has left on guests in the past. They live in Proxmox, where
 * no migration reaches them, so these readers stay. Forms in the database are migrated instead. Everything here is pure.
 */

/** Spells a marker's kind. Link copies stay `arrival`, because the signatures of existing markers cover that text. */
export function spellMarkerKind(kind: string): string {
  return kind === 'link-copy' ? 'arrival' : kind;
}

/**
 * Returns whether a marker has no class key, but the ID of this class. Another database can give that ID to another
 * class, so the caller must have found the guest through one of the class's rows.
 */
export function isKeylessMarkerFor(
  marker: { classId?: number; classKey?: string } | undefined,
  classId: number,
): boolean {
  return marker?.classKey === undefined && marker?.classId === classId;
}

/**
 * Chooses between a copy's recorded build ID and its marker's. A marker may have none, and that of a link copy's
 * replica may have the link copy's generation in its place.
 */
export function preferRecordedBuild(
  recorded: string | null | undefined,
  marker: { readonly build?: string } | undefined,
): string | undefined {
  return recorded ?? marker?.build;
}

/** Returns the name of an unfinished template in the form with a suffix: `debian-12-incomplete-9001`. */
export function addIncompleteSuffix(name: string, vmid: number): string {
  const suffix = `-incomplete-${vmid}`;
  return name.slice(0, 63 - suffix.length).replace(/[-.]+$/, '') + suffix;
}

/** Returns whether `addIncompleteSuffix` could have made the name, with any VMID. */
export function hasIncompleteSuffix(name: string): boolean {
  return /-incomplete-\d+$/.test(name);
}

/** Reverses `addIncompleteSuffix`, except for the truncation. Returns other names unchanged. */
export function removeIncompleteSuffix(name: string, vmid: number): string {
  const suffix = `-incomplete-${vmid}`;
  return name.endsWith(suffix) ? name.slice(0, -suffix.length) : name;
}

/** Returns whether an assigned name ends with the template's VMID, as a withdrawn copy's may: `deb-1-revoked-900`. */
export function hasVmidSuffix(assigned: string, vmid: number): boolean {
  return assigned.endsWith(`-${vmid}`);
}

interface Located {
  readonly node: string | null;
}

/** One of the originals that share a name. `row` is undefined if it is deleted. */
interface PooledNamesake extends Partial<Located> {
  readonly name: string;
  readonly pool?: string | undefined;
  readonly inheritedPool?: string | undefined;
  readonly row?: Located | undefined;
  readonly holdsName: boolean;
  readonly nameHolders: readonly Located[];
  readonly replicas: readonly (Located & { readonly name: string })[];
}

/**
 * Returns whether an original's replicas hold the name on some nodes, but have yielded it to another pool's original on
 * another node.
 */
export function isSplitBetweenPools(
  group: readonly PooledNamesake[],
  hasYieldedName: (copyName: string, name: string) => boolean,
): boolean {
  const served = new Set(group.flatMap(({ nameHolders }) => nameHolders.map(({ node }) => node)));
  const hasOtherPool = (node: string | null, pool: string | undefined) =>
    group.some((other) => (other.row ?? other).node === node && (other.pool ?? other.inheritedPool) !== pool);
  return group.some(
    ({ holdsName, replicas, inheritedPool, pool = inheritedPool, name }) =>
      holdsName &&
      replicas.some(
        (replica) =>
          hasYieldedName(replica.name, name) && !served.has(replica.node) && hasOtherPool(replica.node, pool),
      ),
  );
}

type SettingHashes = Readonly<Record<string, string>>;

/**
 * Returns a base's settings as they are on a copy that has no baseline in its notes. Such a copy may lack `startup`, and
 * may have an ejected ISO's drive appended to its boot order (see `withoutAppendedDrives`).
 */
export function toSettingsWithoutBaseline(
  base: SettingHashes,
  { settings, earlierBootOrders }: { settings: SettingHashes; earlierBootOrders?: readonly string[] },
): SettingHashes {
  const { startup: _startup, ...withoutStartup } = base;
  const kept = 'startup' in settings ? base : withoutStartup;
  const { boot } = settings;
  return boot !== undefined && earlierBootOrders?.includes(base['boot'] ?? '') ? { ...kept, boot } : kept;
}
