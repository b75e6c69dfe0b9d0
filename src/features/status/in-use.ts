/** An old template that something still uses is normal: all those of a cluster are one INFO entry. */
import { createProblem, type Problem } from '../../domain/problem.ts';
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
  const details = classId ? `class show ${classId}` : `replicate plan --cluster ${clusterId}`;
  return createProblem(template, {
    kind: 'PENDING',
    code,
    subject: 'removals',
    discriminator: null,
    title: 'Old templates in use',
    message:
      'message' in template
        ? template.message
        : `${formatGuest(template)} will be removed once no linked clone, copy or class uses it`,
    remedy: { commands: [`template-hub ${details}`] },
  });
}
