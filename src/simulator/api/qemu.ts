import { z } from 'zod';
import { digestGuest } from '../engine/guests.ts';
import { serverError } from '../errors.ts';
import { type CloneRequest, planClone } from '../guests/clone-plan.ts';
import { cloneVm } from '../guests/clone-vm.ts';
import { checkConversion, convertVm } from '../guests/conversion.ts';
import { checkDestruction, destroyGuest } from '../guests/destroy.ts';
import { guestSupports, listSharedNodes } from '../guests/features.ts';
import { requireVm } from '../guests/guest-lock.ts';
import { injectVmidConflict } from '../guests/identity.ts';
import { isTooOld } from '../guests/old-nodes.ts';
import { requireRootForOption } from '../guests/privileges.ts';
import { type ApiCall, forkWorker, type Handlers, readCloneRequest, requireCallGuest } from './call.ts';
import { dumpCloudinit } from './cloudinit.ts';
import { moveDisk, resize } from './disks.ts';
import { firewallHandlers } from './firewall.ts';
import { listAgentInterfaces } from './guest-interfaces.ts';
import {
  describeCurrent,
  describeLiveGuest,
  getGuestConfig,
  listGuests,
  serializeConfig,
} from './guest-views.ts';
import { migrateVm, precheckMigration } from './migration.ts';
import { powerHandlers, rebootVm } from './power.ts';
import { updateAsync, updateNow } from './qemu-config.ts';
import { createVm } from './qemu-create.ts';
import type { Endpoint } from './schema.ts';
import { snapshotHandlers } from './snapshots.ts';

/** Creates the VM handlers. `options` is the schema of the VM configuration. */
export function createQemuHandlers(options: Endpoint['parameters']): Handlers {
  const base = '/nodes/{node}/qemu/{vmid}';
  return {
    'GET /nodes/{node}/qemu': listVms,
    'POST /nodes/{node}/qemu': createVm,
    [`DELETE ${base}`]: destroyVm,
    [`GET ${base}/config`]: (call) => getGuestConfig(call, requireCallGuest(call, 'qemu'), options),
    [`GET ${base}/pending`]: (call) => listPending(call, options),
    [`PUT ${base}/config`]: (call) => updateNow(call, options),
    [`POST ${base}/config`]: (call) => updateAsync(call, options),
    [`GET ${base}/status/current`]: (call) => describeCurrent(call.cluster, requireCallGuest(call, 'qemu')),
    [`GET ${base}/cloudinit/dump`]: dumpCloudinit,
    [`GET ${base}/feature`]: getFeature,
    [`POST ${base}/clone`]: clone,
    [`POST ${base}/template`]: convert,
    [`POST ${base}/move_disk`]: (call) => moveDisk(call, 'qemu'),
    [`PUT ${base}/resize`]: (call) => resize(call, 'qemu'),
    [`GET ${base}/migrate`]: precheckMigration,
    [`POST ${base}/migrate`]: migrateVm,
    'GET /nodes/{node}/qemu/{vmid}/agent/network-get-interfaces': listAgentInterfaces,
    [`POST ${base}/status/reboot`]: rebootVm,
    ...powerHandlers('qemu'),
    ...snapshotHandlers('qemu'),
    ...firewallHandlers('qemu'),
  };
}

/** Lists the node's VMs. With `full`, each row includes the QEMU monitor status. */
function listVms(call: ApiCall): object[] {
  const isFull = call.parameters.flag('full') ?? false;
  return listGuests(call, 'qemu').map((guest) => ({
    ...describeLiveGuest(call.cluster, guest),
    ...(isFull ? { qmpstatus: guest.running ? 'running' : 'stopped' } : {}),
  }));
}

/** Lists each option with its current value and any change that is pending until the VM stops. */
function listPending(call: ApiCall, options: Endpoint['parameters']): object[] {
  const guest = requireCallGuest(call, 'qemu');
  const now: Record<string, unknown> = {
    ...serializeConfig(call.cluster, guest.config, options),
    digest: digestGuest(guest),
  };
  const waiting = [...guest.pending].filter((entry): entry is [string, string] => entry[1] !== undefined);
  const later = serializeConfig(call.cluster, new Map(waiting), options);
  return [...new Set([...Object.keys(now), ...Object.keys(later)])].map((key) => ({
    key,
    ...(key in now ? { value: now[key] } : {}),
    ...(key in later ? { pending: later[key] } : {}),
    ...(guest.pending.has(key) && !(key in later) ? { delete: 1 } : {}),
  }));
}

function getFeature(call: ApiCall): object {
  const { cluster, node, parameters } = call;
  const guest = requireVm(cluster, { node, vmid: parameters.requireInteger('vmid') });
  const snapshot = call.parameters.text('snapname');
  if (snapshot !== undefined && !guest.snapshots.has(snapshot))
    throw serverError(`snapshot '${snapshot}' does not exist`);
  const feature = z.enum(['snapshot', 'clone', 'copy']).parse(call.parameters.require('feature'));
  const nodes = listSharedNodes(cluster, guest).filter(
    (other) => feature === 'snapshot' || !isTooOld(cluster, node, other),
  );
  return { hasFeature: guestSupports(call.cluster, guest, { feature, snapshot }) ? 1 : 0, nodes };
}

async function clone(call: ApiCall): Promise<string> {
  const { cluster, node, parameters } = call;
  const request: CloneRequest = {
    ...readCloneRequest(call),
    name: parameters.text('name'),
    format: parameters.text('format'),
  };
  injectVmidConflict(cluster, request.newid, node);
  const wasRunning = requireVm(cluster, request).running;
  planClone(cluster, request, wasRunning);
  return forkWorker(call, { type: 'qmclone', id: request.vmid }, (work) =>
    cloneVm(work, request, wasRunning),
  );
}

async function convert(call: ApiCall): Promise<string> {
  const guest = requireCallGuest(call, 'qemu');
  const disk = call.parameters.text('disk');
  checkConversion(guest, disk);
  return forkWorker(call, { type: 'qmtemplate', id: guest.vmid }, (work) => convertVm(work, guest, disk));
}

async function destroyVm(call: ApiCall): Promise<string> {
  const { parameters } = call;
  if (parameters.flag('skiplock')) requireRootForOption(call.identity, 'skiplock');
  const guest = requireCallGuest(call, 'qemu');
  const options = {
    purge: parameters.flag('purge') ?? false,
    unreferenced: parameters.flag('destroy-unreferenced-disks') ?? false,
    skipLock: parameters.flag('skiplock') ?? false,
  };
  checkDestruction(guest, options);
  return forkWorker(call, { type: 'qmdestroy', id: guest.vmid }, (work) =>
    destroyGuest(work, guest, options),
  );
}
