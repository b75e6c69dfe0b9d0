/**
 * A profile holds the facts about an original that `successors.ts` compares. The original's row is overwritten when
 * its VMID is reused, so profiles are also stored, in `Template.sourceProfile` and `Template.previousProfile`.
 */
import { z } from 'zod';
import { TemplateHistory, type Integrity } from '../../../prisma/types.ts';
import { splitNames } from '../../proxmox/lenient-schemas.ts';
import type { ObservedTemplate, TemplateDetails } from '../observation.ts';
import { getInheritedPool, parsePoolClaim } from '../rebuilds/pool-claim.ts';
import { parseRebuildGuests, rebuildGuestSchema } from '../rebuilds/unconverted.ts';
import { isOtherGuest, readStamp } from '../stamps/stamp.ts';
import { fromRowKind, type TemplateRow } from '../template-rows.ts';
import { isDataDisk, listStorageNames } from './generation.ts';

const profileSchema = z.object({
  /** Set if the original is in the source cluster of a link. */
  clusterId: z.string().optional(),
  vmid: z.int(),
  name: z.string(),
  tags: z.array(z.string()).readonly(),
  pool: z.string().optional(),
  /** The pool that it counts as a member of, although it is in none (see `rebuilds/omitted-pool.ts`). */
  inheritedPool: z.string().optional(),
  kind: z.enum(['qemu', 'lxc']),
  dataDisks: z.int(),
  /** The storages of its disks, sorted. A stored profile may lack them. */
  storages: z.array(z.string()).readonly().optional(),
  /** When a scan first found the template, in epoch milliseconds. */
  discoveredAt: z.number(),
  /** See `ContentStamp`. */
  reconvertedAt: z.number().optional(),
  changedAt: z.number().optional(),
  /** When the scan ended that came before its discovery or `reconvertedAt`. Undefined if there was none. */
  previousScanAt: z.number().optional(),
  /** When the task started that made it a template, if that is known. */
  convertedAt: z.number().optional(),
  /**
   * The `ctime` in its configuration, in epoch milliseconds. A clone inherits it from its source (`clone_vm` in
   * qemu-server), and containers have none.
   */
  builtAt: z.number().optional(),
  history: z.enum(TemplateHistory),
  /** The generation that the profile describes. */
  generation: z.string().optional(),
  /** Set if it was deleted, and a regular guest looks like its rebuild (see `rebuilds/unconverted.ts`). */
  rebuildGuest: rebuildGuestSchema.optional(),
});

export interface TemplateProfile extends Readonly<z.output<typeof profileSchema>> {
  /** Whether the original has no record, so that a copy's facts were used. Its pool and age are then unknown. */
  readonly isEstimate?: boolean;
}

/**
 * Returns the pool in which an original competes for its name: its own, or the one that it inherited in a rebuild.
 * Permissions depend only on its own pool.
 */
export function getHomePool({
  pool,
  inheritedPool,
}: Pick<TemplateProfile, 'pool' | 'inheritedPool'>): string | undefined {
  return pool ?? inheritedPool;
}

/** Returns the inherited pool for a selector. A link copy has none, because its profile describes another cluster. */
export function getOwnInheritedPool({ clusterId, inheritedPool }: TemplateProfile): string | undefined {
  return clusterId === undefined ? inheritedPool : undefined;
}

/** Parses a stored profile. */
export function parseProfile(json: string | null | undefined): TemplateProfile | undefined {
  return json ? profileSchema.parse(JSON.parse(json)) : undefined;
}

/** Returns the value that stores a profile. An estimate is not stored. */
export function formatProfile(profile: TemplateProfile | undefined): string | null {
  return profile && !profile.isEstimate ? JSON.stringify(profileSchema.parse(profile)) : null;
}

/** Selects the columns that `readProfile` reads. */
export const profileColumns = {
  vmid: true,
  name: true,
  tags: true,
  pool: true,
  poolClaim: true,
  rebuildGuests: true,
  kind: true,
  dataDisks: true,
  storageNames: true,
  createdAt: true,
  discoveredAt: true,
  previousScanAt: true,
  convertedAt: true,
  builtAt: true,
  history: true,
  generation: true,
  contentStamp: true,
  sourceClusterId: true,
  sourceProfile: true,
} as const;

type GuestColumns = Partial<Pick<TemplateRow, 'generation' | 'identity' | 'history' | 'contentStamp'>>;

export type ProfileRow = Pick<TemplateRow, 'vmid' | 'name'> &
  Partial<Pick<TemplateRow, keyof typeof profileColumns>> &
  GuestColumns;

/** Returns the profile of a recorded original. A link copy has the profile of its original in the source cluster. */
export function readProfile(row: ProfileRow): TemplateProfile {
  if (!row.sourceClusterId) return readOwnProfile(row);
  return (
    parseProfile(row.sourceProfile) ?? {
      ...readOwnProfile(row),
      clusterId: row.sourceClusterId,
      isEstimate: true,
    }
  );
}

