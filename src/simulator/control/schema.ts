/**
 * Control steps change a running simulator without going through the Proxmox API. Over HTTPS, send a step as
 * JSON to `POST /simulator/control`.
 */
import { z } from 'zod';
import { faultSchema } from '../faults.ts';
import { datacenterFirewallSchema, firewallSchema } from '../world/firewall.ts';
import {
  aclSchema,
  bytesSchema,
  guestSchema,
  haStateSchema,
  poolSchema,
  roleSchema,
  storageSchema,
  taskSchema,
  tokenSchema,
  userSchema,
  versionSchema,
  volumeSchema,
} from '../world/schema.ts';

/** The cluster ID. Defaults to the first cluster. */
const cluster = z.string().optional();
const vmid = z.int();

export const controlStepSchema = z.discriminatedUnion('do', [
  /** Lets `ms` milliseconds pass, by advancing the manual clock or by sleeping in real time. */
  z.object({ do: z.literal('pause'), ms: z.number().nonnegative() }),
  /** Waits until the task finishes. */
  z.object({ do: z.literal('wait-task'), cluster, upid: z.string() }),
  /** Waits until the running tasks of all clusters have finished. */
  z.object({ do: z.literal('wait-all-tasks') }),
  /** Broadcasts statistics immediately instead of at the next 10 s interval. */
  z.object({ do: z.literal('broadcast'), cluster }),
  /**
   * Sets the amount of data on a guest's disk, which is what a copy transfers, or its content label. On ZFS, linked clones
   * miss a write to a VM's base volume. Without `bytes`, a template only gets another label, which its clones get too.
   */
  z.object({
    do: z.literal('write-data'),
    cluster,
    vmid,
    disk: z.string().default('scsi0'),
    bytes: bytesSchema.optional(),
    image: z.string().optional(),
  }),
  /** Changes a guest's configuration (null removes a key) or power state, without validation. */
  z.object({
    do: z.literal('set-guest'),
    cluster,
    vmid,
    config: z.record(z.string(), z.string().nullable()).default({}),
    /** Changes to defer, as Proxmox does for hardware that cannot be hotplugged. */
    pending: z.record(z.string(), z.string().nullable()).optional(),
    /** Replaces the guest's firewall file. */
    firewall: firewallSchema.optional(),
    running: z.boolean().optional(),
    /** The guest's uptime in seconds. */
    uptime: z.int().optional(),
    node: z.string().optional(),
    /** The requested HA state. Null removes the guest from HA. */
    ha: haStateSchema.nullable().optional(),
  }),
  /** Sets a node's maintenance mode or bridges. */
  z.object({
    do: z.literal('set-node'),
    cluster,
    node: z.string(),
    maintenance: z.boolean().optional(),
    bridges: z.array(z.string()).optional(),
    unlistedBridges: z.array(z.string()).optional(),
    pendingBridges: z.array(z.string()).optional(),
  }),
  /** Installs another Proxmox VE version, without a reboot. Defaults to all nodes. */
  z.object({
    do: z.literal('upgrade'),
    cluster,
    version: versionSchema,
    nodes: z.array(z.string()).optional(),
  }),
  /** Adds a guest with the tasks that would have made it: its creation and conversion or, if `restored`, a restore. */
  z.object({ do: z.literal('add-guest'), cluster, guest: guestSchema, restored: z.boolean().default(false) }),
  /**
   * Removes a guest, its ACL entries, its pool membership and, by default, its volumes. If `task` is set,
   * also records a destroy task.
   */
  z.object({
    do: z.literal('remove-guest'),
    cluster,
    vmid,
    task: z.boolean().default(false),
  }),
  /**
   * Restores a backup of the guest's current state, in place or under the free VMID `as`, and records the task.
   * Like `qmrestore`, it keeps the UUID, the creation time and the MAC addresses, but writes a new `vmgenid`
   * and creates new volumes. A guest keeps its identity in place, and gets a new one under `as`.
   */
  z.object({ do: z.literal('restore-guest'), cluster, vmid, as: vmid.optional() }),
  /** Migrates a guest with its local volumes at once, without validation, and records the task. */
  z.object({ do: z.literal('move-guest'), cluster, vmid, node: z.string() }),
  /** Starts `qm disk move` or `pct move-volume` as root. The response contains the task's UPID. */
  z.object({
    do: z.literal('start-disk-move'),
    cluster,
    vmid,
    disk: z.string(),
    storage: z.string(),
    deleteSource: z.boolean().default(false),
  }),
  /** Takes a snapshot without validation. Does nothing if the name is already in use. */
  z.object({ do: z.literal('snapshot-guest'), cluster, vmid, name: z.string() }),
  /** Sets a disk's size without validation, and records the task. */
  z.object({
    do: z.literal('resize-disk'),
    cluster,
    vmid,
    disk: z.string().default('scsi0'),
    size: bytesSchema,
  }),
  /** Writes the size of each volume to its VM's configuration, like `qm rescan`. Defaults to all nodes. */
  z.object({ do: z.literal('rescan'), cluster, node: z.string().optional() }),
  z.object({ do: z.literal('add-volume'), cluster, volume: volumeSchema }),
  z.object({
    do: z.literal('remove-volume'),
    cluster,
    storage: z.string(),
    name: z.string(),
    node: z.string().optional(),
  }),
  /** Starts a backup job for all guests of a node. The response contains its UPID. */
  z.object({ do: z.literal('start-backup'), cluster, node: z.string(), msPerGuest: z.number().positive() }),
  /** Adds a finished task to the cluster's task history. */
  z.object({ do: z.literal('add-task'), cluster, task: taskSchema }),
  /** Simulates SIGKILL: the task ends with `unexpected status` and does not clean up. */
  z.object({ do: z.literal('kill-worker'), cluster, upid: z.string() }),
  /** Enables a fault. The response contains the fault ID in its `fault` field. */
  z.object({ do: z.literal('fault-on'), cluster, fault: faultSchema, id: z.string().optional() }),
  /** Disables faults by ID or kind, or all faults if neither is specified. */
  z.object({ do: z.literal('fault-off'), cluster, id: z.string().optional(), kind: z.string().optional() }),
  z.object({ do: z.literal('set-user'), cluster, user: userSchema }),
  z.object({ do: z.literal('set-token'), cluster, token: tokenSchema }),
  z.object({ do: z.literal('set-role'), cluster, role: roleSchema }),
  z.object({ do: z.literal('set-acl'), cluster, acl: aclSchema }),
  z.object({ do: z.literal('remove-acl'), cluster, acl: aclSchema }),
  z.object({ do: z.literal('set-pool'), cluster, pool: poolSchema }),
  /** Adds or replaces a storage definition. */
  z.object({ do: z.literal('set-storage'), cluster, storage: storageSchema }),
  /** Removes a storage definition and its ACL entries, like `pvesm remove`. Its volumes stay. */
  z.object({ do: z.literal('remove-storage'), cluster, storage: z.string() }),
  /** Sets datacenter options. Null removes an option. */
  z.object({ do: z.literal('set-options'), cluster, options: z.record(z.string(), z.string().nullable()) }),
  /** Replaces the datacenter's security groups, IP sets and aliases. */
  z.object({ do: z.literal('set-firewall'), cluster, firewall: datacenterFirewallSchema }),
  /** Invalidates all tickets issued so far. */
  z.object({ do: z.literal('expire-tickets'), cluster }),
]);

export type ControlStep = z.output<typeof controlStepSchema>;
/** A command that changes the simulator's state, before default values are applied. */
export type ControlStepInput = z.input<typeof controlStepSchema>;

/** The result of a control step: the fault ID, UPID or token secret that the step generated. */
export interface ControlReport {
  readonly fault?: string;
  readonly upid?: string;
  readonly secret?: string;
}
