import type { ProxmoxClient } from '../client.ts';
import { guestPath, type GuestAddress } from '../guests/address.ts';
import { buildPath, type CallOptions, type Parameters } from '../http/call.ts';
import { upidSchema } from '../tasks/upid.ts';

/** Parameters of a clone request. Proxmox applies its own default to each omitted parameter. */
export interface CloneParameters {
  newid: number;
  /** A VM's name or a container's host name. */
  name?: string;
  /** The clone's description. Defaults to the source's description. Tags are always inherited. */
  description?: string;
  /** Whether to create a full clone. Defaults to false for templates and true for other guests. */
  full?: boolean;
  /** The node to create the clone on. Fails with `TARGET_NEEDS_SHARED` if the source storage is local. */
  target?: string;
  /** Target storage. Applies only to full clones. */
  storage?: string;
  /** Target disk format. Applies only to VMs. */
  format?: 'raw' | 'qcow2' | 'vmdk';
  pool?: string;
  /** Bandwidth limit in KiB/s. */
  bwlimit?: number;
}

export interface MigrateParameters {
  target: string;
  /** Target storage for local volumes, or a mapping such as `a:b,c:d`. */
  targetStorage?: string;
  /** Bandwidth limit in KiB/s. */
  bwlimit?: number;
}

/**
 * Starts creating a VM with the given options, and returns the UPID. Import disks afterwards: if an import
 * during creation is killed, the VM keeps a lock that only root can clear.
 */
export function createVm(
  client: ProxmoxClient,
  { node, vmid }: Pick<GuestAddress, 'node' | 'vmid'>,
  { set, ...options }: CallOptions & { set: Parameters },
): Promise<string> {
  return startTask(client, buildPath('nodes', node, 'qemu'), { vmid, ...set }, options);
}

/** Starts copying an image volume to a new disk of a VM, and returns the UPID. Every call creates another disk. */
export function importDisk(
  client: ProxmoxClient,
  guest: GuestAddress,
  {
    drive,
    storage,
    volume,
    format,
    ...options
  }: CallOptions & { drive: string; storage: string; volume: string; format?: 'qcow2' },
): Promise<string> {
  const parameters = {
    [drive]: `${storage}:0,import-from=${volume},discard=on${format ? `,format=${format}` : ''}`,
  };
  return startTask(client, guestPath(guest, 'config'), parameters, options);
}

/** Starts growing a VM's disk to `gib` GiB, and returns the UPID. */
export function resizeDisk(
  client: ProxmoxClient,
  guest: GuestAddress,
  { drive, gib, ...options }: CallOptions & { drive: string; gib: number },
): Promise<string> {
  const parameters = { disk: drive, size: `${gib}G` };
  return client.call({
    method: 'PUT',
    path: guestPath(guest, 'resize'),
    parameters,
    schema: upidSchema,
    ...options,
  });
}

/** Starts cloning a guest on its current node. Returns the task's UPID, which contains the source VMID. */
export function cloneGuest(
  client: ProxmoxClient,
  guest: GuestAddress,
  { name, format, signal, timeoutMs, ...rest }: CloneParameters & CallOptions,
): Promise<string> {
  const kindParameters = guest.kind === 'qemu' ? { name, format } : { hostname: name };
  const parameters = { ...rest, ...kindParameters };
  return startTask(client, guestPath(guest, 'clone'), parameters, { signal, timeoutMs });
}

/** Starts a migration and returns its UPID. A stopped guest's local disks are moved with it. */
export function migrateGuest(
  client: ProxmoxClient,
  guest: GuestAddress,
  { target, targetStorage, bwlimit, ...options }: MigrateParameters & CallOptions,
): Promise<string> {
  const storageKey = guest.kind === 'qemu' ? 'targetstorage' : 'target-storage';
  const parameters = { target, bwlimit, [storageKey]: targetStorage };
  return startTask(client, guestPath(guest, 'migrate'), parameters, options);
}

