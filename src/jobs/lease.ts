import { isWaitingUntil, type Clock } from '../lib/clock.ts';
import { HubError } from '../lib/hub-error.ts';
import type { ProxmoxClient } from '../proxmox/client.ts';
import { wrapClient } from '../proxmox/wrapper.ts';
import type { Database } from '../store/database.ts';
import { isUniqueViolation } from '../store/errors.ts';
import type { Store } from '../store/store.ts';
import { isOwnerDead } from './identifiers.ts';

/**
 * Thrown when another server may have taken over the lease. This server must stop writing to the database and
 * to Proxmox.
 */
export class LeaseLostError extends HubError {
  constructor(name: string) {
    super(
      'LEASE_LOST',
      `This server lost the lease ${name}. The next server to acquire the lease will resume the work.`,
    );
  }
}

/** Returns the name of the lease required to execute a cluster's runs. */
export function clusterLeaseName(clusterId: string): string {
  return `replication/${clusterId}`;
}

export interface LeaseOptions {
  store: Store;
  clock: Clock;
  /** The leased resource, such as `replication/lab`. */
  name: string;
  owner: string;
  /** Time without a heartbeat after which another server may take over the lease. */
  leaseMs: number;
}

/**
 * An exclusive, expiring lock in the database. `guard` checks a fencing token in each transaction, so a
 * former holder cannot write even if it has not noticed the takeover.
 */
export class Lease {
  readonly #options: LeaseOptions;
  readonly #fence: number;
  #expiresAt: number;

  constructor(options: LeaseOptions, fence: number, expiresAt: number) {
    this.#options = options;
    this.#fence = fence;
    this.#expiresAt = expiresAt;
  }

  /**
   * Verifies against the local clock that the lease is still valid. Call this before a request that modifies
   * Proxmox. The check allows other servers' clocks to be ahead by a fifth of the lease duration.
   *
   * @throws {LeaseLostError} If the lease may have expired.
   */
  assertHeld(): void {
    const { clock, name, leaseMs } = this.#options;
    if (clock.now() >= this.#expiresAt - leaseMs / 5) throw new LeaseLostError(name);
  }

  /**
   * Fails the current transaction if the lease is lost. Otherwise blocks takeovers until the transaction
   * ends.
   */
  async guard(database: Database): Promise<void> {
    const { name, owner } = this.#options;
    const { count } = await database.lease.updateMany({
      where: { name, owner, fence: this.#fence },
      data: { owner },
    });
    if (count === 0) throw new LeaseLostError(name);
  }

  /** Extends the lease by its full duration. @throws {LeaseLostError} */
  async renew(): Promise<void> {
    const { store, clock, name, owner, leaseMs } = this.#options;
    const expiresAt = clock.now() + leaseMs;
    const { count } = await store.prisma.lease.updateMany({
      where: { name, owner, fence: this.#fence },
      data: { expiresAt: new Date(expiresAt) },
    });
    if (count === 0) throw new LeaseLostError(name);
    this.#expiresAt = expiresAt;
  }

  /** Expires the lease so that another server can acquire it immediately. */
  async release(): Promise<void> {
    const { store, name, owner } = this.#options;
    this.#expiresAt = 0;
    await store.prisma.lease.updateMany({
      where: { name, owner, fence: this.#fence },
      data: { expiresAt: new Date(0) },
    });
  }
}

/** The longest duration of a lease or a server's heartbeat. A later expiry comes from an incorrect clock. */
export const maxLeaseMs = 300_000;

/** Returns whether a stored lease is in force at `now` (epoch milliseconds). */
function isLeaseHeld({ owner, expiresAt }: { owner: string; expiresAt: Date }, now: number): boolean {
  return isWaitingUntil(expiresAt, now, maxLeaseMs) && !isOwnerDead(owner);
}

/**
 * Acquires a lease that is new, expired or owned by a dead process. Returns undefined if the lease is still
 * held.
 */
export async function acquireLease(options: LeaseOptions): Promise<Lease | undefined> {
  const { store, clock, name, owner, leaseMs } = options;
  const now = clock.now();
  const expiresAt = new Date(now + leaseMs);
  const current = await store.prisma.lease.findUnique({ where: { name } });
  if (current === null) return createLease(options, expiresAt);
  if (isLeaseHeld(current, now)) return undefined;
  const fence = current.fence + 1;
  const { count } = await store.prisma.lease.updateMany({
    where: { name, fence: current.fence, owner: current.owner, expiresAt: current.expiresAt },
    data: { owner, fence, expiresAt },
  });
  return count === 1 ? new Lease(options, fence, expiresAt.getTime()) : undefined;
}

/** Inserts the lease row. If several servers try at once, a unique constraint lets only one succeed. */
async function createLease(options: LeaseOptions, expiresAt: Date): Promise<Lease | undefined> {
  const { store, name, owner } = options;
  try {
    await store.prisma.lease.create({ data: { name, owner, fence: 1, expiresAt } });
    return new Lease(options, 1, expiresAt.getTime());
  } catch (error) {
    if (isUniqueViolation(error)) return undefined;
    throw error;
  }
}

/**
 * Wraps a store so that its transactions fail once the lease is lost. Writes outside transactions are not
 * checked against the lease.
 */
export function guardStore(store: Store, lease: Pick<Lease, 'guard'>): Store {
  return {
    ...store,
    transaction: (work) =>
      store.transaction(async (database) => {
        await lease.guard(database);
        return work(database);
      }),
  };
}

/**
 * Wraps a client so that write requests fail once the lease may have expired. The check runs immediately
 * before sending, because the process may have stalled since the request was queued.
 */
export function guardClient(client: ProxmoxClient, lease: Pick<Lease, 'assertHeld'>): ProxmoxClient {
  return wrapClient(client, (call) => {
    const beforeSending = () => {
      lease.assertHeld();
      call.beforeSending?.();
    };
    return client.call(call.method === 'GET' ? call : { ...call, beforeSending });
  });
}