function readOwnProfile(row: ProfileRow): TemplateProfile {
  const stamp = readStamp(row);
  return {
    vmid: row.vmid,
    name: row.name,
    tags: splitNames(row.tags ?? ''),
    pool: row.pool ?? undefined,
    inheritedPool: getInheritedPool(parsePoolClaim(row.poolClaim), row.name),
    kind: fromRowKind(row.kind ?? 'QEMU'),
    dataDisks: row.dataDisks ?? 1,
    storages: row.storageNames ? splitNames(row.storageNames) : undefined,
    discoveredAt: (row.discoveredAt ?? row.createdAt)?.getTime() ?? 0,
    reconvertedAt: stamp?.reconvertedAt,
    changedAt: stamp?.changedAt,
    previousScanAt: row.previousScanAt?.getTime(),
    convertedAt: row.convertedAt?.getTime(),
    builtAt: row.builtAt?.getTime(),
    history: row.history ?? 'UNKNOWN',
    generation: row.generation ?? undefined,
    rebuildGuest: parseRebuildGuests(row.rebuildGuests).awaited,
  };
}

export type ProfiledTemplate = Pick<
  ObservedTemplate,
  'vmid' | 'name' | 'details' | 'history' | 'mayBeBackup' | 'previousScanAt' | 'convertedAt'
> &
  Partial<Pick<ObservedTemplate, 'kind' | 'tags' | 'pool' | 'poolClaim'>>;

/**
 * Returns a scanned template's own profile, as it will be once the scan is recorded.
 *
 * @param row - The row with its VMID, which may describe an earlier guest.
 * @param at - The start of the scan, in epoch milliseconds.
 */
export function toProfile(
  template: ProfiledTemplate,
  row: ProfileRow | undefined,
  at: number,
): TemplateProfile {
  const { vmid, name, kind = 'qemu', tags = [], pool, details } = template;
  const ownRow = isNewlyDiscovered(template, row) ? undefined : row;
  const { poolClaim = parsePoolClaim(ownRow?.poolClaim) } = template;
  return {
    ...readOwnProfile(ownRow ?? { vmid, name, discoveredAt: new Date(at) }),
    name,
    kind,
    tags,
    pool,
    inheritedPool: getInheritedPool(poolClaim ?? undefined, name),
    history: ownRow?.history ?? template.history ?? 'UNKNOWN',
    ...(!ownRow && { previousScanAt: template.previousScanAt }),
    ...(!ownRow?.history && { convertedAt: template.convertedAt }),
    ...(details && {
      dataDisks: details.disks.filter(isDataDisk).length,
      storages: listStorageNames(details.disks),
      builtAt: details.builtAt,
      generation: details.generation,
    }),
  };
}

/** Returns whether a scan has found a new template: its VMID has no row, or the row describes a different guest. */
export function isNewlyDiscovered(
  template: Partial<Pick<ObservedTemplate, 'kind' | 'details' | 'history' | 'mayBeBackup'>>,
  row: (GuestColumns & { isClassTemplate?: boolean }) | undefined,
): boolean {
  const { details, history, mayBeBackup } = template;
  if (row === undefined || mayBeBackup) return true;
  // A base that looks as before stays registered, so it keeps its standing order and counts as changed in place.
  if (!row.isClassTemplate && isOtherGuest(template, row)) return true;
  // If the storage reports no creation times, only the task history may show a restore under the same VMID.
  if (history === 'RESTORED' && row.history && row.history !== 'RESTORED') return true;
  if (details === undefined || !row.generation || row.generation === details.generation) return false;
  return !hasSameIdentity(details, row);
}

type Identity = Pick<TemplateDetails, 'machineId' | 'identity'>;

/**
 * A new generation alone does not prove a new guest, because resizing a disk also changes it. The identity decides,
 * which a restore changes too. A guest without a machine ID has nothing by which it could be recognized.
 */
function hasSameIdentity({ machineId, identity }: Identity, row: GuestColumns): boolean {
  return machineId !== undefined && identity === row.identity;
}

/** Returns whether a guest is the class base or copy that a row describes, whatever has happened to its disks. */
export function isSameBase(
  guest: Identity | undefined,
  row: (GuestColumns & { isClassTemplate?: boolean }) | undefined,
): boolean {
  return guest !== undefined && row?.isClassTemplate === true && hasSameIdentity(guest, row);
}

/** Returns what a template's integrity says about it as a `StandInCandidate`. */
export function toCandidateFacts(integrity: Integrity) {
  return {
    isTrusted: integrity !== 'UNTRUSTED' && integrity !== 'UNVERIFIED',
    hasMissingDisk: integrity === 'DISK_MISSING',
  };
}
