import type { Cluster } from '../engine/cluster.ts';
import { describeConfigPath, type Guest, type GuestType } from '../engine/guests.ts';
import type { LockMode } from '../engine/locks.ts';
import { serverError } from '../errors.ts';
import type { StorageCall } from '../storage/storage-lock.ts';

/** Options for acquiring a guest's file lock. `timeout` is in milliseconds. */
export interface GuestLock {
  readonly type: GuestType;
  readonly vmid: number;
  readonly mode?: LockMode;
  readonly timeout?: number;
}

/** Default time to wait for a guest's file lock, in milliseconds. Clones wait only one second. */
export const defaultLockWait = 10_000;
export const cloneLockWait = 1_000;

/** Runs `work` while holding a guest's file lock on the node that executes the call. */
export async function withGuestLock<T>(
  call: StorageCall,
  lock: GuestLock,
  work: () => Promise<T>,
): Promise<T> {
  const path =
    lock.type === 'qemu'
      ? `/var/lock/qemu-server/lock-${lock.vmid}.conf`
      : `/run/lock/lxc/pve-config-${lock.vmid}.lock`;
  return withFileLock(
    call,
    { path, mode: lock.mode ?? 'exclusive', timeout: lock.timeout ?? defaultLockWait },
    work,
  );
}

/** Runs `work` while holding the file lock at `lock.path` on the node that executes the call. */
export async function withFileLock<T>(
  { cluster, worker, node }: StorageCall,
  lock: { readonly path: string; readonly mode: LockMode; readonly timeout: number },
  work: () => Promise<T>,
): Promise<T> {
  const release = await cluster.locks.acquire(`${node}:${lock.path}`, {
    mode: lock.mode,
    timeout: lock.timeout,
    signal: worker.signal,
    onWait: () => worker.log('trying to acquire lock...'),
    onGranted: () => worker.log(' OK'),
  });
  if (!release) throw serverError(`can't lock file '${lock.path}' - got timeout`);
  try {
    return await work();
  } finally {
    release();
  }
}

/** Throws if the guest has a configuration lock. */
export function requireUnlocked(guest: Guest): void {
  const lock = guest.config.get('lock');
  if (lock !== undefined) throw serverError(`${guest.type === 'qemu' ? 'VM' : 'CT'} is locked (${lock})`);
}

/** Returns the guest on the specified node, or throws the Proxmox error for a missing configuration. */
export function requireGuest(
  cluster: Cluster,
  type: GuestType,
  location: { node: string; vmid: number },
): Guest {
  const guest = cluster.guests.find(location.vmid, type, location.node);
  if (guest) return guest;
  throw serverError(
    `Configuration file '${describeConfigPath(type, location.node, location.vmid)}' does not exist`,
  );
}

/** Returns the VM on the node, or throws Proxmox's `unable to find configuration file` error. */
export function requireVm(cluster: Cluster, { node, vmid }: { node: string; vmid: number }): Guest {
  const guest = cluster.guests.find(vmid, 'qemu', node);
  if (!guest) throw serverError(`unable to find configuration file for VM ${vmid} on node '${node}'`);
  return guest;
}
