import { z } from 'zod';
import { changeDrive, formatDrive, listDrives } from '../engine/drives.ts';
import { type Guest, isTemplate } from '../engine/guests.ts';
import { describeVolume } from '../engine/volumes.ts';
import { serverError, parameterError } from '../errors.ts';
import { beginContainerClone, cloneContainer, type ContainerClone } from '../guests/clone-container.ts';
import { readChange } from '../guests/config-change.ts';
import { applyChange, checkChangePrivileges, checkUnchanged } from '../guests/config-update.ts';
import { checkDestruction, destroyGuest } from '../guests/destroy.ts';
import { guestSupports, supportsFeature } from '../guests/features.ts';
import { requireUnlocked, withGuestLock } from '../guests/guest-lock.ts';
import { injectVmidConflict } from '../guests/identity.ts';
import { checkTargetStorages } from '../guests/migration-volumes.ts';
import { checkMigrationTarget, describeOldTarget } from '../guests/old-nodes.ts';
import type { StorageCall } from '../storage/storage-lock.ts';
import { convertToBase } from '../storage/volumes.ts';
import {
  type ApiCall,
  createRequestContext,
  forkWorker,
  type Handlers,
  readCloneRequest,
  requireCallGuest,
} from './call.ts';
import { moveDisk, resize } from './disks.ts';
import { firewallHandlers } from './firewall.ts';
import { listContainerInterfaces } from './guest-interfaces.ts';
import { describeCurrent, describeLiveGuest, getGuestConfig, listGuests } from './guest-views.ts';
import { createContainer } from './lxc-create.ts';
import { forkMigration, readStorageMap } from './migration.ts';
import { powerHandlers } from './power.ts';
import type { Endpoint } from './schema.ts';
import { snapshotHandlers } from './snapshots.ts';

/** Creates the container handlers. `options` is the schema of the container configuration. */
export function createLxcHandlers(options: Endpoint['parameters']): Handlers {
  const base = '/nodes/{node}/lxc/{vmid}';
  return {
    'GET /nodes/{node}/lxc': (call) =>
      listGuests(call, 'lxc').map((guest) => describeLiveGuest(call.cluster, guest)),
    'POST /nodes/{node}/lxc': createContainer,
    [`GET ${base}/config`]: (call) => getGuestConfig(call, requireCallGuest(call, 'lxc'), options),
    [`PUT ${base}/config`]: update,
    [`GET ${base}/status/current`]: (call) => describeCurrent(call.cluster, requireCallGuest(call, 'lxc')),
    [`GET ${base}/feature`]: getFeature,
    [`POST ${base}/clone`]: clone,
    [`POST ${base}/template`]: convert,
    [`POST ${base}/move_volume`]: (call) => moveDisk(call, 'lxc'),
    [`PUT ${base}/resize`]: (call) => resize(call, 'lxc'),
    [`GET ${base}/migrate`]: precheck,
    [`POST ${base}/migrate`]: migrate,
    [`DELETE ${base}`]: destroy,
    'GET /nodes/{node}/lxc/{vmid}/interfaces': listContainerInterfaces,
    ...powerHandlers('lxc'),
    ...snapshotHandlers('lxc'),
    ...firewallHandlers('lxc'),
  };
}

async function update(call: ApiCall): Promise<null> {
  const change = readChange(call.identity, call.parameters.entries());
  if (change.remove.includes('meta') && call.cluster.behaviourOn(call.node).keepsIdentity)
    throw serverError(`unable to delete read-only option: 'meta'`);
  const guest = requireCallGuest(call, 'lxc');
  checkChangePrivileges(call.cluster, guest, change);
  const work = createRequestContext(call);
  await withGuestLock(work, { type: 'lxc', vmid: guest.vmid }, async () => {
    checkUnchanged(guest, change);
    await applyChange(work, guest, change);
  });
  return null;
}

function getFeature(call: ApiCall): object {
  const guest = requireCallGuest(call, 'lxc');
  const feature = z.enum(['snapshot', 'clone', 'copy']).parse(call.parameters.require('feature'));
  const snapshot = call.parameters.text('snapname');
  return { hasFeature: guestSupports(call.cluster, guest, { feature, snapshot }) ? 1 : 0 };
}

