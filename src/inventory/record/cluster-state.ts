import type { ClusterStatus, HubEventKind, Prisma } from '../../../prisma/types.ts';
import { isCode } from '../../domain/problem-codes.ts';
import type { Reason } from '../../domain/reason.ts';
import { isInFuture } from '../../lib/clock.ts';
import { requiredTo } from '../../proxmox/privileges.ts';
import { chunk } from '../../store/chunk.ts';
import type { Database } from '../../store/database.ts';
import { toSingleLine } from '../../telemetry/printable.ts';
import { formatMeasurementKey, type Measurement } from '../measurements.ts';
import type { ClusterObservation, ObservedNode, ObservedStorage } from '../observation.ts';
import { findChangedColumns } from './columns.ts';

/** A cluster's configuration and the time at which its scan is recorded. */
export interface RecordedCluster {
  name: string;
  host: string;
  port?: number;
  /** The current time in epoch milliseconds. */
  now: number;
}

export interface ClusterRecording extends RecordedCluster {
  /** Usage figures of all nodes and storages. */
  measures: Record<string, Measurement>;
  /** Start of the last recorded scan, if known. */
  lastScan?: Date | null;
}

/** A cluster event to insert; undefined if there is nothing to report. */
export type ClusterEvent = Prisma.HubEventUncheckedCreateInput | undefined;

/**
 * Updates the cluster row from a scan. An unreachable cluster keeps its last known details. The first
 * statement updates the scan times, which locks the row against other servers.
 *
 * @returns The cluster event to insert, or undefined if nothing was written because a newer scan is already
 * recorded. Insert the event last, to match the webhook queue's lock order (change table, then event table).
 */
export async function recordCluster(
  database: Database,
  observation: ClusterObservation,
  { name, host, port, now, measures, lastScan }: ClusterRecording,
): Promise<{ event: ClusterEvent } | undefined> {
  const { clusterId: id, at, reachable, failure } = observation;
  const times = {
    lastScanStartedAt: new Date(at),
    lastErrorAt: reachable && !failure ? null : new Date(now),
    ...(reachable && { lastScanAt: new Date(now), measures }),
  };
  const { count } = await database.cluster.updateMany({
    where: { id, ...whereLastScanIsOlder({ at, now, lastScan }) },
    data: times,
  });
  const before = await database.cluster.findUnique({ where: { id } });
  if (before !== null && count === 0) return undefined;
  const isFirstScan = reachable && !observation.guestsHidden && !before?.firstScanAt;
  const state = { ...toClusterColumns(observation), ...(isFirstScan && { firstScanAt: new Date(at) }) };
  const statusSince = before?.status === state.status ? undefined : new Date(now);
  const changed = findChangedColumns(before ?? {}, { ...state, statusSince });
  if (before === null)
    await database.cluster.create({ data: { id, name, host, port, ...times, ...state, statusSince } });
  else if (changed) await database.cluster.update({ where: { id }, data: changed });
  const previous = before === null ? undefined : { status: before.status, code: before.lastErrorCode };
  const code = failure?.code;
  const message = failure && toSingleLine(failure.message);
  const kind = findClusterEvent(previous, { status: state.status, code });
  return { event: kind && { at: new Date(now), kind, clusterId: id, code, message } };
}

/**
 * Builds a filter that matches the cluster unless a newer scan is already recorded. If `lastScan` is
 * implausibly far in the future, it does not count as newer.
 */
function whereLastScanIsOlder({
  at,
  now,
  lastScan,
}: { at: number } & Pick<ClusterRecording, 'now' | 'lastScan'>) {
  const isImplausible = lastScan && isInFuture(lastScan.getTime(), now);
  const last = [null, { lte: new Date(at) }, ...(isImplausible ? [lastScan] : [])];
  return { OR: last.map((lastScanStartedAt) => ({ lastScanStartedAt })) };
}

function toClusterColumns(observation: ClusterObservation) {
  const { reachable, failure, quorate, version, pveName, certificateEnd } = observation;
  const certificateExpiresAt = certificateEnd === undefined ? undefined : new Date(certificateEnd);
  return {
    status: computeClusterStatus(observation),
    lastErrorCode: failure?.code ?? null,
    lastErrorMessage: failure?.message ?? null,
    ...(reachable && { quorate: quorate ?? null, version, pveName, certificateExpiresAt }),
  };
}

/** Marks the nodes of an unreachable cluster as UNKNOWN, preserving their last-seen times. */
export async function resetNodeStates(database: Database, clusterId: string): Promise<void> {
  await database.node.updateMany({ where: { clusterId }, data: { state: 'UNKNOWN' } });
}

/**
 * Saves new and changed nodes, and deletes nodes that have left the cluster. Returns each node's previous `unreadSince`.
 */
