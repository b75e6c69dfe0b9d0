import type { Class } from '../../../prisma/types.ts';
import { getTemplateRole } from '../../domain/template-role.ts';
import { isConvertedSincePreviousScan } from '../lineage/discovery-order.ts';
import { isDataDisk, listStorageNames } from '../lineage/generation.ts';
import type { Lineage } from '../lineage/lineage.ts';
import { formatProfile, isNewlyDiscovered, readProfile } from '../lineage/profile.ts';
import { formatDiskRecord } from '../moves/disk-record.ts';
import type { ClusterObservation, ObservedTemplate, TemplateDetails } from '../observation.ts';
import { formatPoolClaim } from '../rebuilds/pool-claim.ts';
import { formatRebuildGuests } from '../rebuilds/unconverted.ts';
import { areShared, listCloneStorages, readCloneStorages } from '../shared-storage.ts';
import { findContentChange } from '../stamps/stamp.ts';
import { toRowKind, type TemplateRow } from '../template-rows.ts';

/** The columns of a `Template` row that may be set from scan results. */
export type ScannedColumns = Omit<
  TemplateRow,
  'id' | 'vmid' | 'proxmoxName' | 'createdAt' | 'updatedAt' | 'lastVerifiedAt'
>;

export interface RowContext {
  observation: ClusterObservation;
  /** The cluster address, stored as `clusterIp`. */
  host: string;
  /** All classes in the database. */
  classes: readonly Pick<Class, 'id' | 'markerKey'>[];
  /** IDs of all clusters in the database, used to detect markers that refer to an unknown cluster. */
  clusterIds: ReadonlySet<string>;
  templatesByVmid: ReadonlyMap<number, ObservedTemplate>;
  /** `Node.unreadSince` before this scan, by node name. */
  unreadSince?: ReadonlyMap<string, Date | null>;
}

/** Converts a scanned template to column values. Omits unknown values so that stored values are kept. */
export function toTemplateColumns(
  template: ObservedTemplate,
  { row, lineage, state }: { row: TemplateRow | undefined; lineage: Lineage; state: TemplateRow['state'] },
  context: RowContext,
): Partial<ScannedColumns> {
  const { name, node, kind, tags, pool, details } = template;
  const isNew = isNewlyDiscovered(template, row);
  const isReconverted =
    !isNew && row && !row.isClassTemplate && findContentChange(template, row) === 'CONVERTED';
  const history = isNew || isReconverted ? undefined : row?.history;
  const followsDeletion = row?.state === 'MISSING' && row.name === name;
  const lineageColumns = toLineageColumns(lineage, row, context);
  const isSameClassBase = !isNew && lineageColumns.isClassTemplate && lineageColumns.classId === row?.classId;
  return {
    name,
    node,
    clusterIp: context.host,
    clusterId: context.observation.clusterId,
    kind: toRowKind(kind),
    state,
    tags: [...tags].sort().join(';'),
    pool: pool ?? null,
    ...toRebuildColumns(template, lineage, context.observation),
    imported: false,
    missingSince: null,
    ...(isNew && toDiscoveryColumns(template, row, context)),
    ...(isReconverted && { previousScanAt: toDate(template.previousScanAt) }),
    convertedAt: history ? undefined : toDate(template.convertedAt),
    history: history ?? template.history ?? null,
    // An image that was lost during a rebuild matters most once that rebuild has arrived.
    previousLostAt: isNew && !followsDeletion ? null : undefined,
    previousProfile: details && row && formatPreviousProfile(row, details),
    hasLostMarker: details && hasLostMarker(template, row),
    ...toSuccessionColumns(lineage),
    diskCreatedAt: hasOtherVolumes(template, row) ? null : undefined,
    diskRecord: details && formatDiskRecord(details, row, context.observation.at),
    ...lineageColumns,
    // A scan can end a standing order, but never restores one.
    replicate: isSameClassBase ? undefined : false,
    ...(details && toDetailColumns(details)),
    ...(details && toStorageColumns(details, node, row, context.observation)),
  };
}

