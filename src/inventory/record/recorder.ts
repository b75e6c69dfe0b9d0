import { raw, sqltag as sql } from '@prisma/client/runtime/client';
import type { ChangeKind } from '../../../prisma/types.ts';
import { maxClockSkewMs } from '../../lib/clock.ts';
import { chunk } from '../../store/chunk.ts';
import type { Database } from '../../store/database.ts';
import type { Store } from '../../store/store.ts';
import { readLinkedBuildIds } from '../lineage/builds.ts';
import type { PolicyRules } from '../lineage/lineage.ts';
import type { FamilyLookup } from '../lineage/successors.ts';
import { readLinkedOriginals } from '../link-originals.ts';
import { losesBase, recordLostBase } from '../lost-bases.ts';
import { mergeMeasurements } from '../measurements.ts';
import type { ClusterObservation } from '../observation.ts';
import { recordRevocations } from '../revocations.ts';
import { unlinkHistory, readTemplateRows, type TemplateRow } from '../template-rows.ts';
import {
  resetNodeStates,
  findLostStorageAccess,
  recordCluster,
  recordNodes,
  recordStorages,
  type RecordedCluster,
} from './cluster-state.ts';
import { rewindFutureTimes } from './future-times.ts';
import { recordLinkCopies } from './link-copies.ts';
import {
  isReplacement,
  reconcileTemplates,
  type ReconcileInput,
  type TemplateChanges,
} from './template-changes.ts';

interface RecordOptions extends RecordedCluster {
  findFamily?: FamilyLookup;
  policyRules?: PolicyRules;
  /** If set, the templates are known to be unchanged, and these rows are only marked as verified. */
  unchangedIds?: readonly number[];
}

export interface RecordedChange {
  kind: ChangeKind;
  templateId: number | null;
  vmid: number;
}

export interface RecordSummary {
  clusterId: string;
  reachable: boolean;
  complete: boolean;
  /** Whether the scan was saved. A scan is discarded if a newer one is already recorded. */
  isRecorded: boolean;
  /** IDs of the template rows that the scan verified. */
  verifiedIds: readonly number[];
  /** The recorded changes, in insertion order. */
  changes: RecordedChange[];
}

/**
 * Saves a scan in one short transaction: the cluster, nodes and storages, then the templates and their change
 * history. An unchanged cluster needs two writes regardless of its size. No rows are deleted. For an
 * unreachable cluster, records the failure and marks the nodes UNKNOWN.
 */
export async function recordObservation(
  store: Store,
  observation: ClusterObservation,
  cluster: RecordOptions,
): Promise<RecordSummary> {
  const { clusterId, reachable, complete } = observation;
  const before = await store.prisma.cluster.findUnique({
    where: { id: clusterId },
    select: { measures: true, lastScanStartedAt: true },
  });
  const measures = mergeMeasurements(before?.measures ?? {}, observation);
  const recording = { ...cluster, measures, lastScan: before?.lastScanStartedAt };
  const failure = observation.failure ?? (await findLostStorageAccess(store.prisma, observation));
  const { linkTargets, ...recorded } = await store.transaction(async (database) => {
    const clusterResult = await recordCluster(database, { ...observation, failure }, recording);
    if (!clusterResult) return { ...emptyResult, isRecorded: false };
    const parts = reachable ? await recordResources(database, observation, cluster) : emptyResult;
    if (!reachable) await resetNodeStates(database, clusterId);
    if (clusterResult.event) await database.hubEvent.create({ data: clusterResult.event });
    return { ...parts, isRecorded: true };
  });
  const at = new Date(observation.at);
  for (const id of linkTargets) await recordLinkCopies(store, id, { at, findFamily: cluster.findFamily });
  return { clusterId, reachable, complete, ...recorded };
}

interface RecordResult extends Pick<RecordSummary, 'verifiedIds' | 'changes'> {
  /** The clusters that may have link copies of templates that the scan changed. */
  linkTargets: string[];
}

const emptyResult: RecordResult = { verifiedIds: [], changes: [], linkTargets: [] };

