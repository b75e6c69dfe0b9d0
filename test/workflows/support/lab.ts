/** What a workflow may use: Proxmox's API, Template Hub's API, and a label on a disk. */
import type { z } from 'zod';
import type { ProxmoxClient } from '../../../src/proxmox/client.ts';
import type { GuestAddress } from '../../../src/proxmox/guests/address.ts';

/** A cluster and a server with default intervals. */
export interface Lab {
  /** An administrator's client. */
  readonly client: ProxmoxClient;
  /** At least three nodes, unless the workflow asks for two. */
  readonly nodes: readonly [string, string, ...string[]];
  /** A local storage that each of the nodes has. */
  readonly storage: string;
  /** The first of the VMIDs that a workflow may use. */
  readonly firstVmid: number;
  /** A container on the first node, from which new containers are cloned. Only workflows with containers need it. */
  readonly blankContainer?: GuestAddress;
  /** Returns whether the workflow has made or caused a guest. A cluster may have others. */
  isOwnGuest(guest: { vmid: number; name: string }): boolean;
  /** The same for a problem that Template Hub reports. */
  isOwnProblem(problem: { message: string }): boolean;
  /** Executes a GraphQL operation whose only field has the alias `result`. */
  query<Result>(source: string, shape: z.ZodType<Result>): Promise<Result>;
  /** Returns the time in epoch milliseconds. */
  now(): number;
  sleep(ms: number): Promise<void>;
  /** Lets a long time pass, in which nobody does anything. */
  skip(ms: number): Promise<void>;
  /** Writes a label to a guest's first disk. It stands for the disk's content, so every copy has it too. */
  writeLabel(guest: GuestAddress, label: string): Promise<void>;
  readLabel(guest: GuestAddress): Promise<string | undefined>;
  /** Turns a node off, and on again. */
  reboot(node: string): Promise<void>;
}

/** The settings that a workflow needs. */
export interface LabSettings {
  /** The cluster's `replication` entry in the clusters file. */
  readonly policy?: object;
  readonly families?: readonly object[];
  /** Whether two nodes are enough, which halves the number of copies. */
  readonly hasTwoNodes?: boolean;
  /** Whether Template Hub builds a cloud image with the alias `cloud` before the workflow begins. */
  readonly hasCloudImage?: boolean;
}
