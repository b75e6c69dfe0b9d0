/**
 * A world describes the initial or saved state of a simulator. Sizes are in bytes (or strings such as `10G`),
 * times in epoch seconds and rates in bytes per second.
 */
import { readFile } from 'node:fs/promises';
import { parse } from 'yaml';
import { z } from 'zod';
import { isProxmoxUser } from '../../domain/account.ts';
import { describeError } from '../../lib/hub-error.ts';
import { locatePackageFile } from '../../lib/package-files.ts';
import { ControlError } from '../errors.ts';
import { datacenterFirewallSchema, firewallSchema } from './firewall.ts';

const factors = { '': 1, K: 1024, M: 1024 ** 2, G: 1024 ** 3, T: 1024 ** 4 } as const;
const pattern = /^(\d+(?:\.\d+)?)([KMGT]?)$/;

/** Parses a size such as `10G`, `512M` or `4096` into bytes. Returns undefined if it is invalid. */
export function parseSize(text: string): number | undefined {
  const match = pattern.exec(text.trim());
  if (!match) return undefined;
  const unit = z.enum(['', 'K', 'M', 'G', 'T']).parse(match[2]);
  return Math.round(Number(match[1]) * factors[unit]);
}

/** Formats a byte count in Proxmox notation, such as `10G`, using the largest exact unit. */
export function formatSize(bytes: number): string {
  for (const unit of ['T', 'G', 'M', 'K'] as const) {
    if (bytes >= factors[unit] && bytes % factors[unit] === 0) return `${bytes / factors[unit]}${unit}`;
  }
  return String(bytes);
}

/** A size, given as an integer number of bytes or a string such as `10G`. */
export const bytesSchema = z.union([z.int().nonnegative(), z.string()]).transform((value, context) => {
  const bytes = typeof value === 'number' ? value : parseSize(value);
  if (bytes !== undefined) return bytes;
  context.addIssue({
    code: 'custom',
    message: `'${value}' is not a valid size. Use a number of bytes or a number with a K, M, G or T suffix.`,
  });
  return z.NEVER;
});

const vmidSchema = z.int().min(100).max(999_999_999);
const nameSchema = z.string().regex(/^[A-Za-z0-9][A-Za-z0-9.-]*$/);

/** The version of a cluster whose world names none. */
export const defaultVersion = '9.3.1';

/** The Proxmox VE version to simulate, such as `7.4-17`, `8.4.21` or `9.3.1`. */
export const versionSchema = z.string().regex(/^[789]\.\d+([.-]\d+)?$/);

export const nodeSchema = z.object({
  name: nameSchema,
  /** The Corosync node ID. Defaults to the node's 1-based position in the cluster's node list. */
  id: z.int().positive().optional(),
  /** The node's Proxmox VE version. Defaults to the cluster's. */
  version: versionSchema.optional(),
  /** The IP address reported by the API. */
  ip: z.string().default('10.0.0.1'),
  /** The loopback address on which this node serves the API. Defaults to the cluster's address. */
  host: z.string().optional(),
  /** The node's SHA-256 certificate fingerprint when the simulator runs without an HTTPS server. */
  fingerprint: z.string().optional(),
  cpus: z.int().positive().default(8),
  memory: bytesSchema.default(32 * 1024 ** 3),
  rootfs: z
    .object({ total: bytesSchema, used: bytesSchema })
    .default({ total: 100 * 1024 ** 3, used: 10 * 1024 ** 3 }),
  /** Whether the node is initially powered on. */
  online: z.boolean().default(true),
  /** The network bandwidth for migrations, in bytes per second. */
  bandwidth: bytesSchema.default(1024 ** 3),
  bridges: z.array(z.string()).default(['vmbr0']),
  /** Those of `bridges` that are defined in `/etc/network/interfaces.d`. They work, but the API omits them. */
  unlistedBridges: z.array(z.string()).default([]),
  /** Bridges that were created, but not applied. The API lists them without `active`, and guests cannot use them. */
  pendingBridges: z.array(z.string()).default([]),
  /** Addresses of the PCI devices available for passthrough, such as `0000:01:00.0`. */
  pci: z.array(z.string()).default([]),
  /** The flags that the node's CPU lacks, as `/proc/cpuinfo` spells them. By default it supports x86-64-v4. */
  missingCpuFlags: z.array(z.string()).default([]),
  /** Whether the node has hardware virtualization. Without it, only VMs with `kvm: 0` start. */
  kvm: z.boolean().default(true),
  /** Whether the node is in HA maintenance mode. */
  maintenance: z.boolean().default(false),
});

