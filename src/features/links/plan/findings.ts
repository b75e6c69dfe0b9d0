import type { ProblemCode } from '../../../domain/problem-codes.ts';
import type { Reason } from '../../../domain/reason.ts';
import type { FoundBlocker } from '../../placements/index.ts';
import { listWarningsToStore } from '../../replication/index.ts';
import type { Link } from '../link.ts';
import type { LinkPlan } from './types.ts';

/**
 * The reasons for which an original is withheld on purpose, so that no transfer is due even if a copy is outdated.
 * Such an original may merely have taken the VMID of the copy's original.
 */
const withheldCodes = new Set<ProblemCode | undefined>([
  'SAME_NAME',
  'SOURCE_NOT_VERIFIED',
  'VERSION_RETIRED',
  'VERSION_REVOKED',
]);

const outageCodes: ReadonlySet<ProblemCode> = new Set([
  'CLUSTER_UNREACHABLE',
  'NO_QUORUM',
  'NO_GUESTS_VISIBLE',
  'TARGET_NOT_LISTED',
]);

/** Returns whether a link is blocked by the state of one of its clusters, which that cluster's scans report. */
export function isOutage({ code }: Reason): boolean {
  return outageCodes.has(code);
}

/** Returns whether the database already shows a reason, so that storing it would only let it go stale. */
function isRecorded(reason: Reason): boolean {
  return isOutage(reason) || reason.code === 'PAUSED' || reason.code === 'COPY_MODIFIED';
}

/**
 * Lists the transfers that a link cannot make, and its warnings, as far as only a plan can find them.
 *
 * @param isStarting - Whether the run starts the planned transfers. Otherwise they wait for a later run.
 */
export function listLinkFindings(
  { to: linkTo, blocker, lines }: LinkPlan,
  { schedule }: Pick<Link, 'schedule'>,
  isStarting: boolean,
): FoundBlocker[] {
  if (blocker) return isRecorded(blocker) ? [] : [toLinkFinding(linkTo, blocker)];
  return lines.flatMap(
    ({ sourceVmid: vmid, sourceName, status, reason, warnings, bytes, keptFindings = [] }) => {
      const report = (kind: FoundBlocker['kind'], { code, message, cause }: Reason) => ({
        subject: 'link' as const,
        kind,
        code,
        cause,
        message: `${sourceName} (${vmid}) to ${linkTo}: ${message}`,
        vmid,
        linkTo,
      });
      const findings = listWarningsToStore(warnings).map((warning) => report('DEGRADED', warning));
      const isExcluded = status === 'EXCLUDED' || (status === 'OUTDATED' && withheldCodes.has(reason?.code));
      if (reason && !isExcluded && reason.code !== 'NOT_REQUESTED' && !isRecorded(reason))
        findings.push(report(reason.code === 'PREVIOUSLY_REJECTED' ? 'FAILED' : 'BLOCKED', reason));
      if (bytes !== undefined && !isStarting)
        findings.push(
          report('PENDING', {
            code: 'TRANSFER_SCHEDULED',
            message: `The transfer will start in ${schedule ? "the next run that the link's schedule allows" : 'a later run'}`,
          }),
        );
      return [...findings, ...keptFindings];
    },
  );
}

/** Reports an error that blocks a whole link. */
export function toLinkFinding(linkTo: string, { code, message, cause }: Reason): FoundBlocker {
  return { subject: 'link', kind: 'BLOCKED', code, cause, message: `Link to ${linkTo}: ${message}`, linkTo };
}
