import type { DoctorCheck } from '../types.ts';

/** The observed status of a link. Structurally compatible with the API's `LinkPlan`. */
export interface LinkDiagnosis {
  readonly toClusterId: string;
  /** The code of the error that blocks the whole link, if any. */
  readonly errorCode: string | null;
  readonly errorMessage: string | null;
  readonly endpoints: readonly { readonly address: string; readonly error: string | null }[];
  readonly lines: readonly {
    readonly state: string;
    readonly reason: string | null;
    readonly warnings?: readonly { readonly code: string; readonly message: string }[];
  }[];
}

/** The plan warnings that an administrator must fix in the target cluster. */
const setupWarnings = new Set([
  'SNIPPET_MISSING',
  'MACHINE_UNSUPPORTED',
  'CPU_UNSUPPORTED',
  'POOL_NOT_ASSIGNED',
]);

/**
 * Reports problems with endpoints, privileges, storages, bridges or VMIDs that block transfers to other
 * clusters.
 */
export function checkLinks(links: readonly LinkDiagnosis[]): DoctorCheck[] {
  return links.flatMap(checkLink);
}

function checkLink({ toClusterId, errorCode, errorMessage, endpoints, lines }: LinkDiagnosis): DoctorCheck[] {
  const toCheck = (level: DoctorCheck['level'], detail: string): DoctorCheck => {
    return { level, subject: 'link', message: `to ${toClusterId}: ${detail}` };
  };
  const endpointFailures = endpoints.flatMap(({ address, error }) =>
    error === null ? [] : toCheck('fail', `${address}: ${error}`),
  );
  if (errorMessage !== null)
    return [toCheck(errorCode === 'PAUSED' ? 'warn' : 'fail', errorMessage), ...endpointFailures];
  const blockers = lines.flatMap(({ state, reason }) =>
    reason !== null && (state === 'BLOCKED' || state === 'FAILED') ? reason : [],
  );
  const warnings = lines
    .flatMap((line) => line.warnings ?? [])
    .flatMap(({ code, message }) => (setupWarnings.has(code) ? message : []));
  const reasons = [...new Set([...blockers, ...warnings])].map((reason) => toCheck('warn', reason));
  const problems = [...endpointFailures, ...reasons];
  return problems.length > 0 ? problems : [toCheck('ok', 'no problems found')];
}
