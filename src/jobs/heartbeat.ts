import type { ProxmoxClient } from '../proxmox/client.ts';
import type { Store } from '../store/store.ts';
import { acquireLease, guardClient, guardStore, LeaseLostError, type Lease } from './lease.ts';
import { getCluster, type JobRuntime } from './runtime.ts';

/** Options for acquiring a separate lease for background work that executes alongside a cluster's runs. */
export interface LeaseRequest {
  clusterId: string;
  /** A one-word label for the background work. A cluster has a separate lease for each label. */
  purpose: string;
  signal: AbortSignal;
}

/** A client and a store that reject writes once the lease is lost. */
export interface LeasedResources {
  client: ProxmoxClient;
  /** The database. Only writes made through `transaction` verify that the lease is still held. */
  store: Store;
  /** Aborted when the caller's signal is aborted or the lease is lost. */
  signal: AbortSignal;
}

/**
 * Runs `work` under a dedicated lease.
 *
 * @returns False if another server holds the lease or took it over, in which case the work may be incomplete.
 * @throws {JobError} `CLUSTER_NOT_FOUND`
 */
export async function withClusterLease(
  engine: JobRuntime,
  { clusterId, purpose, signal }: LeaseRequest,
  work: (resources: LeasedResources) => Promise<void>,
): Promise<boolean> {
  const { store, clock, owner, intervals } = engine;
  const { client } = getCluster(engine, clusterId);
  const name = `${purpose}/${clusterId}`;
  const lease = await acquireLease({ store, clock, name, owner, leaseMs: intervals.leaseMs });
  if (lease === undefined) return false;
  const guarded = { client: guardClient(client, lease), store: guardStore(store, lease) };
  try {
    await withHeartbeat(engine, { lease, signal }, (workSignal) => work({ ...guarded, signal: workSignal }));
    return true;
  } catch (error) {
    if (error instanceof LeaseLostError) return false;
    throw error;
  } finally {
    await lease.release();
  }
}

/** Renews the lease while `work` runs. The signal passed to `work` is also aborted if the lease is lost. */
export async function withHeartbeat(
  engine: JobRuntime,
  { lease, signal }: { lease: Lease; signal: AbortSignal },
  work: (signal: AbortSignal) => Promise<void>,
): Promise<void> {
  const controller = new AbortController();
  const workSignal = AbortSignal.any([signal, controller.signal]);
  const heartbeat = runHeartbeat(engine, {
    lease,
    signal: workSignal,
    onLost: (error) => controller.abort(error),
  });
  try {
    await work(workSignal);
  } finally {
    controller.abort(new Error('The lease is no longer needed because the job has finished'));
    await heartbeat;
  }
}

/**
 * Renews a lease until `signal` is aborted, tolerating temporary database errors. Calls `onLost` if the lease
 * expires or another server takes it over.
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
      await renewWithTimeout();
    } catch (error) {
      if (error instanceof LeaseLostError || signal.aborted) throw error;
      logger.warn({ err: error }, 'Failed to renew the lease');
      lease.assertHeld();
    }
  }

  /**
   * Renews the lease, waiting no longer than the lease duration. A query to an unreachable database could
   * otherwise hang for minutes.
   */
  async function renewWithTimeout(): Promise<void> {
    const controller = new AbortController();
    const timeoutSignal = AbortSignal.any([signal, controller.signal]);
    const timeout = clock.sleep(intervals.leaseMs, timeoutSignal).then(() => lease.assertHeld());
    try {
      await Promise.race([lease.renew(), timeout]);
    } finally {
      controller.abort();
    }
  }
}
