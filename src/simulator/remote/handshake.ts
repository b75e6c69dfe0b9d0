import { createIdentity, readIdentity, setIdentity } from '../engine/guest-identity.ts';
import type { Guest } from '../engine/guests.ts';
import { serverError } from '../errors.ts';
import { requireGuest } from '../guests/guest-lock.ts';
import type { MigrationLog } from '../guests/migration-log.ts';
import type { StorageCall } from '../storage/storage-lock.ts';
import type { TunnelClient } from './tunnel-client.ts';

/** The oldest source that a target accepts. */
const minimumTunnelVersion = 2;

/**
 * Compares the tunnel versions, and passes the guest's `uid` to the target. It follows `prepare` in qemu-server's
 * `QemuMigrate.pm`. No recording covers version 3.
 */
export async function shakeHands(
  { cluster, node }: StorageCall,
  {
    guest,
    target,
    allowsNewUid,
  }: { readonly guest: Guest; readonly target: string; readonly allowsNewUid: boolean },
  { connection, log }: { readonly connection: TunnelClient; readonly log: MigrationLog },
): Promise<void> {
  const local = cluster.behaviourOn(node);
  const remote = connection.cluster.behaviourOn(target);
  log.write(`local WS tunnel version: ${local.tunnelVersion}`);
  log.write(`remote WS tunnel version: ${remote.tunnelVersion}`);
  log.write(`minimum required WS tunnel version: ${minimumTunnelVersion}`);
  if (local.tunnelVersion > remote.tunnelVersion)
    throw serverError('Remote tunnel endpoint too old, upgrade required');
  if (!local.keepsIdentity) return;

  const identity = readIdentity(guest.config.get('meta')) ?? createIdentity(cluster);
  cluster.guests.change(guest, ({ config }) => setIdentity(config, identity));
  const { uid } = identity;
  const outcome = await connection.send(
    'identity',
    { uid, 'allow-new-uid': Number(allowsNewUid) },
    (call) => {
      const { type, vmid } = connection.tunnel.guest;
      return adopt(call, requireGuest(call.cluster, type, { node: call.node, vmid }), { uid, allowsNewUid });
    },
  );
  log.write(`guest identity: ${outcome}`);
}

/** Gives the incoming guest the `uid` of its source, if no other guest has it. Returns what the source logs. */
function adopt(
  { cluster }: StorageCall,
  guest: Guest,
  { uid, allowsNewUid }: { readonly uid: string; readonly allowsNewUid: boolean },
): string {
  const owner = cluster.guests.findByUid(uid);
  if (!owner) {
    cluster.guests.change(guest, ({ config }) => setIdentity(config, createIdentity(cluster, uid)));
    return `the migrated guest keeps uid ${uid}`;
  }
  const other = `guest ${owner.vmid} in the target cluster`;
  if (!allowsNewUid)
    throw serverError(
      `${other} already has the uid '${uid}' of this guest - use 'allow-new-uid' to migrate it with a new uid`,
    );
  return `${other} has uid ${uid}, the migrated guest gets the new uid ${readIdentity(guest.config.get('meta'))?.uid}`;
}