async function recordResources(
  database: Database,
  observation: ClusterObservation,
  { host, findFamily, policyRules, now, unchangedIds }: RecordOptions,
): Promise<RecordResult> {
  const unreadSince = await recordNodes(database, observation);
  await recordStorages(database, observation);
  if (unchangedIds) {
    const at = new Date(observation.at);
    // A step may have set a later `lastVerifiedAt` since the scan found the rows unchanged. Do not move that time back.
    await markVerified(database, unchangedIds, at, sql`COALESCE(last_verified_at <= ${at}, TRUE)`);
    return { ...emptyResult, verifiedIds: unchangedIds };
  }
  const rows = await readCorrectedRows(database, observation, { host, now });
  const { links, ...input } = await readReconcileInput(database, observation, {
    host,
    now,
    rows,
    unreadSince,
  });
  // A scan of a link's source cluster may have been recorded since this cluster was read.
  const originals = observation.originals && (await readLinkedOriginals(database, observation.clusterId));
  const diff = reconcileTemplates({
    ...input,
    observation: { ...observation, originals },
    findFamily,
    policyRules,
  });
  const created = await writeRows(database, diff, new Date(observation.at));
  await unassignVersions(database, diff);
  await recordLostBases(database, rows, diff, observation.at);
  if (created.size + diff.updates.length > 0) await recordRevocations(database, observation.clusterId, now);
  // Drop the pending removals of replaced templates. Each was planned for the previous guest with that VMID.
  const replaced = diff.changes.filter(isReplacement).map(({ vmid }) => vmid);
  for (const vmids of chunk(replaced))
    await database.pendingRemoval.deleteMany({
      where: { clusterId: observation.clusterId, vmid: { in: [...vmids] } },
    });
  // A row whose VMID was reused describes the new template, so the history of the old one must not lead to it.
  const reused = diff.changes.flatMap(({ kind, rowId }) => (kind === 'DISCOVERED' ? (rowId ?? []) : []));
  await unlinkHistory(database, reused);
  const changes = diff.changes.flatMap(({ rowId, ...change }) => {
    const templateId = rowId ?? created.get(change.vmid);
    if (templateId === undefined) return [];
    return {
      ...change,
      templateId: change.kind === 'MISSING' && reused.includes(templateId) ? null : templateId,
    };
  });
  const { clusterId, at } = observation;
  for (const batch of chunk(changes))
    await database.templateChange.createMany({
      data: batch.map((change) => ({ ...change, clusterId, at: new Date(at) })),
    });
  const linkTargets = diff.updates.length + created.size === 0 ? [] : links.map(({ toId }) => toId);
  return { verifiedIds: [...diff.verified, ...created.values()], changes, linkTargets };
}

/** Reads what `reconcileTemplates` needs from the database, apart from what the caller has read already. */
export async function readReconcileInput(
  database: Database,
  observation: ClusterObservation,
  {
    host,
    now,
    rows,
    unreadSince,
  }: Pick<RecordOptions, 'host' | 'now'> & Partial<Pick<ReconcileInput, 'rows' | 'unreadSince'>>,
) {
  const { clusterId } = observation;
  const { classes, clusters, links } = await readRecordInputs(database, clusterId);
  const readNodes = () =>
    database.node.findMany({ where: { clusterId }, select: { name: true, unreadSince: true } });
  return {
    links,
    hasLinks: links.length > 0,
    rows: rows ?? (await readTemplateRows(database, { id: clusterId, host })),
    unreadSince: unreadSince ?? new Map((await readNodes()).map((node) => [node.name, node.unreadSince])),
    removedVmids: await readRemovedVmids(database, observation, now),
    linkedBuildIds: await readLinkedBuildIds(database, observation),
    host: clusters.find(({ id }) => id === clusterId)?.host ?? host,
    classes,
    clusterIds: new Set(clusters.map(({ id }) => id)),
  };
}

async function recordLostBases(
  database: Database,
  rows: readonly TemplateRow[],
  { updates }: TemplateChanges,
  at: number,
) {
  const changes = new Map(updates.map(({ id, columns }) => [id, columns]));
  for (const row of rows)
    if (losesBase(row, changes.get(row.id) ?? {})) await recordLostBase(database, row, at);
}

async function readRemovedVmids(
  database: Database,
  { clusterId, at }: ClusterObservation,
  now: number,
): Promise<number[]> {
  const changes = await database.templateChange.findMany({
    where: { clusterId, kind: 'REMOVED', at: { gte: new Date(at), lte: new Date(now + maxClockSkewMs) } },
    select: { vmid: true },
  });
  return changes.map(({ vmid }) => vmid);
}

/**
 * Reads the data from other tables that affects how a cluster's templates are recorded. A scan may skip recording them
 * (see `early-stop.ts`) only if this data is unchanged.
 */
