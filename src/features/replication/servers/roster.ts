import type { Store } from '../../../store/store.ts';
import type { Clock } from '../../../lib/clock.ts';
import type { ReplicationLogger } from '../replicator.ts';
import { readServers } from './read-servers.ts';

/** Who is there beside this server, and which clusters are its own to work on. */
export interface Roster {
  /** Writes that this server is there, and looks who else is. Called again and again. Faults of the store are told in the log. */
  look(): Promise<void>;
  /** Whether this server is the one that works on a cluster. Not while it could not look: it may have been taken for dead. */
  holds(clusterId: string): boolean;
  /** The others need not wait until they take it for dead. What it was configured for stays written. */
  leave(): Promise<void>;
}

export interface RosterOptions {
  store: Pick<Store, 'prisma'>;
  clock: Clock;
  logger: ReplicationLogger;
  owner: string;
  /** Epoch milliseconds. */
  startedAt: number;
  clusterIds: readonly string[];
  /** Names of the families that it is configured for. */
  families: readonly string[];
  /** After so many milliseconds without a word a server is taken for dead. */
  leaseMs: number;
  /** Clusters have come to this server. */
  onNew(clusterIds: readonly string[]): void;
}

/** Puts a server on the list of those that share the clusters of a store. */
export function createRoster(options: RosterOptions): Roster {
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
    options.onNew(fresh);
  };
  return {
    look: () => look().catch(tell),
    holds: (clusterId) => clock.now() < writtenAt + leaseMs && held.has(clusterId),
    leave: async () => {
      // Also by a clock that is behind ours.
      const expiresAt = new Date(clock.now() - leaseMs);
      await server.updateMany({ where: { owner }, data: { expiresAt } }).catch((error: unknown) => {
        logger.warn({ err: error }, 'the other servers wait until they take this one for dead');
      });
    },
  };
}
