import type { Clock } from '../../lib/clock.ts';
import type { Store } from '../../store/store.ts';

/** The default severity of each kind of problem. */
const severities = {
  UNAVAILABLE: 'WARNING',
  FAILED: 'ERROR',
  BLOCKED: 'WARNING',
  DAMAGED: 'ERROR',
  DRIFTED: 'WARNING',
  MODIFIED: 'WARNING',
  UNVERIFIED: 'WARNING',
  DUPLICATED: 'WARNING',
  CONFLICT: 'WARNING',
  ORPHANED: 'WARNING',
  DEGRADED: 'WARNING',
  PENDING_APPROVAL: 'WARNING',
  PENDING: 'INFO',
} as const;

/** A difference between the actual and the desired state. */
export interface Problem {
  readonly kind: keyof typeof severities;
  /** The specific cause, such as `NO_SPACE`. */
  readonly code: string;
  readonly severity: 'ERROR' | 'WARNING' | 'INFO';
  /** The affected area, such as `replicas`, `link` or `family debian`. */
  readonly subject: string;
  /** Null if the problem is not specific to a cluster. */
  readonly clusterId: string | null;
  readonly node: string | null;
  readonly vmid: number | null;
  readonly message: string;
  /** A command that resolves the problem or shows its details. */
  readonly remedy: string | null;
}

/** Reads one group of problems for the given clusters, within the store's access scope. */
export type ProblemSource = (
  store: Store,
  clusterIds: string[],
  clock: Pick<Clock, 'now'>,
) => Promise<Problem[]>;

/** Creates a problem at the cluster, node and VMID of `location`, which is usually a database row. */
export function createProblem(
  location: Partial<Pick<Problem, 'clusterId' | 'node' | 'vmid'>>,
  details: Pick<Problem, 'kind' | 'code' | 'subject' | 'message'> &
    Partial<Pick<Problem, 'severity' | 'remedy'>>,
): Problem {
  const { clusterId = null, node = null, vmid = null } = location;
  const { kind, code, subject, message, severity = severities[kind], remedy = null } = details;
  return { kind, code, severity, subject, clusterId, node, vmid, message, remedy };
}

/** Formats a guest as `debian-12 (9000) on pve1`. */
export function formatGuest({
  name,
  vmid,
  node,
}: {
  name: string;
  vmid: number;
  node: string | null;
}): string {
  return `${name} (${vmid}) on ${node ?? 'an unknown node'}`;
}
