import type { Cluster, Storage } from '../engine/cluster.ts';
import type { Release } from '../engine/locks.ts';
import type { Worker } from '../engine/tasks.ts';
import { serverError } from '../errors.ts';

/** Lock timeout of a local storage, in milliseconds. */
const fileLockWait = 10_000;
/** The delay in milliseconds between attempts to acquire a cluster lock, as in Proxmox. */
const clusterLockPause = 1_100;
const clusterLockTries = 10;

/** The execution context of a simulated operation: its cluster, node and worker. */
export interface StorageCall {
  readonly cluster: Cluster;
  readonly worker: Worker;
  readonly node: string;
}

/** Runs `work` under the storage lock: a node-local file lock, or a cluster lock if the storage is shared. */
export async function withStorageLock<T>(
  call: StorageCall,
  storage: Storage,
  work: () => Promise<T>,
): Promise<T> {
  const release = storage.shared ? await takeClusterLock(call, storage) : await takeFileLock(call, storage);
  try {
    return await work();
  } finally {
    release();
  }
}

async function takeFileLock({ cluster, worker, node }: StorageCall, storage: Storage): Promise<Release> {
  const path = `/var/lock/pve-manager/pve-storage-${storage.id}`;
  const failure = serverError(`can't lock file '${path}' - got timeout`);
  if (cluster.faults.affectsStorage('storage-locked', storage.id, node)) {
    worker.log('trying to acquire lock...');
    await worker.sleep(fileLockWait);
    throw failure;
  }
  const release = await cluster.locks.acquire(`${node}:${path}`, {
    timeout: fileLockWait,
    signal: worker.signal,
    onWait: () => worker.log('trying to acquire lock...'),
    onGranted: () => worker.log(' OK'),
  });
  if (!release) throw failure;
  return release;
}

async function takeClusterLock({ cluster, worker, node }: StorageCall, storage: Storage): Promise<Release> {
  const name = `storage-${storage.id}`;
  if (!cluster.isQuorate(node)) throw serverError(`cfs-lock '${name}' error: no quorum!`);
  for (let attempt = 1; attempt <= clusterLockTries; attempt += 1) {
    const release = cluster.faults.affectsStorage('storage-locked', storage.id, node)
      ? undefined
      : cluster.locks.tryAcquire(`cfs:${name}`);
    if (release) return release;
    if (attempt === clusterLockTries) break;
    worker.log(`trying to acquire cfs lock '${name}' ...`);
    await worker.sleep(clusterLockPause);
  }
  throw serverError(`cfs-lock '${name}' error: got lock request timeout`);
}
