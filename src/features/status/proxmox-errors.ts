/**
 * Finds Proxmox's own error in the stored message of a failure. Steps, runs and tag records all have such a message, and
 * an excerpt reveals nothing that its reader may not see. The result only serves reports, and never decides on work.
 */
import type { Problem } from '../../domain/problem.ts';
import type { Reason } from '../../domain/reason.ts';
import { toSingleLine } from '../../telemetry/printable.ts';

/** The start of the message of `describeTaskFailure`. */
const failedTask =
  /\bThe (?<task>[a-zA-Z ]{1,30}) on (?<node>[\w.-]+) (?:failed|ended with an unknown outcome): /;
/** The start of the message of a `ProxmoxError`. Without an error status, the text does not come from Proxmox. */
const failedRequest = /\bCluster \S+, (?:GET|POST|PUT|DELETE) (?<path>\/\S*): [45]\d\d /;
const introduction = new RegExp(`${failedTask.source}|${failedRequest.source}`);

/** The starts of the remarks that Template Hub appends to an error. */
const ownRemarks = [
  ' The rollback could not ',
  ' (rollback also failed',
  ' (incomplete guest ',
  ' No guest in this cluster uses ',
  ': a deleted guest left this volume',
  ' Run "qm ',
  ' Run "pct ',
  ' Test clone ',
  ' Staging files may remain',
  ' If the token or its user has expired',
];

const maxErrorLength = 200;

interface Quotation {
  readonly text: string;
  /** The node that ran the task or received the request. */
  readonly node: string | undefined;
  readonly isMigration: boolean;
}

/** Only the first error counts. A later one is that of the rollback, or a part of the untrusted text. */
function findQuotation(message: string): Quotation | undefined {
  const match = introduction.exec(message);
  if (!match) return undefined;
  const { task, node, path = '' } = match.groups ?? {};
  const rest = message.slice(match.index + match[0].length);
  const ends = ownRemarks.map((remark) => rest.indexOf(remark)).filter((index) => index >= 0);
  return {
    text: toSingleLine(rest.slice(0, Math.min(rest.length, ...ends))).replace(/\.$/, ''),
    node: node ?? /^\/nodes\/([\w.-]+)/.exec(path)?.[1],
    isMigration: task === 'migration' || path.endsWith('migrate'),
  };
}

/** Returns Proxmox's error as one printable line of at most 200 characters, or undefined if the message has none. */
export function quoteProxmox(message: string | null | undefined): string | undefined {
  const text = findQuotation(message ?? '')?.text;
  if (!text) return undefined;
  if (text.length <= maxErrorLength) return text;
  // Proxmox names the operation first and the cause last.
  const start = `${text.slice(0, 60)}…`;
  return (start + text.slice(start.length - maxErrorLength)).toWellFormed();
}

interface FailureSite extends Pick<Problem, 'failedNode' | 'proxmoxError'> {
  /** Follows "failed" in a summary, such as ` on pve1`. Empty if the node is unknown. */
  readonly where: string;
}

/**
 * Returns where work failed, and with which error. A migration runs on the source but writes to the target, so either
 * may be at fault, and it has no `failedNode`.
 */
export function locateFailure(failure: Pick<Reason, 'message' | 'cause'> | undefined): FailureSite {
  const { message = '', cause } = failure ?? {};
  const proxmoxError = quoteProxmox(message);
  // The summary names this node together with the storage.
  if (cause && 'node' in cause && cause.node) return { proxmoxError, failedNode: cause.node, where: '' };
  const { node, isMigration } = findQuotation(message) ?? {};
  if (node === undefined) return { proxmoxError, where: '' };
  if (isMigration) return { proxmoxError, where: ` while migrating from ${node}` };
  return { proxmoxError, failedNode: node, where: ` on ${node}` };
}