export const storageTypes = ['dir', 'nfs', 'cifs', 'lvmthin', 'lvm', 'zfspool', 'rbd', 'btrfs'] as const;

export const storageSchema = z.object({
  id: z.string().regex(/^[A-Za-z][A-Za-z0-9_.-]*[A-Za-z0-9]$/),
  type: z.enum(storageTypes),
  /** The type that the API reports, such as `drbd`, for a plugin that behaves like `type`. */
  plugin: z.string().optional(),
  path: z.string().optional(),
  /** Whether all nodes share the storage. NFS, CIFS and RBD storages are always shared. */
  shared: z.boolean().default(false),
  /** Whether each node has its own content although `shared` is set, which Proxmox does not check. */
  mislabelled: z.boolean().optional(),
  content: z.array(z.string()).default(['images', 'rootdir']),
  /** Restricts the storage to these nodes. Defaults to all nodes. */
  nodes: z.array(z.string()).optional(),
  disabled: z.boolean().default(false),
  total: bytesSchema.default(500 * 1024 ** 3),
  /** The number of bytes in use on the storage, not counting the simulated volumes. */
  used: bytesSchema.default(0),
  /** Bytes reserved by the file system, which count as neither used nor available. */
  reserved: bytesSchema.default(0),
  /** The ratio by which the storage compresses data, as ZFS does. Defaults to 1. */
  compression: z.number().min(1).optional(),
  /** The throughput in bytes per second, which concurrent copies share. */
  bandwidth: bytesSchema.default(200 * 1024 ** 2),
  /** Additional options that GET /storage returns, such as `prune-backups`, `pool` or `sparse`. */
  options: z.record(z.string(), z.string()).default({}),
});

/** Shorthand for a guest disk. Expands to a volume and a drive option. */
export const diskSchema = z.object({
  /** The configuration key, such as `scsi0`, `rootfs` or `mp0`. */
  key: z.string(),
  storage: z.string(),
  size: bytesSchema,
  format: z.enum(['raw', 'qcow2', 'vmdk', 'subvol']).optional(),
  /** The number of bytes written to the disk, which determines how long a copy takes. */
  data: bytesSchema.default(0),
  /** A label that represents the simulated disk contents. Copies inherit the label. */
  image: z.string().optional(),
  /** The VMID of the source template, if the disk is a linked clone. */
  base: vmidSchema.optional(),
  /** Additional drive options, such as `iothread=1`. */
  options: z.string().optional(),
  /** Whether the disk is a cloud-init drive. If so, `media=cdrom` is added to its options. */
  cloudinit: z.boolean().default(false),
});

export const snapshotSchema = z.object({
  name: z.string(),
  time: z.int(),
  config: z.record(z.string(), z.string()),
});

/** The states that can be requested for an HA resource. */
export const haStateSchema = z.enum(['started', 'stopped', 'enabled', 'disabled', 'ignored']);

export const guestSchema = z.object({
  vmid: vmidSchema,
  type: z.enum(['qemu', 'lxc']).default('qemu'),
  node: z.string(),
  /** Shorthand for the `name` (VM) or `hostname` (container) option. */
  name: z.string().optional(),
  template: z.boolean().default(false),
  running: z.boolean().default(false),
  /** The time at which the guest was started, in epoch seconds. Used to compute `uptime`. */
  startedAt: z.int().optional(),
  /** The guest's configuration options. Newlines in the `description` option are not escaped. */
  config: z.record(z.string(), z.string()).default({}),
  /** Configuration changes that take effect when the guest stops. A null value removes the option. */
  pending: z.record(z.string(), z.string().nullable()).optional(),
  disks: z.array(diskSchema).default([]),
  snapshots: z.array(snapshotSchema).default([]),
  firewall: firewallSchema.optional(),
  /** The guest's requested HA state. If omitted, the guest is not an HA resource. */
  ha: haStateSchema.optional(),
  /**
   * Creates this many guests with consecutive VMIDs, assigned to nodes round-robin. `{n}` in the name is
   * replaced by a 1-based index.
   */
  count: z.int().positive().optional(),
});

