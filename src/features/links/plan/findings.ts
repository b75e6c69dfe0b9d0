import type { Reason } from '../../../lib/reason.ts';
import type { FoundBlocker } from '../../placements/index.ts';
import { listLastingWarnings } from '../../replication/index.ts';
import type { LinkCode, LinkPlan } from './types.ts';

/**
 * The reasons for which an original is withheld on purpose, so that no transfer is due even if a copy is outdated.
 * Such an original may merely have taken the VMID of the copy's original.
 */
const withheldCodes = new Set<LinkCode | undefined>([
  'SOURCE_NOT_VERIFIED',
  'VERSION_RETIRED',
  'VERSION_REVOKED',
]);

/**
 * Lists the transfers that a link cannot make, and its warnings.
 *
 * @param isStarting - Whether the run starts the planned transfers. Otherwise they wait for the link's schedule.
 */
export function listLinkFindings(
  { to: linkTo, blocker, lines }: LinkPlan,
  isStarting: boolean,
): FoundBlocker[] {
  if (blocker) return [toLinkFinding(linkTo, blocker)];
  return lines.flatMap(({ sourceVmid: vmid, sourceName, status, reason, warnings, bytes }) => {
    const report = (kind: FoundBlocker['kind'], { code, message, cause }: Reason) => ({
      subject: 'link' as const,
      kind,
      code,
      cause,
      message: `${sourceName} (${vmid}) to ${linkTo}: ${message}`,
      vmid,
      linkTo,
    });
    const findings = listLastingWarnings(warnings).map((warning) => report('DEGRADED', warning));
    const isExcluded = status === 'EXCLUDED' || (status === 'OUTDATED' && withheldCodes.has(reason?.code));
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
export function toLinkFinding(linkTo: string, { code, message, cause }: Reason): FoundBlocker {
  return { subject: 'link', kind: 'BLOCKED', code, cause, message: `Link to ${linkTo}: ${message}`, linkTo };
}
