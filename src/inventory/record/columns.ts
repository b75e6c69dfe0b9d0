import { isCopiedDisk } from '../lineage/generation.ts';
import type { Lineage } from '../lineage/lineage.ts';
import type { ClusterObservation, ObservedTemplate, TemplateDetails } from '../observation.ts';
import { toRowKind, type TemplateRow } from '../template-rows.ts';

/** Columns that a scan writes. */
export type ScannedColumns = Pick<
  TemplateRow,
  | 'name'
  | 'clusterIp'
  | 'clusterId'
  | 'node'
  | 'kind'
  | 'state'
  | 'isReplica'
  | 'sourceVmid'
  | 'sourceNode'
  | 'sourceClusterId'
  | 'isClassTemplate'
  | 'classId'
  | 'generation'
  | 'sourceGeneration'
  | 'configDigest'
  | 'diskBytes'
  | 'storageNames'
  | 'onSharedStorage'
  | 'linkedClones'
  | 'cores'
  | 'memoryBytes'
  | 'osType'
  | 'builtAt'
  | 'tags'
  | 'pool'
  | 'imported'
  | 'missingSince'
  | 'reopenedAt'
>;

export interface RowContext {
  observation: ClusterObservation;
  host: string;
  /** Classes that the store has; a marker may name one that is lost. */
  classIds: ReadonlySet<number>;
  /** Without those that are deleted: what was only registered for one is nobody's again. */
  activeClassIds: ReadonlySet<number>;
  /** Clusters that the store has: a marker may name one that was never configured here. */
  clusterIds: ReadonlySet<string>;
  /** What the scan tells of each template, by vmid. */
  templatesByVmid: ReadonlyMap<number, ObservedTemplate>;
}

/** The columns of a template as it was seen now; what the scan does not know stays as the row has it. */
export function toTemplateColumns(
  template: ObservedTemplate,
  { row, lineage, state }: { row: TemplateRow | undefined; lineage: Lineage; state: TemplateRow['state'] },
  context: RowContext,
): Partial<ScannedColumns> {
  const { name, node, kind, tags, pool, details } = template;
  return {
    name,
    node,
    clusterIp: context.host,
    clusterId: context.observation.clusterId,
    kind: toRowKind(kind),
    state,
    tags: [...tags].sort().join(';'),
    pool: pool ?? null,
    imported: false,
    missingSince: null,
    ...toLineageColumns(lineage, row, context),
    ...(details && toDetailColumns(details, template, context)),
  };
}

/** What the row of a template says that replicas are made from. */
const originalColumns = {
  isReplica: false,
  isClassTemplate: false,
  sourceClusterId: null,
  classId: null,
} as const;

function toLineageColumns(
  lineage: Lineage,
  row: TemplateRow | undefined,
  { classIds, activeClassIds, clusterIds, templatesByVmid }: RowContext,
): Partial<ScannedColumns> {
  const { role, sourceVmid, sourceGeneration, classId, marked, registered, origin } = lineage;
  if (origin !== undefined && clusterIds.has(origin.clusterId)) {
    const { clusterId: sourceClusterId, vmid, generation = null } = origin;
    return { ...originalColumns, sourceClusterId, sourceVmid: vmid, sourceGeneration: generation };
  }
  if (role === 'original') {
    const isPlain = !row || (!row.isReplica && !row.isClassTemplate && row.sourceClusterId === null);
    return isPlain ? {} : { ...originalColumns, sourceVmid: null, sourceNode: null, sourceGeneration: null };
  }
  const owners = marked && registered !== true ? classIds : activeClassIds;
  return {
    // A class base is a replica too where it says so itself, as the original description has it.
    isReplica: role === 'replica' || marked || row?.isReplica === true,
    isClassTemplate: role === 'class-base',
    sourceClusterId: null,
    sourceVmid: sourceVmid ?? null,
    sourceNode:
      (sourceVmid === undefined ? undefined : templatesByVmid.get(sourceVmid)?.node) ??
      row?.sourceNode ??
      null,
    sourceGeneration: sourceGeneration ?? null,
    classId: [classId, row?.classId].find((id) => typeof id === 'number' && owners.has(id)) ?? null,
  };
}

function toDetailColumns(
  details: TemplateDetails,
  { node }: ObservedTemplate,
  { observation }: RowContext,
): Partial<ScannedColumns> {
  const { generation, digest, diskBytes, disks, linkedClones, cores, memoryBytes, osType, builtAt } = details;
  const storages = [...new Set(disks.filter(isCopiedDisk).flatMap(({ storage }) => storage ?? []))].sort();
  return {
    generation,
    configDigest: digest,
    diskBytes: BigInt(diskBytes),
    storageNames: storages.join(','),
    onSharedStorage: isShared(storages, node, observation),
    linkedClones,
    cores: cores ?? null,
    memoryBytes: memoryBytes === undefined ? null : BigInt(memoryBytes),
    osType: osType ?? null,
    builtAt: builtAt === undefined ? null : new Date(builtAt),
  };
}

/** Undefined, which leaves the column as it is, when a storage cannot be seen. */
function isShared(
  names: readonly string[],
  node: string,
  { storages }: ClusterObservation,
): boolean | undefined {
  const found = names.map((name) =>
    storages.find((storage) => storage.node === node && storage.name === name),
  );
  if (found.length === 0 || found.some((storage) => storage === undefined)) return undefined;
  return found.every((storage) => storage?.shared === true);
}

/**
 * The columns of a row that are to be another than they are; undefined leaves one as it is. Nothing is written of a row that
 * is as it should be.
 */
export function findChangedColumns<Columns extends object>(
  row: object,
  columns: Columns,
): Partial<Columns> | undefined {
  const before = new Map<string, unknown>(Object.entries(row));
  const changed: Partial<Columns> = { ...columns };
  for (const [name, value] of Object.entries(columns))
    if (value === undefined || isSame(before.get(name), value)) Reflect.deleteProperty(changed, name);
  return Object.keys(changed).length === 0 ? undefined : changed;
}

function isSame(before: unknown, after: unknown): boolean {
  if (before instanceof Date && after instanceof Date) return before.getTime() === after.getTime();
  return before === after;
}
