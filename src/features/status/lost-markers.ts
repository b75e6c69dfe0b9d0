/** Reports the copies whose notes were overwritten. Template Hub deletes no copy without its marker, so a person must. */
import { createProblem } from '../../domain/problem.ts';
import { createRemedy } from '../../domain/remedy.ts';
import { readEvaluation, type ClusterEvaluation } from '../placements/index.ts';
import { formatGuest, type ProblemSource } from './problem.ts';
import { createDeleteRemedy } from './template-remedies.ts';

export const readLostMarkers: ProblemSource = async (store, clusterIds, clock) => {
  const copies = await store.prisma.template.findMany({
    where: { clusterId: { in: clusterIds }, state: { not: 'MISSING' }, hasLostMarker: true },
    orderBy: { vmid: 'asc' },
  });
  if (copies.length === 0) return [];
  const { clusters } = await readEvaluation({ store, clock });
  const disposable = new Set(clusters.flatMap(listDisposableIds));
  return copies.map((copy) => {
    const remedy = disposable.has(copy.id)
      ? createDeleteRemedy('Delete it, because another template has replaced it', [copy])
      : createRemedy('Put the notes back, or delete it in Proxmox once it is no longer needed');
    return createProblem(copy, {
      kind: 'DEGRADED',
      severity: 'WARNING',
      code: 'MARKER_LOST',
      subject: 'templates',
      title: 'Notes overwritten',
      summary: `${formatGuest(copy)} has lost the marker in its notes, so Template Hub will never delete it`,
      remedies: [remedy],
    });
  });
};

/** The printed command bypasses the removal gate, so it is not offered for a copy that may hold something unique. */
function listDisposableIds({ surplus, replaced }: ClusterEvaluation): number[] {
  return [...surplus, ...replaced]
    .filter(
      ({ integrity, mayBeNewer, versionId }) => integrity !== 'MODIFIED' && !mayBeNewer && versionId === null,
    )
    .map(({ id }) => id);
}
