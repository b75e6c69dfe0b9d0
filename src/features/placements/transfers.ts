/** Derives which transfers and updates over links are planned or running, from the evaluations of both clusters. */
import { createDueFinder, type DueWork } from './due-work.ts';
import type { Evaluation } from './evaluate.ts';
import { listTransfers } from './outstanding.ts';
import type { SnapshotLink } from './snapshot.ts';

/** Returns the links with their `transfers` at `now` (epoch milliseconds). */
export function addTransfers(evaluation: Evaluation, now: number): SnapshotLink[] {
  return evaluation.links.map((link) => {
    const cluster = evaluation.clusters.find(({ id }) => id === link.fromId);
    if (cluster === undefined) return link;
    const findDue = createDueFinder(cluster);
    const running = cluster.originals.flatMap(({ vmid, transfersTo }) =>
      transfersTo.includes(link.toId) ? { vmid } : [],
    );
    const planned = listTransfers({ ...evaluation, cluster, now }, link, evaluation)
      .filter(({ isPossible }) => isPossible)
      .flatMap(
        ({ target, retryAt }): DueWork | [] => findDue(target, retryAt === undefined ? [] : [target]) ?? [],
      );
    return { ...link, transfers: [...running, ...planned] };
  });
}
