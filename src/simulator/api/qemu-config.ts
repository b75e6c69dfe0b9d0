import type { Guest } from '../engine/guests.ts';
import { parameterError } from '../errors.ts';
import { type ConfigChange, describeChange, readChange } from '../guests/config-change.ts';
import { applyChange, checkChangePrivileges, checkUnchanged } from '../guests/config-update.ts';
import { checkDriveAccess } from '../guests/drives.ts';
import { requireGuest, withGuestLock } from '../guests/guest-lock.ts';
import { requireRootForOption } from '../guests/privileges.ts';
import { checkSshKeys } from '../guests/ssh-keys.ts';
import type { StorageCall } from '../storage/storage-lock.ts';
import { type ApiCall, forkWorker, createRequestContext, waitForTask } from './call.ts';
import type { Endpoint } from './schema.ts';
import { findRule } from './validation.ts';

type Options = Endpoint['parameters'];

/** VM options that a request may delete even though the endpoint schema does not list them. */
const rootOnly: ReadonlySet<string> = new Set([
  'lock',
  'parent',
  'snaptime',
  'vmstate',
  'runningmachine',
  'runningcpu',
]);

/** Handles `PUT …/config`, which applies the change synchronously. */
export async function updateNow(call: ApiCall, options: Options): Promise<null> {
  const { guest, change } = prepare(call, options);
  const work = createRequestContext(call);
  await withLock(work, guest, async () => {
    checkUnchanged(guest, change);
    await applyChange(work, guest, change);
  });
  return null;
}

/** Handles `POST …/config`. Waits up to `background_delay` seconds for the update task to finish. */
export async function updateAsync(call: ApiCall, options: Options): Promise<string | null> {
  const { guest, change } = prepare(call, options);
  const upid = await forkUpdate(call, guest, change);
  const seconds = call.parameters.integer('background_delay');
  return waitForTask(call, upid, { seconds, prefix: `failed to update VM ${guest.vmid}: ` });
}

/** Starts a `qmconfig` task. Versions older than Proxmox VE 9.2 acquire the VM's file lock first. */
async function forkUpdate(call: ApiCall, guest: Guest, change: ConfigChange): Promise<string> {
  const task = { type: 'qmconfig', id: guest.vmid };
  const apply = async (inner: StorageCall): Promise<void> => {
    for (const line of describeChange(guest, call.parameters.entries())) inner.worker.log(line);
    await applyChange(inner, guest, change);
  };
  if (call.cluster.behaviourOn(call.node).configLockInTask) {
    return forkWorker(call, task, (inner) =>
      withLock(inner, guest, async () => {
        checkUnchanged(guest, change);
        await apply(inner);
      }),
    );
  }
  // The worker inherits the lock from the request.
  const forked = Promise.withResolvers<string>();
  const locked = withLock(createRequestContext(call), guest, async () => {
    checkUnchanged(guest, change);
    const upid = await forkWorker(call, task, apply);
    forked.resolve(upid);
    await call.cluster.tasks.find(upid)?.ended;
  });
  locked.catch((error: unknown) => forked.reject(error));
  return forked.promise;
}

function withLock(work: StorageCall, { vmid }: Guest, run: () => Promise<void>): Promise<void> {
  return withGuestLock(work, { type: 'qemu', vmid }, run);
}

function prepare(call: ApiCall, options: Options): { readonly guest: Guest; readonly change: ConfigChange } {
  const { cluster, identity, node, parameters } = call;
  const change = readChange(identity, parameters.entries());
  if (change.skipLock) requireRootForOption(identity, 'skiplock');
  checkSshKeys(change.set.get('sshkeys'));
  if (change.remove.includes('meta') && cluster.behaviourOn(node).keepsIdentity)
    throw parameterError({ delete: `option 'meta' is read-only` });
  checkRemoval(change, options);
  const guest = requireGuest(cluster, 'qemu', { node, vmid: parameters.requireInteger('vmid') });
  checkChangePrivileges(cluster, guest, change);
  checkDriveAccess({ cluster, identity, vmid: guest.vmid }, change.set);
  if (cluster.behaviourOn(call.node).configLockInTask) checkUnchanged(guest, change);
  return { guest, change };
}

/** Rejects deleting or reverting an option that is unknown or is set in the same request. */
function checkRemoval({ set, remove, revert }: ConfigChange, options: Options): void {
  for (const key of revert) {
    if (!findRule(options, key)) throw parameterError({ revert: `unknown option '${key}'` });
    if (set.has(key))
      throw parameterError({ delete: `you can't use '-${key}' and -revert ${key}' at the same time` });
  }
  for (const key of remove) {
    if (set.has(key)) {
      throw parameterError({ delete: `you can't use '-${key}' and -delete ${key}' at the same time` });
    }
    if (!findRule(options, key) && !rootOnly.has(key))
      throw parameterError({ delete: `unknown option '${key}'` });
  }
}
