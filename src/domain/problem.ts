/** The one description of something that is wrong, and the rules for combining such descriptions. */
import type { Reason } from './reason.ts';
import type { Remedy } from './remedy.ts';

/** The default severity of each kind of problem. */
const defaultSeverities = {
  UNAVAILABLE: 'WARNING',
  FAILED: 'ERROR',
  BLOCKED: 'WARNING',
  DISK_MISSING: 'ERROR',
  OUTDATED: 'WARNING',
  MODIFIED: 'WARNING',
  UNVERIFIED: 'WARNING',
  DUPLICATED: 'WARNING',
  CONFLICT: 'WARNING',
  ORPHANED: 'WARNING',
  DEGRADED: 'WARNING',
  PENDING_APPROVAL: 'WARNING',
  PENDING: 'INFO',
} as const;

/** A template that a node or a linked cluster lacks, because its copy has failed or is blocked. */
export interface Gap {
  /** Such as `debian-12 (9000)`. */
  readonly template: string;
  /** Undefined for a transfer, which has `linkTo` instead. */
  readonly node?: string;
  readonly linkTo?: string;
  /** Whether an earlier version or build is still offered there. */
  readonly hasOlderImage: boolean;
}

/** A difference between the actual and the desired state. The message may contain outside text. */
export interface Problem extends Reason {
  /** Identifies the cause for as long as it lasts, such as `lab/templates/OUTDATED/9000`. */
  readonly key: string;
  readonly kind: keyof typeof defaultSeverities;
  readonly severity: 'ERROR' | 'WARNING' | 'INFO';
  /** The affected area, such as `replicas`, `link` or `family debian`. */
  readonly subject: string;
  /** A few words that make sense without the message, because they can become the headline of the status. */
  readonly title: string;
  /**
   * What is wrong, in at most 40 words. It is built from codes and fields, so it has no stored reason, command, request
   * path, fingerprint or timestamp. Those are details, which belong in the message.
   */
  readonly summary: string;
  /** Proxmox's own error in one short line. It is untrusted text, and an excerpt of the message. */
  readonly proxmoxError?: string;
  /** The node on which a copy failed, if that is known. It may be the source, whereas `nodes` lack the copy. */
  readonly failedNode?: string;
  /** What users lack meanwhile. Grouping turns these into a sentence of the summary. */
  readonly gap?: Gap;
  /** Null if the problem is not specific to a cluster. */
  readonly clusterId: string | null;
  readonly nodes: readonly string[];
  readonly vmid: number | null;
  /** The guests that it concerns or keeps from being copied, if `vmid` is not the only one. Read with `listAffectedVmids`. */
  readonly vmids?: readonly number[];
  /** The name of the template, if the problem concerns exactly one. A replica goes by its original's name. */
  readonly templateName?: string;
  /** Set on the note about replicas in their waiting period. It becomes a warning at `until`, in epoch milliseconds. */
  readonly waiting?: { readonly until: number; readonly replicaCount: number };
  /** Set on a note that becomes a warning once it has been on record for this many milliseconds. */
  readonly warnsAfterMs?: number;
  /** The ways to resolve it, best first. */
  readonly remedies: readonly Remedy[];
  /** The blockers that the problem only waits for, each with the node on which it is. */
  readonly waitsFor?: readonly (Omit<Reason, 'message'> & { readonly node: string })[];
  /** The template that this problem keeps from being copied, such as `debian-12 (9000)`. Grouping lists these in the message. */
  readonly blockedTemplate?: string;
  /** Whether a problem of a cluster, such as a full storage, is reported in place of a link's blocked transfer. */
  readonly blocksTransfer?: boolean;
  /** The blocked template that the message itself names, so that grouping need not repeat it. */
  readonly namedTemplate?: string;
  /** When the work failed and when it is tried again, in epoch milliseconds. Status turns this into a sentence. */
  readonly retry?: { readonly failedAt: number; readonly dueAt: number };
  /** When the problem was first recorded. Null if it has not been recorded. */
  readonly since: Date | null;
  readonly acknowledged: boolean;
  /** When the acknowledgement expires, if it does. */
  readonly acknowledgedUntil?: Date | null;
}

/**
 * Creates a problem at the cluster, nodes and VMID of `location`, which is usually a database row.
 *
 * @param details - `discriminator` distinguishes the causes that share a cluster, subject and code, and defaults to
 * the VMID. It must not change while the cause lasts. `message` defaults to the summary.
 */
export function createProblem(
  location: Partial<Pick<Problem, 'clusterId' | 'nodes' | 'vmid'>> & { readonly node?: string | null },
  details: Pick<Problem, 'kind' | 'code' | 'subject' | 'title' | 'summary'> &
    Partial<
      Pick<Problem, 'severity' | 'message' | 'remedies' | 'cause' | 'waitsFor' | 'vmids' | 'proxmoxError'>
    > & {
      readonly discriminator?: string | number | null;
    },
): Problem {
  const { clusterId = null, node, nodes = node ? [node] : [], vmid = null } = location;
  const { kind, code, subject, cause, waitsFor, remedies = [], discriminator = vmid } = details;
  const { severity = defaultSeverities[kind], title, summary, message = summary, proxmoxError } = details;
  const parts = [clusterId, subject, code, discriminator].filter((part) => part !== null);
  // A key is typed as a command argument.
  const key = parts.join('/').replaceAll(/\s+/g, '-');
  const state = { since: null, acknowledged: false, ...(cause && { cause }), ...(waitsFor && { waitsFor }) };
  const texts = { subject, title, summary, message, ...(proxmoxError && { proxmoxError }) };
  const guests = { vmid, ...(details.vmids && { vmids: details.vmids }) };
  return { key, kind, code, severity, ...texts, clusterId, nodes, ...guests, remedies, ...state };
}

/** Returns the discriminator with which a problem was created, or an empty string if it has none. */
export function getDiscriminator({ key, clusterId }: Pick<Problem, 'key' | 'clusterId'>): string {
  return key
    .split('/')
    .slice(clusterId === null ? 2 : 3)
    .join('/');
}

/** Lists the guests of a problem's cluster that it concerns or keeps from being copied. */
export function listAffectedVmids({ vmid, vmids = [] }: Pick<Problem, 'vmid' | 'vmids'>): number[] {
  return [...new Set(vmid === null ? vmids : [vmid, ...vmids])];
}

/** Returns whether a problem is an error or a warning that is not acknowledged. */
export function needsAction({ severity, acknowledged }: Pick<Problem, 'severity' | 'acknowledged'>): boolean {
  return severity !== 'INFO' && !acknowledged;
}

/** Returns the highest severity among the problems that need action, or `OK` if there are none. */
export function computeOverallState(
  problems: readonly Pick<Problem, 'severity' | 'acknowledged'>[],
): 'OK' | 'WARNING' | 'ERROR' {
  const open = new Set(problems.filter(needsAction).map(({ severity }) => severity));
  if (open.has('ERROR')) return 'ERROR';
  return open.has('WARNING') ? 'WARNING' : 'OK';
}
