import { createHash } from 'node:crypto';
import { z } from 'zod';
import { compareStrings } from '../lib/compare.ts';
import { createWakeSignal } from '../lib/concurrency.ts';
import type { Database } from '../store/database.ts';
import { isOwnerDead } from './identifiers.ts';
import { clusterLeaseName, maxLeaseMs } from './lease.ts';
import type { JobRuntime } from './runtime.ts';

/** The notification sent when a server joins or leaves. */
const membershipChanged = 'servers';

export interface JoinOptions {
  /**
   * Whether this process takes part in dividing the clusters among servers. If false, the process works on
   * any cluster whose lease is free.
   */
  shares: boolean;
  signal: AbortSignal;
}

/**
 * Listens for notifications from other servers and keeps this server's membership alive until `signal` is
 * aborted.
 *
 * @returns A function to call at the end of shutdown, which hands the clusters over to the other servers.
 */
export async function joinServers(
  engine: JobRuntime,
  { shares, signal }: JoinOptions,
): Promise<() => Promise<void>> {
  const { store, intervals, clusters, events } = engine;
  const wakeSignal = createWakeSignal(engine.clock);
  const stopListening = store.notifications.listen((topic) => {
    if (topic === '' || topic === membershipChanged) wakeSignal.notify();
    for (const cluster of clusters.values())
      if (topic === '' || topic === clusterLeaseName(cluster.id)) {
        cluster.wakeSignal.notify();
        events.emit('remoteChange', cluster.id);
      }
  });
  if (!shares) return async () => stopListening();
  const membership = createMembership(engine);
  for (const cluster of clusters.values()) cluster.isAssigned = () => membership.isAssigned(cluster.id);
  await membership.refresh();
  await store.notifications.send(membershipChanged);
  const refreshLoop = refreshPeriodically();
  return async () => {
    stopListening();
    await refreshLoop;
    await membership.leave();
    await store.notifications.send(membershipChanged);
  };

  async function refreshPeriodically(): Promise<void> {
    while (!signal.aborted) {
      await wakeSignal.wait(intervals.databasePollMs, signal).catch(() => undefined);
      if (!signal.aborted) await membership.refresh();
    }
  }
}

/** Tracks the live servers and the clusters assigned to this server. */
export interface Membership {
  /** Writes a heartbeat and recomputes the assignment. Database errors are logged, not thrown. */
  refresh(): Promise<void>;
  /** Whether the cluster is assigned to this server. Always false while the server's heartbeat is overdue. */
  isAssigned(clusterId: string): boolean;
  /**
   * Marks this server as expired so that other servers take over immediately. The server's row keeps its
   * lists of clusters and families.
   */
  leave(): Promise<void>;
}

function createMembership(engine: JobRuntime): Membership {
  const { store, clock, logger, owner, clusters, families, events } = engine;
  const { leaseMs } = engine.intervals;
  const clusterIds = [...clusters.keys()];
  const { server } = store.prisma;
  let assigned: ReadonlySet<string> = new Set();
  let writtenAt = -Infinity;
  const write = async (now: number) => {
    const configured = { clusterIds: JSON.stringify(clusterIds), families: JSON.stringify(families) };
    const isReloadRejected = engine.lastReload.isRejected;
    const heartbeat = { ...configured, isReloadRejected, expiresAt: new Date(now + leaseMs) };
    const startedAt = new Date(engine.startedAt);
    await server.upsert({ where: { owner }, create: { owner, startedAt, ...heartbeat }, update: heartbeat });
    writtenAt = now;
  };
  let isErrorLogged = false;
  const logError = (error: unknown) => {
    if (!isErrorLogged) logger.warn({ err: error }, 'Failed to refresh server membership; retrying');
    isErrorLogged = true;
  };
  const refresh = async () => {
    const now = clock.now();
    // Also write if the clock jumped backwards.
    if (Math.abs(now - writtenAt) >= leaseMs / 3) await write(now);
    const servers = await readServers(store.prisma, now);
    const assignedClusterIds = new Set(servers.find((member) => member.owner === owner)?.assignedClusterIds);
    const added = [...assignedClusterIds].filter((id) => !assigned.has(id));
    const isChanged = added.length > 0 || assignedClusterIds.size < assigned.size;
    assigned = assignedClusterIds;
    isErrorLogged = false;
    if (!isChanged) return;
    const level = servers.length > 1 ? 'info' : 'debug';
    logger[level](
      { servers: servers.length, clusters: [...assignedClusterIds] },
      'The set of clusters assigned to this server has changed',
    );
    for (const id of added) clusters.get(id)?.wakeSignal.notify();
    if (added.length > 0) events.emit('assigned', added);
  };
  return {
    refresh: () => refresh().catch(logError),
    isAssigned: (clusterId) => clock.now() < writtenAt + leaseMs && assigned.has(clusterId),
    leave: async () => {
      // Backdate the expiry so that servers with slower clocks also see it as expired.
      const expiresAt = new Date(clock.now() - leaseMs);
      await server.updateMany({ where: { owner }, data: { expiresAt } }).catch((error: unknown) => {
        logger.warn(
          { err: error },
          'Failed to deregister this server; other servers will take over when its heartbeat expires',
        );
      });
    },
  };
}

