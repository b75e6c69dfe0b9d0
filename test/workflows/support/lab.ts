/** What a workflow may use: Proxmox's API, Template Hub's API, and a label on a disk. */
import type { z } from 'zod';
import type { ProxmoxClient } from '../../../src/proxmox/client.ts';
import { listClusterResources } from '../../../src/proxmox/endpoints/cluster-resources.ts';
import { getClusterStatus } from '../../../src/proxmox/endpoints/cluster.ts';
import type { GuestAddress } from '../../../src/proxmox/guests/address.ts';
import type { Simulator } from '../../../src/simulator/simulator.ts';
import type { Outcome } from '../../cli/support.ts';

/** The cluster's ID in the server's clusters file. */
export const clusterId = 'lab';

/** A label stands for the content of a guest's first disk, so every copy of the guest has it too. */
export interface Labels {
  writeLabel(guest: GuestAddress, label: string): Promise<void>;
  /** Returns an empty string if the disk has no label. Throws if it cannot be read. */
  readLabel(guest: GuestAddress): Promise<string>;
}

/** A cluster in which users look for templates. */
export interface Cluster extends Pick<Lab, 'client' | 'nodes' | 'readLabel' | 'isOwnGuest'> {
  readonly id: string;
}

export interface Backup {
  /** Restores the template under a free VMID, like `qmrestore` or `pct restore`. */
  restore(place: Pick<GuestAddress, 'node' | 'vmid'>): Promise<void>;
}

/** A template, and the label on its first disk. */
export interface TemplateDisk {
  readonly vmid: number;
  readonly label: string;
}

/** A template that has all its disks. */
export interface ImageCopy {
  readonly clusterId: string;
  readonly vmid: number;
  /** Stands for the content of its disks. */
  readonly label: string;
  readonly isOriginal: boolean;
  /** The size of its disks, which is the most that deleting it can free. */
  readonly bytes: number;
}

/** What a test must not do to a real cluster. */
export interface Simulation {
  /** For the shared oracle. */
  readonly simulator: Pick<Simulator, 'control' | 'state' | 'snapshot'>;
  /** Lists the labeled templates of the first cluster, including those on a node that is off. */
  listTemplateDisks(): TemplateDisk[];
  /** Lists those of all clusters. */
  listImageCopies(): ImageCopy[];
  /** Destroys a template's volumes, and leaves its configuration as it is. */
  loseDisks(template: GuestAddress): Promise<void>;
  backUp(template: GuestAddress): Backup;
  /** Adds a storage that no other node has, and returns its ID. */
  addLocalStorage(node: string): Promise<string>;
  /** Turns a node off, and destroys what its storage from `addLocalStorage` holds. */
  loseNode(node: string): Promise<void>;
  /** Brings the lost node back without that storage. */
  repairNode(): Promise<void>;
  /** Moves a guest's file in `/etc/pve/nodes/`, which leaves its disks behind. */
  moveConfiguration(guest: GuestAddress, node: string): Promise<void>;
  /** Moves that file out of `/etc/pve/`. No task records that the guest is gone. */
  setAsideConfiguration(vmid: number): Promise<void>;
}

/** What a test can see only if the server runs in the test's process. */
interface WatchedDatabase {
  /** Calls `look` after each commit that has changed something. Its queries see exactly that state. */
  watchCommits(look: (query: Lab['query']) => Promise<void>): void;
  /** Lists the codes of the problems that have been announced to webhooks. */
  listAlerts(): Promise<string[]>;
  /** Describes what was wrong with the advice in those announcements. */
  listMessageDefects(): readonly string[];
}

