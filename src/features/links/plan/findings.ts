import type { Reason } from '../../../lib/reason.ts';
import { listLastingWarnings, type PlanFinding } from '../../replication/index.ts';
import type { LinkPlan } from './types.ts';

/**
 * Lists the transfers that a link cannot make, and its warnings.
 *
 * @param isStarting - Whether the run starts the planned transfers. Otherwise they wait for the link's schedule.
 */
export function listLinkFindings(
  { to: linkTo, blocker, lines }: LinkPlan,
  isStarting: boolean,
): PlanFinding[] {
  if (blocker) return [toLinkFinding(linkTo, blocker)];
  return lines.flatMap(({ sourceVmid: vmid, sourceName, status, reason, warnings, bytes }) => {
    const report = (kind: PlanFinding['kind'], { code, message }: Reason) => ({
      kind,
      code,
      message: `${sourceName} (${vmid}) to ${linkTo}: ${message}`,
      vmid,
      linkTo,
    });
    const findings = listLastingWarnings(warnings).map((warning) => report('DEGRADED', warning));
    // An unverified template has a problem of its own, and may merely have taken the VMID of a copy's original.
    const isExcluded =
      status === 'EXCLUDED' || (status === 'OUTDATED' && reason?.code === 'SOURCE_NOT_VERIFIED');
    if (reason && !isExcluded && reason.code !== 'NOT_REQUESTED')
      findings.push(report(status === 'FAILED' ? status : 'BLOCKED', reason));
    if (bytes !== undefined && !isStarting)
      findings.push(
        report('PENDING', {
          code: 'TRANSFER_SCHEDULED',
          message: "The transfer will start at the link's next scheduled time",
        }),
      );
    return findings;
  });
}

/** Reports an error that blocks a whole link. */
export function toLinkFinding(linkTo: string, { code, message }: Reason): PlanFinding {
  return { kind: 'BLOCKED', code, message: `Link to ${linkTo}: ${message}`, linkTo };
}