export const bootBehaviorSchema = z.enum(['boots', 'hangs', 'cloud-init-error']);

/** A storage volume. Volumes for a guest's `disks` are created automatically. */
export const volumeSchema = z.object({
  storage: z.string(),
  /** The node that holds the volume. Omit it if the storage is shared. */
  node: z.string().optional(),
  /** The part of the volume ID after the colon, such as `9000/base-9000-disk-0.qcow2`. */
  name: z.string(),
  vmid: vmidSchema.optional(),
  format: z.string(),
  content: z.string().default('images'),
  size: bytesSchema,
  data: bytesSchema.default(0),
  /** A label that represents the simulated disk contents. Copies inherit the label. */
  image: z.string().optional(),
  /** The operating system of a cloud image. Copies inherit it. */
  system: z
    .object({
      behavior: bootBehaviorSchema,
      /** Set if the disk was booted with a seed: `finished` if the guest powered itself off after the last boot. */
      seeded: z.enum(['started', 'finished']).optional(),
    })
    .optional(),
  /** The properties of a downloaded or uploaded file. */
  file: z
    .object({
      /** Hexadecimal checksums by algorithm. */
      checksums: z.record(z.string(), z.string()),
      virtualSize: bytesSchema.optional(),
      /** What a guest does with the file, if it is a cloud-init seed. */
      seed: z.enum(['powers-off', 'needs-agent', 'keeps-running']).optional(),
    })
    .optional(),
  /** What a backup holds besides its data. */
  backup: z
    .object({
      config: z.record(z.string(), z.string()),
      firewall: firewallSchema.optional(),
      rootSize: bytesSchema,
      notes: z.string().optional(),
    })
    .optional(),
  /** The name of the base volume, if this is a linked clone. */
  parent: z.string().optional(),
  createdAt: z.int().default(0),
});

export const userSchema = z.object({
  /** The user ID as `name@realm`. The name may contain an @, as in `jane.doe@example.com@entra`. */
  id: z.string().refine(isProxmoxUser, 'must be name@realm'),
  password: z.string().optional(),
  enabled: z.boolean().default(true),
  /** The time at which the user account expires, in epoch seconds. 0 means that it never expires. */
  expire: z.int().default(0),
  groups: z.array(z.string()).default([]),
  firstname: z.string().optional(),
  lastname: z.string().optional(),
  email: z.string().optional(),
  comment: z.string().optional(),
});

export const tokenSchema = z.object({
  user: z.string(),
  id: z.string(),
  /** The token secret. Defaults to a generated value. */
  secret: z.string().optional(),
  privsep: z.boolean().default(true),
  expire: z.int().default(0),
  comment: z.string().optional(),
});

export const roleSchema = z.object({ id: z.string(), privileges: z.array(z.string()) });

export const aclSchema = z.object({
  path: z.string(),
  type: z.enum(['user', 'group', 'token']).default('user'),
  /** The ID of the user (`user@realm`), group or token (`user@realm!token`) that is granted the role. */
  id: z.string(),
  role: z.string(),
  propagate: z.boolean().default(true),
});

export const poolSchema = z.object({
  id: z.string(),
  comment: z.string().optional(),
  guests: z.array(vmidSchema).default([]),
  storages: z.array(z.string()).default([]),
});

/** A cluster-wide resource mapping and the nodes that provide the device. */
const mappingSchema = z.object({
  type: z.enum(['pci', 'usb', 'dir']),
  id: z.string(),
  nodes: z.array(z.string()).default([]),
});

/** A backup job as Proxmox lists it, with comma-separated VMIDs. It never runs. */
const backupJobSchema = z.object({
  id: z.string(),
  schedule: z.string().optional(),
  storage: z.string().optional(),
  enabled: z.literal([0, 1]).optional(),
  node: z.string().optional(),
  all: z.literal([0, 1]).optional(),
  exclude: z.string().optional(),
  pool: z.string().optional(),
  vmid: z.string().optional(),
});

/** An SDN VNet. Available on all nodes unless `nodes` is set. */
const vnetSchema = z.object({
  id: z.string(),
  zone: z.string(),
  nodes: z.array(z.string()).optional(),
});

