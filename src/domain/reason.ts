import { z } from 'zod';
import { parseJson } from '../lib/json.ts';
import type { ProblemCode } from './problem-codes.ts';

/** Omitted for the cluster in which the reason arose. For a link, that is the source. */
const clusterId = z.string().optional();

export const causeSchema = z.discriminatedUnion('type', [
  /** A storage without enough space. A shared storage has no node. */
  z.object({
    type: z.literal('storage'),
    clusterId,
    storage: z.string(),
    node: z.string().optional(),
    /** The percentage of its capacity that must be free. Default: the policy's reserve. */
    neededPercent: z.number().optional(),
    /** The bytes that must be free in addition, if they are known. */
    neededBytes: z.number().optional(),
  }),
  /** A storage that is not active on a node. */
  z.object({ type: z.literal('inactive-storage'), clusterId, storage: z.string(), node: z.string() }),
  /** Privileges that the cluster's account lacks. */
  z.object({
    type: z.literal('privileges'),
    clusterId,
    missing: z.array(z.object({ privilege: z.string(), path: z.string() })),
  }),
  /** A guest with a lock that no task holds. */
  z.object({ type: z.literal('lock'), clusterId, vmid: z.number() }),
  /** A task in Proxmox that holds the lock of a copy's source, and is expected to release it. */
  z.object({ type: z.literal('task'), clusterId }),
  /** A link's endpoint (`host:port`) that a node of the source cluster cannot reach. */
  z.object({ type: z.literal('endpoint'), clusterId, node: z.string(), address: z.string() }),
  /** A container with raw `lxc.*` lines, which only an edit of its configuration file removes. */
  z.object({ type: z.literal('raw-lxc-lines'), clusterId, vmid: z.number(), node: z.string() }),
  /** What a firewall rule names and a link's target lacks, such as `alias dc/office`. */
  z.object({ type: z.literal('firewall-object'), clusterId, object: z.string() }),
  /** A target storage on ZFS, which a source node without ZFS cannot reach. */
  z.object({ type: z.literal('needs-zfs'), clusterId }),
  /** A source node without a storage on which disks can be converted for their target. */
  z.object({ type: z.literal('needs-conversion'), clusterId }),
]);

/** The thing in Proxmox that a reason is about. Code compares causes, never messages. */
export type Cause = z.output<typeof causeSchema>;

/** Why something failed, is blocked or needs attention: a stable code for programs and a sentence for people. */
export interface Reason<Code extends ProblemCode = ProblemCode> {
  readonly code: Code;
  readonly message: string;
  readonly cause?: Cause;
}

/** Returns the value of a JSON column that stores a cause. */
export function formatCause(cause: Cause | undefined): string | null {
  return cause ? JSON.stringify(cause) : null;
}

/** Reads a column that `formatCause` wrote. Returns undefined if it is empty or has an unknown format. */
export function parseCause(json: string | null | undefined): Cause | undefined {
  return json ? causeSchema.safeParse(parseJson(json)).data : undefined;
}