export async function recordNodes(
  database: Database,
  observation: ClusterObservation,
): Promise<Map<string, Date | null>> {
  const { clusterId, nodes } = observation;
  const rows = new Map(
    (await database.node.findMany({ where: { clusterId } })).map((row) => [row.name, row]),
  );
  const missing = nodes.filter(({ name }) => !rows.has(name));
  if (missing.length > 0)
    await database.node.createMany({
      data: missing.map((node) => ({
        clusterId,
        name: node.name,
        unreadSince: new Date(observation.at),
        ...toNodeColumns(node, observation),
      })),
    });
  const observed = new Map(nodes.map((node) => [node.name, node]));
  for (const row of rows.values()) {
    const node = observed.get(row.name);
    if (!node) await database.node.delete({ where: { id: row.id } });
    const data = node && findChangedColumns(row, toNodeColumns(node, observation));
    if (data) await database.node.update({ where: { id: row.id }, data });
  }
  return new Map([...rows.values()].map(({ name, unreadSince }) => [name, unreadSince]));
}

export function toNodeColumns(
  { name, state, version, cpus, memoryTotal, guests, listed, failure }: ObservedNode,
  { templates }: ClusterObservation,
) {
  const isRead =
    state === 'ONLINE' && templates.every((template) => template.node !== name || template.isRead);
  return {
    state,
    version,
    cpus,
    memoryTotal: memoryTotal === undefined ? undefined : BigInt(Math.round(memoryTotal)),
    guests,
    ...(isRead && { unreadSince: null }),
    lastErrorCode: listed ? null : (failure?.code ?? null),
    lastErrorMessage: listed ? null : (failure?.message ?? null),
  };
}

/** Returns whether missing privileges may explain why a scan does not list a storage. */
function mayBeHidden(
  name: string,
  { storages, failure, guestsHidden, hiddenStorages = [] }: ClusterObservation,
): boolean {
  return (
    hiddenStorages.includes(name) ||
    guestsHidden !== undefined ||
    (storages.length === 0 && failure !== undefined)
  );
}

/** Names the privilege that hides storages which earlier scans have seen. An account may never have needed the others. */
export async function findLostStorageAccess(
  database: Database,
  { clusterId, hiddenStorages }: ClusterObservation,
): Promise<Reason | undefined> {
  if (!hiddenStorages) return undefined;
  const rows = await database.storage.findMany({
    where: { clusterId, name: { in: [...hiddenStorages] }, enabled: true },
  });
  if (rows.length === 0) return undefined;
  const paths = [...new Set(rows.map(({ name }) => `/storage/${name}`))].sort().join(', ');
  const message = `Some storages are no longer visible to the Proxmox account on cluster ${clusterId}: the account does not have ${requiredTo.readStorages} on ${paths}`;
  return { code: 'NO_STORAGES_VISIBLE', message };
}

/** Saves new and changed storages. Those that are no longer listed become disabled and inactive, unless they may be hidden. */
export async function recordStorages(database: Database, observation: ClusterObservation): Promise<void> {
  const { clusterId, storages } = observation;
  const rows = new Map(
    (await database.storage.findMany({ where: { clusterId } })).map((row) => [
      formatMeasurementKey(row),
      row,
    ]),
  );
  const missing = storages.filter((storage) => !rows.has(formatMeasurementKey(storage)));
  for (const batch of chunk(missing))
    await database.storage.createMany({
      data: batch.map((storage) => {
        const { node, name } = storage;
        return { clusterId, node, name, ...toStorageColumns(storage) };
      }),
    });
  const observed = new Map(storages.map((storage) => [formatMeasurementKey(storage), storage]));
  for (const [name, row] of rows) {
    const storage = observed.get(name);
    if (!storage && mayBeHidden(row.name, observation)) continue;
    const data = findChangedColumns(
      row,
      storage ? toStorageColumns(storage) : { active: false, enabled: false },
    );
    if (data) await database.storage.update({ where: { id: row.id }, data });
  }
}

export function toStorageColumns({ type, shared, content, active }: ObservedStorage) {
  return { type, shared, content: [...content].sort().join(','), active, enabled: true };
}

type StatusInput = Pick<ClusterObservation, 'reachable' | 'failure' | 'quorate' | 'nodes'>;

/**
 * Computes a cluster's status. A reachable cluster is DEGRADED if part of the scan failed, it has no quorum,
 * or a node is not online.
 */
export function computeClusterStatus({ reachable, failure, quorate, nodes }: StatusInput): ClusterStatus {
  if (!reachable) return 'UNREACHABLE';
  const allOnline = nodes.every(({ state }) => state === 'ONLINE');
  return failure === undefined && quorate !== false && allOnline ? 'ONLINE' : 'DEGRADED';
}

/** A cluster's status after a scan. */
export interface ClusterState {
  readonly status: ClusterStatus;
  /** Error code of a failed or partial scan. */
  readonly code: string | null | undefined;
}

/** Returns the webhook event for a state transition. A persistent failure is reported only once. */
export function findClusterEvent(
  before: ClusterState | undefined,
  after: ClusterState,
): HubEventKind | undefined {
  const [previous, current] = [before && getFailureEvent(before), getFailureEvent(after)];
  if (current !== undefined) return current === previous ? undefined : current;
  return previous === undefined ? undefined : 'CLUSTER_RECOVERED';
}

function getFailureEvent({ status, code }: ClusterState): HubEventKind | undefined {
  if (status !== 'UNREACHABLE') return undefined;
  if (isCode(code, 'TLS_UNTRUSTED')) return 'CLUSTER_CERTIFICATE_CHANGED';
  return isCode(code, 'UNAUTHENTICATED') ? 'CLUSTER_AUTH_FAILED' : 'CLUSTER_UNREACHABLE';
}
