import type { Problem } from '../../../lib/problem.ts';
import type { DoctorCheck } from '../types.ts';

/**
 * Converts the status summary to checks. Omits availability and blocked copies, which the doctor checks directly in
 * Proxmox, and problems that require no action.
 */
export function checkProblems(problems: readonly Problem[]): DoctorCheck[] {
  return problems
    .filter(({ kind, severity }) => kind !== 'UNAVAILABLE' && severity !== 'INFO')
    .filter(({ kind, subject }) => kind !== 'BLOCKED' || (subject !== 'replicas' && subject !== 'link'))
    .map(({ kind, severity, subject, message, remedy }) => ({
      // The cause of an earlier failure may have been fixed since.
      level: severity === 'ERROR' && kind !== 'FAILED' ? 'fail' : 'warn',
      subject,
      message,
      ...(remedy !== null && { commands: [...remedy.commands] }),
    }));
}
