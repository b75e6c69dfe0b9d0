/** Status reports previous images only if one is removed before its date or cannot be recovered, or if space is short. */
import { createProblem, type Problem } from '../../domain/problem.ts';
import { formatTemplate } from '../../inventory/assigned-name.ts';
import { readLostProfile } from '../../inventory/lineage/adoption.ts';
import { readProfile } from '../../inventory/lineage/profile.ts';
import { computeKeptUntil, hasExpired } from '../../inventory/previous-images.ts';
import { readCloneStorages } from '../../inventory/shared-storage.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import { loadFamilyLookup } from '../families/index.ts';
import { readEvaluation, type Evaluation } from '../placements/index.ts';
import { listCountedImages, maxPreviousImages } from '../removals/index.ts';
import { explainRecoveryBlocker, findRecoveryBlocker } from '../replication/index.ts';
import { addSentence, type ProblemSource } from './problem.ts';
import { readImagesOf } from './recoveries.ts';
import { createRemoveRemedy } from './template-remedies.ts';

/** Notes each image that was not kept or was displaced, for as long as it would have stayed. */
export const readUnkeptImages: ProblemSource = async (store, clusterIds, clock) => {
  const { prisma } = store;
  const now = clock.now();
  const marked = await prisma.template.findMany({
    where: {
      clusterId: { in: clusterIds },
      previousLostAt: { not: null },
      OR: [{ isReplica: false }, { state: 'PREVIOUS' }],
    },
  });
  if (marked.length === 0) return [];
  const problems: Problem[] = [];
  for (const { id, policy } of (await readEvaluation({ store, clock })).clusters) {
    const recent = marked
      .filter(({ clusterId }) => clusterId === id)
      .filter((row) => computeKeptUntil(Number(row.previousLostAt), policy.keepPreviousDays).getTime() > now);
    if (recent.length === 0) continue;
    const findFamily = await loadFamilyLookup(prisma, id);
    const images = await prisma.template.findMany({
      where: { clusterId: id, state: 'PREVIOUS' },
      orderBy: [{ currentSince: 'asc' }, { vmid: 'asc' }],
    });
    for (const row of recent) {
      const original = row.isReplica ? readLostProfile(row) : readProfile(row);
      const kept = listCountedImages(original, images, { now, findFamily });
      if (!row.isReplica) problems.push(describeUnkept(row, kept));
      // All images of a name record a displacement, and the oldest reports it.
      else if (row.id === kept[0]?.id) problems.push(describeDisplacement(row, kept));
    }
  }
  return problems;
};

const note = { kind: 'DEGRADED', severity: 'INFO', subject: 'templates' } as const;

function describeUnkept(original: TemplateRow, kept: readonly TemplateRow[]): Problem {
  const image =
    original.state === 'MISSING'
      ? `An image of the deleted template ${formatTemplate(original)}`
      : `The image that ${formatTemplate(original)} replaced`;
  return createProblem(original, {
    ...note,
    code: 'PREVIOUS_IMAGE_NOT_KEPT',
    title: 'Previous image not kept',
    message: `${image} was not kept, because ${explainLoss(kept)}`,
  });
}

function describeDisplacement(oldest: TemplateRow, kept: readonly TemplateRow[]): Problem {
  return createProblem(oldest, {
    ...note,
    code: 'PREVIOUS_IMAGE_DISPLACED',
    title: 'Previous image removed early',
    message: `A previous image of ${readLostProfile(oldest).name} was removed early to keep a newer one, because ${explainLoss(kept)}`,
  });
}

/** Says why an image was removed, and how far back the undo reaches. `kept` has the name's remaining images, the oldest first. */
function explainLoss(kept: readonly TemplateRow[]): string {
  const day = kept[0]?.currentSince?.toISOString().slice(0, 10);
  const reach = day ? `The undo now reaches back to the image of ${day}` : 'No rebuild can be undone';
  if (kept.length >= maxPreviousImages) return `a name keeps at most ${maxPreviousImages}. ${reach}`;
  return `no storage would have had enough room for later rebuilds. ${reach}. Free some space, or lower keepPreviousDays in the policy`;
}

/** Notes each previous image that cannot be recovered, until its date. */
export const readUnrecoverableImages: ProblemSource = async (store, clusterIds, clock) => {
  const evaluation = await readEvaluation({ store, clock });
  const clusters = evaluation.clusters
    .filter(({ id, previousImages }) => clusterIds.includes(id) && previousImages.length > 0)
    .map(({ id }) => ({ clusterId: id }));
  return (await readImagesOf(store.prisma, clusters)).flatMap((image) => {
    const { copy, original, keptUntil } = image;
    const blocker = findRecoveryBlocker(image, evaluation);
    if (!blocker || keptUntil === null || hasExpired(image, clock.now())) return [];
    const lastDay = keptUntil.toISOString().slice(0, 10);
    return createProblem(copy, {
      ...note,
      code: 'PREVIOUS_IMAGE_UNRECOVERABLE',
      title: 'Previous image not recoverable',
      message: `A previous image of ${original.name}, kept on ${copy.node} until ${lastDay}, cannot be recovered. ${explainRecoveryBlocker(blocker, image)}`,
    });
  });
};

const spaceCodes = new Set<Problem['code']>(['NO_SPACE', 'NO_SPACE_ON_SOURCE', 'STORAGE_LOW']);

/** Offers to remove the previous images on a storage that lacks space. Any other remedy becomes the alternative. */
export function offerPreviousImages(problem: Problem, { clusters }: Evaluation): Problem {
  const { code, cause, nodes, message, remedy } = problem;
  if (!spaceCodes.has(code) || cause?.type !== 'storage') return problem;
  const clusterId = cause.clusterId ?? problem.clusterId;
  const images = (clusters.find(({ id }) => id === clusterId)?.previousImages ?? [])
    .filter((row) => readCloneStorages(row).includes(cause.storage))
    .filter(
      ({ node, onSharedStorage }) =>
        onSharedStorage || (cause.node ? [cause.node] : nodes).includes(node ?? ''),
    );
  if (images.length === 0) return problem;
  const advice = `If no rebuild has to be undone, remove the previous images on that storage: ${images.map(formatTemplate).join(', ')}. Each is the last copy of its image, so first recover any that you need`;
  return {
    ...problem,
    message: addSentence(message, advice),
    remedy: { ...createRemoveRemedy(clusterId, images), alternative: remedy ?? undefined },
  };
}
