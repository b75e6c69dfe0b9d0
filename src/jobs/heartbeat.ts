import type { ProxmoxClient } from '../proxmox/client.ts';
import type { Store } from '../store/store.ts';
import { acquireLease, guardClient, guardStore, LeaseLostError, type Lease } from './lease.ts';
import { getCluster, type JobRuntime } from './runtime.ts';

/** Work on a cluster beside its runs, which need not end before it. */
export interface LeaseRequest {
  clusterId: string;
  /** What is done, a word: one server at a time does the same on a cluster. */
  purpose: string;
  signal: AbortSignal;
}

/** What a chore is done with. All of it is refused once another server may do the same. */
export interface LeasedResources {
  client: ProxmoxClient;
  /** What is written goes through its transactions. */
  store: Store;
  /** Aborted as well when the chore is another server's now. */
  signal: AbortSignal;
}

/**
 * Does a chore under a lease of its own.
 *
 * @returns false when another server does the same now, or took it over from this one: what this one knew may not be done.
 * @throws ReplicationError CLUSTER_NOT_FOUND
 */
export async function withClusterLease(
  engine: JobRuntime,
  { clusterId, purpose, signal }: LeaseRequest,
  work: (tools: LeasedResources) => Promise<void>,
): Promise<boolean> {
  const { store, clock, owner, intervals } = engine;
  const { client } = getCluster(engine, clusterId);
  const name = `${purpose}/${clusterId}`;
  const lease = await acquireLease({ store, clock, name, owner, leaseMs: intervals.leaseMs });
  if (lease === undefined) return false;
  const guarded = { client: guardClient(client, lease), store: guardStore(store, lease) };
  try {
    await withHeartbeat(engine, { lease, signal }, (working) => work({ ...guarded, signal: working }));
    return true;
  } catch (error) {
    if (error instanceof LeaseLostError) return false;
    throw error;
  } finally {
    await lease.release();
  }
}

/** Does work while a lease is kept alive. The work's own signal is aborted when `signal` is, and when the lease is lost. */
export async function withHeartbeat(
  engine: JobRuntime,
  { lease, signal }: { lease: Lease; signal: AbortSignal },
  work: (signal: AbortSignal) => Promise<void>,
): Promise<void> {
  const over = new AbortController();
  const working = AbortSignal.any([signal, over.signal]);
  const beating = runHeartbeat(engine, { lease, signal: working, onLost: (error) => over.abort(error) });
  try {
    await work(working);
  } finally {
    over.abort(new Error('the work is over'));
    await beating;
  }
}

/**
 * Keeps a lease alive until `signal` is aborted. A store that fails for a while is outlasted as long as the lease is;
 * then, or when another server took the lease, `onLost` is called.
 */
async function runHeartbeat(
  engine: JobRuntime,
  { lease, signal, onLost }: { lease: Lease; signal: AbortSignal; onLost: (error: LeaseLostError) => void },
): Promise<void> {
  const { clock, intervals, logger } = engine;
  try {
    for (;;) {
      await clock.sleep(intervals.leaseMs / 3, signal);
      await renew();
    }
  } catch (error) {
    if (signal.aborted) return;
    if (error instanceof LeaseLostError) return onLost(error);
    throw error;
  }

  async function renew(): Promise<void> {
    try {
      await renewInTime();
    } catch (error) {
      if (error instanceof LeaseLostError || signal.aborted) throw error;
      logger.warn({ err: error }, 'the heart-beat could not be written');
      lease.assertHeld();
    }
  }

  /** A store that is cut off says nothing for minutes: nobody waits for it longer than the lease lasts. */
  async function renewInTime(): Promise<void> {
    const over = new AbortController();
    const waiting = AbortSignal.any([signal, over.signal]);
    const patience = clock.sleep(intervals.leaseMs, waiting).then(() => lease.assertHeld());
    try {
      await Promise.race([lease.renew(), patience]);
    } finally {
      over.abort();
    }
  }
}