/**
 * Starts converting a guest to a template. Returns the UPID, or null for a container, whose `vztemplate` task
 * must be looked up in the node's task list.
 */
export function convertToTemplate(
  client: ProxmoxClient,
  guest: GuestAddress,
  options?: CallOptions,
): Promise<string | null> {
  const path = guestPath(guest, 'template');
  return client.call({ method: 'POST', path, schema: upidSchema.nullable(), ...options });
}

/**
 * Starts deleting a guest and its disks, and returns the UPID. Must not be called while the cluster has no
 * quorum.
 */
export function deleteGuest(
  client: ProxmoxClient,
  guest: GuestAddress,
  options?: CallOptions,
): Promise<string> {
  return client.call({ method: 'DELETE', path: guestPath(guest), schema: upidSchema, ...options });
}

/** Starts a guest; returns the UPID. */
export function startGuest(
  client: ProxmoxClient,
  guest: GuestAddress,
  options?: CallOptions,
): Promise<string> {
  return startTask(client, guestPath(guest, 'status', 'start'), {}, options);
}

/** Requests a graceful shutdown; returns the UPID. The task fails if the guest is still on after `timeout` seconds. */
export function shutDownGuest(
  client: ProxmoxClient,
  guest: GuestAddress,
  { timeout, ...options }: CallOptions & { timeout?: number } = {},
): Promise<string> {
  return startTask(client, guestPath(guest, 'status', 'shutdown'), { timeout }, options);
}

/** Stops a guest without a graceful shutdown; returns the UPID. */
export function stopGuest(
  client: ProxmoxClient,
  guest: GuestAddress,
  options?: CallOptions,
): Promise<string> {
  return startTask(client, guestPath(guest, 'status', 'stop'), {}, options);
}

/** Creates a snapshot; returns the UPID. */
export function createSnapshot(
  client: ProxmoxClient,
  guest: GuestAddress,
  { snapname, ...options }: CallOptions & { snapname: string },
): Promise<string> {
  return startTask(client, guestPath(guest, 'snapshot'), { snapname }, options);
}

function startTask(client: ProxmoxClient, path: string, parameters: Parameters, options?: CallOptions) {
  return client.call({ method: 'POST', path, parameters, schema: upidSchema, ...options });
}

/** The address and credentials that the source node uses to reach the target cluster. */
export interface RemoteEndpoint {
  host: string;
  port: number;
  /** An API token for the target cluster, in the format `user@realm!tokenid=secret`. */
  token: string;
  /**
   * The SHA-256 fingerprint of the target's certificate, in colon-separated hexadecimal. If omitted, the
   * source node must trust the CA that issued the certificate.
   */
  fingerprint?: string;
}

export interface RemoteMigration {
  /** Lets the guest arrive although the target has one with its `uid`. A node whose guests have no `uid` rejects this. */
  allowNewUid?: boolean;
  endpoint: RemoteEndpoint;
  /** VMID in the target cluster. */
  vmid: number;
  /** Maps source storages to target storages, as in `a:b,c:d`. Must include the storage of every disk. */
  storage: string;
  /** Maps source bridges to target bridges. Required for all VMs, even those without a network device. */
  bridge?: string;
  /** Bandwidth limit in KiB/s. */
  bwlimit?: number;
}

/**
 * Migrates a stopped guest to another cluster and then deletes the source guest. Returns the source task's
 * UPID; the first line of its log names the target task.
 */
export function migrateToCluster(
  client: ProxmoxClient,
  guest: GuestAddress,
  { endpoint, vmid, storage, bridge, bwlimit, allowNewUid, ...options }: RemoteMigration & CallOptions,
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
      // Otherwise the source guest would remain locked permanently.
      delete: true,
      bwlimit,
      'allow-new-uid': allowNewUid || undefined,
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

/** Extracts the UPID of the task on the target cluster from the log of a cross-cluster migration. */
export function findTunnelTask(log: readonly string[]): string | undefined {
  return log.flatMap((line) => /started tunnel worker '(UPID:[^']+)'/.exec(line)?.[1] ?? [])[0];
}
