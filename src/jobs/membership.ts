import { createHash } from 'node:crypto';
import { z } from 'zod';
import type { Clock } from '../lib/clock.ts';
import { compareStrings } from '../lib/compare.ts';
import { createWakeSignal } from '../lib/concurrency.ts';
import type { Database } from '../store/database.ts';
import type { Store } from '../store/store.ts';
import { isOwnerDead } from './identifiers.ts';
import { clusterLeaseName } from './lease.ts';
import type { JobLogger, JobRuntime } from './runtime.ts';

/** The signal that a server has come or gone. */
const membershipChanged = 'servers';

export interface JoinOptions {
  /** Whether this process takes its share of the clusters. */
  shares: boolean;
  signal: AbortSignal;
}

/**
 * Hears what other processes on the store tell, and takes part in sharing the clusters, until `signal` is aborted.
 *
 * @returns what is to be called last of all: then the others take over.
 */
export async function joinServers(
  engine: JobRuntime,
  { shares, signal }: JoinOptions,
): Promise<() => Promise<void>> {
  const { store, intervals, clusters, events } = engine;
  const bell = createWakeSignal(engine.clock);
  const stopListening = store.notifications.listen((word) => {
    if (word === '' || word === membershipChanged) bell.notify();
    for (const cluster of clusters.values())
      if (word === '' || word === clusterLeaseName(cluster.id)) {
        cluster.wakeSignal.notify();
        events.emit('elsewhere', cluster.id);
      }
  });
  if (!shares) return async () => stopListening();
  const roster = createMembership({
    ...engine,
    clusterIds: [...clusters.keys()],
    leaseMs: intervals.leaseMs,
    onAssigned: (ids) => {
      for (const id of ids) clusters.get(id)?.wakeSignal.notify();
      if (ids.length > 0) events.emit('taken', ids);
    },
  });
  for (const cluster of clusters.values()) cluster.isAssigned = () => roster.isAssigned(cluster.id);
  await roster.refresh();
  await store.notifications.send(membershipChanged);
  const looking = lookAgainAndAgain();
  return async () => {
    stopListening();
    await looking;
    await roster.leave();
    await store.notifications.send(membershipChanged);
  };

  async function lookAgainAndAgain(): Promise<void> {
    while (!signal.aborted) {
      await bell.wait(intervals.pollMs, signal).catch(() => undefined);
      if (!signal.aborted) await roster.refresh();
    }
  }
}

/** Who is there beside this server, and which clusters are its own to work on. */
export interface Membership {
  /** Writes that this server is there, and looks who else is. Called again and again. Faults of the store are told in the log. */
  refresh(): Promise<void>;
  /** Whether this server is the one that works on a cluster. Not while it could not look: it may have been taken for dead. */
  isAssigned(clusterId: string): boolean;
  /** The others need not wait until they take it for dead. What it was configured for stays written. */
  leave(): Promise<void>;
}

export interface MembershipOptions {
  store: Pick<Store, 'prisma'>;
  clock: Clock;
  logger: JobLogger;
  owner: string;
  /** Epoch milliseconds. */
  startedAt: number;
  clusterIds: readonly string[];
  /** Names of the families that it is configured for. */
  families: readonly string[];
  /** After so many milliseconds without a word a server is taken for dead. */
  leaseMs: number;
  /** Clusters have come to this server. */
  onAssigned(clusterIds: readonly string[]): void;
}

/** Puts a server on the list of those that share the clusters of a store. */
function createMembership(options: MembershipOptions): Membership {
  const { store, clock, logger, owner, clusterIds, families, leaseMs } = options;
  const { server } = store.prisma;
  let held: ReadonlySet<string> = new Set();
  let writtenAt = -Infinity;
  const write = async (now: number) => {
    const named = { clusterIds: JSON.stringify(clusterIds), families: JSON.stringify(families) };
    const seen = { ...named, expiresAt: new Date(now + leaseMs) };
    const startedAt = new Date(options.startedAt);
    await server.upsert({ where: { owner }, create: { owner, startedAt, ...seen }, update: seen });
    writtenAt = now;
  };
  let isTold = false;
  const tell = (error: unknown) => {
    if (!isTold) logger.warn({ err: error }, 'It is not known which servers are there; it is tried again');
    isTold = true;
  };
  const look = async () => {
    const now = clock.now();
    // A clock that was set back counts as well.
    if (Math.abs(now - writtenAt) >= leaseMs / 3) await write(now);
    const servers = await readServers(store.prisma, now);
    const holds = new Set(servers.find((one) => one.owner === owner)?.holds);
    const fresh = [...holds].filter((id) => !held.has(id));
    const isChanged = fresh.length > 0 || holds.size < held.size;
    held = holds;
    isTold = false;
    if (!isChanged) return;
    const level = servers.length > 1 ? 'info' : 'debug';
    logger[level]({ servers: servers.length, clusters: [...holds] }, 'Clusters are shared out anew');
    options.onAssigned(fresh);
  };
  return {
    refresh: () => look().catch(tell),
    isAssigned: (clusterId) => clock.now() < writtenAt + leaseMs && held.has(clusterId),
    leave: async () => {
      // Also by a clock that is behind ours.
      const expiresAt = new Date(clock.now() - leaseMs);
      await server.updateMany({ where: { owner }, data: { expiresAt } }).catch((error: unknown) => {
        logger.warn({ err: error }, 'the other servers wait until they take this one for dead');
      });
    },
  };
}

