/** Status reports previous images only if one is removed before its date or cannot be recovered. */
import { createProblem, type Problem } from '../../domain/problem.ts';
import { createRemedy } from '../../domain/remedy.ts';
import { formatTemplate } from '../../inventory/assigned-name.ts';
import { readLostProfile } from '../../inventory/lineage/adoption.ts';
import { readProfile } from '../../inventory/lineage/profile.ts';
import { computeKeptUntil, hasExpired } from '../../inventory/previous-images.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import { loadFamilyLookup } from '../families/index.ts';
import { readEvaluation } from '../placements/index.ts';
import { listCountedImages, maxPreviousImages } from '../removals/index.ts';
import { explainRecoveryBlocker, findRecoveryBlocker } from '../replication/index.ts';
import type { ProblemSource } from './problem.ts';
import { readImagesOf } from './recoveries.ts';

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
    ...explainLoss(`${image} was not kept`, kept),
  });
}

function describeDisplacement(oldest: TemplateRow, kept: readonly TemplateRow[]): Problem {
  return createProblem(oldest, {
    ...note,
    code: 'PREVIOUS_IMAGE_DISPLACED',
    title: 'Previous image removed early',
    ...explainLoss(
      `A previous image of ${readLostProfile(oldest).name} was removed early to keep a newer one`,
      kept,
    ),
  });
}

/** Says why an image was removed, and how far back the undo reaches. `kept` has the name's remaining images, the oldest first. */
function explainLoss(loss: string, kept: readonly TemplateRow[]): Pick<Problem, 'summary' | 'remedies'> {
  const day = kept[0]?.currentSince?.toISOString().slice(0, 10);
  const reach = day ? `The undo now reaches back to the image of ${day}` : 'No rebuild can be undone';
  if (kept.length >= maxPreviousImages)
    return { summary: `${loss}, because a name keeps at most ${maxPreviousImages}. ${reach}`, remedies: [] };
  return {
    summary: `${loss}, because no storage would have had enough room for later rebuilds. ${reach}`,
    remedies: [createRemedy('Free some space, or lower keepPreviousDays in the policy')],
  };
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
    const summary = `A previous image of ${original.name}, kept on ${copy.node} until ${lastDay}, cannot be recovered`;
    return createProblem(copy, {
      ...note,
      code: 'PREVIOUS_IMAGE_UNRECOVERABLE',
      title: 'Previous image not recoverable',
      summary,
      message: `${summary}. ${explainRecoveryBlocker(blocker, image)}`,
    });
  });
};
