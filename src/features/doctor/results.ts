import type { ProblemCode } from '../../domain/problem-codes.ts';
import type { Problem } from '../../domain/problem.ts';
import type { Reason } from '../../domain/reason.ts';
import { introduceCommands, type RemedyText } from '../../domain/remedy-commands.ts';

/** What a check found to be wrong, or a problem of the status. `commands` are only printed, as `groupByHost` says. */
export type Finding = Pick<
  Problem,
  'kind' | 'code' | 'cause' | 'severity' | 'subject' | 'message' | 'nodes' | 'vmid' | 'acknowledged'
> & {
  readonly commands: readonly string[];
  /** Set only for a problem of the status. A check's own message explains its commands. */
  readonly remedy?: RemedyText;
};

/** A finding, or a line that says what was checked. */
export type CheckResult =
  | Finding
  | { severity: 'OK'; subject: string; message: string; commands: readonly string[] };

/**
 * Returns the functions that report the results of the checks in one area, such as `storages`. `fail` means that an
 * operation will not work, `warn` needs attention, and `note` needs none.
 */
export function reportOn(subject: string) {
  const report =
    (kind: Problem['kind'], severity: Problem['severity']) =>
    (code: ProblemCode, message: string, commands: readonly string[] = []): Finding => ({
      kind,
      severity,
      code,
      subject,
      message,
      commands,
      nodes: [],
      vmid: null,
      acknowledged: false,
    });
  return {
    pass: (message: string): CheckResult => ({ severity: 'OK', subject, message, commands: [] }),
    note: report('DEGRADED', 'INFO'),
    warn: report('DEGRADED', 'WARNING'),
    fail: report('BLOCKED', 'ERROR'),
  };
}

/** Returns the label and caution that must accompany a result's commands, if any. */
export function findRemedyText(check: CheckResult): RemedyText | undefined {
  return check.severity !== 'OK' && check.commands.length > 0 ? check.remedy : undefined;
}

/** Returns the message with that label and caution, for clients that show only a message and its commands. */
export function explainCheck(check: CheckResult): string {
  const remedy = findRemedyText(check);
  return [check.message, ...(remedy ? introduceCommands(check.message, remedy) : [])].join(' ');
}

/** Merges the reasons that have the same message, and starts each with the names of the templates that it blocks. */
export function nameBlockedTemplates(reasons: readonly (Reason & { sourceName: string })[]): Reason[] {
  return [...Map.groupBy(reasons, ({ message }) => message)].flatMap(([message, group]) => {
    const [first] = group;
    const names = [...new Set(group.map(({ sourceName }) => sourceName))].join(', ');
    return first ? { code: first.code, message: `${names}: ${message}` } : [];
  });
}

/** The codes that the `access` check reports, with their titles in the status. */
export const accessTitles: ReadonlyMap<ProblemCode, string> = new Map([
  ['POOL_UNSAFE', 'Replicas outside their pool'],
  ['GRANT_NOT_INHERITED', 'Replicas lack a permission'],
  ['REPLICA_EXPOSED', 'Replicas open to more users'],
  ['REPLICA_GRANT', 'Grant ends with its replica'],
]);

/** Selects the recorded problems that need action. Omits hosts, availability, privileges and blocked copies, which are checked in Proxmox. */
export function checkProblems(problems: readonly Finding[]): Finding[] {
  return problems
    .filter(
      ({ kind, severity, acknowledged }) => kind !== 'UNAVAILABLE' && severity !== 'INFO' && !acknowledged,
    )
    .filter(({ kind, subject }) => kind !== 'BLOCKED' || !/^(?:replicas|link|privileges .+)$/.test(subject))
    .filter(({ code }) => !accessTitles.has(code) && code !== 'OTHER_CLUSTER')
    .map(omitReferralToDoctor)
    // The cause of an earlier failure may have been fixed since.
    .map((problem) => (problem.kind === 'FAILED' ? { ...problem, severity: 'WARNING' } : problem));
}

/** A remedy that begins with running the doctor adds nothing to the doctor's own results. */
function omitReferralToDoctor(problem: Finding): Finding {
  return problem.commands[0]?.startsWith('template-hub doctor') ? { ...problem, commands: [] } : problem;
}

/** Turns the warnings that repeat an acknowledged problem, or an excluded node that is off, into notes. Failed checks stay failed. */
export function applyAcknowledgements(
  checks: readonly CheckResult[],
  problems: readonly Finding[],
): CheckResult[] {
  const known = problems.filter(
    ({ acknowledged, kind, severity }) => acknowledged || (kind === 'UNAVAILABLE' && severity === 'INFO'),
  );
  return checks.map((check) => {
    if (check.severity !== 'WARNING') return check;
    const sameCause = known.filter(({ code }) => code === check.code);
    const nodes = new Set(sameCause.flatMap((problem) => problem.nodes));
    const isKnown =
      check.nodes.length > 0
        ? check.nodes.every((node) => nodes.has(node))
        : sameCause.some(({ vmid }) => vmid === check.vmid);
    const reasons = new Set(
      sameCause.map(({ acknowledged }) => (acknowledged ? 'acknowledged' : 'excluded')),
    );
    const message = `${check.message} (${[...reasons].join(' or ')})`;
    return isKnown ? { ...check, severity: 'INFO', message } : check;
  });
}