async function clone(call: ApiCall): Promise<string> {
  const { cluster, node, parameters } = call;
  const request: ContainerClone = { ...readCloneRequest(call), hostname: parameters.text('hostname') };
  injectVmidConflict(cluster, request.newid, node);
  const started = beginContainerClone(cluster, request);
  return forkWorker(call, { type: 'vzclone', id: request.vmid }, (work) =>
    cloneContainer(work, request, started),
  );
}

/** Converts a container to a template. Like Proxmox, returns null instead of the task's UPID. */
async function convert(call: ApiCall): Promise<null> {
  const { cluster } = call;
  const guest = requireCallGuest(call, 'lxc');
  requireUnlocked(guest);
  if (guest.snapshots.size > 0) throw serverError('unable to create template, because CT contains snapshots');
  if (isTemplate(guest)) throw serverError(`you can't convert a template to a template`);
  if (guest.running) throw serverError(`you can't convert a CT to template if the CT is running`);
  await forkWorker(call, { type: 'vztemplate', id: guest.vmid }, async (work) => {
    await convertVolumes(work, guest);
    cluster.guests.write(guest, ({ config }) => config.set('template', '1'));
    cluster.counts.conversions += 1;
  });
  return null;
}

async function convertVolumes(call: StorageCall, guest: Guest): Promise<void> {
  const { cluster, node } = call;
  const drives = listDrives(guest.config);
  const unsupported = drives.find((drive) => !supportsFeature(cluster, drive, { feature: 'template' }));
  if (unsupported) throw serverError(`Template feature is not available for '${unsupported.volume}'`);
  for (const drive of drives) {
    const volume = cluster.volumes.findById(drive.volume, node);
    if (!volume) throw serverError(`no such volume '${drive.volume}'`);
    const line = formatDrive(changeDrive(drive, describeVolume(await convertToBase(call, volume))));
    cluster.guests.write(guest, ({ config }) => config.set(drive.key, line));
  }
}

function precheck(call: ApiCall): object {
  const guest = requireCallGuest(call, 'lxc');
  const others = [...call.cluster.nodes.keys()].filter((name) => name !== call.node);
  const refused = new Map(
    others.flatMap((name) => {
      const reason = describeOldTarget(call.cluster, guest, name);
      return reason ? [[name, reason] as const] : [];
    }),
  );
  return {
    running: guest.running ? 1 : 0,
    'allowed-nodes': others.filter((name) => !refused.has(name)),
    'not-allowed-nodes': Object.fromEntries(refused),
  };
}

async function migrate(call: ApiCall): Promise<string> {
  const { cluster, node, parameters } = call;
  const target = parameters.require('target');
  if (target === node || target === 'localhost') throw parameterError({ target: 'target is local node.' });
  cluster.requireQuorum(node);
  cluster.requireNode(target);
  const guest = requireCallGuest(call, 'lxc');
  checkMigrationTarget(cluster, guest, target);
  requireUnlocked(guest);
  if (guest.running && !parameters.flag('restart')) {
    throw serverError(`can't migrate running container without --online or --restart`);
  }
  const map = readStorageMap(call, guest);
  checkTargetStorages(cluster, guest, { target, map });
  return forkMigration(call, { guest, target, map });
}

/** Starts a task that destroys a container. A locked container is rejected before the task starts. */
async function destroy(call: ApiCall): Promise<string> {
  const guest = requireCallGuest(call, 'lxc');
  const options = {
    purge: call.parameters.flag('purge') ?? false,
    unreferenced: call.parameters.flag('destroy-unreferenced-disks') ?? false,
  };
  checkDestruction(guest, options);
  if (guest.running && !call.parameters.flag('force')) {
    throw serverError(`unable to destroy CT ${guest.vmid} - container is running`);
  }
  return forkWorker(call, { type: 'vzdestroy', id: guest.vmid }, (work) =>
    destroyGuest(work, guest, options),
  );
}