/** Stores the result of a reload in this server's row. If that fails, the next heartbeat stores it. */
export async function recordReload(
  { store, logger, owner, lastReload }: JobRuntime,
  { isRejected }: JobRuntime['lastReload'],
): Promise<void> {
  lastReload.isRejected = isRejected;
  await store.prisma.server
    .updateMany({ where: { owner }, data: { isReloadRejected: isRejected } })
    .catch((error: unknown) =>
      logger.warn({ err: error }, 'Failed to record the result of the reload; retrying'),
    );
}

/** Returns whether a server that is alive at `now` (epoch milliseconds) has a failed or overdue reload. */
export async function hasRejectedReload(database: Pick<Database, 'server'>, now: number): Promise<boolean> {
  return (await readLiveServers(database, now)).some(({ isReloadRejected }) => isReloadRejected);
}

/** A live Template Hub server. */
export interface ServerInstance {
  /** The ID that identifies the server as the owner of a lease. */
  readonly owner: string;
  readonly startedAt: Date;
  /** When the server will be considered dead unless it sends another heartbeat. */
  readonly expiresAt: Date;
  /** IDs of the clusters assigned to the server. */
  readonly assignedClusterIds: readonly string[];
}

const namesSchema = z.array(z.string());

/** Lists the servers alive at `now` (epoch milliseconds) with their clusters, oldest first. */
export async function readServers(
  database: Pick<Database, 'server'>,
  now: number,
): Promise<ServerInstance[]> {
  const liveServers = await readLiveServers(database, now);
  const assignments = [...assignClusters(liveServers)];
  return liveServers.map(({ owner, startedAt, expiresAt }) => ({
    owner,
    startedAt,
    expiresAt,
    assignedClusterIds: assignments.filter(([, holder]) => holder === owner).map(([id]) => id),
  }));
}

/** Returns the cluster IDs and family names configured on any server alive at `now` (epoch milliseconds). */
export async function readConfiguredNames(database: Pick<Database, 'server'>, now: number) {
  const liveServers = await readLiveServers(database, now);
  return {
    clusterIds: new Set(liveServers.flatMap(({ clusterIds }) => clusterIds)),
    families: new Set(liveServers.flatMap(({ families }) => families)),
  };
}

/** How long after its heartbeat has expired a server may only be overloaded or restarting. */
const lateServerMs = 5 * 60_000;

/**
 * Lists the servers from which work can be expected at `now` (epoch milliseconds), with the clusters in their
 * configuration. Unlike `readServers`, this includes a server whose heartbeat is late, unless its process is known to
 * have ended. A late heartbeat must let another server take over at once, but does not mean that work is abandoned.
 */
export function readExpectedServers(
  database: Pick<Database, 'server'>,
  now: number,
): Promise<{ clusterIds: string[]; startedAt: Date }[]> {
  return readLiveServers(database, now, lateServerMs);
}

async function readLiveServers({ server }: Pick<Database, 'server'>, now: number, graceMs = 0) {
  const rows = await server.findMany({
    where: { expiresAt: { gt: new Date(now - graceMs), lt: new Date(now + maxLeaseMs) } },
    orderBy: [{ startedAt: 'asc' }, { owner: 'asc' }],
  });
  return rows
    .filter(({ owner }) => !isOwnerDead(owner))
    .map(({ clusterIds, families, ...row }) => ({
      ...row,
      clusterIds: namesSchema.parse(JSON.parse(clusterIds)),
      families: namesSchema.parse(JSON.parse(families)),
    }));
}

/** A server and the clusters in its configuration. */
export interface EligibleServer {
  readonly owner: string;
  readonly clusterIds: readonly string[];
}

/**
 * Assigns each cluster to a server. The result is deterministic, so servers agree without coordination, and
 * most assignments stay the same when a server joins or leaves. Among servers with the same configuration,
 * the numbers of assigned clusters differ by at most one.
 *
 * @returns Owner IDs by cluster ID.
 */
export function assignClusters(servers: readonly EligibleServer[]): Map<string, string> {
  const ids = [...new Set(servers.flatMap(({ clusterIds }) => clusterIds))].toSorted(compareStrings);
  const shares = new Map(servers.map(({ owner }) => [owner, 0]));
  const quota = Math.floor(ids.length / servers.length);
  let remainder = ids.length % servers.length;
  const assignments = new Map<string, string>();
  for (const id of ids) {
    const eligible = servers.filter(({ clusterIds }) => clusterIds.includes(id)).map(({ owner }) => owner);
    const shareOf = (owner: string) => shares.get(owner) ?? 0;
    const belowQuota = eligible.filter((owner) => shareOf(owner) < quota + (remainder > 0 ? 1 : 0));
    const smallest = Math.min(...eligible.map(shareOf));
    const chosen = pickByHash(
      belowQuota.length > 0 ? belowQuota : eligible.filter((owner) => shareOf(owner) === smallest),
      id,
    );
    if (chosen === undefined) continue;
    if (shareOf(chosen) === quota) remainder -= 1;
    shares.set(chosen, shareOf(chosen) + 1);
    assignments.set(id, chosen);
  }
  return assignments;
}

/**
 * Picks a server by rendezvous hashing. The hostname takes precedence, so a restarted server gets its
 * previous clusters back.
 */
function pickByHash(owners: readonly string[], clusterId: string): string | undefined {
  const hash = (name: string) => createHash('sha256').update(`${name} ${clusterId}`).digest('hex');
  const weigh = (owner: string) => hash(owner.replace(/\/.*/, '')) + hash(owner);
  return owners.toSorted((a, b) => compareStrings(weigh(a), weigh(b)))[0];
}
