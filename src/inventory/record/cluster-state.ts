import type { Prisma } from '../../../prisma/generated/sqlite/client.ts';
import type { ClusterStatus, HubEventKind } from '../../../prisma/generated/sqlite/enums.ts';
import { chunk } from '../../store/chunk.ts';
import type { Database } from '../../store/database.ts';
import { formatMeasurementKey, type Measurement } from '../measurements.ts';
import type { ClusterObservation, ObservedNode, ObservedStorage } from '../observation.ts';
import { findChangedColumns } from './columns.ts';

/** A configured cluster, and the time of the recording. */
export interface RecordedCluster {
  name: string;
  host: string;
  port?: number;
  /** Epoch milliseconds. */
  now: number;
}

export interface ClusterRecording extends RecordedCluster {
  /** Of all its nodes and storages. */
  measures: Record<string, Measurement>;
  /** When the last scan began that is written, as far as is known. */
  lastScan?: Date | null;
}

/** What happened to the cluster, still to be written; undefined where it is as it was. */
export type ClusterEvent = Prisma.HubEventUncheckedCreateInput | undefined;

/**
 * Writes what a scan says of the cluster itself. One that was not reached keeps what was known of it.
 * What is another with each scan is written first of all, by one statement: so two servers take turns at this row.
 *
 * @returns undefined when a scan that began later is written already: then nothing is, for a server may have stood still.
 *   Otherwise the event of it, which is to be written last: whoever queues webhooks locks the tables of changes and of events
 *   in this order.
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
  const state = toClusterColumns(observation);
  const statusSince = before?.status === state.status ? undefined : new Date(now);
  const changed = findChangedColumns(before ?? {}, { ...state, statusSince });
  if (before === null)
    await database.cluster.create({ data: { id, name, host, port, ...times, ...state, statusSince } });
  else if (changed) await database.cluster.update({ where: { id }, data: changed });
  const known = before === null ? undefined : { status: before.status, code: before.lastErrorCode };
  const { code, message } = failure ?? {};
  const kind = findClusterEvent(known, { status: state.status, code });
  return { event: kind && { at: new Date(now), kind, clusterId: id, code, message } };
}

/** No two servers' clocks are so far apart, milliseconds: a scan that begins later than that began by a clock that was wrong. */
const maxClockSkewMs = 300_000;

/** The last scan began before this one, or by a clock that was wrong. A scan that was written since is neither. */
function whereLastScanIsOlder({
  at,
  now,
  lastScan,
}: { at: number } & Pick<ClusterRecording, 'now' | 'lastScan'>) {
  const isWrong = lastScan && lastScan.getTime() > now + maxClockSkewMs;
  const last = [null, { lte: new Date(at) }, ...(isWrong ? [lastScan] : [])];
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

/** Nobody knows how the nodes of a cluster are that was not reached. When each was seen last stays. */
export async function resetNodeStates(database: Database, clusterId: string): Promise<void> {
  await database.node.updateMany({ where: { clusterId }, data: { state: 'UNKNOWN' } });
}

/** Writes the nodes that are another than before. One that is no member any more is UNKNOWN. */
export async function recordNodes(database: Database, observation: ClusterObservation): Promise<void> {
  const { clusterId, nodes } = observation;
  const rows = new Map(
    (await database.node.findMany({ where: { clusterId } })).map((row) => [row.name, row]),
  );
  const missing = nodes.filter(({ name }) => !rows.has(name));
  if (missing.length > 0)
    await database.node.createMany({
      data: missing.map((node) => ({ clusterId, name: node.name, ...toNodeColumns(node) })),
    });
  const seen = new Map(nodes.map((node) => [node.name, node]));
  for (const row of rows.values()) {
    const node = seen.get(row.name);
    const data = findChangedColumns(row, node ? toNodeColumns(node) : formerMemberColumns);
    if (data) await database.node.update({ where: { id: row.id }, data });
  }
}

type NodeColumns = ReturnType<typeof toNodeColumns>;

const formerMemberColumns: Partial<NodeColumns> = {
  state: 'UNKNOWN',
  lastErrorCode: 'NODE_NOT_A_MEMBER',
  lastErrorMessage: 'No longer a member of the cluster',
};

function toNodeColumns({ state, version, cpus, memoryTotal, guests, listed, failure }: ObservedNode) {
  return {
    state,
    version,
    cpus,
    memoryTotal: memoryTotal === undefined ? undefined : BigInt(Math.round(memoryTotal)),
    guests,
    lastErrorCode: listed ? null : (failure?.code ?? null),
    lastErrorMessage: listed ? null : (failure?.message ?? null),
  };
}

/** Writes the storages that are another than before. One that is no longer told of is neither enabled nor active. */
export async function recordStorages(database: Database, observation: ClusterObservation): Promise<void> {
  const { clusterId, storages } = observation;
  const rows = new Map(
    (await database.storage.findMany({ where: { clusterId } })).map((row) => [
      formatMeasurementKey(row),
      row,
    ]),
  );
  const missing = storages.filter((storage) => !rows.has(formatMeasurementKey(storage)));
  for (const some of chunk(missing))
    await database.storage.createMany({
      data: some.map((storage) => {
        const { node, name } = storage;
        return { clusterId, node, name, ...toStorageColumns(storage) };
      }),
    });
  const seen = new Map(storages.map((storage) => [formatMeasurementKey(storage), storage]));
  for (const [name, row] of rows) {
    const storage = seen.get(name);
    const data = findChangedColumns(
      row,
      storage ? toStorageColumns(storage) : { active: false, enabled: false },
    );
    if (data) await database.storage.update({ where: { id: row.id }, data });
  }
}

function toStorageColumns({ type, shared, content, active }: ObservedStorage) {
  return { type, shared, content: [...content].sort().join(','), active, enabled: true };
}

/** What a status follows from. */
type StatusInput = Pick<ClusterObservation, 'reachable' | 'failure' | 'quorate' | 'nodes'>;

/**
 * What a scan says of its cluster. DEGRADED: it answers, but a part of it was not seen, it has no quorum, or a node of
 * it does not take part. Pure.
 */
export function computeClusterStatus({ reachable, failure, quorate, nodes }: StatusInput): ClusterStatus {
  if (!reachable) return 'UNREACHABLE';
  const isWhole = nodes.every(({ state }) => state === 'ONLINE');
  return failure === undefined && quorate !== false && isWhole ? 'ONLINE' : 'DEGRADED';
}

/** What the last scan of a cluster left behind. */
export interface ClusterState {
  readonly status: ClusterStatus;
  /** Why it was not reached, or not wholly. */
  readonly code: string | null | undefined;
}

/** What webhooks are told when the state of a cluster is another than before; each trouble once. Pure. */
export function findClusterEvent(
  before: ClusterState | undefined,
  after: ClusterState,
): HubEventKind | undefined {
  const [known, trouble] = [before && getFailureEvent(before), getFailureEvent(after)];
  if (trouble !== undefined) return trouble === known ? undefined : trouble;
  return known === undefined ? undefined : 'CLUSTER_RETURNED';
}

function getFailureEvent({ status, code }: ClusterState): HubEventKind | undefined {
  if (status !== 'UNREACHABLE') return undefined;
  if (code === 'TLS_UNTRUSTED') return 'CLUSTER_CERTIFICATE_CHANGED';
  return code === 'UNAUTHENTICATED' ? 'CLUSTER_LOGIN_REFUSED' : 'CLUSTER_UNREACHABLE';
}
