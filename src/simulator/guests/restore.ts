/** Which identity a restored guest has. The rules follow pve-guest-common's `GuestIdentity.pm`. */
import type { Cluster } from '../engine/cluster.ts';
import { createIdentity, readIdentity, setIdentity } from '../engine/guest-identity.ts';
import type { Guest } from '../engine/guests.ts';
import { serverError } from '../errors.ts';
import type { StorageCall } from '../storage/storage-lock.ts';

export interface RestoredIdentity {
  /** The `uid` that the guest had before the restore, if it existed and had one. */
  readonly previous: string | undefined;
  /** The `uid` in the backup. */
  readonly saved: string | undefined;
}

export function readUid(meta: string | undefined): string | undefined {
  return readIdentity(meta)?.uid;
}

/** Refuses to overwrite a guest with the backup of another one, unless `allow-identity-mismatch` is set. */
export function checkBackupOwner(
  { cluster, worker }: StorageCall,
  { type, vmid, node }: Guest,
  { previous, saved, allowsMismatch }: RestoredIdentity & { readonly allowsMismatch: boolean },
): void {
  if (!cluster.behaviourOn(node).keepsIdentity) return;
  if (previous === undefined || saved === undefined || previous === saved) return;
  const kind = type === 'qemu' ? 'VM' : 'CT';
  if (!allowsMismatch)
    throw serverError(
      `backup belongs to another guest: its uid '${saved}' differs from uid '${previous}' of the existing ${kind} ${vmid} - use 'allow-identity-mismatch' to overwrite the ${kind} anyway`,
    );
  worker.log(`guest identity: ignoring backup uid ${saved}, ${kind} ${vmid} keeps uid ${previous}`);
}

/**
 * Ends a restore. A guest that had no identity takes the backup's `uid`, unless another guest has it. Returns the lines
 * for the task's log.
 */
export function adoptBackupIdentity(
  cluster: Cluster,
  guest: Guest,
  { previous, saved }: RestoredIdentity,
): string[] {
  if (!cluster.behaviourOn(guest.node).keepsIdentity) return [];
  const own = readUid(guest.config.get('meta'));
  if (previous !== undefined) return [`guest identity: kept uid ${own}`];
  if (saved === undefined) return [`guest identity: new uid ${own}`];
  const owner = cluster.guests.findByUid(saved);
  if (owner)
    return [`guest identity: backup uid ${saved} is in use by guest ${owner.vmid}, keeping uid ${own}`];
  cluster.guests.change(guest, ({ config }) => setIdentity(config, createIdentity(cluster, saved)));
  return [`guest identity: adopted uid ${saved} from the backup`];
}