/** A server that is there. */
export interface ServerInstance {
  /** Its name in leases. */
  readonly owner: string;
  readonly startedAt: Date;
  /** Until when it is taken to be there if nothing more is heard of it. */
  readonly expiresAt: Date;
  /** Ids of the clusters that it works on. */
  readonly holds: readonly string[];
}

const namesSchema = z.array(z.string());

/** Nobody writes a time further ahead, milliseconds: a clock was wrong, and the server may be dead for long. */
const maxExpiryAheadMs = 300_000;

/** The servers that are there, the oldest first, and what each works on. `now`: epoch milliseconds. */
export async function readServers(
  database: Pick<Database, 'server'>,
  now: number,
): Promise<ServerInstance[]> {
  const living = await readLiveServers(database, now);
  const shared = [...assignClusters(living)];
  return living.map(({ owner, startedAt, expiresAt }) => ({
    owner,
    startedAt,
    expiresAt,
    holds: shared.filter(([, holder]) => holder === owner).map(([id]) => id),
  }));
}

/** What the clusters files of the servers that are there name: ids of clusters, names of families. `now`: epoch milliseconds. */
export async function readConfiguredNames(database: Pick<Database, 'server'>, now: number) {
  const living = await readLiveServers(database, now);
  return {
    clusterIds: new Set(living.flatMap(({ clusterIds }) => clusterIds)),
    families: new Set(living.flatMap(({ families }) => families)),
  };
}

async function readLiveServers({ server }: Pick<Database, 'server'>, now: number) {
  const rows = await server.findMany({
    where: { expiresAt: { gt: new Date(now), lt: new Date(now + maxExpiryAheadMs) } },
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

/** A server, and the clusters that it could work on. */
export interface Candidate {
  readonly owner: string;
  readonly clusterIds: readonly string[];
}

/**
 * Shares clusters out over servers. Where all are configured for all of them, each gets as many as any other, or one less.
 * Every server comes to the same answer by itself, and where one comes or goes most clusters stay where they are. Pure.
 *
 * @returns which server works on a cluster, by the cluster's id.
 */
export function assignClusters(servers: readonly Candidate[]): Map<string, string> {
  const ids = [...new Set(servers.flatMap(({ clusterIds }) => clusterIds))].toSorted(compareStrings);
  const shares = new Map(servers.map(({ owner }) => [owner, 0]));
  const least = Math.floor(ids.length / servers.length);
  let larger = ids.length % servers.length;
  const shared = new Map<string, string>();
  for (const id of ids) {
    const able = servers.filter(({ clusterIds }) => clusterIds.includes(id)).map(({ owner }) => owner);
    const shareOf = (owner: string) => shares.get(owner) ?? 0;
    const open = able.filter((owner) => shareOf(owner) < least + (larger > 0 ? 1 : 0));
    const smallest = Math.min(...able.map(shareOf));
    const chosen = pickByHash(
      open.length > 0 ? open : able.filter((owner) => shareOf(owner) === smallest),
      id,
    );
    if (chosen === undefined) continue;
    if (shareOf(chosen) === least) larger -= 1;
    shares.set(chosen, shareOf(chosen) + 1);
    shared.set(id, chosen);
  }
  return shared;
}

/**
 * The same one of the same servers for a cluster, whoever asks; another one for another cluster. The machine counts first: a
 * server that is started again gets what it had.
 */
function pickByHash(owners: readonly string[], clusterId: string): string | undefined {
  const hash = (name: string) => createHash('sha256').update(`${name} ${clusterId}`).digest('hex');
  const weigh = (owner: string) => hash(owner.replace(/\/.*/, '')) + hash(owner);
  return owners.toSorted((a, b) => compareStrings(weigh(a), weigh(b)))[0];
}