export async function readRecordInputs(database: Database, clusterId: string) {
  const orderBy = { id: 'asc' } as const;
  return {
    classes: await database.class.findMany({ select: { id: true, markerKey: true }, orderBy }),
    clusters: await database.cluster.findMany({ select: { id: true, host: true }, orderBy }),
    links: await database.linkState.findMany({
      where: { fromId: clusterId, fileRules: { not: null } },
      select: { toId: true },
      orderBy: { toId: 'asc' },
    }),
  };
}

/** Reads a cluster's templates, and saves the corrections of `rewindFutureTimes`. */
async function readCorrectedRows(
  database: Database,
  { clusterId, at }: ClusterObservation,
  { host, now }: Pick<RecordOptions, 'host' | 'now'>,
) {
  const rows = await readTemplateRows(database, { id: clusterId, host });
  const updates = rows
    .map((row) => ({ where: { id: row.id }, data: rewindFutureTimes(row, rows, { at, now }) }))
    .filter(({ data }) => Object.keys(data).length > 0);
  for (const update of updates) await database.template.update(update);
  return updates.length === 0 ? rows : readTemplateRows(database, { id: clusterId, host });
}

/**
 * Clears the family version of each replaced template, because its replacement may be another version. The version
 * is assigned again when templates are next matched to families.
 */
async function unassignVersions(database: Database, { changes }: TemplateChanges): Promise<void> {
  const replaced = changes.filter(isReplacement).flatMap(({ rowId }) => rowId ?? []);
  if (replaced.length > 0)
    await database.template.updateMany({ where: { id: { in: replaced } }, data: { versionId: null } });
  // A renamed template may be a different version, which must not inherit the old version's retirement.
  const renamed = changes.flatMap(({ kind, rowId }) => (kind === 'RENAMED' ? (rowId ?? []) : []));
  for (const ids of chunk(renamed))
    await database.template.updateMany({
      where: { id: { in: [...ids] }, version: { retiredAt: { not: null }, revokedFrom: null } },
      data: { versionId: null },
    });
}

/**
 * Prisma's plan for an insert takes memory for every value, and a template has many columns. First scans are
 * recorded concurrently, so larger batches would determine the server's peak memory.
 */
const templatesPerInsert = 20;

/** Applies row changes and returns the IDs of the new rows by VMID. */
async function writeRows(database: Database, diff: TemplateChanges, at: Date): Promise<Map<number, number>> {
  // Apply updates first, so that duplicate rows are retired before new rows are inserted.
  for (const { id, columns } of diff.updates)
    await database.template.update({ where: { id }, data: columns });
  await markVerified(database, diff.verified, at);
  const created = new Map<number, number>();
  for (const batch of chunk(diff.creates, templatesPerInsert)) {
    const data = batch.map((columns) => ({ ...columns, createdAt: at, lastVerifiedAt: at }));
    const rows = await database.template.createManyAndReturn({ data, select: { id: true, vmid: true } });
    for (const { id, vmid } of rows) created.set(vmid, id);
  }
  return created;
}

/**
 * Updates `lastVerifiedAt` with one raw SQL statement, so that the rows do not count as modified. The IDs
 * come from the database and are safe to inline.
 */
async function markVerified(
  database: Database,
  ids: readonly number[],
  at: Date,
  condition = sql`TRUE`,
): Promise<void> {
  if (ids.length === 0) return;
  await database.$executeRaw(
    sql`UPDATE templates SET last_verified_at = ${at} WHERE id IN (${raw(ids.join(','))}) AND ${condition}`,
  );
}

class ScanSupersededError extends Error {}

/**
 * Runs follow-up work for a scan. If a newer scan is recorded first, the current transaction rolls back and
 * the work stops, because the newer scan repeats it with fresher data. `work` must write through transactions
 * of the store passed to it.
 */
export async function unlessScanSuperseded(
  store: Store,
  { clusterId: id, at }: Pick<ClusterObservation, 'clusterId' | 'at'>,
  work: (store: Store) => Promise<void>,
): Promise<void> {
  const transaction: Store['transaction'] = (write) =>
    store.transaction(async (database) => {
      const result = await write(database);
      // Check last: SQLite serializes transactions across processes only if their first statement is a write.
      const later = await database.cluster.count({ where: { id, lastScanStartedAt: { gt: new Date(at) } } });
      if (later > 0) throw new ScanSupersededError();
      return result;
    });
  try {
    await work({ ...store, transaction });
  } catch (error) {
    if (!(error instanceof ScanSupersededError)) throw error;
  }
}
