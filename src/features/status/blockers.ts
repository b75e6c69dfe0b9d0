/** Describes what a plan has found in the way of a removal or a transfer. */
import { createProblem, type Problem } from '../../domain/problem.ts';
import { cliStep, createRemedy, type Remedy } from '../../domain/remedy.ts';
import { formatTemplate } from '../../inventory/assigned-name.ts';
import {
  isDerivable,
  waitsForTask,
  type Blocker,
  type EvaluatedOriginal,
  type FailedAttempt,
} from '../placements/index.ts';
import { createRunRemedy, identifyCause, markDestructive } from './causes.ts';
import { addCause, requireFix, suggestFix } from './explanations.ts';
import { locateFailure } from './proxmox-errors.ts';

export type LinkBlocker = Blocker & { readonly failure?: FailedAttempt };

const blockerTitles = {
  plan: {
    BLOCKED: 'Removal blocked',
    FAILED: 'Removal blocked',
    DEGRADED: 'Planned copy needs review',
    PENDING: 'Removal pending',
  },
  link: {
    BLOCKED: 'Transfer blocked',
    FAILED: 'Transfer failed',
    DEGRADED: 'Transfer needs review',
    PENDING: 'Transfer pending',
  },
};

const blockerStates = {
  BLOCKED: 'is blocked',
  FAILED: 'failed',
  DEGRADED: 'needs review',
  PENDING: 'is pending',
};

/** Describes a blocker of a removal or, if `linkTo` is set, of a transfer. */
export function describeBlocker(
  clusterId: string,
  { linkTo, failure, ...found }: Omit<LinkBlocker, 'subject' | 'templateId'>,
  source?: EvaluatedOriginal,
): Problem {
  const blocker = waitsForTask(found) ? { ...found, kind: 'PENDING' as const } : found;
  const subject = linkTo === undefined ? 'plan' : 'link';
  const ownTitle = blockerTitles[subject][blocker.kind];
  const { where, failedNode: node = blocker.node, proxmoxError } = locateFailure(failure);
  const { title, discriminator } = identifyCause(blocker.code, { ...blocker, node }, ownTitle);
  const why = { code: blocker.code, cause: blocker.cause, proxmoxError };
  const template = source ? formatTemplate(source) : `template ${blocker.vmid}`;
  const object = blocker.vmid ? ` of ${template}` : '';
  const localWork = blocker.kind === 'DEGRADED' ? 'A planned copy' : 'The removal';
  const work = linkTo === undefined ? localWork + object : `The transfer${object} to cluster ${linkTo}`;
  const facts = { ...blocker, ...why, isShared: discriminator !== blocker.vmid };
  return createProblem(
    { ...blocker, clusterId },
    {
      ...blocker,
      subject,
      title,
      discriminator: [linkTo, discriminator].filter(Boolean).join('/') || null,
      summary: addCause(`${work} ${blockerStates[blocker.kind]}${where}`, why),
      proxmoxError,
      remedies:
        linkTo === undefined
          ? listPlanRemedies(clusterId, facts)
          : listLinkRemedies(clusterId, linkTo, facts),
    },
  );
}

/** `isShared` is false if the cause concerns only this guest. */
type BlockerFacts = Pick<Blocker, 'kind' | 'code' | 'cause' | 'vmid'> & { readonly isShared: boolean };

function listPlanRemedies(clusterId: string, blocker: BlockerFacts): Remedy[] {
  // The plan would only repeat the message about one guest.
  if (!blocker.isShared) return blocker.kind === 'PENDING' ? [] : [suggestFix(blocker, clusterId)];
  const plan = createRemedy('See what the plan says', cliStep('replicate', 'plan', '--cluster', clusterId));
  if (blocker.kind !== 'FAILED') return [plan];
  const retry = createRunRemedy(clusterId, 'Retry removal', blocker.vmid);
  const removal = markDestructive(retry, 'This deletes the templates whose removal failed');
  return [requireFix(removal, blocker, clusterId), plan];
}

function listLinkRemedies(clusterId: string, linkTo: string, blocker: BlockerFacts): Remedy[] {
  const { kind, code, vmid } = blocker;
  const link = ['--from', clusterId, '--to', linkTo];
  const plan = createRemedy("See what the link's plan says", cliStep('link', 'plan', ...link));
  // Transfers that wait for one cause become one problem, whose remedy then names all their templates.
  const isHeldUp = kind === 'FAILED' || (kind === 'BLOCKED' && !isDerivable(blocker));
  const retry = isHeldUp ? createRunRemedy(clusterId, 'Retry', vmid) : undefined;
  // Either cluster may be at fault, and only the link's check looks at both.
  if (code === 'PRIVILEGE_MISSING' || code === 'FORBIDDEN' || code === 'NO_ENDPOINT') {
    const steps = [cliStep('link', 'check', ...link), ...(retry?.steps ?? [])];
    return [createRemedy('Check the link, and apply the fixes that the check prints', ...steps), plan];
  }
  if (retry && (code === 'OPTION_REJECTED' || code === 'HOOK_SCRIPT'))
    return [suggestFix(blocker, clusterId), retry, plan];
  if (code === 'FIREWALL_OBJECT_MISSING' || code === 'FIREWALL_NOT_CHECKED')
    return [suggestFix(blocker, clusterId), plan];
  return retry ? [requireFix(retry, blocker, clusterId), plan] : [plan];
}
