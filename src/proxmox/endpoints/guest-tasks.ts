import type { ProxmoxClient } from '../client.ts';
import { guestPath, type GuestAddress } from '../guests/address.ts';
import type { Call, CallOptions, Parameters } from '../http/call.ts';
import { upidSchema } from '../tasks/upid.ts';

/** How a clone is to be made. Undefined parameters are not sent, so the server's defaults hold. */
export interface CloneParameters {
  newid: number;
  /** A VM's name or a container's host name. */
  name?: string;
  /** Replaces the source's; without it the source's is inherited, like its tags. */
  description?: string;
  /** A full copy. Without it templates are linked and others copied. */
  full?: boolean;
  /** Other node; only when every storage of the source is shared (TARGET_NEEDS_SHARED otherwise). */
  target?: string;
  /** With full clones only. */
  storage?: string;
  /** Of VMs only. */
  format?: 'raw' | 'qcow2' | 'vmdk';
  pool?: string;
  snapname?: string;
  /** KiB/s. */
  bwlimit?: number;
}

export interface MigrateParameters {
  target: string;
  /** Storage, or map `a:b,c:d`, for the local volumes on the other node. */
  targetStorage?: string;
  /** KiB/s. */
  bwlimit?: number;
  online?: boolean;
  withLocalDisks?: boolean;
  /** Containers that run are stopped and started again. */
  restart?: boolean;
}

/** Starts a clone on the node that owns the source; returns the UPID (its id is the source's vmid). */
export function cloneGuest(
  client: ProxmoxClient,
  guest: GuestAddress,
  { name, format, signal, timeoutMs, ...rest }: CloneParameters & CallOptions,
): Promise<string> {
  const ofKind = guest.kind === 'qemu' ? { name, format } : { hostname: name };
  const parameters = { ...rest, ...ofKind };
  return client.call(start(guestPath(guest, 'clone'), parameters, { signal, timeoutMs }));
}

/** Starts a migration; returns the UPID. A stopped guest's local disks are copied along. */
export function migrateGuest(
  client: ProxmoxClient,
  guest: GuestAddress,
  migration: MigrateParameters & CallOptions,
): Promise<string> {
  const { target, targetStorage, bwlimit, online, withLocalDisks, restart, signal, timeoutMs } = migration;
  const ofKind: Parameters =
    guest.kind === 'qemu'
      ? { targetstorage: targetStorage, 'with-local-disks': withLocalDisks }
      : { 'target-storage': targetStorage, restart };
  const parameters = { target, bwlimit, online, ...ofKind };
  return client.call(start(guestPath(guest, 'migrate'), parameters, { signal, timeoutMs }));
}

/**
 * Starts the conversion to a template. Returns the UPID, or null for a container: its worker can only be found in the
 * node's tasks (`vztemplate`). `disk` repairs a conversion that stopped half way.
 */
export function convertToTemplate(
  client: ProxmoxClient,
  guest: GuestAddress,
  { disk, ...options }: CallOptions & { disk?: string } = {},
): Promise<string | null> {
  const path = guestPath(guest, 'template');
  return client.call({
    method: 'POST',
    path,
    parameters: { disk },
    schema: upidSchema.nullable(),
    ...options,
  });
}

/** Starts the deletion of a guest and its disks; returns the UPID. Never while the cluster has no quorum. */
export function deleteGuest(
  client: ProxmoxClient,
  guest: GuestAddress,
  { purge, destroyUnreferencedDisks, ...options }: CallOptions & DeleteParameters = {},
): Promise<string> {
  const parameters = { purge, 'destroy-unreferenced-disks': destroyUnreferencedDisks };
  return client.call({
    method: 'DELETE',
    path: guestPath(guest),
    parameters,
    schema: upidSchema,
    ...options,
  });
}

export interface DeleteParameters {
  /** Also from backup jobs, replication jobs and HA. */
  purge?: boolean;
  /** Searches every storage for volumes with this vmid; slow. */
  destroyUnreferencedDisks?: boolean;
}

/** Starts a guest; returns the UPID. */
export function startGuest(
  client: ProxmoxClient,
  guest: GuestAddress,
  options?: CallOptions,
): Promise<string> {
  return client.call(start(guestPath(guest, 'status', 'start'), {}, options));
}

/** Stops a guest the hard way; returns the UPID. */
export function stopGuest(
  client: ProxmoxClient,
  guest: GuestAddress,
  options?: CallOptions,
): Promise<string> {
  return client.call(start(guestPath(guest, 'status', 'stop'), {}, options));
}

/** Makes a snapshot; returns the UPID. */
export function createSnapshot(
  client: ProxmoxClient,
  guest: GuestAddress,
  { snapname, description, ...options }: CallOptions & { snapname: string; description?: string },
): Promise<string> {
  return client.call(start(guestPath(guest, 'snapshot'), { snapname, description }, options));
}

function start(path: string, parameters: Parameters, options?: CallOptions): Call<string> {
  return { method: 'POST', path, parameters, schema: upidSchema, ...options };
}

/** Where the source's node finds the other cluster, and how it gets in. */
export interface RemoteEndpoint {
  host: string;
  port: number;
  /** `user@realm!tokenid=secret`; passwords are not taken. */
  token: string;
  /** SHA-256 of its certificate, with colons; without it the node must trust the authority that signed it. */
  fingerprint?: string;
}

export interface RemoteMigration {
  endpoint: RemoteEndpoint;
  /** The guest's id there. */
  vmid: number;
  /** Map `a:b,c:d` of storages; every one that a disk lies on must be named. */
  storage: string;
  /** The same of bridges; VMs need one even where they have no card. */
  bridge?: string;
  /** KiB/s. */
  bwlimit?: number;
}

/**
 * Sends a stopped guest to another cluster, and removes it here once it is there. Returns the UPID here; the task there
 * is named in the first line of its log.
 */
export function migrateToCluster(
  client: ProxmoxClient,
  guest: GuestAddress,
  { endpoint, vmid, storage, bridge, bwlimit, ...options }: RemoteMigration & CallOptions,
): Promise<string> {
  const { token } = endpoint;
  return client.call({
    method: 'POST',
    path: guestPath(guest, 'remote_migrate'),
    parameters: {
      'target-endpoint': formatRemote(endpoint),
      'target-vmid': vmid,
      'target-storage': storage,
      'target-bridge': bridge,
      // Kept, it would stay locked for ever.
      delete: true,
      bwlimit,
    },
    secrets: [token, token.slice(token.indexOf('=') + 1)],
    schema: upidSchema,
    ...options,
  });
}

function formatRemote({ host, port, token, fingerprint }: RemoteEndpoint): string {
  const parts = [`host=${host}`, `port=${port}`, `apitoken=PVEAPIToken=${token}`];
  return [...parts, ...(fingerprint ? [`fingerprint=${fingerprint}`] : [])].join(',');
}

/** The task at the other end, where a log of the sending one names it. Pure. */
export function findTunnelTask(log: readonly string[]): string | undefined {
  return log.flatMap((line) => /started tunnel worker '(UPID:[^']+)'/.exec(line)?.[1] ?? [])[0];
}