/** A finished task in the task history. */
export const taskSchema = z.object({
  upid: z.string().optional(),
  node: z.string(),
  type: z.string(),
  id: z.string().default(''),
  user: z.string().default('root@pam'),
  /** The time at which the task started, in epoch seconds. */
  startTime: z.int(),
  endTime: z.int(),
  /** The task's result: `OK`, `WARNINGS: n` or an error message. Defaults to `unexpected status`. */
  exitStatus: z.string().optional(),
  log: z.array(z.string()).default([]),
});

export const clusterSchema = z.object({
  /** The ID used to select this cluster when calling or controlling the simulator. */
  id: nameSchema,
  /** The Corosync cluster name, or null for a standalone node. */
  name: z.string().nullable(),
  /** The loopback address of the cluster's listener. Defaults to the host passed to `listen`. */
  host: z.string().optional(),
  version: versionSchema.default(defaultVersion),
  /** The QEMU version recorded in the `meta` option of new VMs. */
  qemu: z.string().optional(),
  repoid: z.string().optional(),
  /** Corosync configuration version. */
  configVersion: z.int().default(3),
  nodes: z.array(nodeSchema).min(1),
  storages: z.array(storageSchema).default([]),
  /** Datacenter options: `next-id`, `token-policy`, `bwlimit`, `mac_prefix`, `tag-style`… */
  options: z.record(z.string(), z.string()).default({}),
  /** The VMIDs that Proxmox VE 9.3 has recorded as used, such as those of deleted guests. */
  usedVmids: z.array(vmidSchema).default([]),
  users: z.array(userSchema).default([]),
  tokens: z.array(tokenSchema).default([]),
  groups: z.array(z.object({ id: z.string(), comment: z.string().optional() })).default([]),
  roles: z.array(roleSchema).default([]),
  acl: z.array(aclSchema).default([]),
  pools: z.array(poolSchema).default([]),
  mappings: z.array(mappingSchema).default([]),
  firewall: datacenterFirewallSchema.optional(),
  backupJobs: z.array(backupJobSchema).optional(),
  vnets: z.array(vnetSchema).default([]),
  guests: z.array(guestSchema).default([]),
  volumes: z.array(volumeSchema).default([]),
  tasks: z.array(taskSchema).default([]),
  /** The VMIDs of guests that are reported as `unknown` until their node next publishes guest statistics. */
  unseen: z.array(vmidSchema).default([]),
});

export const worldSchema = z.object({ clusters: z.array(clusterSchema).min(1) });

export type StorageType = (typeof storageTypes)[number];
export type WorldNode = z.output<typeof nodeSchema>;
export type WorldStorage = z.output<typeof storageSchema>;
export type HaState = z.output<typeof haStateSchema>;
export type WorldDisk = z.output<typeof diskSchema>;
export type WorldGuest = z.output<typeof guestSchema>;
export type WorldVolume = z.output<typeof volumeSchema>;
export type WorldSnapshot = z.output<typeof snapshotSchema>;
export type WorldUser = z.output<typeof userSchema>;
export type WorldToken = z.output<typeof tokenSchema>;
export type WorldRole = z.output<typeof roleSchema>;
export type WorldAcl = z.output<typeof aclSchema>;
export type WorldTask = z.output<typeof taskSchema>;
export type WorldCluster = z.output<typeof clusterSchema>;
export type World = z.output<typeof worldSchema>;
/** A definition of the simulator's initial state, before defaults are applied and sizes are parsed. */
export type WorldInput = z.input<typeof worldSchema>;

/** Reads and validates a YAML or JSON file that defines the simulator's initial state. */
export async function readWorld(path: string | URL): Promise<World> {
  return parseWorld(await readFile(path, 'utf8'), String(path));
}

/**
 * Parses a YAML or JSON world. `name` identifies the source in error messages.
 *
 * @throws {ControlError} If the text is invalid. The message lists all validation errors.
 */
export function parseWorld(text: string, name: string): World {
  let value: unknown;
  try {
    value = parse(text);
  } catch (error) {
    throw new ControlError(`Cannot parse ${name} as YAML or JSON: ${describeError(error)}`);
  }
  const world = worldSchema.safeParse(value);
  if (world.success) return world.data;
  throw new ControlError(`${name} is not a valid simulator world:\n${z.prettifyError(world.error)}`);
}

/** Returns the path of a bundled simulator setup: `demo`, `small`, `classroom`, `two-sites` or `32-nodes`. */
export function findWorld(name: string): string {
  return locatePackageFile(`src/simulator/worlds/${name}.yaml`);
}
