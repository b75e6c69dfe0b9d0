import { describeError } from '../../lib/hub-error.ts';
import { isDriveKey, parseDrive } from '../engine/drives.ts';
import type { Guest } from '../engine/guests.ts';
import { serverError, permissionError, WorkerKilled } from '../errors.ts';
import { composeBootOrder, normaliseTags } from '../guests/config-update.ts';
import { removeGuest } from '../guests/destroy.ts';
import { attachDrive, checkDriveAccess } from '../guests/drives.ts';
import { withGuestLock } from '../guests/guest-lock.ts';
import { renewMac } from '../guests/identity.ts';
import { runGuest } from '../guests/power.ts';
import {
  checkDevicePrivileges,
  checkSerialPrivileges,
  checkVmOptions,
  isRootUser,
  requireBridges,
  requirePrivilege,
} from '../guests/privileges.ts';
import { checkSshKeys } from '../guests/ssh-keys.ts';
import { explainForbidden, explainTaken, reserveVmid } from '../guests/vmids.ts';
import { cleanUp } from '../storage/allocation.ts';
import type { StorageCall } from '../storage/storage-lock.ts';
import { type ApiCall, forkWorker } from './call.ts';
import { restoreVm } from './qemu-restore.ts';

const control = new Set([
  'node',
  'vmid',
  'pool',
  'storage',
  'start',
  'archive',
  'unique',
  'bwlimit',
  'force',
  'skiplock',
  'allow-identity-mismatch',
]);

/** Handles `POST /nodes/{node}/qemu`, which creates a VM and its disks. */
export async function createVm(call: ApiCall): Promise<string> {
  const { cluster, identity, parameters } = call;
  const vmid = parameters.requireInteger('vmid');
  const pool = parameters.text('pool');
  const options = new Map(parameters.entries().filter(([key]) => !control.has(key)));
  checkSshKeys(options.get('sshkeys'));
  cluster.requireQuorum(call.node);
  if (pool !== undefined && !cluster.pools.has(pool)) throw permissionError(`pool '${pool}' does not exist`);
  checkAllocation(call, vmid);
  checkDriveAccess({ cluster, identity, vmid, pool }, options);
  checkOptionPrivileges(call, options);
  requireBridges(cluster, identity, options);
  if (parameters.has('archive')) return restoreVm(call);
  const { enforcesVmids } = cluster.behaviourOn(call.node);
  const prefix = `unable to create VM ${vmid} - `;
  const taken = explainTaken(cluster, vmid);
  if (taken !== undefined) throw serverError(enforcesVmids ? taken : `${prefix}${taken}`);
  const forbidden = explainForbidden(cluster, { vmid, node: call.node });
  if (forbidden !== undefined) throw serverError(`${prefix}${forbidden}`);
  return forkWorker(call, { type: 'qmcreate', id: vmid }, async (work) => {
    // Proxmox VE 9 checks tags in the task, where privileges on the pool do not apply yet.
    const checksTags = cluster.behaviourOn(call.node).major >= 9 && options.has('tags');
    if (checksTags && !cluster.permissions.has(identity, `/vms/${vmid}`, 'VM.Config.Options'))
      throw serverError(
        `unable to create VM ${vmid} - 403 Permission check failed (/vms/${vmid}, VM.Config.Options)`,
      );
    await run(work, { vmid, options, pool, start: parameters.flag('start') ?? false });
  });
}

/** Checks the privileges for each option. Privileges on the target pool apply to the new VM. */
function checkOptionPrivileges(
  { cluster, identity, node, parameters }: ApiCall,
  options: ReadonlyMap<string, string>,
): void {
  if (isRootUser(identity)) return;
  const pool = parameters.text('pool');
  const access = { cluster, identity, vmid: parameters.requireInteger('vmid'), pool };
  checkVmOptions(access, [...options.keys()], node);
  for (const [key, value] of options) {
    if (/^serial\d+$/.test(key)) checkSerialPrivileges(access, { key, values: [value], verb: 'set' });
    checkDevicePrivileges(access, key, value);
  }
}

function checkAllocation({ cluster, identity, parameters }: ApiCall, vmid: number): void {
  const [storage, pool] = [parameters.text('storage'), parameters.text('pool')];
  if (storage !== undefined)
    requirePrivilege(cluster, identity, `/storage/${storage}`, 'Datastore.AllocateSpace');
  const paths = [`/vms/${vmid}`, ...(pool === undefined ? [] : [`/pool/${pool}`])];
  if (!paths.some((path) => cluster.permissions.has(identity, path, 'VM.Allocate'))) throw permissionError();
}

interface Creation {
  readonly vmid: number;
  readonly options: ReadonlyMap<string, string>;
  readonly pool: string | undefined;
  readonly start: boolean;
}

async function run(call: StorageCall, { vmid, options, pool, start }: Creation): Promise<void> {
  const { cluster, node } = call;
  await withGuestLock(call, { type: 'qemu', vmid }, async () => {
    if (cluster.guests.get(vmid))
      throw serverError(`unable to create VM ${vmid}: config file already exists`);
    const guest = reserveVmid(cluster, { vmid, type: 'qemu', node });
    const existing = new Set(cluster.volumes.list());
    try {
      cluster.guests.replaceConfig(guest, await composeConfig(call, guest, options));
    } catch (error) {
      if (error instanceof WorkerKilled) throw error;
      // Proxmox frees only the volumes that this task allocated.
      await cleanUp(
        call,
        cluster.volumes.list().filter((volume) => volume.vmid === vmid && !existing.has(volume)),
      );
      removeGuest(cluster, guest);
      throw serverError(`unable to create VM ${vmid} - ${describeError(error)}`);
    }
    if (pool !== undefined) cluster.pools.get(pool)?.guests.add(vmid);
    if (!start) return;
    call.worker.log('Execute autostart');
    void runGuest(cluster, guest);
  });
}

async function composeConfig(
  call: StorageCall,
  guest: Guest,
  options: ReadonlyMap<string, string>,
): Promise<Map<string, string>> {
  const { cluster } = call;
  const config = new Map<string, string>();
  for (const [key, value] of [...options].toSorted(([left], [right]) => (left < right ? -1 : 1))) {
    if (isDriveKey(key))
      config.set(key, await attachDrive(call, { ...guest, config }, parseDrive(key, value)));
    else if (/^net\d+$/.test(key)) config.set(key, renewMac(cluster, 'qemu', value, true));
    else if (key === 'tags' && cluster.behaviourOn(call.node).sortsNewTags)
      config.set(key, normaliseTags(cluster, value));
    else config.set(key, value);
  }
  if (!config.has('boot')) config.set('boot', composeBootOrder(config));
  if (!config.has('smbios1')) config.set('smbios1', `uuid=${cluster.randomUuid()}`);
  if (!config.has('vmgenid')) config.set('vmgenid', cluster.randomUuid());
  config.set(
    'meta',
    `creation-qemu=${cluster.world.qemu ?? cluster.behaviourOn(call.node).qemu},ctime=${cluster.nowSeconds()}`,
  );
  return config;
}
