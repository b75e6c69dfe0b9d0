/** Problems with the transfers over a cluster's links. */
import type { Problem } from '../../domain/problem.ts';
import { createRemedy, mutationStep } from '../../domain/remedy.ts';
import { formatTemplate } from '../../inventory/assigned-name.ts';
import {
  describeFailure,
  listLinkGaps,
  waitsForTask,
  type Blocker,
  type ClusterEvaluation,
  type EvaluatedOriginal,
  type Evaluation,
  type FailedAttempt,
} from '../placements/index.ts';
import { describeBlocker, type LinkBlocker } from './blockers.ts';
import { appendRetry, isCauseOf } from './causes.ts';
import { addBlockedTemplate, waitForSource } from './copy-messages.ts';
import { planNextAttempt } from './failures.ts';
import { findLinkGap } from './gaps.ts';
import { excuse, isReplaced } from './placements.ts';
import { advise } from './problem.ts';

/**
 * Reports a cluster's paused links and blocked transfers, if the link exists and the caller may see its target.
 *
 * @param findings - What scans have found in all clusters. One that is the reason for a blocker takes its place.
 */
export function listLinkProblems(
  cluster: ClusterEvaluation,
  evaluation: Evaluation,
  findings: readonly Problem[],
): Problem[] {
  const { id, policy, originals } = cluster;
  const { links, clusters } = evaluation;
  const visible = links.filter(
    ({ fromId, toId }) => fromId === id && clusters.some((other) => other.id === toId),
  );
  const paused = visible.flatMap(({ toId: linkTo, paused: isPaused, canResume }) => {
    if (!isPaused) return [];
    const summary = `The link to cluster ${linkTo} is paused`;
    const resume = mutationStep('resumeLink', { fromClusterId: id, toClusterId: linkTo });
    return {
      ...describeBlocker(id, { kind: 'BLOCKED', code: 'PAUSED', message: summary, linkTo }),
      title: 'Link paused',
      ...(canResume
        ? { summary, remedies: [createRemedy('Resume', resume)] }
        : advise(summary, 'Check its rules in the clusters file')),
    };
  });
  const failed = visible.flatMap((link) => listLinkFailures(cluster, link, evaluation));
  const hasFailed = ({ templateId, linkTo, kind }: Blocker) =>
    kind === 'FAILED' && failed.some((other) => other.templateId === templateId && other.linkTo === linkTo);
  const blockers: LinkBlocker[] = [...cluster.blockers.filter((blocker) => !hasFailed(blocker)), ...failed];
  const blocked = blockers.flatMap((blocker) => {
    const link = visible.find(({ toId }) => toId === blocker.linkTo);
    if (!link) return [];
    const retry = blocker.failure && planNextAttempt(blocker.failure, policy, link);
    const source = originals.find((original) => original.id === blocker.templateId);
    const target = clusters.find((other) => other.id === link.toId);
    const gap = source && target && findLinkGap(target, source);
    const problem = {
      ...addBlockedTemplate(describeBlocker(id, blocker, source), source, gap),
      ...(retry && { retry }),
    };
    const found = findings.find((finding) => isCauseOf(finding, problem));
    const isBlocked = (successor: EvaluatedOriginal) =>
      listLinkGaps({ ...evaluation, links: [link] }, (original) => original.id === successor.id).some(
        ({ kind }) => kind === 'BLOCKED',
      );
    if (source && isReplaced(source, originals, isBlocked)) return excuse(problem);
    if (!found) return { ...problem, ...waitForSource(blocker.code, source?.node) };
    const { severity } = problem.severity === 'ERROR' ? problem : found;
    const { blockedTemplate } = problem;
    return {
      ...appendRetry(found, problem),
      severity,
      blockedTemplate,
      gap: problem.gap,
      blocksTransfer: true,
    };
  });
  return [...paused, ...blocked];
}

/** Lists the failed transfers and updates that a link still has to make, and that nothing else blocks. */
function listLinkFailures(
  { id, originals, blockers }: ClusterEvaluation,
  link: Evaluation['links'][number],
  evaluation: Evaluation,
): LinkBlocker[] {
  const linkTo = link.toId;
  const copies = evaluation.clusters.find((cluster) => cluster.id === linkTo)?.originals ?? [];
  return originals.flatMap((original) => {
    const { id: templateId, vmid } = original;
    const own = original.failures.filter((failure) => failure.linkTo === linkTo);
    if (own.length === 0 || link.paused || original.withdrawal) return [];
    const stored = blockers.filter((item) => item.linkTo === linkTo && item.templateId === templateId);
    if (stored.some((item) => item.kind === 'BLOCKED' && !waitsForTask(item))) return [];
    const copy = copies.find((row) => row.sourceClusterId === id && row.buildId === original.buildId);
    const gaps = listLinkGaps({ ...evaluation, links: [link] }, (row) => row === original);
    const isOutstanding = ({ kind }: FailedAttempt) =>
      copy?.integrity === 'OUTDATED' ||
      (kind === 'TRANSFER' && (gaps.length > 0 || copy?.integrity === 'DISK_MISSING'));
    const [failure] = own.filter(isOutstanding).sort((a, b) => b.failedAt - a.failedAt);
    if (!failure) return [];
    // Proxmox's error names only the source's node, even if the storage that failed is the target's.
    const target = failure.remoteNode ? `${linkTo} (node ${failure.remoteNode})` : linkTo;
    const message = `${formatTemplate(original)} to ${target}: ${describeFailure(failure)}`;
    const reason = { code: failure.code, message, cause: failure.cause };
    return { ...reason, subject: 'link', kind: 'FAILED', templateId, vmid, linkTo, failure };
  });
}
