import type { ChangeKind } from '../../../prisma/generated/sqlite/enums.ts';
import { chunk } from '../../store/chunk.ts';
import type { Database } from '../../store/database.ts';
import { raw, sql } from '../../store/sql/sql.ts';
import type { Store } from '../../store/store.ts';
import type { FamilyLookup } from '../lineage/lineage.ts';
import { mergeMeasurements } from '../measurements.ts';
import type { ClusterObservation } from '../observation.ts';
import { readTemplateRows } from '../template-rows.ts';
import {
  resetNodeStates,
  recordCluster,
  recordNodes,
  recordStorages,
  type RecordedCluster,
} from './cluster-state.ts';
import { reconcileTemplates, type TemplateChanges } from './template-changes.ts';

interface RecordOptions extends RecordedCluster {
  findFamily?: FamilyLookup;
}

/** One change that a recording wrote. */
export interface RecordedChange {
  kind: ChangeKind;
  templateId: number;
  vmid: number;
}

/** What a recording did. */
export interface RecordSummary {
  clusterId: string;
  reachable: boolean;
  complete: boolean;
  /** False: a scan that began later is written already, so nothing of this one was. */
  isRecorded: boolean;
  /** Templates whose `lastVerifiedAt` moved. */
  verified: number;
  /** In the order in which they were written. */
  changes: RecordedChange[];
}

/**
 * Writes an observation into the store, in one short transaction: the cluster with its nodes and storages, then its
 * templates with what happened to them. Where nothing changed these are two statements, however much there is. Nothing is
 * deleted; of a cluster that was not reached only the fault is kept, and that nobody knows how its nodes are.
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
  const recorded = await store.transaction(async (database) => {
    const known = await recordCluster(database, observation, recording);
    if (!known) return { ...emptyResult, isRecorded: false };
    const parts = reachable ? await recordResources(database, observation, cluster) : emptyResult;
    if (!reachable) await resetNodeStates(database, clusterId);
    if (known.event) await database.hubEvent.create({ data: known.event });
    return { ...parts, isRecorded: true };
  });
  return { clusterId, reachable, complete, ...recorded };
}

type RecordResult = Pick<RecordSummary, 'verified' | 'changes'>;

const emptyResult: RecordResult = { verified: 0, changes: [] };

async function recordResources(
  database: Database,
  observation: ClusterObservation,
  cluster: RecordOptions,
): Promise<RecordResult> {
  await recordNodes(database, observation);
  await recordStorages(database, observation);
  return recordTemplates(database, observation, cluster);
}

async function recordTemplates(
  database: Database,
  observation: ClusterObservation,
  { host, findFamily }: RecordOptions,
): Promise<RecordResult> {
  const rows = await readTemplateRows(database, { id: observation.clusterId, host });
  const classes = await database.class.findMany({ select: { id: true, state: true } });
  const clusters = await database.cluster.findMany({ select: { id: true, host: true } });
  const listIds = (some: typeof classes) => new Set(some.map(({ id }) => id));
  const wanted = reconcileTemplates({
    observation,
    rows,
    findFamily,
    host: clusters.find(({ id }) => id === observation.clusterId)?.host ?? host,
    classIds: listIds(classes),
    activeClassIds: listIds(classes.filter(({ state }) => state !== 'DELETED')),
    clusterIds: new Set(clusters.map(({ id }) => id)),
  });
  const created = await writeRows(database, wanted, new Date(observation.at));
  await unassignVersions(database, wanted);
  const changes = wanted.changes.flatMap(({ rowId, ...change }) => {
    const templateId = rowId ?? created.get(change.vmid);
    return templateId === undefined ? [] : [{ ...change, templateId }];
  });
  const { clusterId, at } = observation;
  for (const some of chunk(changes))
    await database.templateChange.createMany({
      data: some.map((change) => ({ ...change, clusterId, at: new Date(at) })),
    });
  return { verified: wanted.verified.length + created.size, changes };
}

/** Another template under an old id is no version of a family until somebody has looked: it may be a newer one. */
async function unassignVersions(database: Database, { changes }: TemplateChanges): Promise<void> {
  const rebuilt = changes.flatMap(({ kind, rowId }) => (kind === 'REBUILT' ? (rowId ?? []) : []));
  if (rebuilt.length > 0)
    await database.template.updateMany({ where: { id: { in: rebuilt } }, data: { versionId: null } });
  // A new name may mean a different version, to which the retirement does not apply.
  const renamed = changes.flatMap(({ kind, rowId }) => (kind === 'RENAMED' ? (rowId ?? []) : []));
  for (const ids of chunk(renamed))
    await database.template.updateMany({
      where: { id: { in: [...ids] }, version: { retiredAt: { not: null } } },
      data: { versionId: null },
    });
}

/** @returns the ids of created rows by vmid. */
async function writeRows(
  database: Database,
  wanted: TemplateChanges,
  at: Date,
): Promise<Map<number, number>> {
  // Doubles are let go before a survivor takes their place.
  for (const { id, columns } of wanted.updates)
    await database.template.update({ where: { id }, data: columns });
  if (wanted.verified.length > 0) await markVerified(database, wanted.verified, at);
  const created = new Map<number, number>();
  for (const some of chunk(wanted.creates)) {
    const data = some.map((columns) => ({ ...columns, createdAt: at, lastVerifiedAt: at }));
    const rows = await database.template.createManyAndReturn({ data, select: { id: true, vmid: true } });
    for (const { id, vmid } of rows) created.set(vmid, id);
  }
  return created;
}

/** One statement for all, whose rows are not changed by having been seen. The numbers are the store's own. */
async function markVerified(database: Database, ids: readonly number[], at: Date): Promise<void> {
  await database.$executeRaw(
    sql`UPDATE templates SET last_verified_at = ${at} WHERE id IN (${raw(ids.join(','))})`,
  );
}

/** What was seen is no longer the newest that is known. */
class ScanSupersededError extends Error {}

/**
 * Does what follows from a scan, and breaks it off where a later one of the cluster is recorded by the time that something is
 * to be written: that one has the same consequences, by newer facts. `work` writes in transactions of the store that it gets.
 */
export async function unlessScanSuperseded(
  store: Store,
  { clusterId: id, at }: Pick<ClusterObservation, 'clusterId' | 'at'>,
  work: (store: Store) => Promise<void>,
): Promise<void> {
  const transaction: Store['transaction'] = (write) =>
    store.transaction(async (database) => {
      const result = await write(database);
      // Last: SQLite gives its lock to one process at a time only where the first statement writes.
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
