/** Previous images are no problem. Status mentions them only where space is short. */
import { createProblem, type Problem } from '../../domain/problem.ts';
import { formatTemplate } from '../../inventory/assigned-name.ts';
import { computeKeptUntil } from '../../inventory/previous-images.ts';
import { readCloneStorages } from '../../inventory/shared-storage.ts';
import { readEvaluation, type Evaluation } from '../placements/index.ts';
import { addSentence, type ProblemSource } from './problem.ts';
import { createRemoveRemedy } from './template-remedies.ts';

/** Notes each rebuild whose previous image had no room, for as long as that image would have stayed. */
export const readUnkeptImages: ProblemSource = async (store, clusterIds, clock) => {
  const originals = await store.prisma.template.findMany({
    where: {
      clusterId: { in: clusterIds },
      isReplica: false,
      state: 'PRESENT',
      previousLostAt: { not: null },
    },
  });
  if (originals.length === 0) return [];
  const { clusters } = await readEvaluation({ store, clock });
  return originals.flatMap((row) => {
    const days = clusters.find(({ id }) => id === row.clusterId)?.policy.keepPreviousDays ?? 0;
    if (computeKeptUntil(Number(row.previousLostAt), days).getTime() <= clock.now()) return [];
    return createProblem(row, {
      kind: 'DEGRADED',
      code: 'PREVIOUS_IMAGE_NOT_KEPT',
      severity: 'INFO',
      subject: 'templates',
      title: 'Previous image not kept',
      message: `The image that ${formatTemplate(row)} replaced was not kept, because no storage would have had room for the next rebuild. Free some space so that later rebuilds can be undone, or set keepPreviousDays: 0 in the policy`,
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
  const advice = `If no rebuild has to be undone, remove the previous images on that storage: ${images.map(formatTemplate).join(', ')}`;
  return {
    ...problem,
    message: addSentence(message, advice),
    remedy: { ...createRemoveRemedy(clusterId, images), alternative: remedy ?? undefined },
  };
}