function toRebuildColumns(
  { vmid, poolClaim }: ObservedTemplate,
  { role, origin }: Lineage,
  { rebuildGuests }: ClusterObservation,
): Partial<ScannedColumns> {
  if (role !== 'original' || origin) return { poolClaim: null, rebuildGuests: null };
  return {
    poolClaim: poolClaim && formatPoolClaim(poolClaim),
    rebuildGuests: formatRebuildGuests(rebuildGuests?.get(vmid) ?? { unrelated: [] }),
  };
}

/**
 * Dates a new template. What a node that was never read brings along is no newer than what the first scan found on the
 * other nodes, unless it was converted since the previous scan.
 */
function toDiscoveryColumns(
  template: ObservedTemplate,
  row: TemplateRow | undefined,
  { observation, unreadSince }: RowContext,
) {
  const backdated =
    row || isConvertedSincePreviousScan(template) ? undefined : unreadSince?.get(template.node);
  return {
    discoveredAt: backdated ?? new Date(observation.at),
    previousScanAt: backdated ? null : toDate(template.previousScanAt),
    sameBuildSince: null,
  };
}

function toDate(time: number | undefined): Date | null {
  return time === undefined ? null : new Date(time);
}

/** A migration, a move and a new generation all give a template other volumes than the recorded ones. */
function hasOtherVolumes({ node, details }: ObservedTemplate, row: TemplateRow | undefined): boolean {
  if (row?.node !== node) return true;
  return details !== undefined && (details.moves !== undefined || details.generation !== row.generation);
}

/** A legacy replica, which has no source generation, never had a marker. Classes track their own templates. */
function hasLostMarker({ proof }: ObservedTemplate, row: TemplateRow | undefined): boolean {
  if (proof?.evidence !== 'row' || row === undefined) return false;
  return row.sourceGeneration !== null && !row.isClassTemplate && row.classId === null;
}

/** Returns the profile of an original whose row gets a new generation, or undefined to keep the stored one. */
function formatPreviousProfile(row: TemplateRow, details: TemplateDetails): string | null | undefined {
  const { generation, isReplica } = row;
  if (isReplica || generation === null || generation === details.generation) return undefined;
  return formatProfile({ ...readProfile(row), generation });
}

/** Returns what a copy's row remembers about its original. The generation ties the profile to this copy's lineage. */
export function toSuccessionColumns({
  sourceProfile,
  origin,
  sourceGeneration,
  mayBeNewer = false,
}: Lineage) {
  const generation = origin?.generation ?? sourceGeneration;
  return { sourceProfile: formatProfile(sourceProfile && { ...sourceProfile, generation }), mayBeNewer };
}

/** Dates the scan at `at` in which a copy stops matching its class base. That time distinguishes its disks from later ones. */
export function toReplacedColumns({ baseCopy }: Lineage, row: TemplateRow | undefined, at: number) {
  if (!baseCopy) return {};
  return { replacedAt: baseCopy.state === 'PRESENT' ? null : (row?.replacedAt ?? new Date(at)) };
}

const originalColumns = {
  isReplica: false,
  isClassTemplate: false,
  isBaseCopy: false,
  sourceClusterId: null,
  classId: null,
} as const;

