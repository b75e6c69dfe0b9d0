/** An old template that something still uses is normal: all those of a cluster are one INFO entry. */
import { createProblem, type Problem } from '../../domain/problem.ts';
import { cliStep, createRemedy } from '../../domain/remedy.ts';
import { formatGuest } from './problem.ts';

const code = 'TEMPLATES_IN_USE';

/** A template's record, or a plan's blocker, whose message names the template and what uses it. */
type TemplateInUse = { clusterId: string; classId?: number | null } & (
  | { name: string; vmid: number; node: string }
  | { message: string; vmid?: number; node?: string }
);

/** Describes one such template, under the key that it shares with the others. */
export function describeInUse(template: TemplateInUse): Problem {
  const { clusterId, classId } = template;
  const details = classId
    ? cliStep('class', 'show', classId)
    : cliStep('replicate', 'plan', '--cluster', clusterId);
  return createProblem(template, {
    kind: 'PENDING',
    code,
    subject: 'removals',
    discriminator: null,
    title: 'Old templates in use',
    summary: 'An old template will be removed once no linked clone, copy or class uses it',
    message:
      'message' in template
        ? template.message
        : `${formatGuest(template)} will be removed once no linked clone, copy or class uses it`,
    remedies: [createRemedy('See what uses it', details)],
  });
}
