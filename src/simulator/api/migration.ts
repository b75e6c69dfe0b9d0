import type { Cluster } from '../engine/cluster.ts';
import { isCdrom, isCloudinit, listConfigVolumes, parseVolumeId } from '../engine/drives.ts';
import type { Guest } from '../engine/guests.ts';
import { isHaManaged } from '../engine/high-availability.ts';
import { parseIdMap, type IdMap } from '../engine/id-map.ts';
import { serverError, parameterError } from '../errors.ts';
import { requireGuest, requireUnlocked } from '../guests/guest-lock.ts';
import { requestLater } from '../guests/ha-requests.ts';
import { listLocalResources, listMissingMappings, type LocalResources } from '../guests/host-devices.ts';
import { checkTargetStorages } from '../guests/migration-volumes.ts';
import { migrateGuest, type Migration } from '../guests/migration.ts';
import { checkMigrationTarget, describeOldTarget } from '../guests/old-nodes.ts';
import { requireRootForOption, requirePrivilege } from '../guests/privileges.ts';
import { isUsable } from '../storage/access.ts';
import type { StorageCall } from '../storage/storage-lock.ts';
import { type ApiCall, forkWorker } from './call.ts';

/** Handles `POST …/qemu/{vmid}/migrate`. */
export async function migrateVm(call: ApiCall): Promise<string> {
  const { cluster, identity, node, parameters } = call;
  const target = parameters.require('target');
  if (target === node) throw parameterError({ target: 'target is local node.' });
  cluster.requireQuorum(node);
  cluster.requireNode(target);
  for (const option of ['force', 'migration_type', 'migration_network']) {
    if ((parameters.text(option) ?? '0') !== '0') requireRootForOption(identity, option);
  }
  const guest = requireGuest(cluster, 'qemu', { node, vmid: parameters.requireInteger('vmid') });
  checkMigrationTarget(cluster, guest, target);
  requireUnlocked(guest);
  if (guest.running && !parameters.flag('online'))
    throw serverError(`can't migrate running VM without --online`);
  const map = readStorageMap(call, guest);
  checkTargetStorages(cluster, guest, { target, map });
  const withLocalDisks = parameters.flag('with-local-disks');
  return forkMigration(call, { guest, target, map, force: parameters.flag('force'), withLocalDisks });
}

/** Starts a migration task. For an HA-managed guest, the task only submits a request to the HA manager. */
export function forkMigration(call: ApiCall, migration: Migration): Promise<string> {
  const { guest, target } = migration;
  const type = guest.type === 'qemu' ? 'qmigrate' : 'vzmigrate';
  const run = (work: StorageCall): Promise<void> => migrateGuest(work, migration);
  if (!isHaManaged(guest)) return forkWorker(call, { type, id: guest.vmid }, run);
  return forkWorker(call, { type: 'hamigrate', id: guest.vmid }, async ({ worker }) => {
    const kind = guest.type === 'qemu' ? 'VM' : 'CT';
    worker.log(`Requesting HA migration for ${kind} ${guest.vmid} to node ${target}`);
    requestLater(call.cluster, guest, { type, run });
  });
}

/** Parses a migration's storage mapping and checks that the caller may use the target storages. */
export function readStorageMap({ cluster, identity, parameters }: ApiCall, guest: Guest): IdMap {
  const text = parameters.text('targetstorage') ?? parameters.text('target-storage');
  const map = parseIdMap(text ?? '', 'targetstorage');
  if (text === undefined) return map;
  if (!map.isIdentity) requirePrivilege(cluster, identity, `/vms/${guest.vmid}`, 'VM.Config.Disk');
  const targets = [...map.pairs.values(), ...(map.fallback === undefined ? [] : [map.fallback])];
  for (const storage of targets)
    requirePrivilege(cluster, identity, `/storage/${storage}`, 'Datastore.AllocateSpace');
  return map;
}

/** Handles `GET …/qemu/{vmid}/migrate`, which checks the configuration for blockers to migration. */
export function precheckMigration({ cluster, node, parameters }: ApiCall): object {
  cluster.requireQuorum(node);
  const guest = requireGuest(cluster, 'qemu', { node, vmid: parameters.requireInteger('vmid') });
  requireUnlocked(guest);
  // Proxmox reports all nodes, regardless of the requested target.
  const others = [...cluster.nodes.keys()].filter((name) => name !== node);
  const checked = new Map(others.map((name) => [name, describeBlockers(cluster, guest, name)]));
  const { local, mapped } = listLocalResources(guest.config, guest.running);
  const isOld = cluster.behaviourOn(node).major < 8;
  return {
    running: guest.running ? 1 : 0,
    local_disks: listLocalDisks(cluster, guest),
    local_resources: local,
    ...(isOld ? {} : describeMapped(mapped)),
    ...(cluster.behaviourOn(node).major < 9 ? {} : { 'has-dbus-vmstate': 1 }),
    ...(isOld && guest.running ? {} : describeNodes(checked)),
  };
}

function describeMapped(mapped: LocalResources['mapped']): object {
  return {
    'mapped-resources': mapped.map(({ key }) => key),
    'mapped-resource-info': Object.fromEntries(mapped.map(({ key, name }) => [key, { name }])),
  };
}

function describeNodes(checked: ReadonlyMap<string, object>): object {
  const isAllowed = (blockers: object): boolean => Object.keys(blockers).length === 0;
  return {
    allowed_nodes: [...checked].filter(([, blockers]) => isAllowed(blockers)).map(([name]) => name),
    not_allowed_nodes: Object.fromEntries(checked),
  };
}

/** Returns the guest's storages and mapped devices that are not configured on the given node. */
function describeBlockers(cluster: Cluster, guest: Guest, node: string): object {
  const storages = listUnavailable(cluster, guest, node);
  const devices = listMissingMappings(cluster, guest.config, node);
  return {
    ...(storages.length > 0 ? { unavailable_storages: storages } : {}),
    ...(devices.length > 0 ? { 'unavailable-resources': devices } : {}),
    ...describeOldTarget(cluster, guest, node),
  };
}

function listUnavailable(cluster: Cluster, guest: Guest, node: string): string[] {
  const used = new Set(
    listConfigVolumes(guest.config).flatMap((drive) => parseVolumeId(drive.volume)?.storage ?? []),
  );
  return [...used].filter((id) => {
    const storage = cluster.storages.get(id);
    return !storage || !isUsable(storage, node);
  });
}

function listLocalDisks(cluster: Cluster, guest: Guest): object[] {
  return listConfigVolumes(guest.config).flatMap((drive) => {
    const id = parseVolumeId(drive.volume);
    if (!id || cluster.storages.get(id.storage)?.shared) return [];
    const isUnused = drive.key.startsWith('unused');
    return [
      {
        cdrom: isCdrom(drive) ? 1 : 0,
        drivename: drive.key,
        is_attached: isUnused ? 0 : 1,
        ...(cluster.behaviourOn(guest.node).logsCloneIds && { is_cloudinit: isCloudinit(drive) ? 1 : 0 }),
        is_tpmstate: drive.key === 'tpmstate0' ? 1 : 0,
        is_unused: isUnused ? 1 : 0,
        is_vmstate: 0,
        replicate: 1,
        shared: 0,
        size: cluster.volumes.find(id.storage, id.name, guest.node)?.size ?? 0,
        volid: drive.volume,
      },
    ];
  });
}
