import { type GuestType, isTemplate } from '../engine/guests.ts';
import { ApiError, parameterError, serverError } from '../errors.ts';
import { beginMove, moveTaskTypes } from '../guests/disk-move.ts';
import { resizeDisk } from '../guests/drives.ts';
import { requirePrivilege } from '../guests/privileges.ts';
import { type ApiCall, createRequestContext, forkWorker, requireCallGuest } from './call.ts';

/** Enlarges a disk. Returns the task's UPID, or null for a VM on Proxmox VE 7, which starts no task. */
export async function resize(call: ApiCall, type: GuestType): Promise<string | null> {
  const { cluster, parameters } = call;
  const guest = requireCallGuest(call, type);
  const request = {
    disk: parameters.require('disk'),
    size: parameters.require('size'),
    digest: parameters.text('digest'),
    identity: call.identity,
  };
  if (type === 'lxc' || cluster.behaviourOn(call.node).major >= 8) {
    return forkWorker(call, { type: 'resize', id: guest.vmid }, (work) => resizeDisk(work, guest, request));
  }
  await resizeDisk(createRequestContext(call), guest, request);
  return null;
}

/** Handles a VM's `move_disk` and a container's `move_volume`. Giving a disk to another guest is not simulated. */
export async function moveDisk(call: ApiCall, type: GuestType): Promise<string> {
  const { cluster, identity, parameters } = call;
  const guest = requireCallGuest(call, type);
  if (parameters.has('target-vmid')) {
    if (isTemplate(guest)) throw serverError(`Can't move disks from or to template VMs`);
    throw new ApiError(501, `The simulator does not implement 'target-vmid'`);
  }
  const storage = parameters.text('storage');
  if (storage === undefined) {
    const message = `both 'storage' and 'target-vmid' missing, either needs to be set`;
    throw parameterError({ storage: message, 'target-vmid': message });
  }
  requirePrivilege(cluster, identity, `/storage/${storage}`, 'Datastore.AllocateSpace');
  const run = beginMove(cluster, {
    guest,
    disk: parameters.require(type === 'qemu' ? 'disk' : 'volume'),
    storage,
    deleteSource: parameters.flag('delete') ?? false,
    format: parameters.text('format'),
    digest: parameters.text('digest'),
    bwlimit: parameters.integer('bwlimit'),
  });
  return forkWorker(call, { type: moveTaskTypes[type], id: guest.vmid }, run);
}