function toLineageColumns(
  lineage: Lineage,
  row: TemplateRow | undefined,
  { classes, clusterIds, templatesByVmid }: RowContext,
): Partial<ScannedColumns> {
  const { role, sourceVmid, sourceGeneration, classKey, marked, registered, origin } = lineage;
  if (origin !== undefined && clusterIds.has(origin.clusterId)) {
    const { clusterId: sourceClusterId, vmid, generation = null } = origin;
    return { ...originalColumns, sourceClusterId, sourceVmid: vmid, sourceGeneration: generation };
  }
  if (role === 'original') {
    const isPlain = !row || getTemplateRole(row) === 'original';
    return isPlain ? {} : { ...originalColumns, sourceVmid: null, sourceNode: null, sourceGeneration: null };
  }
  // The marker's class ID is not used, because another class can get it after a lost database.
  const markedClassId = classes.find(({ markerKey }) => markerKey === classKey)?.id;
  // A base can be registered for another class without a new marker.
  const registeredClassId = registered && row?.state !== 'MISSING' ? row?.classId : undefined;
  // A replica does not inherit the class of a base that had its VMID.
  const storedClassId = role === 'replica' && row?.isClassTemplate ? undefined : row?.classId;
  return {
    // The legacy contract also flags a class base as a replica, so marked class bases have both flags.
    isReplica: role === 'replica' || marked || row?.isReplica === true,
    isClassTemplate: role === 'class-base',
    isBaseCopy: lineage.isBaseCopy === true,
    sourceClusterId: null,
    sourceVmid: sourceVmid ?? null,
    // A replica that follows a rebuild remembers where its own original was.
    sourceNode:
      (sourceVmid === undefined || lineage.sourceProfile
        ? undefined
        : templatesByVmid.get(sourceVmid)?.node) ??
      row?.sourceNode ??
      null,
    sourceGeneration: sourceGeneration ?? null,
    classId: registeredClassId ?? markedClassId ?? storedClassId ?? null,
  };
}

function toDetailColumns(details: TemplateDetails): Partial<ScannedColumns> {
  const { generation, digest, diskBytes, linkedClones, cores, memoryBytes, osType, builtAt } = details;
  const bootCdDrive = details.needs.bootCds?.find(({ isFirst }) => isFirst)?.drive ?? null;
  return {
    generation,
    ...(details.diskCreatedAt !== undefined && { diskCreatedAt: new Date(details.diskCreatedAt) }),
    machineId: details.machineId ?? null,
    identity: details.identity ?? null,
    dataDisks: details.disks.filter(isDataDisk).length,
    configDigest: digest,
    assignedName: details.assignedName ?? null,
    diskBytes: BigInt(diskBytes),
    linkedClones,
    cores: cores ?? null,
    memoryBytes: memoryBytes === undefined ? null : BigInt(memoryBytes),
    osType: osType ?? null,
    bootCdDrive,
    bootIso: details.disks.find(({ drive }) => drive === bootCdDrive)?.volume ?? null,
    builtAt: builtAt === undefined ? null : new Date(builtAt),
  };
}

function toStorageColumns(
  { disks }: TemplateDetails,
  node: string,
  row: TemplateRow | undefined,
  { storages }: ClusterObservation,
): Partial<ScannedColumns> {
  const names = listCloneStorages(disks);
  const isShared = areShared(names, (name) =>
    storages.find((storage) => storage.node === node && storage.name === name),
  );
  // If a storage is not visible, `isShared` is undefined. The stored value is then kept (undefined), unless the
  // template has moved to other storages, in which case it is cleared (null).
  const hasChanged = row !== undefined && readCloneStorages(row).join() !== names.join();
  return {
    storageNames: listStorageNames(disks).join(','),
    cloneStorageNames: names.join(','),
    onSharedStorage: isShared ?? (hasChanged ? null : undefined),
  };
}

/**
 * Returns the columns whose values differ from the row, ignoring undefined values. Returns undefined if no
 * update is needed.
 */
export function findChangedColumns<Columns extends object>(
  row: object,
  columns: Columns,
): Partial<Columns> | undefined {
  const changed: Partial<Columns> = {};
  for (const name in columns) {
    const value = columns[name];
    if (value !== undefined && !isSame(Reflect.get(row, name), value)) changed[name] = value;
  }
  return Object.keys(changed).length === 0 ? undefined : changed;
}

function isSame(before: unknown, after: unknown): boolean {
  if (before instanceof Date && after instanceof Date) return before.getTime() === after.getTime();
  return before === after;
}
