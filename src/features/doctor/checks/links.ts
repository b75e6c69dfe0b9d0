import { inCluster } from '../../../domain/host-commands.ts';
import { isCode, parseProblemCode, type ProblemCode } from '../../../domain/problem-codes.ts';
import { nameBlockedTemplates, reportOn, type CheckResult } from '../results.ts';

const { pass, warn, fail } = reportOn('link');

/** The observed status of a link. Structurally compatible with the API's `LinkPlan`. */
export interface LinkDiagnosis {
  /** What the source cluster's account lacks, if anything, and the commands that grant it. */
  readonly sourceError: string | null;
  readonly sourceCommands: readonly string[];
  readonly fromClusterId: string;
  readonly toClusterId: string;
  /** The code of the error that blocks the whole link, if any. */
  readonly errorCode: string | null;
  readonly errorMessage: string | null;
  readonly endpoints: readonly { address: string; error: string | null; commands?: readonly string[] }[];
  readonly lines: readonly {
    readonly sourceName: string;
    readonly state: string;
    readonly reason: string | null;
    readonly warnings?: readonly { code: string; message: string }[];
  }[];
}

/** The plan warnings that an administrator must fix in the target cluster. */
const setupWarnings: ReadonlySet<ProblemCode> = new Set([
  'SNIPPET_MISSING',
  'MACHINE_UNSUPPORTED',
  'CPU_UNSUPPORTED',
  'TOO_FEW_CPUS',
  'POOL_NOT_ASSIGNED',
]);

/**
 * Reports problems with endpoints, privileges, storages, bridges or VMIDs that block transfers to other
 * clusters.
 */
export function checkLinks(links: readonly LinkDiagnosis[]): CheckResult[] {
  return links.flatMap(checkLink);
}

function checkLink(link: LinkDiagnosis): CheckResult[] {
  const { toClusterId, errorCode, errorMessage, endpoints, lines } = link;
  const to = `to ${toClusterId}:`;
  const endpointFailures = endpoints.flatMap(({ address, error, commands }) =>
    error === null
      ? []
      : fail(
          'NO_ENDPOINT',
          `${to} ${address}: ${error}`,
          commands?.map((command) => inCluster(toClusterId, command)),
        ),
  );
  if (errorMessage !== null)
    return [
      (isCode(errorCode, 'PAUSED') ? warn : fail)(
        errorCode === null ? 'LINK_BLOCKED' : parseProblemCode(errorCode),
        `${to} ${errorMessage}`,
      ),
      ...endpointFailures,
    ];
  const blocked = lines.flatMap(({ sourceName, state, reason }) =>
    reason !== null && (state === 'BLOCKED' || state === 'FAILED')
      ? { code: 'TRANSFER_BLOCKED' as const, message: reason, sourceName }
      : [],
  );
  const blockers = nameBlockedTemplates(blocked).map(({ code, message }) => warn(code, `${to} ${message}`));
  const warnings = lines
    .flatMap((line) => line.warnings ?? [])
    .map(({ code, message }) => warn(parseProblemCode(code), `${to} ${message}`))
    .filter(({ code }) => setupWarnings.has(code));
  const reasons = new Map([...blockers, ...warnings].map((problem) => [problem.message, problem]));
  const problems = [...endpointFailures, ...checkSource(link), ...reasons.values()];
  return problems.length > 0 ? problems : [pass(`${to} no problems found`)];
}

function checkSource({
  fromClusterId,
  toClusterId,
  sourceError,
  sourceCommands,
}: LinkDiagnosis): CheckResult[] {
  if (sourceError === null) return [];
  const commands = sourceCommands.map((command) => inCluster(fromClusterId, command));
  return [fail('PRIVILEGE_MISSING', `to ${toClusterId}: ${sourceError}`, commands)];
}