/** A cluster and a server with default intervals. */
export interface Lab extends Labels {
  /** An administrator's client. */
  readonly client: ProxmoxClient;
  /** At least three nodes, unless the workflow asks for two. */
  readonly nodes: readonly [string, string, ...string[]];
  /** A storage and a bridge that each of the nodes has. */
  readonly storage: string;
  readonly bridge: string;
  /** Another storage that each of the nodes has, if the workflow asks for one. */
  readonly secondStorage?: string;
  /** The first of the `vmidsPerWorkflow` VMIDs that a workflow may use. Those that need simulated days use more. */
  readonly firstVmid: number;
  /** The start of each guest's name, which keeps workflows apart that share a cluster. */
  readonly namePrefix: string;
  /** The same for pools. */
  readonly poolPrefix: string;
  /** The volume ID of an archive on the first node, from which containers are created. */
  readonly containerArchive?: string;
  /** A storage on the first node for the backups of containers. The simulation needs none. */
  readonly backupStorage?: string;
  /** How much longer than in the simulator a workflow waits for a condition, in milliseconds. */
  readonly slackMs: number;
  /** The cluster to which a link sends the templates, if the workflow asks for one. */
  readonly linkTarget?: Cluster;
  /** Undefined on a real cluster. */
  readonly simulation?: Simulation;
  /** Undefined on a real cluster. */
  readonly database?: WatchedDatabase;
  /** Returns whether the workflow has made or caused a guest. A cluster may have others. */
  isOwnGuest(guest: { vmid: number; name: string }): boolean;
  /** The same for a problem that Template Hub reports. */
  isOwnProblem(problem: { vmid: number | null; message: string }): boolean;
  /** Executes a GraphQL operation whose only field has the alias `result`. */
  query<Result>(source: string, shape: z.ZodType<Result>): Promise<Result>;
  /** Requests a path of the REST API. Throws unless the status is 200. */
  get<Result>(path: string, shape: z.ZodType<Result>): Promise<Result>;
  /** Runs a `template-hub` command against the server, and confirms its prompt. */
  runCommand(command: string): Promise<Outcome>;
  /** Shuts the server down in order. */
  stopServer(): Promise<void>;
  /** Ends the server like SIGKILL. */
  killServer(): Promise<void>;
  startServer(): Promise<void>;
  isServerRunning(): boolean;
  /** Returns the time in epoch milliseconds. */
  now(): number;
  sleep(ms: number): Promise<void>;
  /** Lets a long time pass, in which nobody does anything. Only the simulator can. */
  skip(ms: number): Promise<void>;
  /** Turns a node off, and on again. Only the simulator can. */
  reboot(node: string): Promise<void>;
}

export function listClusters(lab: Lab): Cluster[] {
  return [{ ...lab, id: clusterId }, ...(lab.linkTarget ? [lab.linkTarget] : [])];
}

export async function listOnlineNodes({ client, nodes }: Cluster): Promise<string[]> {
  const { members } = await getClusterStatus(client);
  return nodes.filter((node) => members.some(({ name, online }) => name === node && online));
}

/** Returns whether the lab's storage or its second one is ZFS, for which the documents have other advice. */
export async function usesZfs({ client, storage, secondStorage }: Lab): Promise<boolean> {
  const { storages } = await listClusterResources(client);
  return storages.some((row) => row.type === 'zfspool' && [storage, secondStorage].includes(row.storage));
}

/** How many guests the people in a workflow may create. */
export const vmidsPerWorkflow = 8;

/** The settings that a workflow needs. */
export interface LabSettings {
  /** The cluster's `replication` entry in the clusters file. */
  readonly policy?: {
    readonly templates?: { readonly exclude: { readonly tags: readonly string[] } };
    readonly [setting: string]: unknown;
  };
  readonly families?: readonly object[];
  /** Whether two nodes are enough, which halves the number of copies. */
  readonly hasTwoNodes?: boolean;
  /** Whether the storage is ZFS, where a template with linked clones cannot be deleted, instead of LVM-thin. */
  readonly hasZfs?: boolean;
  /** Whether each node needs a second storage for guests. */
  readonly hasSecondStorage?: boolean;
  /** Whether a link sends the templates to a second cluster with two nodes. */
  readonly hasLink?: boolean;
  /** Whether Template Hub builds a cloud image with the alias `cloud` before the workflow begins. */
  readonly hasCloudImage?: boolean;
}

export type OpenLab = (settings: LabSettings) => Promise<Lab & { close(): Promise<void> }>;
